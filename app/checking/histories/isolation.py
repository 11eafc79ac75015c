"""Check transactions against a chosen consistency model instead of strict serializability.

The models below serializability forbid the anomalies that Adya and Elle list for them. Snapshot isolation is decided
exactly by reducing it to serializability: R. Biswas, C. Enea,
"On the complexity of checking transactional consistency" (2019).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from math import inf
from typing import Any

from msgspec.structs import replace

from app.checking.histories.base import Anomaly, Budget, HistoryChecker, InconclusiveError
from app.checking.histories.cycles import Graph
from app.checking.histories.serial_order import INITIAL, Access, SerialOrderSearch
from app.checking.histories.transactions import READ, Snapshots, Transaction, Transactional, cycle_anomalies
from app.checking.linearizability.history import ANONYMOUS, FAIL, OK, Operation, Semantics
from app.i18n import translate

SNAPSHOT, SESSION, STRICT = "snapshot-isolation", "strong-session-serializable", "strict-serializable"
UNCOMMITTED = "read-uncommitted"
MODELS = (UNCOMMITTED, "read-committed", SNAPSHOT, "repeatable-read", "serializable", SESSION, STRICT)
"""From weakest to strongest. Without predicate reads, repeatable read is the same as serializability."""
_UNCOMMITTED = ("G0", "garbage-read", "future-read", "duplicate-elements")
_COMMITTED = (*_UNCOMMITTED, "G1a", "G1b", "G1c", "dirty-update", "incompatible-order")
_FORBIDDEN = {
    UNCOMMITTED: _UNCOMMITTED,
    "read-committed": _COMMITTED,
    SNAPSHOT: (*_COMMITTED, "internal", "lost-update", "G-single"),
}


def with_consistency(checker: Any, models: Sequence[str]) -> HistoryChecker:
    """Return a checker for the strongest of these consistency models. Raises ValueError."""
    if not isinstance(checker, Transactional):
        raise ValueError(translate("error-consistency-not-transactions", model=checker.name))
    for model in models:
        if model not in MODELS:
            choices = ", ".join(MODELS)
            raise ValueError(
                translate("error-choice", field="consistency-models", value=repr(model), choices=choices)
            )
    strongest = max(models, key=MODELS.index)
    return checker if strongest == STRICT else _Weaker(checker, strongest)


class _Weaker(HistoryChecker):
    def __init__(self, checker: Transactional, consistency: str) -> None:
        self._checker, self.consistency = checker, consistency
        self.name, self.functions, self.anomaly_names = checker.name, checker.functions, checker.anomaly_names

    def call(self, operation: Operation, semantics: Semantics) -> Any:
        return self._checker.call(operation, semantics)

    def consistency_of(self, operations: list[Operation]) -> str:
        return min(self.consistency, self._checker.consistency_of(operations), key=MODELS.index)

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        if self.consistency == SNAPSHOT:
            yield from self._check_snapshots(operations, semantics, budget)
            return
        if self.consistency in _FORBIDDEN:
            yield from self._check_weakly(operations, semantics)
            return
        if _finds_nothing(lambda share: self._checker.check(operations, semantics, share), budget):
            return
        original = {operation.index: operation for operation in operations}
        for anomaly in self._checker.check(list(map(self._unordered, operations)), semantics, budget):
            yield replace(anomaly, operations=tuple(original[one.index] for one in anomaly.operations))

    def _unordered(self, operation: Operation) -> Operation:
        """Remove the real-time order, and the process order unless the model has sessions."""
        process = operation.process if self.consistency == SESSION else ANONYMOUS
        return replace(operation, invoked=operation.returned or operation.invoked, process=process)

    def _check_weakly(self, operations: list[Operation], semantics: Semantics) -> Iterator[Anomaly]:
        """Check read uncommitted or read committed."""
        checker, allows_dirty_reads = self._checker, self.consistency == UNCOMMITTED
        if allows_dirty_reads:  # Then not even a read proves that a transaction has committed.
            operations = [one if one.outcome == OK else replace(one, outcome=FAIL) for one in operations]
        transactions, writes = checker.parse(operations, semantics)
        for transaction, key in checker.missed_own_writes(transactions):
            yield Anomaly("internal", translate("error-own-write", key=repr(key)), (transaction.operation,))
        graph = Graph(len(transactions), antidependencies=False)
        yield from self._forbidden(checker.check_reads(transactions, writes, graph))
        remaining: set[str] = set()
        if allows_dirty_reads and (clean := checker.without_dirty_reads(transactions, writes)):
            graph = Graph(len(clean), antidependencies=False)
            remaining = {anomaly.name for anomaly in checker.check_reads(clean, writes, graph)}
        yield from self._forbidden(cycle_anomalies(graph, transactions))
        if "incompatible-order" in remaining:
            raise InconclusiveError(translate("error-no-write-order"))

    def _check_snapshots(
        self, operations: list[Operation], semantics: Semantics, budget: Budget
    ) -> list[Anomaly]:
        checker = self._checker
        transactions, writes = checker.parse(operations, semantics)
        graph = Graph(len(transactions))
        found = [*checker.check_reads(transactions, writes, graph), *cycle_anomalies(graph, transactions)]
        if found := self._forbidden(found):
            return found
        search = partial(_without_snapshots, transactions, checker.snapshots(transactions, writes))
        involved = () if _finds_nothing(partial(search, True), budget) else search(False, budget)
        return (
            [Anomaly("no-snapshot-order", translate("error-no-snapshot-order"), involved)] if involved else []
        )

    def _forbidden(self, found: Iterable[Anomaly]) -> list[Anomaly]:
        return [anomaly for anomaly in found if anomaly.name in _FORBIDDEN[self.consistency]]


def _finds_nothing(check: Callable[[Budget], Iterable[Any]], budget: Budget) -> bool:
    """Try a stricter check on half of the budget. Real-time order narrows the search, and most histories respect it."""
    half = budget.steps // 2
    share = Budget(half)
    try:
        return not any(True for _ in check(share))
    except InconclusiveError:
        return False
    finally:
        budget.steps -= half - max(share.steps, 0)


def _without_snapshots(
    transactions: list[Transaction], snapshots: Snapshots, timed: bool, budget: Budget
) -> tuple[Operation, ...]:
    """Return transactions that snapshot isolation cannot explain, if any.

    Each becomes two steps: a start that reads, and a commit that writes. The start also takes a lock on each key that
    the transaction writes and the commit reads that lock, so that two writers of a key cannot overlap.
    """
    steps = sorted(
        (_time(transactions[number].operation, commits), commits, number)
        for number in snapshots
        for commits in (False, True)
    )
    position = {(number, commits): index for index, (_, commits, number) in enumerate(steps)}
    accesses = []
    for time, commits, number in steps:
        keys = list({step.key: None for step in transactions[number].steps if step.f != READ})
        start, invoked = position[number, False], transactions[number].operation.invoked if timed else -inf
        if commits:
            locks = [(("lock", key), start) for key in keys]
            accesses.append(Access(invoked, time, locks, [("value", key) for key in keys], [start]))
        else:
            reads = [
                (("value", key), INITIAL if writer is None else position[writer, True])
                for key, writer in dict.fromkeys(snapshots[number])
            ]
            accesses.append(Access(invoked, time, reads, [("lock", key) for key in keys]))
    involved = {steps[index][2]: None for index in SerialOrderSearch(accesses, budget).run()}
    return tuple(transactions[number].operation for number in sorted(involved))


def _time(operation: Operation, commits: bool) -> float:
    """Return the latest time of a step. Without real-time order, it only says when to try the step first."""
    return inf if operation.returned is None else operation.returned - (0 if commits else 0.5)
