"""A test cluster without consensus: a single log, a control plane, kubelets and api1, in simulated time.

Messages take DELAY_US, and nodes in `cut` neither send nor receive. Effects are executed as on a real host.
"""

from __future__ import annotations

from collections.abc import Callable
from heapq import heappop, heappush
from typing import Any

from app.orchestration.api.server import ApiServer
from app.orchestration.containers.registry import Registry
from app.orchestration.control_plane.plane import ControlPlane
from app.orchestration.kubelet import Capacity, Kubelet
from app.orchestration.kubelet.capacity import capacity_of
from app.orchestration.kubelet.images import Images
from app.orchestration.protocol.effects import Propose
from app.orchestration.settings import CLASSROOM, KubeSettings
from app.orchestration.store import ObjectStore
from app.orchestration.store.steps import Steps
from app.vocabulary.base import Command, Event, Message, Moment, Operation
from app.vocabulary.checksum import StateChecksum
from app.vocabulary.effects import (
    AddMachine,
    CancelTimer,
    Effect,
    Emit,
    Persist,
    RemoveMachine,
    Send,
    SetTimer,
)
from app.vocabulary.ids import SECOND, Ballot
from app.vocabulary.leader_belief import LeaderBelief
from app.vocabulary.replicated import ClientReply, ClientRequest, Completion, Request

DELAY_US = 1_000
RETRY_US = 1 * SECOND
GIVE_UP_US = 4 * SECOND


class FixedRandom:
    """A random source that always returns the lowest value."""

    def uniform_int(self, low: int, high: int) -> int:
        return low

    def pick(self, options: Any) -> Any:
        return options[0]


class DirectSession:
    """A session with the only storage node. It retries, then times out with status "unknown"."""

    def __init__(self, session_id: str) -> None:
        self.session_id = session_id
        self.number = 0
        self.op: Operation | None = None
        self.began_us = 0

    @property
    def busy(self) -> bool:
        return self.op is not None

    def open(self, at: Moment) -> list[Effect]:
        """Do nothing: this store accepts every session."""
        return []

    def submit(self, at: Moment, op: Operation) -> list[Effect]:
        assert self.op is None
        self.number, self.op, self.began_us = self.number + 1, op, at.now_us
        return self._send_request()

    def _send_request(self) -> list[Effect]:
        request = ClientRequest(Request(self.session_id, self.number, self.op))
        return [Send("s1", request), SetTimer(f"session:{self.session_id}", RETRY_US)]

    def owns_timer(self, name: str) -> bool:
        return name == f"session:{self.session_id}"

    def on_timer(self, at: Moment, name: str) -> tuple[list[Effect], Completion | None]:
        if self.op is None:
            return [], None
        if at.now_us - self.began_us < GIVE_UP_US:
            return self._send_request(), None
        op, self.op = self.op, None
        return [], Completion(self.number, op, "unknown")

    def on_reply(self, at: Moment, sender: str, reply: ClientReply) -> tuple[list[Effect], Completion | None]:
        if self.op is None or reply.number != self.number:
            return [], None
        op, self.op = self.op, None
        return [CancelTimer(f"session:{self.session_id}")], Completion(
            self.number, op, reply.status, reply.result
        )


BOOKKEEPING = ("changed", "mutations", "observed", "state", "steps", "_serialisation_cache", "_by_label")
"""Store attributes that are bookkeeping rather than object state."""


def store_contents(store: ObjectStore) -> Any:
    """Return the store's contents in an order-sensitive form."""
    return ordered({name: value for name, value in vars(store).items() if name not in BOOKKEEPING})


def ordered(value: Any) -> Any:
    """Convert dictionaries to lists, so that comparisons depend on order."""
    return [(key, ordered(item)) for key, item in value.items()] if isinstance(value, dict) else value


class Cluster:
    """The test cluster. `events` holds every emitted event with its time. While `has_quorum` is false, the
    leader's proposals wait in `uncommitted`, and other writes are dropped.
    """

    def __init__(
        self,
        nodes: dict[str, Capacity] | None = None,
        settings: KubeSettings = CLASSROOM,
        log: Callable[[str], None] | None = None,
    ) -> None:
        self.settings = settings
        self.registry = Registry(settings.images)
        self.now_us = 0
        self.heap: list[tuple[int, int, str, int, Callable[[], None]]] = []
        self.counter = 0
        self.events: list[tuple[int, Event]] = []
        limits = settings.finished_pods, settings.finished_jobs
        self.store = ObjectStore(*limits, steps=Steps())
        self.replica = ObjectStore(*limits)
        self.follower = ObjectStore(*limits, observed=False, steps=self.store.steps)
        self.checksum = StateChecksum()
        self.follower.changed = self.checksum.changed
        self.slot = 0
        self.sessions: dict[str, tuple[int, Any]] = {}
        self.has_quorum = True
        self.uncommitted: list[Request] = []
        self.cut: set[str] = set()
        self.incarnations: dict[str, int] = {}
        self.timers: dict[tuple[str, str], int] = {}
        self.disks: dict[str, dict[str, Any]] = {}
        self.processes: dict[str, Any] = {}
        self.round = 1
        self.control = ControlPlane("s1", self.store, settings)
        self.capacities = nodes if nodes is not None else {f"c{n}": Capacity(4000, 8192) for n in range(1, 7)}
        self.incarnations["s1"] = 1
        self.lead(Ballot(1, "s1"))
        self.perform("s1", self.control.on_lead(self.at(), Ballot(1, "s1")))
        self.boot("api1")
        for name in self.capacities:
            self.boot(name)

    def lead(self, ballot: Ballot) -> None:
        for store in (self.store, self.replica, self.follower):
            store.on_leader_started(ballot)

    def at(self) -> Moment:
        return Moment(self.now_us, 0, self.now_us)

    def boot(self, name: str) -> None:
        """Start or restart a machine."""
        incarnation = self.incarnations[name] = self.incarnations.get(name, 0) + 1

        def session(part: str) -> DirectSession:
            return DirectSession(f"{name}.{part}@{incarnation}")

        disk = self.disks.setdefault(name, {})
        if name == "api1":
            self.processes[name] = ApiServer(
                name, self.settings, disk, LeaderBelief(("s1",)), session, incarnation - 1
            )
        else:
            images = Images(self.settings.pull_mib_per_s, self.registry, set())
            self.processes[name] = Kubelet(
                name,
                self.capacities[name],
                self.settings,
                LeaderBelief(("s1",)),
                FixedRandom(),
                session,
                images,
            )
        self.perform(name, self.processes[name].on_start(self.at()))

    def kill(self, name: str) -> None:
        """Crash a machine."""
        self.incarnations[name] += 1
        self.processes.pop(name)

    def add(self, capacity: Capacity, name: str) -> None:
        """Add a machine unless it exists."""
        if name not in self.capacities:
            self.capacities[name] = capacity
            self.boot(name)

    def remove(self, name: str) -> None:
        """Remove a machine if it exists."""
        if self.capacities.pop(name, None) is not None and name in self.processes:
            self.kill(name)

    def new_leader(self) -> None:
        """Simulate a leader change: a higher ballot and a control plane with no in-memory state."""
        self.round += 1
        self.perform("s1", self.control.on_step_down(self.at()))
        ballot = Ballot(self.round, "s1")
        self.lead(ballot)
        self.perform("s1", self.control.on_lead(self.at(), ballot))

    def submit(self, command: Command) -> None:
        self.perform("api1", self.processes["api1"].on_command(self.at(), command))

    def replicas_agree(self) -> bool:
        """Return whether all store replicas have the same contents in the same order."""
        whole = StateChecksum().compute(self.replica)
        assert self.checksum.compute(self.follower) == whole, "a mutation did not report its change"
        return store_contents(self.store) == store_contents(self.replica) == store_contents(self.follower)

    def run(self, seconds: float) -> None:
        """Advance simulated time."""
        until_us = self.now_us + int(seconds * SECOND)
        while self.has_quorum and self.uncommitted:
            self.decide(self.uncommitted.pop(0))
        while self.heap and self.heap[0][0] <= until_us:
            self.now_us, _, name, incarnation, action = heappop(self.heap)
            if self.incarnations.get(name) == incarnation or name == "":
                action()
        self.now_us = until_us

    def schedule(self, delay_us: int, name: str, action: Callable[[], None]) -> None:
        self.counter += 1
        heappush(
            self.heap, (self.now_us + delay_us, self.counter, name, self.incarnations.get(name, 0), action)
        )

    def perform(self, name: str, effects: list[Effect]) -> None:
        for effect in effects:
            kind = type(effect)
            if kind is Emit:
                self.events.append((self.now_us, effect.event))  # type: ignore[attr-defined]
                self.perform(name, list(effect.then))  # type: ignore[attr-defined]
            elif kind is Send:
                self.send(name, effect.to, effect.message)  # type: ignore[attr-defined]
            elif kind is SetTimer:
                self.set_timer(name, effect)  # type: ignore[arg-type]
            elif kind is CancelTimer:
                self.timers[(name, effect.name)] = 0  # type: ignore[attr-defined]
            elif kind is Persist:
                for key, value in effect.writes:  # type: ignore[attr-defined]
                    self.disks[name].pop(key, None)
                    if value is not None:
                        self.disks[name][key] = value
                self.perform(name, list(effect.then))  # type: ignore[attr-defined]
            elif kind is AddMachine:
                self.add(capacity_of(effect), effect.node)  # type: ignore[arg-type, attr-defined]
            elif kind is RemoveMachine:
                self.remove(effect.node)  # type: ignore[attr-defined]
            elif kind is Propose:
                request = Request("", 0, effect.op)  # type: ignore[attr-defined]
                self.schedule(DELAY_US, "", lambda request=request: self.decide(request))  # type: ignore[misc]
            else:
                raise AssertionError(effect)

    def set_timer(self, name: str, effect: SetTimer) -> None:
        stamp = self.counter + 1
        self.timers[(name, effect.name)] = stamp

        def fire() -> None:
            if self.timers.get((name, effect.name)) == stamp:
                process = self.control if name == "s1" else self.processes[name]
                self.perform(name, process.on_timer(self.at(), effect.name))

        self.schedule(effect.after_us, name, fire)

    def send(self, src: str, dst: str, message: Message) -> None:
        if src in self.cut or dst in self.cut:
            return

        def arrive() -> None:
            if dst in self.cut:
                return
            if type(message) is ClientRequest:
                self.decide(message.request, src)
            elif dst == "s1":
                self.perform("s1", self.control.on_message(self.at(), src, message))
            elif dst in self.processes:
                self.perform(dst, self.processes[dst].on_message(self.at(), src, message))

        self.schedule(DELAY_US, dst, arrive)

    def decide(self, request: Request, sender: str = "") -> None:
        """Apply a request in the next log slot."""
        if not self.has_quorum:
            self.uncommitted += [] if sender else [request]
            return
        last = self.sessions.get(request.client) if request.client else None
        if last is not None and last[0] == request.number:
            outcome = last[1]
        else:
            self.slot += 1
            outcome = self.store.apply(self.slot, request)
            assert self.replica.apply(self.slot, request) == outcome, "two replicas gave two outcomes"
            assert self.follower.apply(self.slot, request) is outcome, "the outcome was recomputed"
            self.checksum.compute(self.follower)
            if request.client:
                self.sessions[request.client] = (request.number, outcome)
            self.events += [(self.now_us, event) for event in outcome.events]
            self.perform("s1", self.control.on_applied(self.at(), [(self.slot, (request,), (outcome,))]))
        if sender:
            reply = ClientReply(request.client, request.number, outcome.status, outcome.result)
            self.send("s1", sender, reply)

    def events_of(self, kind: type[Event]) -> list[Any]:
        """Return all emitted events of this type."""
        return [event for _, event in self.events if type(event) is kind]

    def fold(self) -> dict[str, dict[str, Any]]:
        """Fold the emitted events into the cluster state."""
        state: dict[str, dict[str, Any]] = {}
        for _, event in self.events:
            for kind, id_, fields in event.changes():
                table = state.setdefault(kind, {})
                if fields is None:
                    del table[id_]
                else:
                    table[id_] = {**table.get(id_, {}), **fields}
        return state
