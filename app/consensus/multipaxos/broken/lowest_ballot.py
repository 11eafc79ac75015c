"""C08: the lowest reported ballot is adopted instead of the highest."""

from __future__ import annotations

from app.consensus.multipaxos.leader import Leader
from app.consensus.multipaxos.messages import Vote
from app.consensus.planted_bug import PlantedBug


class LowestBallotLeader(Leader):
    """Adopts the vote with the lowest ballot in each slot."""

    __slots__ = ()

    def prefers(self, vote: Vote, known: Vote | None) -> bool:
        return known is None or vote.ballot < known.ballot


SWITCH = PlantedBug(
    id="adopts-lowest-ballot",
    number="C08",
    sentence="A new leader adopts the reported vote with the lowest ballot instead of the highest.",
    source="Lamport, Paxos Made Simple (2001), section 2.2, P2c",
    caught_by=("votes-safe", "agreement", "applied", "equal-states"),
    plants={"leader": LowestBallotLeader},
)
