"""Events shared by the log replication protocols: leadership, storage and membership.

`changes` returns an event's updates to the cluster state, as (entity kind, ID, fields to merge or None to delete).
"memory" is a node's volatile state. `LANDMARK` marks a key event, which is shown on the timeline.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.consensus import keys
from app.consensus.events import ValueLabels, ballot_fields
from app.consensus.state import LeaderStarted
from app.consensus.values import mark_of
from app.vocabulary.base import Change, Changes, Event, Label
from app.vocabulary.checksum import MASK
from app.vocabulary.ids import Ballot, NodeId
from app.vocabulary.replicated import Value

VoteRun = tuple[int, int, Ballot, int]
"""Votes of one ballot in consecutive slots: (first, last, ballot, the sum of slot * mark, modulo 2^32)."""
_TRACEABLE = frozenset((*keys.OPERATIONS, LeaderStarted))
"""The operations whose origin is in the event log: a client's invocation or an election."""


def more_labels(value: Value) -> tuple[Label, ...]:
    """Return the labels of the traceable operations after the first three, which `label_of` only counts."""
    if len(value) <= 3:
        return ()
    return tuple([request.op.label() for request in value[3:] if type(request.op) in _TRACEABLE])


def vote_runs(votes: Mapping[int, Any], after: int) -> tuple[VoteRun, ...]:
    """Summarise the votes or log entries (slot -> one with a ballot and a value) in the slots above `after`."""
    runs: list[VoteRun] = []
    for slot in sorted(slot for slot in votes if slot > after):
        ballot, first, checksum = votes[slot].ballot, slot, 0
        if runs and runs[-1][1:3] == (slot - 1, ballot):
            first, _, _, checksum = runs.pop()
        runs.append((first, slot, ballot, (checksum + slot * mark_of(votes[slot].value)) & MASK))
    return tuple(runs)


class ReplicaStarted(Event, frozen=True, tag="replica-started"):
    """A replica started, for the first time or from its disk.

    applied: the slot of its snapshot.
    last: the highest slot in which it has a vote.
    digest: as in `ValueApplied`.
    promised: the promise, or Raft's term and vote, that it recovered. None if it does not report what it recovered.
    votes: the votes or log entries after `applied` that it recovered.
    base: in Raft, the ballot of the last entry in its snapshot.
    """

    node: NodeId
    applied: int
    last: int
    digest: int
    promised: Ballot | None = None
    votes: tuple[VoteRun, ...] = ()
    base: Ballot | None = None

    def changes(self) -> Changes:
        memory = {
            "role": "follower",
            "ballot": [0, ""],
            "leader": "",
            "leading": False,
            "applied": self.applied,
            "chosen": self.applied,
            "last": self.last,
        }
        return [("memory", self.node, memory)]


class ReplicaBlank(Event, frozen=True, tag="replica-blank"):
    """A replica found its disk blank or damaged.

    It may have lost promises and votes, so it does not vote until it rejoins as a new incarnation.
    """

    LANDMARK = True
    node: NodeId

    def changes(self) -> Changes:
        return [("memory", self.node, {"role": "blank"})]


class ReplicaRejoined(Event, frozen=True, tag="replica-rejoined"):
    """A blank replica rejoined as a new incarnation, having applied the log up to its new configuration."""

    LANDMARK = True
    node: NodeId
    incarnation: int

    def changes(self) -> Changes:
        return [("memory", self.node, {"role": "follower"})]


class ReplicaInvited(Event, frozen=True, tag="replica-invited"):
    """A leader started catching up a node, in order to add it as a voter."""

    LANDMARK = True
    node: NodeId
    guest: NodeId


class ConfigurationProposed(Event, frozen=True, tag="configuration-proposed"):
    """A leader proposed a new configuration.

    change: "add", "remove" or "rejoin" (as a new incarnation).
    member: the affected node.
    q1, q2: the new quorum sizes.
    """

    LANDMARK = True
    node: NodeId
    number: int
    change: str
    member: NodeId
    members: tuple[NodeId, ...]
    incarnations: tuple[int, ...]
    q1: int
    q2: int


class PrevoteStarted(Event, frozen=True, tag="prevote-started"):
    """A replica's election timer expired and it started a pre-vote."""

    node: NodeId
    round: int

    def changes(self) -> Changes:
        return [("memory", self.node, {"leader": ""})]


class ElectionTimedOut(Event, frozen=True, tag="election-timed-out"):
    """A replica's election timer expired. It campaigns at once, because `pre_vote` is off."""

    node: NodeId

    def changes(self) -> Changes:
        return [("memory", self.node, {"leader": ""})]


class CampaignStarted(Event, frozen=True, tag="campaign-started"):
    """A replica started phase 1 with a new ballot.

    because: "leader-silent", "no-leader" (it has never heard from one) or "leader-went" (a leadership transfer).
    """

    LANDMARK = True
    node: NodeId
    ballot: Ballot
    because: str

    def changes(self) -> Changes:
        return [("memory", self.node, {"role": "candidate", "ballot": ballot_fields(self.ballot)})]


class CampaignFailed(Event, frozen=True, tag="campaign-failed"):
    """A candidate abandoned its campaign.

    reason: "outbid" (it saw a higher ballot), "no-quorum" (too few promises in time), "rejected" (too many voters
    refused) or "behind" (it learned of a later configuration).
    """

    node: NodeId
    ballot: Ballot
    reason: str

    def changes(self) -> Changes:
        return [("memory", self.node, {"role": "follower"})]


class LeaderElected(Event, frozen=True, tag="leader-elected"):
    """A candidate received a phase-1 quorum of promises and may propose.

    It serves clients once all adopted values are applied (`LeaderReady`).
    promised_by: in order of reply. The last one completed the quorum.
    adopted: the number of open slots whose reported values it proposes again.
    gaps: the number of open slots that it fills with no-ops.
    """

    LANDMARK = True
    node: NodeId
    ballot: Ballot
    promised_by: tuple[NodeId, ...]
    adopted: int
    gaps: int

    def changes(self) -> Changes:
        return [("memory", self.node, {"role": "leader", "leader": self.node})]


class LeaderReady(Event, frozen=True, tag="leader-ready"):
    """A leader has applied everything that earlier ballots may have chosen, and its own first entry, in `slot`."""

    LANDMARK = True
    node: NodeId
    ballot: Ballot
    slot: int

    def changes(self) -> Changes:
        return [("memory", self.node, {"leading": True})]


class LeaderSteppedDown(Event, frozen=True, tag="leader-stepped-down"):
    """A leader stepped down.

    reason: "outbid", "no-quorum" (too few replies), "not-recovered" (it could not recover earlier slots in time),
    "behind" (it found a configuration that it did not campaign in), "overtaken" (it caught up on slots that it had
    meant to decide), "removed" (its removal took effect) or "transferred" (a user requested another leader).
    """

    LANDMARK = True
    node: NodeId
    ballot: Ballot
    reason: str

    def changes(self) -> Changes:
        return [("memory", self.node, {"role": "follower", "leader": "", "leading": False})]


class TransferAbandoned(Event, frozen=True, tag="transfer-abandoned"):
    """A leader kept its leadership, because the target of a transfer was not ready within an election timeout."""

    LANDMARK = True
    node: NodeId
    target: NodeId


class LeaderBelieved(Event, frozen=True, tag="leader-believed"):
    """A replica started following a leader."""

    node: NodeId
    leader: NodeId
    ballot: Ballot

    def changes(self) -> Changes:
        return [("memory", self.node, {"leader": self.leader, "ballot": ballot_fields(self.ballot)})]


class VotesTrimmed(Event, frozen=True, tag="votes-trimmed"):
    """An acceptor removed its votes in slots `first` to `last` from disk.

    highest: the highest slot in which it still has a vote.
    """

    node: NodeId
    first: int
    last: int
    highest: int

    def changes(self) -> Changes:
        node = self.node
        changed: list[Change] = [
            ("vote", f"{slot}/{node}", None) for slot in range(self.first, self.last + 1)
        ]
        changed.append(("memory", node, {"last": self.highest}))
        return changed


class EntryStored(Event, frozen=True, tag="entry-stored"):
    """A server persisted an entry from an earlier term, sent by a later leader.

    ballot: the entry's ballot.
    last: the index of the server's last entry afterwards.
    """

    node: NodeId
    slot: int
    ballot: Ballot
    value: ValueLabels
    mark: int
    last: int

    def changes(self) -> Changes:
        vote = {
            "slot": self.slot,
            "node": self.node,
            "ballot": ballot_fields(self.ballot),
            "value": self.value,
        }
        return [("vote", f"{self.slot}/{self.node}", vote), ("memory", self.node, {"last": self.last})]


class LogCut(Event, frozen=True, tag="log-cut"):
    """A follower removed entries `first` to `last`, which did not match the leader's log.

    highest: the index of its last remaining entry.
    """

    node: NodeId
    first: int
    last: int
    highest: int

    def changes(self) -> Changes:
        node = self.node
        cut: list[Change] = [("vote", f"{slot}/{node}", None) for slot in range(self.first, self.last + 1)]
        return [*cut, ("memory", node, {"last": self.highest})]


class StateReceived(Event, frozen=True, tag="state-received"):
    """A lagging replica installed another replica's snapshot as of `slot`."""

    LANDMARK = True
    node: NodeId
    slot: int
    sender: NodeId
    digest: int

    def changes(self) -> Changes:
        return [("memory", self.node, {"applied": self.slot, "chosen": self.slot})]


class PrepareDeferred(Event, frozen=True, tag="prepare-deferred"):
    """An acceptor deferred a prepare or pre-vote request until the lease it granted expires.

    Emitted once per ballot.
    holder: the lease holder's ballot, or the zero ballot if the acceptor has restarted since.
    until_us: when the lease expires, on the acceptor's clock.
    rest_us: the time remaining.
    """

    LANDMARK = True
    node: NodeId
    ballot: Ballot
    holder: Ballot
    until_us: int
    rest_us: int


class ReadServed(Event, frozen=True, tag="read-served"):
    """A leader served a read without writing to the log.

    how: "lease" or "read-index" (a quorum confirmed its leadership).
    index: the read saw the state after this slot.
    """

    node: NodeId
    client: str
    number: int
    key: str
    how: str
    index: int


class ReadAsIs(Event, frozen=True, tag="read-as-is"):
    """A replica served a stale read from its local state, as the client requested.

    index: the read saw the state after this slot.
    silent_us: time since it last heard from a leader or confirmed its own leadership, or None if it has not since
    it started.
    """

    node: NodeId
    client: str
    number: int
    key: str
    index: int
    silent_us: int | None


EVENTS: tuple[type[Event], ...] = (
    ReplicaStarted,
    ReplicaBlank,
    ReplicaRejoined,
    ReplicaInvited,
    ConfigurationProposed,
    PrevoteStarted,
    ElectionTimedOut,
    CampaignStarted,
    CampaignFailed,
    LeaderElected,
    LeaderReady,
    LeaderSteppedDown,
    TransferAbandoned,
    LeaderBelieved,
    VotesTrimmed,
    EntryStored,
    LogCut,
    StateReceived,
    PrepareDeferred,
    ReadServed,
    ReadAsIs,
)
