"""C07: a proposer ignores previously accepted values."""

from __future__ import annotations

from app.consensus.multipaxos.leader import Leader
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.replicated import Value


class VoteIgnoringLeader(Leader):
    """Fills every open slot with a no-op."""

    __slots__ = ()

    def adopt(self, chosen_to: int) -> list[Value]:
        return [() for _ in super().adopt(chosen_to)]


SWITCH = PlantedBug(
    id="ignores-accepted-values",
    number="C07",
    sentence="A new leader ignores previously accepted values and proposes its own in those slots.",
    source="Lamport, Paxos Made Simple (2001), section 2.2, P2c; tlaplus/Examples, Paxos.tla, action Phase2a",
    caught_by=("votes-safe", "agreement", "applied", "equal-states"),
    plants={"leader": VoteIgnoringLeader},
)
