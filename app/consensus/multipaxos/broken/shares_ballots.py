"""Two proposers use the same ballots."""

from __future__ import annotations

from app.consensus.multipaxos.election import Election
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.ids import Ballot


class SharedBallotElection(Election):
    """Uses the first replica's name in its ballots."""

    __slots__ = ()

    def next_ballot(self, promised: Ballot) -> Ballot:
        return Ballot(super().next_ballot(promised).round, min(self.configurations.nodes()))


SWITCH = PlantedBug(
    id="shares-ballots",
    sentence="Two proposers campaign with the same ballot.",
    source="Lamport, Paxos Made Simple (2001), section 2.5: different proposers choose from disjoint sets of numbers",
    caught_by=("one-leader", "one-value-per-ballot", "agreement"),
    plants={"election": SharedBallotElection},
)
