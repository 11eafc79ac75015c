"""History checkers for models other than linearizability. To add one, write a module and list it here."""

from __future__ import annotations

from typing import Any

from app.checking.histories.bank import Bank
from app.checking.histories.base import Anomaly, Budget, HistoryChecker, InconclusiveError
from app.checking.histories.counter import Counter
from app.checking.histories.echo import Echo
from app.checking.histories.kafka import Kafka
from app.checking.histories.list_append import ListAppend
from app.checking.histories.pn_counter import PnCounter
from app.checking.histories.queue import Queue
from app.checking.histories.rw_register import RwRegister
from app.checking.histories.sets import GrowingSet
from app.checking.histories.unique_ids import UniqueIds
from app.checking.linearizability.checker import BUDGET
from app.checking.linearizability.history import Operation, Semantics, has_success, hashable
from app.i18n import translate

_ALL: tuple[HistoryChecker, ...] = (
    GrowingSet(), Queue(), Counter(), PnCounter(), Bank(), ListAppend(), RwRegister(), Echo(), UniqueIds(), Kafka(),
)  # fmt: skip
HISTORY_CHECKERS: dict[str, HistoryChecker] = {checker.name: checker for checker in _ALL}

__all__ = ["HISTORY_CHECKERS", "Anomaly", "HistoryChecker", "InconclusiveError", "anomalies"]


def anomalies(
    operations: list[Operation],
    checker: HistoryChecker,
    semantics: Semantics | None = None,
    budget: int = BUDGET,
) -> list[Anomaly]:
    """Return the anomalies of every key. An empty list proves that the history is valid.

    Raises InconclusiveError if there is neither an anomaly nor that proof, and ValueError for bad input.
    """
    if not has_success(operations):
        raise InconclusiveError(translate("error-no-success"))
    parts: dict[Any, list[Operation]] = {}
    for operation in operations:
        parts.setdefault(hashable(operation.key), []).append(operation)
    found: list[Anomaly] = []
    inconclusive, remaining = None, Budget(budget)
    for part in parts.values():
        try:
            found.extend(checker.check(part, semantics or Semantics(), remaining))
        except InconclusiveError as error:
            inconclusive = inconclusive or error
    if inconclusive is not None and not found:
        raise inconclusive
    return found
