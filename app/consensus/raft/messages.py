"""Raft messages, named as in the paper.

Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (2014), figures 2 and 13. A term has at
most one leader, so a `Ballot` here is a term together with its candidate or leader.
"""

from __future__ import annotations

from msgspec import Struct

from app.consensus.chosen import Snapshot
from app.consensus.events import ballot_fields
from app.consensus.membership import Invitation, MembershipNotice, Rejoin
from app.vocabulary.base import Fields, Label, Message
from app.vocabulary.ids import ZERO, Ballot
from app.vocabulary.replicated import Value


class Entry(Struct, frozen=True, array_like=True, gc=False):
    """A log entry. `ballot` is the term and leader that created it, and `mark` is `mark_of(value)`."""

    index: int
    ballot: Ballot
    value: Value
    mark: int


class RaftSnapshot(Snapshot, frozen=True, array_like=True, gc=False):
    """A snapshot. `slot` and `ballot` are those of the last entry it includes."""

    ballot: Ballot = ZERO


class LogEnd(Struct, frozen=True, array_like=True, order=True, gc=False):
    """The end of a log. A greater value is more up to date: a later term, then a longer log. (5.4.1)"""

    term: int
    index: int


class PreVote(Message, frozen=True, tag="raft-prevote"):
    """Asks whether the receiver would vote in this term. The reply is not binding. (Ongaro's dissertation, 9.6)

    asked_us: the sender's clock, echoed in the reply.
    committed: see `RequestVote`.
    """

    KIND = "prevote"
    ballot: Ballot
    last: LogEnd
    asked_us: int
    committed: LogEnd = LogEnd(0, 0)

    def label(self) -> Label:
        return ("prevote", self.ballot.round)


class PreVoteReply(Message, frozen=True, tag="raft-prevote-reply"):
    """The reply to a `PreVote`.

    promised: the sender's current term and its vote in that term.
    asked_us: copied from the request.
    committed: the last entry that the sender knows to be committed. A server that was removed, or is the only one
    left, may have no other way to learn of the change and would keep campaigning in the old configuration.
    """

    KIND = "prevote-reply"
    ballot: Ballot
    granted: bool
    promised: Ballot
    asked_us: int
    committed: LogEnd

    def label(self) -> Label:
        return ("prevote-reply", "yes" if self.granted else "no")


class RequestVote(Message, frozen=True, tag="request-vote"):
    """Requests a vote in this term.

    last: the end of the candidate's log.
    called: this is a leadership transfer, so voters need not wait for the old leader's lease. (3.10)
    committed: the end of its snapshot, which includes its configuration. A voter with a longer log may not know it.
    """

    KIND = "request-vote"
    ballot: Ballot
    last: LogEnd
    called: bool = False
    committed: LogEnd = LogEnd(0, 0)

    def label(self) -> Label:
        return ("request-vote", self.ballot.round)


class VoteReply(Message, frozen=True, tag="request-vote-reply"):
    """The reply to a `RequestVote`.

    promised: the sender's current term and its vote in that term.
    incarnation: see `configuration.VoterId`.
    """

    KIND = "vote"
    ballot: Ballot
    granted: bool
    promised: Ballot
    incarnation: int = 0

    def label(self) -> Label:
        return ("vote", "yes" if self.granted else "no")

    def shown_contents(self) -> Fields | None:
        if self.granted:
            return None
        ballot, promised = self.ballot, self.promised
        if promised.round > ballot.round:
            refusal = "term"
        else:
            refusal = "log" if promised.node in ("", ballot.node) else "rival"
        return {"ballot": ballot_fields(ballot), "refusal": refusal, "promised": ballot_fields(promised)}


class AppendEntries(Message, frozen=True, tag="append-entries"):
    """Entries that follow the one at `prev_index`, whose term is `prev_term`. `commit` is the leader's commit index."""

    KIND = "append"
    ballot: Ballot
    prev_index: int
    prev_term: int
    entries: tuple[Entry, ...]
    commit: int

    def label(self) -> Label:
        return ("append", self.prev_index + 1, self.prev_index + len(self.entries))


class AppendReply(Message, frozen=True, tag="append-entries-reply"):
    """The reply to an `AppendEntries`.

    If `matches`, the sender's log equals the leader's up to `index` and is on disk. Otherwise the entry at
    `prev_index` is missing or different, and the logs may match up to `index`.
    """

    KIND = "appended"
    ballot: Ballot
    matches: bool
    index: int
    prev_index: int
    incarnation: int = 0

    def label(self) -> Label:
        return ("appended", self.index) if self.matches else ("not-appended", self.prev_index)


class Heartbeat(Message, frozen=True, tag="raft-heartbeat"):
    """An AppendEntries without entries.

    sent_us: the leader's clock, echoed in the reply.
    number: counts from 1 in each term, echoed in the reply.
    """

    KIND = "heartbeat"
    ballot: Ballot
    prev_index: int
    prev_term: int
    commit: int
    sent_us: int
    number: int
    invitation: Invitation | None = None

    def label(self) -> Label:
        return ("heartbeat", self.commit)


class HeartbeatReply(Message, frozen=True, tag="raft-heartbeat-reply"):
    """Confirms that the sender is not in a later term. With leases on, it also grants a lease.

    matches: as in `AppendReply`.
    sent_us, number: copied from the heartbeat.
    applied: the sender's last applied index.
    """

    KIND = "heartbeat-reply"
    ballot: Ballot
    matches: bool
    sent_us: int
    applied: int
    incarnation: int = 0
    number: int = 0

    def label(self) -> Label:
        return ("heartbeat-reply", self.applied)


class Outdated(Message, frozen=True, tag="term-outdated"):
    """Rejects `ballot`, because the sender is in a later term. (5.1)"""

    KIND = "nack"
    ballot: Ballot
    promised: Ballot

    def label(self) -> Label:
        return ("nack", self.promised.round)


class InstallSnapshot(Message, frozen=True, tag="install-snapshot"):
    """A snapshot, for a server whose missing entries have been compacted. (7)

    ballot: the leader's. It names no node if a follower or candidate sends it to a blank server that it has admitted.
    """

    KIND = "state"
    IS_BULK = True
    ballot: Ballot
    snapshot: RaftSnapshot
    commit: int

    def label(self) -> Label:
        return ("state", self.snapshot.slot)


class TimeoutNow(Message, frozen=True, tag="timeout-now"):
    """Transfers leadership: the receiver should start an election immediately. (Ongaro's dissertation, 3.10)"""

    KIND = "timeout-now"
    ballot: Ballot

    def label(self) -> Label:
        return ("timeout-now", self.ballot.round)


MESSAGES: tuple[type[Message], ...] = (
    PreVote,
    PreVoteReply,
    RequestVote,
    VoteReply,
    AppendEntries,
    AppendReply,
    Heartbeat,
    HeartbeatReply,
    Outdated,
    InstallSnapshot,
    TimeoutNow,
    Rejoin,
    MembershipNotice,
)
