"""An eventually consistent counter, as in Maelstrom's `g-counter` and `pn-counter`: `add` a number, `read` the sum."""

from __future__ import annotations

from collections.abc import Iterator

from app.checking.histories.base import Anomaly, Budget, InconclusiveError
from app.checking.histories.counter import Counter
from app.checking.linearizability.history import OK, Operation, Semantics
from app.i18n import translate


class PnCounter(Counter):
    """Checks only the reads that are marked as final. All others may be stale."""

    name = "pn-counter"
    consistency = "eventual"

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        relevant = [operation for operation in operations if operation.f == "add" or operation.final]
        if not any(operation.f == "read" and operation.outcome == OK for operation in relevant):
            raise InconclusiveError(translate("error-no-final-read"))
        return super().check(relevant, semantics, budget)
