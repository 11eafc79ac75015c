"""An unordered queue: `enqueue` a value, `dequeue` one (null if empty), or `drain` all remaining values."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from typing import Any

from app.checking.histories.base import Anomaly, Budget, HistoryChecker, InconclusiveError
from app.checking.linearizability.history import FAIL, OK, Operation, Semantics, hashable
from app.i18n import translate


class Queue(HistoryChecker):
    """Checks that every value is dequeued exactly once.

    `lost`: acknowledged before the queue was found empty, but never dequeued.
    `unexpected`: dequeued before it was enqueued.
    `duplicated`: dequeued more often than it was enqueued.

    Each dequeue with an unknown outcome may account for one missing value.
    """

    name = "queue"
    consistency = "exactly-once"
    functions = ("enqueue", "dequeue", "drain")
    anomaly_names = ("lost", "unexpected", "duplicated")

    def call(self, operation: Operation, semantics: Semantics) -> None:
        if operation.f == "drain" and operation.outcome == OK and not isinstance(operation.result, list):
            raise ValueError(translate("error-drain-result", value=repr(operation.result)))

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        enqueues = [
            operation for operation in operations if operation.f == "enqueue" and operation.outcome != FAIL
        ]
        dequeues = [operation for operation in operations if operation.f != "enqueue"]
        enqueued = _by_value(enqueues)
        for dequeue, value in _unmatched(dequeues, enqueued):
            if hashable(value) not in enqueued:
                yield Anomaly(
                    "unexpected", translate("error-queue-unexpected", value=repr(value)), (dequeue,)
                )
            elif enqueued[hashable(value)]:
                description = translate("error-queue-early", value=repr(value))
                yield Anomaly("unexpected", description, (dequeue, enqueued[hashable(value)][0]))
            else:
                yield Anomaly("duplicated", translate("error-queue-duplicate", value=repr(value)), (dequeue,))
        yield from _lost_items(enqueues, dequeues)
        acknowledged = {hashable(enqueue.value) for enqueue in enqueues if enqueue.outcome == OK}
        if acknowledged.isdisjoint(hashable(value) for dequeue in dequeues for value in _values(dequeue)):
            raise InconclusiveError(translate("error-nothing-read", model="queue"))


def _lost_items(enqueues: list[Operation], dequeues: list[Operation]) -> Iterator[Anomaly]:
    """Find items that were enqueued before the queue was last seen empty, but never dequeued."""
    empty = [
        operation
        for operation in dequeues
        if operation.outcome == OK and (operation.f == "drain" or operation.result is None)
    ]
    if not empty:
        return
    last = max(empty, key=lambda operation: operation.invoked)
    expected = _by_value(
        [
            operation
            for operation in enqueues
            if operation.returned is not None and operation.returned < last.invoked
        ]
    )
    _unmatched(dequeues, expected)
    lost = sorted(
        (operation for remaining in expected.values() for operation in remaining),
        key=lambda operation: operation.invoked,
    )
    unknown = [operation for operation in dequeues if operation.outcome not in (OK, FAIL)]
    if any(operation.f == "drain" for operation in unknown) or len(lost) <= len(unknown):
        return
    for operation in lost:
        yield Anomaly(
            "lost",
            translate("error-queue-lost", value=repr(operation.value)),
            (operation, last),
        )


def _by_value(enqueues: list[Operation]) -> dict[Any, deque[Operation]]:
    grouped: dict[Any, deque[Operation]] = {}
    for operation in enqueues:
        grouped.setdefault(hashable(operation.value), deque()).append(operation)
    return grouped


def _unmatched(
    dequeues: list[Operation], enqueues: dict[Any, deque[Operation]]
) -> list[tuple[Operation, Any]]:
    """Remove from `enqueues` the earliest enqueue that explains each value taken, and return the values that have none."""
    unmatched = []
    completed = [(dequeue.returned, dequeue) for dequeue in dequeues if dequeue.returned is not None]
    for returned, dequeue in sorted(completed, key=lambda pair: pair[0]):
        for value in _values(dequeue):
            candidates = enqueues.get(hashable(value))
            if candidates and candidates[0].invoked < returned:
                candidates.popleft()
            else:
                unmatched.append((dequeue, value))
    return unmatched


def _values(dequeue: Operation) -> list[Any]:
    if dequeue.outcome != OK or dequeue.result is None:
        return []
    return list(dequeue.result) if dequeue.f == "drain" else [dequeue.result]
