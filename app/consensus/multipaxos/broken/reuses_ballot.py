"""A proposer that uses a ballot twice."""

from __future__ import annotations

from app.consensus.multipaxos.election import Election
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.base import Moment
from app.vocabulary.ids import ZERO, Ballot


class BallotReusingElection(Election):
    """Chooses a ballot above those of other proposers, but ignores its own earlier ones."""

    __slots__ = ()

    def observe_ballot(self, ballot: Ballot) -> None:
        if ballot.node != self.proposer:
            super().observe_ballot(ballot)

    def next_ballot(self, promised: Ballot) -> Ballot:
        return super().next_ballot(ZERO if promised.node == self.proposer else promised)

    def grants_prevote(self, at: Moment, ballot: Ballot, promised: Ballot, leads: bool) -> bool:
        return super().grants_prevote(at, ballot, ZERO, leads)


SWITCH = PlantedBug(
    id="reuses-its-ballot",
    sentence="A proposer that campaigns again reuses one of its earlier ballots.",
    source="Lamport, Paxos Made Simple (2001), section 2.5: remembers the highest-numbered proposal it has tried to issue",
    caught_by=("one-leader", "one-value-per-ballot", "agreement", "equal-states", "applied", "quorums"),
    plants={"election": BallotReusingElection},
)
