"""Reads that bypass the log. (Ongaro's dissertation, sections 6.4 and 6.4.1; "Paxos Made Live", section 5.2)

A read must see every write acknowledged before it began. A `ready` leader has applied everything that it or any
earlier leader acknowledged. It still has to rule out a later leader, in one of two ways:

- "read-index": a phase-2 quorum, which intersects every phase-1 quorum, answers a heartbeat sent after the read
  arrived. None of them had promised a higher ballot, so no later leader had been elected.
- "lease": such a quorum has granted a lease, during which its members promise no higher ballot. See `leases`.

These reads do not touch the session table. A retried read runs again, and each result is correct for its own time.
So a completed read says nothing about the session's earlier operations: a write that ended as "unknown" may still
take effect afterwards.
"""

from __future__ import annotations

from typing import Protocol

from app.consensus.configuration import Configurations
from app.consensus.leases import FOREVER, agreed_by, held_for_us
from app.consensus.log_events import ReadServed
from app.consensus.tuning import LogSettings
from app.vocabulary.effects import Effect, Emit, Send
from app.vocabulary.ids import Ballot, NodeId
from app.vocabulary.replicated import ClientReply, Outcome, Request

LOG, READ_INDEX, LEASE = "log", "read-index", "lease"


class HeartbeatReplyFields(Protocol):
    """The fields of a heartbeat reply that reads need: the sender's incarnation and the heartbeat's number and time."""

    @property
    def incarnation(self) -> int: ...

    @property
    def number(self) -> int: ...

    @property
    def sent_us(self) -> int: ...


class PendingRead:
    """A waiting read. `beat` is the number of the first heartbeat sent after it arrived."""

    __slots__ = ("beat", "because", "request", "sender")

    def __init__(self, request: Request, sender: NodeId, beat: int, because: int) -> None:
        self.request = request
        self.sender = sender
        self.beat = beat
        self.because = because


class Reads:
    """A leader's ReadIndex and lease reads.

    acknowledged: node -> (incarnation, number of the last heartbeat it answered).
    granted: node -> (incarnation, send time of the last heartbeat it answered).
    waiting: (client, number) -> read, in order of arrival.
    """

    __slots__ = ("acknowledged", "configurations", "granted", "node", "own", "settings", "waiting")

    def __init__(self, node: NodeId, settings: LogSettings, configurations: Configurations) -> None:
        self.node = node
        self.settings = settings
        self.configurations = configurations
        self.own = (node, 0)
        self.begin(0)

    def begin(self, incarnation: int) -> None:
        """Reset the state for a new leadership."""
        self.own = (self.node, incarnation)
        self.acknowledged: dict[NodeId, tuple[int, int]] = {}
        self.granted: dict[NodeId, tuple[int, int]] = {}
        self.waiting: dict[tuple[str, int], PendingRead] = {}

    def bypasses(self, request: Request) -> bool:
        """Return whether this request bypasses the log."""
        return self.settings.reads != LOG and type(request.op).READ_ONLY

    def on_heartbeat_reply(self, sender: NodeId, message: HeartbeatReplyFields) -> None:
        """Record a heartbeat reply: the peer had promised no higher ballot, and has granted a lease."""
        _, latest = self.acknowledged.get(sender, (0, 0))
        if message.number > latest:
            self.acknowledged[sender] = (message.incarnation, message.number)
            self.granted[sender] = (message.incarnation, message.sent_us)

    # Confirming leadership

    def confirmed(self) -> int:
        """Return the number of the last confirmed heartbeat. No later leader existed when it was sent."""
        return agreed_by(self.configurations.held, self.acknowledged, self.own)

    def lease_until(self) -> int:
        """Return the local time until which no later leader can be elected, measured from the heartbeat's send time."""
        since_us = agreed_by(self.configurations.held, self.granted, self.own)
        if since_us == FOREVER or since_us == 0:
            return since_us
        return since_us + held_for_us(self.settings.grant_us, self.settings.drift_ppm_max)

    def may_serve(self, now_us: int) -> bool:
        """Return whether the lease is valid now."""
        return self.settings.reads == LEASE and now_us < self.lease_until()

    # Serving

    def wait(self, request: Request, sender: NodeId, because: int, beats: int) -> None:
        """Queue a read until a later heartbeat is confirmed. `beats` is the number sent so far."""
        key = (request.client, request.number)
        known = self.waiting.get(key)
        if known is None:
            self.waiting[key] = PendingRead(request, sender, beats + 1, because)
        else:
            known.sender = sender

    def due(self, now_us: int) -> tuple[list[PendingRead], str]:
        """Remove and return the reads that may be served now, with the method that allows it."""
        if not self.waiting:
            return [], ""
        if self.may_serve(now_us):
            due, how = list(self.waiting.values()), LEASE
        else:
            confirmed = self.confirmed()
            due, how = [read for read in self.waiting.values() if read.beat <= confirmed], READ_INDEX
        for read in due:
            del self.waiting[(read.request.client, read.request.number)]
        return due, how

    def needs_heartbeat(self, beats: int) -> bool:
        """Return whether reads are waiting for a new heartbeat and no earlier one is outstanding."""
        return self.confirmed() >= beats and any(read.beat > beats for read in self.waiting.values())

    def served(self, read: PendingRead, outcome: Outcome, how: str, index: int, ballot: Ballot) -> Effect:
        """Return the `ReadServed` event and the reply for a read."""
        request = read.request
        reply = ClientReply(request.client, request.number, outcome.status, outcome.result, "", ballot)
        event = ReadServed(self.node, request.client, request.number, str(request.op.key), how, index)
        return Emit(event, (Send(read.sender, reply),), read.because)

    def redirect_waiting(self) -> list[Send]:
        """Redirect the clients of all waiting reads to look for another leader."""
        waiting, self.waiting = self.waiting, {}
        return [
            Send(read.sender, ClientReply(read.request.client, read.request.number, "redirect"))
            for read in waiting.values()
        ]
