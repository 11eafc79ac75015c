"""The host performs the effects that processes return, and records the cause of every log entry.

A process is a node's sans-I/O program, and an effect is a request such as `Send` or `Persist`. A `seq` is an entry's
position in the log, and a `cause` the seq of the entry that led to it. An instant is everything due at one virtual
time. A loop `Item` is (at_us, order, index into `_ACTIONS`, argument, argument); for an fsync, the arguments are the
node and its generation, which changes with each crash. A `Mark` is (at_us, seq).
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence
from heapq import heappop
from typing import TYPE_CHECKING, Any, NoReturn, Protocol

from app.faults.base import ActiveFault, Rules
from app.orchestration.containers.registry import Registry
from app.simulation.disk import Disk
from app.simulation.flight import Flight
from app.simulation.links import Mark
from app.simulation.loop import Item, Loop
from app.simulation.machine import DELIVERY, DOWN, PAUSED, SYNCED, TIMER, UP, Machine
from app.simulation.network import Network
from app.vocabulary.base import Changes, Command, Entry, Event, Message, Refused
from app.vocabulary.effects import (
    AddMachine,
    Announce,
    CancelTimer,
    Effect,
    Emit,
    Persist,
    RemoveMachine,
    Send,
    SetTimer,
)
from app.vocabulary.events import (
    ClockChanged,
    NodeKilled,
    NodePaused,
    NodeRestarted,
    NodeResumed,
)
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import Process
from app.world import disks, fleet, manual, messaging, nemesis, timers
from app.world.client_node import ClientNode
from app.world.election_timers import ElectionTimers
from app.world.services.protocol import SetRequests
from app.world.timers import seq_of

if TYPE_CHECKING:
    from app.world.background import Background
    from app.world.replies import Replies


class ProgramFactory(Protocol):
    """Builds each node's disk and process, and computes its part of the cluster state."""

    registry: Registry

    def build(self, machine: Machine, now_us: int) -> Process: ...

    def disk(self, node: NodeId, seed: int) -> Disk: ...

    def register_machine(self, effect: AddMachine) -> None: ...

    def view(self, machine: Machine) -> Changes: ...


class HostObserver(Protocol):
    """Observes the whole cluster, and emits its own entries for newly announced slots and `watched` events."""

    watched: frozenset[type[Event]]
    displayed: frozenset[type[Event]]
    background: Background
    replies: Replies

    def announce(self, host: Host, effect: Announce, cause: int) -> None: ...

    def observe(self, host: Host, event: Event, seq: int) -> None: ...

    def is_new(self, effect: Announce) -> bool: ...

    def refusal(self, command: Command) -> Refused | None: ...

    def set_requests(self, host: Host, command: SetRequests, cause: int) -> None: ...


class HostInspector(Protocol):
    """Looks inside a node that has just started or is sending a message. It changes nothing."""

    def on_start(self, machine: Machine) -> None: ...

    def on_send(self, machine: Machine, message: Message) -> None: ...


class Host:
    """The nodes, their network and the log they write. Can be pickled between two instants.

    entries: the entries logged since they were last collected.
    seq: the seq of the next entry.
    rules: the fault model settings.
    active_faults: ID -> active lasting fault, oldest first.
    removed: removed node -> the time and entry of its removal.
    running_node: the node whose handler is running, or "". Used in failure reports.
    self_messages: undelivered messages from nodes to themselves, with their causes.
    terse: timer firings get a sequence number but no entry.
    logs_deliveries: if False, the same holds for deliveries, and sent messages get no label. Only for terse worlds.
    logs_sends: if False, sent messages get a sequence number but no entry. That breaks causal chains, so timeouts
    are not traced back to faults either. Only for terse worlds.
    displays: entries get the display-only changes about commits and replies.
    election_timers: publishes the replicas' election timers, or None if they are not shown.
    inspector: set only by searches.
    manual: the state of manual delivery, or None while delivery is automatic.
    """

    # Without slots, attributes are slower to read once an object has been pickled.
    __slots__ = (
        "_watched",
        "active_faults",
        "active_nemesis",
        "automatic_batches",
        "displays",
        "election_timers",
        "entries",
        "firing",
        "inspector",
        "logs_deliveries",
        "logs_sends",
        "loop",
        "machines",
        "manual",
        "network",
        "observer",
        "programs",
        "removed",
        "rules",
        "running_node",
        "self_messages",
        "seq",
        "terse",
    )

    def __init__(
        self,
        loop: Loop,
        network: Network,
        machines: dict[NodeId, Machine],
        programs: ProgramFactory,
        observer: HostObserver,
    ) -> None:
        self.loop = loop
        self.network = network
        self.machines = machines
        self.programs = programs
        self.observer = observer
        self._watched = observer.watched
        self.entries: list[Entry] = []
        self.seq = 0
        self.running_node: NodeId = ""
        self.rules = Rules()
        self.active_faults: dict[str, ActiveFault] = {}
        self.active_nemesis: nemesis.ActiveNemesis | None = None
        self.removed: dict[NodeId, Mark] = {}
        self.self_messages: deque[tuple[Machine, Message, int]] = deque()
        self.firing: tuple[str, int] = ("", 0)
        self.terse = False
        self.displays = self.logs_sends = self.logs_deliveries = True
        self.election_timers: ElectionTimers | None = None
        self.manual: manual.ManualDelivery | None = None
        self.automatic_batches = False
        self.inspector: HostInspector | None = None

    @property
    def now_us(self) -> int:
        return self.loop.now_us

    @property
    def registry(self) -> Registry:
        return self.programs.registry

    def omit_display(self) -> None:
        """Stop attaching display-only changes to entries."""
        self.displays, self.election_timers = False, None
        self._watched -= self.observer.displayed

    def log(self, event: Event, cause: int | None) -> int:
        """Log an event that the observer does not watch, and return its seq."""
        seq = self.seq
        self.seq = seq + 1
        self.entries.append(Entry(seq, self.loop.now_us, cause, event))
        return seq

    def number(self) -> int:
        """Allocate a seq for an omitted entry."""
        self.seq += 1
        return self.seq - 1

    def emit(self, event: Event, cause: int | None) -> int:
        """Log an event, notify the observer if it watches that type, and return the seq."""
        seq = self.log(event, cause)
        if type(event) in self._watched:
            self.observer.observe(self, event, seq)
        return seq

    def run_instant(self) -> None:
        """Advance to the next scheduled time and run everything that is due then."""
        loop, shown = self.loop, self.election_timers
        heap = loop.heap
        item = heappop(heap)
        at_us = loop.now_us = item[0]
        while True:
            action = item[2]
            if action == messaging.DELIVER:
                messaging.arrive(self, item)  # The interpreter specialises a call that has only one target.
            else:
                _ACTIONS[action](self, item)
            if shown is not None:
                if action == messaging.DELIVER:
                    shown.publish(self, self.running_node)
                elif action in _ON_ONE_NODE:
                    shown.publish(self, item[3])
                else:
                    shown.publish_all(self)
            if not heap or heap[0][0] != at_us:
                break
            item = heappop(heap)
        if self.manual is not None:
            self.manual.publish(self)

    # Nodes

    def boot(self, machine: Machine, cause: int) -> None:
        """Start a node's process from its disk."""
        if machine.disk.damaged:
            disks.verify_checksums(self, machine, cause)
        if self.manual is not None:
            machine.clock.set_stopped(self.loop.now_us, True)
        process = machine.process = self.programs.build(machine, self.loop.now_us)
        effects = process.on_start(machine.moment(self.loop.now_us, cause))
        if self.inspector is not None:
            self.inspector.on_start(machine)
        self.run(machine, effects, cause)

    def kill(self, machine: Machine, cause: int) -> None:
        """Crash a node that is up or paused."""
        cached = tuple(machine.disk.cached)
        before = disks.before_crash(self, machine) if cached else {}
        process = machine.process
        lost, queued = machine.crash()
        seq = self._set_state(machine, DOWN, NodeKilled(machine.node, self.loop.now_us, lost), cause)
        if type(process) is ClientNode:
            self.perform(machine, process.keys.on_crash(machine.moment(self.loop.now_us, seq)), seq)
        if machine.cpu is not None:
            self.drop(machine.cpu.crash(self.loop.now_us), seq, "crash")
        for kind, flight, _ in queued:
            if kind == DELIVERY:
                messaging.drop(self, flight, "crash", seq)
        if cached:
            disks.report_lost_writes(self, machine, cached, before, seq)

    def restart(self, machine: Machine, cause: int) -> None:
        """Restart a node that is down."""
        seq = self._set_state(machine, UP, NodeRestarted(machine.node, self.loop.now_us), cause)
        self.boot(machine, seq)

    def pause(self, machine: Machine, cause: int) -> None:
        """Pause a node that is up."""
        self._set_state(machine, PAUSED, NodePaused(machine.node, self.loop.now_us), cause)

    def resume(self, machine: Machine, cause: int) -> None:
        """Resume a paused node and handle its queued items in order of arrival."""
        queued, machine.waiting = machine.waiting, []
        queued_messages, machine.queued_messages = machine.queued_messages, 0
        self._set_state(machine, UP, NodeResumed(machine.node, self.loop.now_us, queued_messages), cause)
        for kind, first, second in queued:
            if machine.state == DOWN:
                # An earlier queued item crashed the node.
                if kind == DELIVERY:
                    messaging.drop(
                        self, first, "crash", machine.last_failure[1] if machine.last_failure else cause
                    )
            elif kind == DELIVERY:
                messaging.receive(self, machine, first, second)
            elif kind == TIMER:
                timers.fire(self, machine, first, second)
            else:
                self._end_sync(machine)
        self.wake_disk(machine)
        messaging.wake_cpu(self, machine)

    def set_clock(self, machine: Machine, cause: int, drift_ppm: int, offset_us: int) -> int:
        """Change a node's clocks and return the seq of the `ClockChanged` entry."""
        clock, now_us = machine.clock, self.loop.now_us
        clock.step(offset_us - clock.offset_us)
        if drift_ppm != clock.drift_ppm:
            clock.set_drift(now_us, drift_ppm)
            timers.follow_clock(self, machine)
        machine.clock_changed = True
        return self.emit(ClockChanged(machine.node, drift_ppm, offset_us), cause)

    def _set_state(self, machine: Machine, state: str, event: Event, cause: int) -> int:
        # Change the state before logging it, so that a reader of the entry sees the new state.
        machine.set_state(state, (self.loop.now_us, self.seq))
        return self.emit(event, cause)

    def run(self, machine: Machine, effects: Sequence[Effect], cause: int) -> None:
        """Perform a handler's effects, and immediately deliver the messages that the node sent to itself."""
        for effect in effects:  # `perform`, inlined: this runs for every message.
            if type(effect) is Send:
                messaging.send(self, machine, effect, cause)
            else:
                _PERFORMERS.get(type(effect), _reject)(self, machine, effect, cause)
        if self.self_messages:
            self._deliver_self_messages()
        # Start the fsync only now, so that all writes of one handler share it.
        disk = machine.disk
        if disk.waiting and not disk.busy:
            self._sync(machine)

    def _deliver_self_messages(self) -> None:
        while self.self_messages:
            owner, message, cause_seq = self.self_messages.popleft()
            self.running_node = owner.node
            process = owner.running()
            self.perform(
                owner,
                process.on_message(owner.moment(self.loop.now_us, cause_seq), owner.node, message),
                cause_seq,
            )

    def perform(self, machine: Machine, effects: Sequence[Effect], cause: int) -> None:
        """Perform effects in order. `cause` applies to those that do not name their own."""
        for effect in effects:
            _PERFORMERS.get(type(effect), _reject)(self, machine, effect, cause)

    def send_message(
        self, src: NodeId, dst: NodeId, message: Message, cause: int, claims: NodeId = ""
    ) -> None:
        """Send a message from `src` to `dst`. `claims` is the claimed sender, if it is forged."""
        flight = self.network.send(self.loop.now_us, self.seq, src, dst, message, claims or src)
        seq = messaging.launch(self, flight, cause)
        if self.network.may_duplicate:
            messaging.maybe_duplicate(self, flight, seq)

    def schedule_arrival(self, flight: Flight) -> None:
        """Schedule a message's arrival or drop."""
        self.loop.at(flight.ends_us, messaging.DELIVER, flight.id, None)

    def arrive(self, message: int) -> None:
        """End the flight of a message that is due now, without waiting for the loop."""
        messaging.arrive(self, (self.now_us, 0, messaging.DELIVER, message, None))

    def drop(self, flights: Sequence[Flight], cause: int, reason: str = "cut") -> None:
        """Log the drop of messages that were removed from the network."""
        for flight in flights:
            messaging.drop(self, flight, reason, cause)

    def _persist(self, machine: Machine, effect: Persist, cause: int) -> None:
        machine.disk.write(
            effect.writes, effect.then, cause if effect.because is None else seq_of(effect.because)
        )

    def _sync(self, machine: Machine) -> None:
        duration_us = machine.disk.begin_sync()
        if duration_us is None:
            return
        if self.manual is None:
            synced_us = machine.disk.synced_us = self.loop.now_us + duration_us
            self.loop.at(synced_us, SYNC, machine.node, machine.generation)
        else:
            self._end_sync(machine)

    def _emit(self, machine: Machine, effect: Emit, cause: int) -> None:
        event, seq = effect.event, self.seq
        self.seq = seq + 1  # `log`, inlined: this runs for most entries.
        if effect.because is not None:
            cause = seq_of(effect.because)
        self.entries.append(Entry(seq, self.loop.now_us, cause, event))
        if type(event) in self._watched:
            self.observer.observe(self, event, seq)
        for then in effect.then:
            # Nearly all are of these two types, and a direct call is faster than one through the table.
            if type(then) is Send:
                messaging.send(self, machine, then, seq)
            elif type(then) is Announce:
                self.observer.announce(self, then, seq)
            else:
                _PERFORMERS.get(type(then), _reject)(self, machine, then, seq)

    def _announce(self, machine: Machine, effect: Announce, cause: int) -> None:
        self.observer.announce(self, effect, cause)

    # Scheduled actions

    def _on_sync_due(self, item: Item) -> None:
        machine = self.machines.get(item[3])
        if machine is None or machine.generation != item[4]:
            return  # The node crashed during the fsync.
        if machine.state == PAUSED:
            # The disk pauses too, so that it holds nothing the node could not have reported.
            machine.waiting.append((SYNCED, None, None))
        else:
            self._end_sync(machine)

    @property
    def is_manual(self) -> bool:
        return self.manual is not None

    def set_delivery(self, is_manual: bool, cause: int) -> None:
        """Switch manual delivery on or off."""
        manual.switch(self, is_manual, cause)

    def suspend(self, flight: Flight, cause: int) -> None:
        """Hold a message for manual delivery."""
        manual.suspend(self, flight, cause)

    @property
    def nemesis_active(self) -> bool:
        """Whether a nemesis is running."""
        return self.active_nemesis is not None

    def set_nemesis(
        self, per_1000_s: int, faults: tuple[str, ...], seed: int, only_inside: bool, cause: int
    ) -> None:
        """Start a nemesis, or stop it if `per_1000_s` is 0."""
        nemesis.replace_nemesis(self, per_1000_s, faults, seed, only_inside, cause)

    def change_disk(
        self, machine: Machine, reason: str, change: Callable[[], tuple[str, ...]], cause: int
    ) -> None:
        """Modify a disk without its process knowing, and emit `DiskChanged`. `change` returns the changed keys."""
        disks.apply_change(self, machine, reason, change, cause)

    def wake_disk(self, machine: Machine) -> None:
        """Start the disk's next fsync, if the node is up and writes are waiting."""
        if machine.state == UP:
            self._sync(machine)

    def _end_sync(self, machine: Machine) -> None:
        faulty = machine.disk.faulty
        if faulty and disks.fsync_fails(self, machine):
            return
        for _, then, cause in machine.disk.end_sync():
            if then:
                self.running_node = machine.node
                self.perform(machine, then, cause)
                if self.self_messages:
                    self._deliver_self_messages()
        machine.disk.busy = False
        if faulty:
            disks.end_overwritten_bit_rot(self, machine)
        if machine.disk.waiting:
            self._sync(machine)


SYNC = 2
CALL = 5
"""The loop action that calls a module-level function with the host and a tuple of arguments."""
_ON_ONE_NODE = (timers.FIRE, SYNC, messaging.HANDLE)
_ACTIONS: tuple[Callable[[Host, Item], None], ...] = (
    messaging.arrive,
    timers.on_timer_due,
    Host._on_sync_due,
    nemesis.inject_next,
    messaging.handle_next,
    lambda host, item: item[3](host, *item[4]),
)


def _reject(host: Host, machine: Machine, effect: object, cause: int) -> NoReturn:
    raise TypeError(f"a process returned a {type(effect).__name__}, which is not an effect")


_PERFORMERS: dict[type[Effect], Callable[[Host, Machine, Any, int], None]] = {
    Send: messaging.send,
    Persist: Host._persist,
    SetTimer: timers.set_timer,
    CancelTimer: timers.cancel_timer,
    Emit: Host._emit,
    Announce: Host._announce,
    AddMachine: fleet.on_add_machine,
    RemoveMachine: fleet.on_remove_machine,
}
