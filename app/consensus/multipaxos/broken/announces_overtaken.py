"""A leader's commit notice covers slots that a higher ballot chose."""

from __future__ import annotations

from collections.abc import Mapping

from app.consensus.multipaxos.leader import Leader
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import Value


class OvertakenLeader(Leader):
    """Keeps leading after it has caught up on slots in which it proposed other values."""

    __slots__ = ()

    def reconcile(self, chosen: Mapping[int, Value], chosen_to: int) -> bool:
        return True

    def may_succeed(self, epoch: Ballot) -> bool:
        return True


SWITCH = PlantedBug(
    id="announces-others-slots",
    sentence="A leader catches up on slots that its successor chose, and announces them as chosen in its own ballot.",
    source="Synod's own Multi-Paxos up to release 1.8.0; Lamport, Paxos Made Simple (2001), section 2.3",
    caught_by=("applied", "equal-states", "agreement"),
    plants={"leader": OvertakenLeader},
)
