"""Messages between Multi-Paxos replicas. Client requests and replies are in `vocabulary.replicated`.

`chosen_to` is the sender's commit index, and a `mark` is a value's checksum. An incarnation counts how often a
replica has rejoined after losing its disk. `KIND` and `label` describe a message in the event log.
"""

from __future__ import annotations

from msgspec import Struct

from app.consensus.chosen import Snapshot
from app.consensus.events import ballot_fields
from app.consensus.membership import Invitation, MembershipNotice, Rejoin
from app.vocabulary.base import Fields, Label, Message
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import Value, label_of

SHOWN_VOTES_MAX = 16


class Vote(Struct, frozen=True, array_like=True, gc=False):
    """An acceptor's highest-ballot accepted value in a slot. `mark` is `mark_of(value)`."""

    slot: int
    ballot: Ballot
    value: Value
    mark: int


class PreVote(Message, frozen=True, tag="prevote"):
    """Asks whether the receiver would promise this ballot. The reply is not binding. (Ongaro's dissertation, 9.6)

    chosen_to: the end of the sender's chosen prefix.
    asked_us: the sender's clock, echoed in the reply.
    """

    KIND = "prevote"
    ballot: Ballot
    chosen_to: int = 0
    asked_us: int = 0

    def label(self) -> Label:
        return ("prevote", str(self.ballot))


class PreVoteReply(Message, frozen=True, tag="prevote-reply"):
    """The reply to a `PreVote`.

    granted: the sender has not heard from a leader recently, and the ballot is higher than `promised`.
    chosen_to: the end of the sender's chosen prefix.
    asked_us: copied from the request.
    """

    KIND = "prevote-reply"
    ballot: Ballot
    granted: bool
    promised: Ballot
    chosen_to: int
    asked_us: int = 0

    def label(self) -> Label:
        return ("prevote-reply", "yes" if self.granted else "no")


class Prepare(Message, frozen=True, tag="prepare"):
    """Phase 1a, for all slots from `first_slot` on at once. ("Paxos Made Simple", sections 2.2 and 3)

    released: the ballot of the leader that handed over to the sender. Its read lease need not be waited for.
    """

    KIND = "prepare"
    ballot: Ballot
    first_slot: int
    released: Ballot | None = None

    def label(self) -> Label:
        return ("prepare", str(self.ballot))


class Promise(Message, frozen=True, tag="promise"):
    """Phase 1b: the sender will not vote in any lower ballot.

    chosen_to: the end of the sender's chosen prefix, which can be fetched from it.
    votes: the sender's votes in later slots, from `first_slot` on.
    incarnation: the promise counts only in configurations that contain this incarnation.
    """

    KIND = "promise"
    IS_BULK = True
    ballot: Ballot
    votes: tuple[Vote, ...]
    chosen_to: int
    incarnation: int = 0

    def label(self) -> Label:
        return ("promise", str(self.ballot))

    def shown_contents(self) -> Fields | None:
        votes = self.votes[:SHOWN_VOTES_MAX]
        reported = [{"slot": vote.slot, "value": label_of(vote.value)} for vote in votes]
        return {"ballot": ballot_fields(self.ballot), "reported": reported} if reported else None


class Accept(Message, frozen=True, tag="accept"):
    """Phase 2a. `chosen_to` is a piggybacked commit notice. See `Learner.on_notice`."""

    KIND = "accept"
    ballot: Ballot
    slot: int
    value: Value
    mark: int
    chosen_to: int

    def label(self) -> Label:
        return ("accept", self.slot)


class Accepted(Message, frozen=True, tag="accepted"):
    """Phase 2b: the vote is on disk. See `Promise` for `incarnation`."""

    KIND = "accepted"
    ballot: Ballot
    slot: int
    incarnation: int = 0

    def label(self) -> Label:
        return ("accepted", self.slot)


class Nack(Message, frozen=True, tag="nack"):
    """Rejects `ballot`, because the sender has promised a higher one. ("Paxos Made Simple", section 2.5)"""

    KIND = "nack"
    ballot: Ballot
    promised: Ballot

    def label(self) -> Label:
        return ("nack", str(self.promised))


class Heartbeat(Message, frozen=True, tag="heartbeat"):
    """The leader's heartbeat.

    sent_us: the leader's clock, echoed in the reply.
    chosen_to: the commit notice.
    all_applied: the highest slot that every replica has applied, or 0 until all have reported.
    number: counts from 1 once the leader is ready, echoed in the reply. Until then it is 0, and asks for no lease.
    """

    KIND = "heartbeat"
    ballot: Ballot
    sent_us: int
    chosen_to: int
    all_applied: int
    number: int = 0
    invitation: Invitation | None = None

    def label(self) -> Label:
        return ("heartbeat", self.chosen_to)


class HeartbeatReply(Message, frozen=True, tag="heartbeat-reply"):
    """Confirms that the sender has promised no higher ballot. With leases on, it also grants a lease.

    sent_us, number: copied from the heartbeat.
    applied: the sender's last applied slot.
    incarnation: the sender's, or -1 while its disk is blank.
    """

    KIND = "heartbeat-reply"
    ballot: Ballot
    sent_us: int
    applied: int
    incarnation: int = 0
    number: int = 0

    def label(self) -> Label:
        return ("heartbeat-reply", self.applied)


class TakeOver(Message, frozen=True, tag="take-over"):
    """Transfers leadership: the receiver should campaign immediately. (Ongaro's dissertation, 3.10)"""

    KIND = "take-over"
    ballot: Ballot

    def label(self) -> Label:
        return ("take-over", self.ballot.round)


class Commit(Message, frozen=True, tag="commit"):
    """A standalone commit notice, used with `eager_notices`."""

    KIND = "commit"
    ballot: Ballot
    chosen_to: int

    def label(self) -> Label:
        return ("commit", self.chosen_to)


class CatchUp(Message, frozen=True, tag="catchup"):
    """Requests the chosen values from `first_slot` on.

    probe: if not 0, asks only for an empty reply with this number. It arrives after the replies to earlier requests.
    """

    KIND = "catchup"
    first_slot: int
    probe: int = 0

    def label(self) -> Label:
        return ("catchup", self.first_slot)


class CatchUpReply(Message, frozen=True, tag="catchup-reply"):
    """Consecutive chosen values from `first_slot` on, or none for a `probe`.

    chosen_to: the end of the sender's chosen prefix.
    """

    KIND = "catchup-reply"
    first_slot: int
    values: tuple[Value, ...]
    chosen_to: int
    probe: int = 0

    def label(self) -> Label:
        if not self.values:
            return ("catchup-reply",)
        return ("catchup-reply", self.first_slot, self.first_slot + len(self.values) - 1)


class State(Message, frozen=True, tag="state"):
    """A snapshot, for a replica whose missing slots the sender has trimmed."""

    KIND = "state"
    snapshot: Snapshot
    chosen_to: int

    def label(self) -> Label:
        return ("state", self.snapshot.slot)


MESSAGES: tuple[type[Message], ...] = (
    PreVote,
    PreVoteReply,
    Prepare,
    Promise,
    Accept,
    Accepted,
    Nack,
    Heartbeat,
    HeartbeatReply,
    Commit,
    CatchUp,
    CatchUpReply,
    State,
    Rejoin,
    MembershipNotice,
    TakeOver,
)
