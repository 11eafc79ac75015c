"""A server votes for a candidate whose log lacks committed entries."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.election import Election
from app.consensus.raft.messages import LogEnd, PreVote, PreVoteReply, RequestVote
from app.consensus.raft.voter import Voter
from app.vocabulary.base import Moment
from app.vocabulary.ids import Ballot


class AnyLogVoter(Voter):
    """Skips the up-to-date check."""

    __slots__ = ()

    def is_up_to_date(self, message: RequestVote) -> bool:
        return True


class AnyLogElection(Election):
    """Skips the up-to-date check in the pre-vote too, where it would mask the bug."""

    __slots__ = ()

    def on_prevote(
        self, at: Moment, message: PreVote, promised: Ballot, last: LogEnd, committed: LogEnd, leads: bool
    ) -> PreVoteReply:
        return super().on_prevote(at, message, promised, message.last, committed, leads)


SWITCH = PlantedBug(
    id="raft-votes-without-comparing-logs",
    sentence="A server votes for a candidate whose log is less up to date than its own.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), section 5.4.1",
    caught_by=("leader-completeness", "votes-safe", "agreement", "append-only", "applied"),
    plants={"voter": AnyLogVoter, "election": AnyLogElection},
)
