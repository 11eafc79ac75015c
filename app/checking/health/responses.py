"""Detects periods in which the cluster has a leader that can commit, but answers no client."""

from __future__ import annotations

from typing import Any

from msgspec import Struct, field
from msgspec.structs import asdict

from app.checking.health.leaders import claimants_of, is_outbid, leader_of
from app.checking.health.links import Links
from app.checking.health.model import running
from app.checking.health.tracker import TRACKED_TAGS, StateTracker
from app.vocabulary.ids import NodeId
from app.vocabulary.reads import LOCAL_READ

RESPONSE_TAGS = (
    *TRACKED_TAGS,
    "command-taken",
    "delivery-set",
    "client-started",
    "rate-changed",
    "operation-invoked",
    "operation-ended",
)


class Responses(Struct):
    """Reads the events in `RESPONSE_TAGS`.

    A period begins with a request that times out although no client was answered meanwhile, unless something else
    explains the timeout: see `_is_unexplained`. Stale reads need no leader, so they count neither way.

    timeout_us: the clients' timeout, if it is known. A request that ends sooner has had a reply.
    since_us: when the current period began, or None. A response ends it.
    answered_us: when an operation that needs the leader was last answered.
    changed_us: when the faults or the membership last changed. A client's earlier wait proves nothing.
    """

    timeout_us: int = 0
    tracker: StateTracker = field(default_factory=StateTracker)
    leader: NodeId = ""
    since_us: int | None = None
    answered_us: int = -1
    changed_us: int = 0
    is_manual: bool = False
    _tallied: NodeId | None = None
    _led_us: int = 0
    _led_since_us: int = 0
    _evidence_from_us: int = 0  # Requests that began earlier prove nothing.
    _rates: dict[NodeId, int] = {}
    _busy: dict[NodeId, int] = {}
    _next_via: dict[NodeId, NodeId] = {}
    # Client -> session -> (start time, time with a leader until then, the replica that the user chose).
    _open: dict[NodeId, dict[str, tuple[int, int, NodeId]]] = {}
    # Client -> (when its last operation ended, how long it had then waited without an answer).
    _waits: dict[NodeId, tuple[int, int]] = {}

    def waited_us(self, client: NodeId, now_us: int) -> int:
        """Return how long a client has had an operation open, since its last answer and since `changed_us`."""
        ended_us, waited_us = self._waits.get(client, (0, 0))
        if ended_us < self.changed_us:
            ended_us, waited_us = self.changed_us, 0
        began = [began_us for began_us, _, via in self._open.get(client, {}).values() if not via]
        return waited_us + max(0, now_us - max(ended_us, min(began, default=now_us)))

    def is_answered_since(self, client: NodeId, at_us: int) -> bool:
        """Return whether a client's last operation ended after this time, with an answer."""
        ended_us, waited_us = self._waits.get(client, (0, 0))
        return ended_us > at_us and not waited_us

    def is_for_leader(self, client: NodeId, session: str) -> bool:
        """Return whether a session's open operation is one that the leader must answer."""
        request = self._open.get(client, {}).get(session)
        return request is not None and request[2] in ("", self.leader)

    def waiting(self) -> dict[str, tuple[NodeId, int]]:
        """Return by session the client of each open operation for any leader, and since when its wait counts."""
        return {
            session: (client, max(began_us, self._evidence_from_us))
            for client in self.running("client")
            for session, (began_us, _, via) in self._open.get(client, {}).items()
            if not via
        }

    def led_us(self, now_us: int) -> int:
        """Return the total time with a leader."""
        return self._led_us + (now_us - self._led_since_us if self.leader else 0)

    def has_demand(self, client: NodeId = "") -> bool:
        """Return whether this client, or any, is waiting or has a rate."""
        clients = [client] if client else self.running("client")
        return any(self._busy.get(node) or self._rates.get(node) for node in clients)

    def running(self, *roles: str) -> list[NodeId]:
        """Return the running machines with one of these roles."""
        return running(self.tracker.state, *roles)

    def are_cut_off(self, nodes: list[NodeId]) -> bool:
        """Return whether there is a leader that none of these machines reaches. False if there are none."""
        links = Links(self.tracker.state)
        return bool(self.leader and nodes) and not any(links.connected(node, self.leader) for node in nodes)

    def reset(self, now_us: int) -> None:
        """End the current period."""
        self.since_us, self._evidence_from_us = None, now_us

    def apply(self, tag: str, event: Any, now_us: int) -> None:
        """Read an event."""
        if tag == "operation-invoked":
            self._busy[event.client] = event.busy
            via = self._next_via.pop(event.client, "")
            if event.op[0] != LOCAL_READ:
                self._open.setdefault(event.client, {})[event.session] = (now_us, self.led_us(now_us), via)
        elif tag == "operation-ended":
            self._on_ended(event, now_us)
        elif tag == "command-taken":
            command = event.command if isinstance(event.command, dict) else asdict(event.command)
            if command.get("via"):
                self._next_via[command["client"]] = command["via"]
        elif tag in ("client-started", "rate-changed"):
            self._rates[event.client] = event.per_1000_s
            if tag == "client-started":
                self._busy[event.client], self._open[event.client] = 0, {}
        elif tag == "delivery-set":
            self.is_manual, self.changed_us = event.manual, now_us
            self.reset(now_us)
        else:
            self.tracker.apply(event)
            if tag == "leadership-tallied":
                if self._tallied is None:  # The beginning of the log may have been removed.
                    self._led_us = event.led_us
                self._tallied = event.leader
            else:
                self._evidence_from_us, self.changed_us = now_us, max(now_us, self.changed_us)
            self.update_leader(now_us, is_tally=tag == "leadership-tallied")

    def update_leader(self, now_us: int, is_tally: bool = False) -> None:
        """Follow the tally, except while the ballots in `tracker` show that its leader is outbid."""
        leader, state = self._tallied or "", self.tracker.state
        if is_outbid(state, leader):
            leader = leader_of(state)
        elif (
            leader != self.leader and not is_tally
        ):  # It was outbid, and may have stopped or lost its links since.
            leader = leader if leader in claimants_of(state) and leader_of(state) else self.leader
        if leader != self.leader:
            self.leader, self._led_us, self._led_since_us = leader, self.led_us(now_us), now_us

    def _on_ended(self, event: Any, now_us: int) -> None:
        self._busy[event.client] = event.busy
        if event.status == "unknown" and (waited_us := self.waited_us(event.client, now_us)):
            self._waits[event.client] = (now_us, waited_us)
        request = self._open.get(event.client, {}).pop(event.session, None)
        if request is None:
            return
        if event.status != "unknown":
            self.answered_us, self._waits[event.client] = now_us, (now_us, 0)
            self.reset(now_us)
        elif self.since_us is None and event.latency_us >= self.timeout_us:
            began_us, led_before_us, via = request
            if self._is_unexplained(event.client, via, began_us, now_us, self.led_us(now_us) - led_before_us):
                self.since_us = began_us

    def _is_unexplained(self, client: NodeId, via: NodeId, began_us: int, now_us: int, led_us: int) -> bool:
        """Return whether a request that timed out had a fair chance, with a leader for `led_us` of its time."""
        if self.is_manual or not self.leader or began_us < self._evidence_from_us:
            return False
        if via and (via != self.leader or began_us < self._led_since_us):
            return False  # It was sent only once, and not to this leader.
        if 2 * led_us < now_us - began_us:
            return False
        return not self.are_cut_off([client]) or self.are_cut_off(self.running("client"))
