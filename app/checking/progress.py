"""Liveness: while the health model guarantees commits, something is decided within a bound.

"Paxos Made Simple", section 2.4: progress needs a distinguished proposer and a quorum that hears it. A stalled cluster has
decided nothing wrong, so it has a status of its own.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.checking.health import TRACKED_TAGS, Health, assess
from app.checking.health.leaders import leader_of
from app.checking.health.replicas import Replicas
from app.checking.health.responses import RESPONSE_TAGS, Responses
from app.checking.verdict import STALLED, Verdict
from app.vocabulary.ids import SECOND, NodeId

TIMEOUTS_MAX = 8
"""The bound, in maximum election timeouts."""


class Progress:
    """Reports a cluster that should commit or answer but does not, and clients that wait for a leader they cannot reach.

    now_us: to be set before each entry.
    bound_us: how long is too long; 0 for a protocol without election timeouts.
    _changed, _progressed: the (time, log position) of the last change of the cluster state, and of the last progress.
    _requested: the same for the first request from a well-connected client since that progress, or None.
    """

    def __init__(self) -> None:
        self.now_us = 0
        self.bound_us = 0
        self._responses = Responses()
        self._tracker = self._responses.tracker
        self._unanswered_reported_us: int | None = None
        self._health: Health | None = None
        self._well_connected: dict[NodeId, bool] = {}
        # Each of these is (time, seq).
        self._changed = self._progressed = (0, 0)
        self._requested: tuple[int, int] | None = None
        self._leaders: dict[NodeId, None] = {}
        self._stall_reported = self._clients_reported = self._is_manual = False
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            **dict.fromkeys(RESPONSE_TAGS, self._read),
            **dict.fromkeys(TRACKED_TAGS, self._on_state_changed),
            "delivery-set": self._on_delivery_set,
            "value-chosen": self._on_progress,
            "leader-ready": self._on_ready,
            "leader-stepped-down": self._on_stepped_down,
            "operation-invoked": self._on_invoked,
            "operation-ended": self._on_ended,
            "prevote-started": self._check_stall,
            "campaign-started": self._check_stall,
        }

    def _read(self, seq: int, event: Any) -> list[Verdict]:
        self._responses.apply(event.__struct_config__.tag, event, self.now_us)
        return []

    def _on_state_changed(self, seq: int, event: Any) -> list[Verdict]:
        self._read(seq, event)
        self._health, self._well_connected = None, {}
        self._changed, self._clients_reported = (self.now_us, seq), False
        tag = event.__struct_config__.tag
        if tag == "run-started":
            self.bound_us = TIMEOUTS_MAX * int(event.constants.get("election_us_max", 0))
        elif tag == "node-killed":
            self._leaders.pop(event.node, None)
        # A change of leader is no excuse: duelling leaders would never be reported.
        return [] if tag == "leadership-tallied" else self._on_progress(seq, event)

    def _on_delivery_set(self, seq: int, event: Any) -> list[Verdict]:
        """Expect no progress under manual delivery, and restart the wait when it ends."""
        self._read(seq, event)
        self._is_manual, self._changed = event.manual, (self.now_us, seq)
        return self._on_progress(seq, event)

    def _assess(self) -> Health:
        if self._health is None:
            self._health = assess(self._tracker.state)
        return self._health

    def _on_progress(self, seq: int, event: Any) -> list[Verdict]:
        self._progressed, self._requested, self._stall_reported = (self.now_us, seq), None, False
        return []

    def _on_ready(self, seq: int, event: Any) -> list[Verdict]:
        self._leaders[event.node] = None
        return self._on_progress(seq, event)

    def _on_stepped_down(self, seq: int, event: Any) -> list[Verdict]:
        self._leaders.pop(event.node, None)
        if not self._leaders:
            self._progressed = (self.now_us, seq)
        return []

    def _on_invoked(self, seq: int, event: Any) -> list[Verdict]:
        self._responses.apply("operation-invoked", event, self.now_us)
        if self._requested is None and self._is_well_connected(event.client):
            self._requested = (self.now_us, seq)
        return self._check_stall(seq, event)

    def _is_well_connected(self, client: NodeId) -> bool:
        """Return whether a client has a reliable link to the leader and to every voter that follows it."""
        if client not in self._well_connected:
            replicas = Replicas(self._tracker.state)
            links, leader = replicas.links, leader_of(self._tracker.state, replicas)
            self._well_connected[client] = all(
                links.connected(client, node) and not links.degraded_by(client, node)
                for node in ([leader, *replicas.reached_by(leader)] if leader else replicas.voters)
            )
        return self._well_connected[client]

    def _on_ended(self, seq: int, event: Any) -> list[Verdict]:
        self._responses.apply("operation-ended", event, self.now_us)
        if event.status != "unknown":
            return self._on_progress(seq, event)
        verdicts = self._check_stall(seq, event) + self._check_clients(seq, event.client)
        verdicts += self._check_responses(seq)
        if not self._responses.has_demand():
            # Nothing is decided while nothing is requested.
            self._responses.reset(self.now_us)
            self._requested = None
        return verdicts

    def _check_responses(self, seq: int) -> list[Verdict]:
        """Report a leader that answers nobody, although no fault is in the way."""
        since_us = self._responses.since_us
        if since_us is None or since_us == self._unanswered_reported_us or self._stall_reported:
            return []
        waited_us = self.now_us - max(since_us, self._changed[0])
        if not self.bound_us or waited_us < self.bound_us:
            return []
        health = self._assess()
        if not health.leader or health.degraded_by or health.cut_off_clients:
            return []
        self._unanswered_reported_us = since_us
        fields: dict[str, str | int] = {"leader": health.leader, "waited_s": waited_us // SECOND}
        return [Verdict("progress", STALLED, seq, (self._changed[1], seq), "nobody-answered", fields)]

    def _check_stall(self, seq: int, event: Any) -> list[Verdict]:
        since = self._requested if self._leaders else self._progressed
        if self._stall_reported or since is None or not self.bound_us or self._is_manual:
            return []
        waited_us = self.now_us - max(since[0], self._progressed[0])
        if waited_us < self.bound_us:
            return []
        health = self._assess()
        if health.tolerates < 0 or any(name != "partial-connectivity" for name in health.degraded_by):
            return []
        self._stall_reported = True
        fields: dict[str, str | int] = {"nodes": ", ".join(health.voters), "waited_s": waited_us // SECOND}
        proof = tuple(sorted({self._progressed[1], since[1], seq}))
        return [Verdict("progress", STALLED, seq, proof, "nothing-decided", fields)]

    def _check_clients(self, seq: int, timed_out: NodeId) -> list[Verdict]:
        """Report clients that reach a follower but not its leader. Followers redirect requests and do not forward them."""
        waited_us = self.now_us - self._changed[0]
        if self._clients_reported or self._is_manual or not self.bound_us or waited_us < self.bound_us:
            return []
        health, links = self._assess(), Replicas(self._tracker.state).links
        followers = [node for node in health.voters if links.connected(node, health.leader)]
        clients = [
            client
            for client in health.cut_off_clients
            if any(links.connected(client, node) for node in followers)
        ]
        if timed_out not in clients:
            return []
        self._clients_reported = True
        fields: dict[str, str | int] = {
            "clients": ", ".join(clients),
            "leader": health.leader,
            "waited_s": waited_us // SECOND,
        }
        return [Verdict("progress", STALLED, seq, (self._changed[1], seq), "clients-cut-off", fields)]
