"""A compute node's capacity and registration."""

from __future__ import annotations

from msgspec import Struct

from app.orchestration.kubelet.pressure import conditions
from app.orchestration.objects.node import Taint, allocatable_resources, node_labels
from app.orchestration.protocol.operations import RegisterNode
from app.orchestration.settings import KubeSettings
from app.vocabulary.effects import AddMachine
from app.vocabulary.ids import NodeId


class Capacity(Struct, frozen=True):
    """The resources and settings that a node registers with.

    gpu: whole GPUs.
    extended: other extended resources, by name.
    labels, taints: in addition to the standard ones.
    provider_id: "pool/<name>" for an autoscaled node.
    boot_us: the machine's boot time.
    cordoned: register as unschedulable (--register-schedulable=false).
    offered: an imported node's exact allocatable resources, which replace those derived from the other fields.
    pressure: the pressure conditions that an imported node reports until its kubelet restarts.
    """

    cpu_milli: int
    memory_mib: int
    gpu: int = 0
    zone: str = ""
    labels: dict[str, str] = {}
    taints: tuple[Taint, ...] = ()
    provider_id: str = ""
    boot_us: int = 0
    extended: dict[str, int] = {}
    cordoned: bool = False
    offered: dict[str, str] = {}
    pressure: tuple[str, ...] = ()

    def allocatable(self, pods: int) -> dict[str, str]:
        """Return the Node's status.allocatable."""
        return self.offered or allocatable_resources(
            self.cpu_milli, self.memory_mib, self.gpu, pods, self.extended
        )

    def node_labels(self, node: NodeId) -> dict[str, str]:
        """Return the labels that the node registers with."""
        return node_labels(node, self.zone, self.cpu_milli, self.memory_mib, self.labels)


def registration(
    node: NodeId, capacity: Capacity, settings: KubeSettings, under_pressure: bool, wall_us: int, life: int
) -> RegisterNode:
    """Build the operation that registers the Node."""
    return RegisterNode(
        node,
        capacity.allocatable(settings.pods_per_node),
        capacity.node_labels(node),
        wall_us,
        capacity.taints,
        capacity.provider_id,
        conditions(under_pressure, wall_us, capacity.pressure),
        life,
        capacity.cordoned,
    )


def capacity_of(request: AddMachine) -> Capacity:
    """Return the capacity of a machine added during the simulation."""
    return Capacity(
        request.cpu_milli,
        request.memory_mib,
        request.gpu,
        request.zone,
        dict(request.labels),
        tuple(Taint(key, effect, value) for key, value, effect in request.taints),
        f"pool/{request.pool}" if request.pool else "",
        request.boot_us,
        dict(request.extended),
        request.cordoned,
    )
