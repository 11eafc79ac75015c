"""C25: a learner skips gaps in the log."""

from __future__ import annotations

from app.consensus.multipaxos.learner import Learner
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.replicated import Value


class GapSkippingLearner(Learner):
    """Applies a chosen slot immediately, treating missing earlier slots as no-ops."""

    __slots__ = ()

    def choose(self, slot: int, value: Value) -> None:
        for missing in range(self.chosen_to + 1, slot):
            if missing not in self.chosen:
                super().choose(missing, ())
        super().choose(slot, value)


SWITCH = PlantedBug(
    id="applies-over-holes",
    number="C25",
    sentence="A replica applies a slot before an earlier slot has been decided.",
    source="dslabs lab 3, test24LogsWithHolesSearch; van Renesse and Altinbuken, Paxos Made Moderately Complex (2015), "
    "section 2.1: slot_out",
    caught_by=("applied", "equal-states", "agreement"),
    plants={"learner": GapSkippingLearner},
)
