"""Builds the process for each node role from the node's disk."""

from __future__ import annotations

from collections.abc import Callable

from app.consensus.client import ClientMachine
from app.consensus.keys import KeyValueStore
from app.consensus.session import ClientSession, SessionGroup
from app.consensus.state import SessionTable
from app.orchestration.api.server import ApiServer
from app.orchestration.api.task_client import TaskClient
from app.orchestration.containers.registry import Registry
from app.orchestration.control_plane.api_availability import ApiAvailability
from app.orchestration.control_plane.plane import ControlPlane
from app.orchestration.kubelet import Kubelet
from app.orchestration.kubelet.capacity import Capacity, capacity_of
from app.orchestration.kubelet.images import Images
from app.orchestration.scheduler.configuration import read_configuration
from app.orchestration.store import ObjectStore
from app.orchestration.store.steps import Steps
from app.protocols import PROTOCOLS
from app.simulation.disk import Disk
from app.simulation.machine import Machine
from app.simulation.randomness import stream
from app.vocabulary.base import Changes, Command, Message, Moment
from app.vocabulary.effects import AddMachine, Effect
from app.vocabulary.ids import NodeId
from app.vocabulary.leader_belief import LeaderBelief
from app.vocabulary.replicated import Process
from app.world.client_node import ClientNode
from app.world.scenario import Scenario
from app.world.storage_node import StorageNode
from app.world.view import machine_view


def composite_state(scenario: Scenario, steps: Steps, listened: bool = False) -> SessionTable:
    """Build the replicated state machine: keys and Kubernetes objects behind one session table.

    See `store.tables.Tables` for `steps` and `listened`.
    """
    kube = scenario.kube
    protocol = PROTOCOLS[scenario.protocol]
    table = protocol.parts(scenario.switches).sessions
    stores = (KeyValueStore(listened), ObjectStore(kube.finished_pods, kube.finished_jobs, listened, steps))
    return table(stores, protocol.sessions_max(scenario.consensus))


class IdleProcess:
    """A process that does nothing. The intruder runs it, and sends messages only on command."""

    def on_start(self, at: Moment) -> list[Effect]:
        return []

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        return []

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        return []

    def on_command(self, at: Moment, command: Command) -> list[Effect]:
        return []


class Programs:
    """The `ProgramFactory` for a scenario.

    added_machines: the nodes added during the run, with their resources.
    steps: shared by the replicas' stores and the observer's.
    registry: the image registry, shared by the kubelets.
    stored_images: the images on the disk of each compute node.
    api: whether the API server runs, shared by the storage nodes.
    checksums_state: see `SessionTable.is_checksummed`.
    """

    def __init__(self, scenario: Scenario) -> None:
        self.scenario = scenario
        self.replicas = scenario.of_role("storage")
        self.added_machines: dict[NodeId, AddMachine] = {}
        self.steps = Steps()
        self.checksums_state = True
        self.registry = Registry(scenario.kube.images)
        self.stored_images: dict[NodeId, set[str]] = {}
        self.api = ApiAvailability(node=next(iter(scenario.of_role("api")), ""))
        self.settings = {machine.node: machine for machine in scenario.machines}
        self.recorder = PROTOCOLS[scenario.protocol].parts(scenario.switches).recorder

    def disk(self, node: NodeId, seed: int) -> Disk:
        """Create a disk for a node."""
        return Disk(self.scenario.disk_model(), stream(seed, f"disk:{node}"))

    def register_machine(self, effect: AddMachine) -> None:
        """Record the resources of a node that is not in the scenario."""
        self.added_machines[effect.node] = effect
        self.stored_images.pop(effect.node, None)  # A removed node may have had this name.

    def build(self, machine: Machine, now_us: int) -> Process:
        """Build the process for a node's role from the contents of its disk."""
        role = machine.spec.role
        if role == "storage":
            return self._storage(machine)
        if (companions := PROTOCOLS[self.scenario.protocol].companions) is not None:
            return companions.build(machine.node, self.replicas, self.scenario.consensus, machine.rng)
        if role == "client":
            settings = self.scenario.clients
            keys = ClientMachine(
                machine.node, self.replicas, settings, machine.rng, machine.generation, self.recorder
            )
            return ClientNode(
                keys, TaskClient(machine.node, machine.generation, self.api.node, self.scenario.kube.sync_us)
            )
        if role == "compute":
            return self._kubelet(machine, now_us)
        if role == "api":
            return self._api(machine, now_us)
        return IdleProcess()

    def view(self, machine: Machine) -> Changes:
        """Return the cluster state of a node, its process and its disk."""
        return machine_view(self.scenario, machine)

    def _storage(self, machine: Machine) -> Process:
        scenario = self.scenario
        state = composite_state(scenario, self.steps)
        state.is_checksummed = self.checksums_state
        store = state.stores[1]
        assert isinstance(store, ObjectStore)
        protocol = PROTOCOLS[scenario.protocol]
        replica = protocol.build(
            machine.node,
            scenario.members(),
            scenario.consensus,
            machine.disk.content,
            machine.rng,
            state,
            scenario.switches,
        )
        if not protocol.replicates:
            process: Process = replica
            return process
        configuration = read_configuration(scenario.scheduler)
        control = ControlPlane(machine.node, store, scenario.kube, configuration, machine.rng, api=self.api)
        return StorageNode(replica, control)

    def _kubelet(self, machine: Machine, now_us: int) -> Kubelet:
        spec = machine.spec
        request = self.added_machines.get(spec.node)
        if request is None:
            setting = self.settings[spec.node]
            capacity = Capacity(
                spec.cpu_milli,
                spec.memory_mib,
                spec.gpu,
                spec.zone,
                setting.labels,
                extended=setting.extended,
                offered=setting.allocatable,
                pressure=() if machine.generation else setting.pressure,
            )
        else:
            capacity = capacity_of(request)
        kube = self.scenario.kube
        on_disk = self.stored_images.setdefault(spec.node, set())
        leader = LeaderBelief(self.replicas, machine.rng.pick(self.replicas))
        return Kubelet(
            spec.node,
            capacity,
            kube,
            leader,
            machine.rng,
            self._session_factory(machine, now_us, leader),
            Images(kube.pull_mib_per_s, self.registry, on_disk),
            machine.generation,
        )

    def _api(self, machine: Machine, now_us: int) -> ApiServer:
        leader = LeaderBelief(self.replicas, machine.rng.pick(self.replicas))
        open_session = self._session_factory(machine, now_us, leader)
        disk = machine.disk.content
        return ApiServer(machine.node, self.scenario.kube, disk, leader, open_session, machine.generation)

    def _session_factory(
        self, machine: Machine, now_us: int, leader: LeaderBelief
    ) -> Callable[[str], ClientSession]:
        """Return a function that creates named sessions. The boot time and generation make their IDs unique."""
        settings = self.scenario.clients.session
        group = SessionGroup(settings)

        def open_session(name: str) -> ClientSession:
            return ClientSession(
                f"{machine.node}.{name}@{now_us}.{machine.generation}", leader, settings, group
            )

        return open_session
