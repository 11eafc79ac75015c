"""A server votes for two candidates in one term."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.voter import Voter
from app.vocabulary.ids import Ballot


class MultipleVoteVoter(Voter):
    """Votes for every candidate in the current term."""

    __slots__ = ()

    def may_vote(self, ballot: Ballot) -> bool:
        return ballot.round >= self.promised.round


SWITCH = PlantedBug(
    id="raft-votes-twice-in-a-term",
    sentence="A server votes for every candidate in a term, not just the first.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), section 5.2",
    caught_by=("one-leader", "quorums", "log-matching", "append-only", "agreement"),
    plants={"voter": MultipleVoteVoter},
)
