"""`World`: a whole simulated cluster as one copyable value.

An instant is everything that is due at one virtual time. An entry is a logged event, and `seq` its position in the
log.
"""

from __future__ import annotations

import sys
import traceback
from collections.abc import Set

from app.faults.base import FaultContext
from app.orchestration.api.secrets import SecretValues
from app.orchestration.store import ObjectStore
from app.protocols import PROTOCOLS
from app.simulation import pickles
from app.simulation.cpu import Cpu
from app.simulation.disk import Disk
from app.simulation.loop import Loop
from app.simulation.machine import Machine
from app.simulation.network import Network
from app.simulation.randomness import stream
from app.vocabulary.base import ClusterState, Command, Entry, Event, Fields, Refused
from app.vocabulary.commands import Together
from app.vocabulary.events import CommandTaken, HandlerFailed, RunStarted
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import ClientRequest
from app.vocabulary.state import fold
from app.world import initial
from app.world.dispatch import api_process, perform, perform_if_valid, refusal
from app.world.election_timers import ElectionTimers
from app.world.host import CALL, Host, HostInspector
from app.world.manual import close_batches
from app.world.observer import DryRunResult, Observer
from app.world.plugin_protocols import event_types
from app.world.programs import Programs, composite_state
from app.world.registry import parts_of
from app.world.report.detectors import DETECTORS
from app.world.report.publisher import Publisher, is_current
from app.world.report.reporter import Reporter
from app.world.scenario import Scenario
from app.world.services.protocol import SetRequests
from app.world.services.traffic import Traffic
from app.world.targets import missing_target
from app.world.view import view


class World:
    """A running cluster. `(scenario, seed, commands)` fully determines its behaviour.

    It stops only between instants. That is when commands are accepted, state is read and copies are made (by
    pickling). A copy continues exactly like the original. It keeps no log and has no subscribers: each method
    returns the new entries.

    now_us: everything before this time has happened, and nothing at or after it except commands.
    failure: the traceback of an internal error that stopped the simulation, or None.
    terse: omit the entries that checkers do not need. See `Host`. Behaviour is otherwise the same.
    reporter: reads all entries unless the world is terse, and attaches the changes of the report to them.
    """

    def __init__(self, scenario: Scenario, seed: int, terse: bool = False) -> None:
        self.scenario = scenario
        self.seed = seed
        self.failure: str | None = None
        self._command_count = 0
        self._secrets = SecretValues()
        specs = scenario.specs()
        network = Network(seed, scenario.conditions(), {spec.node: spec.zone for spec in specs})
        machines: dict[NodeId, Machine] = {}
        for spec in specs:
            disk = Disk(scenario.disk_model(), stream(seed, f"disk:{spec.node}"))
            if spec.role == "storage":
                disk.content.update(PROTOCOLS[scenario.protocol].formatted)
            machines[spec.node] = Machine(spec, disk, stream(seed, f"machine:{spec.node}"))
            if spec.role == "storage" and scenario.cpu.message_us:
                first = ClientRequest if scenario.cpu.requests_first else None
                machines[spec.node].cpu = Cpu(scenario.cpu.message_us, first)
        self._programs = programs = Programs(scenario)
        observed_state = composite_state(scenario, programs.steps, listened=True)
        self._observer = Observer(observed_state, scenario, programs.api)
        self._host = Host(Loop(), network, machines, programs, self._observer)
        self._host.rules = scenario.rules(seed)
        self._host.terse, self._host.logs_deliveries = terse, not terse
        self.reporter = Reporter(scenario.clients.session.timeout_us, () if terse else DETECTORS)
        self.reporter.keeps_history, self.reporter.publisher = False, None if terse else Publisher()
        if terse:
            self.omit_display()
        elif scenario.show_election_timers:
            self._host.election_timers = ElectionTimers(scenario.of_role("storage"))

    @property
    def now_us(self) -> int:
        return self._host.loop.now_us

    @property
    def loop(self) -> Loop:
        """The event loop, for callers that read the time very often. Do not modify it."""
        return self._host.loop

    @property
    def objects(self) -> ObjectStore:
        """The committed Kubernetes objects. Do not modify them."""
        return self._observer.objects

    @property
    def traffic(self) -> Traffic:
        """The requests to Services. Do not modify them."""
        return self._observer.traffic

    def busy_us(self, node: NodeId) -> int:
        """Return the CPU time that a node has spent on messages so far."""
        cpu = self._host.machines[node].cpu
        return 0 if cpu is None else cpu.busy_us(self.now_us)

    def skip_random_draws(self, count: int) -> None:
        """Advance the storage nodes' random streams, so that a copy makes other choices. No log can replay this."""
        for node in self.scenario.of_role("storage"):
            for _ in range(count):
                self._host.machines[node].rng.bits_32()

    def omit_display(self) -> None:
        """Leave election timers, commits and replies out of the cluster state. Only the dashboard reads them."""
        self._host.omit_display()

    def omit_state_checksums(self) -> None:
        """Leave the replicas' states out of their checksums, if no checker compares them. Call this before `start`."""
        self._programs.checksums_state = False

    def log_sends(self, enabled: bool) -> None:
        """Turn `message-sent` entries on or off. Sequence numbers and behaviour stay the same."""
        self._host.logs_sends = enabled

    def log_deliveries(self) -> None:
        """Log `message-delivered` entries and the labels of messages, even if the world is terse."""
        self._host.logs_deliveries = True

    def set_inspector(self, inspector: HostInspector | None) -> None:
        """Let `inspector` look inside the nodes. Call this before `start`."""
        self._host.inspector = inspector

    def fault_context(self) -> FaultContext:
        """Return the context that faults act on, for choosing targets. Do not modify it."""
        return self._host

    def start(self) -> list[Entry]:
        """Log entry 0, boot all nodes, submit the scenario's objects and return the entries. Call this once, first."""
        host = self._host
        assert host.seq == 0, "a world starts once"
        scenario = self.scenario
        seq = host.emit(RunStarted(scenario.name, self.seed, scenario.specs(), scenario.constants()), None)
        if facts := self._display_facts():
            host.entries[0] = host.entries[0].with_change(("run", "run", facts))
        host.emit(self._observer.configurations.current.in_force(), seq)
        try:
            self._boot(seq)
            for step in scenario.opening:
                host.loop.at(step.at_us, CALL, perform_if_valid, (step.decode(), seq))
            if scenario.objects and scenario.objects_at_us:
                host.loop.at(scenario.objects_at_us, CALL, perform_if_valid, (scenario.manifest(), seq))
            elif scenario.objects:
                perform(host, scenario.manifest(), seq)
            self._settle()
        except Exception as error:
            self._fail(error)
        return self._drain_entries()

    def _boot(self, cause: int) -> None:
        """Start all nodes, from the scenario's initial state if it has one."""
        host, scenario = self._host, self.scenario
        host.automatic_batches = scenario.automatic_batches
        if scenario.manual_delivery:
            host.set_delivery(True, cause)
        state = scenario.initial_state() if scenario.initial else None
        if state is not None:
            cause = initial.write_disks(host, scenario, state, cause)
        for machine in host.machines.values():
            host.boot(machine, cause)
        if state is not None:
            initial.resume(host, scenario, state, cause)

    def next_at_us(self) -> int | None:
        """Return the time of the next scheduled item, or None if there is none."""
        return None if self.failure else self._host.loop.next_at_us()

    def advance(
        self, until_us: int, max_entries: int | None = None, stop_on: Set[type[Event]] = frozenset()
    ) -> list[Entry]:
        """Run everything strictly before `until_us` and return the new entries.

        max_entries: stop early, at the end of the instant that reaches this many. Check `now_us` for the time.
        stop_on: also stop at the end of an instant that emits one of these event types.

        A failed simulation does not advance.
        """
        if self.failure is not None:
            return []
        host, observer = self._host, self._observer
        loop, heap, entries = host.loop, host.loop.heap, host.entries
        stop_seq = host.seq + max_entries if max_entries is not None else sys.maxsize
        seen = 0
        try:
            while heap and heap[0][0] < until_us:
                host.run_instant()
                if observer.pending_seq is not None:
                    observer.settle(host)
                while stop_on and seen < len(entries):
                    if type(entries[seen].event) in stop_on:
                        stop_seq = 0
                    seen += 1
                if host.seq >= stop_seq:
                    # This instant is over. A command given now must come after it, on replay too.
                    loop.now_us += 1
                    return self._drain_entries()
        except Exception as error:
            self._fail(error)
        if self.failure is None and loop.now_us < until_us:
            loop.now_us = until_us
        return self._drain_entries()

    def take(self, command: Command, check_target: bool = False) -> list[Entry] | Refused:
        """Apply a command at `now_us`. Return its entries, starting with `CommandTaken`, or a rejection.

        check_target: also reject it if it names a missing Kubernetes object. For new commands, never for replays.
        """
        host = self._host
        if self.failure is not None:
            return Refused("run-failed", {})
        if type(command) is Together:
            return self._take_together(parts_of(command), check_target)
        safe, sealed = self._secrets.seal_command(command)
        if isinstance(safe, Refused):
            return safe
        # Replays skip the check for the sake of older logs, none of which has this command.
        check_target = check_target or type(safe) is SetRequests
        refused = refusal(host, safe) or (self.missing_target(safe) if check_target else None)
        if refused is not None:
            return refused
        self._secrets.remember(sealed)
        self._command_count += 1
        seq = host.emit(CommandTaken(self._command_count, sealed.command), None)
        try:
            perform(host, safe, seq)
            self._settle()
        except Exception as error:
            self._fail(error)
        return self._drain_entries()

    def _take_together(self, parts: list[Command], check_target: bool) -> list[Entry] | Refused:
        """Apply several commands atomically. Try them on a copy first, since each may affect the next one's validity."""
        trial: World = pickles.loads(pickles.dumps(self))
        for number, part in enumerate(parts, 1):
            refused = trial.take(part, check_target)
            if isinstance(refused, Refused):
                return Refused(refused.code, {**refused.fields, "part": number, "parts": len(parts)})
        entries: list[Entry] = []
        for part in parts:
            taken = self.take(part)
            assert not isinstance(taken, Refused), "the copy accepted the command"
            entries += taken
        return entries

    def missing_target(self, command: Command) -> Refused | None:
        """Return a rejection if the command names a Kubernetes object that is neither committed nor being created."""
        if (
            type(command) is SetRequests
            and f"{command.namespace}/{command.service}" in self.traffic.balancers
        ):
            return None  # The requests to a deleted Service can still be stopped.
        return missing_target(self._host, self._observer.objects, self.scenario.kube, command)

    def open_commands(self) -> set[int] | None:
        """Return the seqs of the commands that the API server is still working on, or None if it is down."""
        api = api_process(self._host)
        return None if api is None else {seq for _, seq in api.open_operations()}

    def _settle(self) -> None:
        """Update the timers and the leadership after the boot or a command."""
        host = self._host
        if host.manual is not None and host.automatic_batches:
            close_batches(host)
        if host.election_timers is not None:
            host.election_timers.publish_all(host)
        if host.manual is not None:
            host.manual.publish(host)
        self._observer.settle(host)

    def _drain_entries(self) -> list[Entry]:
        if not self._host.terse:
            self.reporter.read_or_stop(self._host.entries)
        entries, self._host.entries = self._host.entries, []
        return entries

    def _fail(self, error: Exception) -> None:
        """End the log with an internal error, and keep its traceback."""
        self.failure = "".join(traceback.format_exception(error))
        self._host.emit(HandlerFailed(self._host.running_node, f"{type(error).__name__}: {error}"), None)

    def dry_run(self, command: Command) -> list[DryRunResult] | Refused:
        """Dry-run a request against the store, without changing anything."""
        refused = refusal(self._host, command)
        return refused or self._observer.dry_run_command(command, self.now_us, self.scenario.kube)

    def view(self) -> ClusterState:
        """Return the current cluster state, computed from the nodes."""
        state = view(self.scenario, self.seed, self._host, self._observer)
        if self.reporter.publisher:
            fold(state, self.reporter.publisher.view())
        if self._command_count:
            state["run"]["run"]["commands"] = self._command_count
        state["run"]["run"].update(self._display_facts())
        return state

    def replace_report(self, recorded: ClusterState) -> bool:
        """If a recorded state's report is of another version, attach the whole current one to the next entry."""
        if self.reporter.publisher is None or is_current(recorded):
            return False
        self.reporter.publisher.replace(recorded)
        return True

    def _display_facts(self) -> Fields:
        """Return the fields of the run's entity that are not logged."""
        facts = {
            "events": event_types(self.scenario.protocol),
            "own_scheduler": bool(self.scenario.scheduler),
            "own_objects": [
                f"{one.get('kind')}/{(one.get('metadata') or {}).get('name')}"
                for one in self.scenario.objects
            ],
        }
        return {name: value for name, value in facts.items() if value}
