"""A proposer reads only one of its promises."""

from __future__ import annotations

from app.consensus.multipaxos.leader import Leader
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.replicated import Value


class FirstPromiseLeader(Leader):
    """Adopts the votes in the first promise (its own) and discards the others."""

    __slots__ = ()

    def adopt(self, chosen_to: int) -> list[Value]:
        self.promises = dict(list(self.promises.items())[:1])
        return super().adopt(chosen_to)


SWITCH = PlantedBug(
    id="adopts-from-one-promise",
    sentence="A new leader adopts values from its own promise only and ignores the rest of the quorum.",
    source="Lamport, Paxos Made Simple (2001), section 2.2, P2c: the highest-numbered among the responses",
    caught_by=("votes-safe", "agreement", "applied", "equal-states"),
    plants={"leader": FirstPromiseLeader},
)
