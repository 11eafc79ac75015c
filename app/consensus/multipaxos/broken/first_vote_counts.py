"""A proposer adopts the first reported vote."""

from __future__ import annotations

from app.consensus.multipaxos.leader import Leader
from app.consensus.multipaxos.messages import Vote
from app.consensus.planted_bug import PlantedBug


class FirstVoteLeader(Leader):
    """Adopts the first vote reported for each slot, regardless of its ballot."""

    __slots__ = ()

    def prefers(self, vote: Vote, known: Vote | None) -> bool:
        return known is None


SWITCH = PlantedBug(
    id="adopts-first-vote-heard",
    sentence="A new leader adopts the first vote reported for a slot, regardless of its ballot.",
    source="Lamport, Paxos Made Simple (2001), section 2.2, P2c: the highest-numbered proposal among the responses",
    caught_by=("votes-safe", "agreement", "applied", "equal-states"),
    plants={"leader": FirstVoteLeader},
)
