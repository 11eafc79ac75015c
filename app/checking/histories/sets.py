"""A grow-only set: `add` (or Maelstrom's `broadcast`) an element, or `read` all elements."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.checking.histories.base import Anomaly, Budget, HistoryChecker, InconclusiveError
from app.checking.linearizability.history import FAIL, OK, Operation, Semantics, hashable
from app.i18n import translate


class GrowingSet(HistoryChecker):
    """Checks that the final read contains the added elements.

    `lost`: acknowledged or read before the last read began, but missing from it.
    `unexpected`: read before it was added.
    `duplicated`: returned twice by one read.

    Elements are never removed, so only the last read and those marked as final determine losses. Others may be stale.
    """

    name = "set"
    consistency = "eventual"
    functions = ("add", "broadcast", "read")
    anomaly_names = ("lost", "unexpected", "duplicated")

    def start(self, semantics: Semantics) -> list[Any]:
        if semantics.init is not None and not isinstance(semantics.init, list):
            raise ValueError(
                translate(
                    "error-model-value",
                    value=repr(semantics.init),
                    field="init",
                    model="set",
                    expected=translate("error-type-list"),
                )
            )
        return semantics.init or []

    def call(self, operation: Operation, semantics: Semantics) -> list[Any] | None:
        if operation.f != "read" or operation.outcome != OK:
            return None
        if not isinstance(operation.result, list):
            raise ValueError(translate("error-set-read", value=repr(operation.result)))
        return operation.result

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        reads = [operation for operation in operations if operation.f == "read" and operation.outcome == OK]
        if not reads:
            raise InconclusiveError(translate("error-no-read", model="set"))
        adds: dict[Any, list[Operation]] = {}
        for operation in operations:
            if operation.f != "read" and operation.outcome != FAIL:
                adds.setdefault(hashable(operation.value), []).append(operation)
        initial = {hashable(element): element for element in self.start(semantics)}
        first_read: dict[Any, Operation] = {}
        for read in sorted(reads, key=_end):
            for element in read.result:
                first_read.setdefault(hashable(element), read)
        for read in reads:
            yield from _check_read(read, [hashable(element) for element in read.result], adds, initial)
        last = max(reads, key=lambda read: read.invoked)
        reported: set[str] = set()
        for read in (last, *(read for read in reads if read.final)):
            for anomaly in _losses(read, adds, initial, first_read):
                if anomaly.description not in reported:
                    reported.add(anomaly.description)
                    yield anomaly
        acknowledged = {element for element, tried in adds.items() if any(add.outcome == OK for add in tried)}
        if acknowledged.isdisjoint(first_read) and (acknowledged or not initial):
            raise InconclusiveError(translate("error-nothing-read", model="set"))


def _losses(
    read: Operation,
    adds: dict[Any, list[Operation]],
    initial: dict[Any, Any],
    first_read: dict[Any, Operation],
) -> Iterator[Anomaly]:
    """Yield the elements that a final read lacks.

    Args:
        first_read: The read that first returned each element.
    """
    elements = {hashable(element) for element in read.result}
    for element, original in initial.items():
        if element not in elements:
            yield Anomaly("lost", translate("error-set-initial-lost", value=repr(original)), (read,))
    for element, attempts in adds.items():
        acknowledged = [add for add in attempts if add.outcome == OK and _end(add) < read.invoked]
        if element in elements:
            continue
        if acknowledged:
            yield Anomaly(
                "lost",
                translate("error-set-lost", value=repr(acknowledged[0].value)),
                (acknowledged[0], read),
            )
        elif element in first_read and _end(first_read[element]) < read.invoked:
            description = translate("error-set-vanished", value=repr(attempts[0].value))
            yield Anomaly("lost", description, (attempts[0], first_read[element], read))


def _check_read(
    read: Operation, elements: list[Any], adds: dict[Any, list[Operation]], initial: dict[Any, Any]
) -> Iterator[Anomaly]:
    """Yield the duplicated and unexpected elements of one read."""
    seen: set[Any] = set()
    for element, original in zip(elements, read.result, strict=True):
        if element in seen:
            yield Anomaly("duplicated", translate("error-set-duplicate", value=repr(original)), (read,))
        elif element not in initial and element not in adds:
            yield Anomaly("unexpected", translate("error-set-unexpected", value=repr(original)), (read,))
        elif element not in initial and _end(read) < adds[element][0].invoked:
            yield Anomaly(
                "unexpected", translate("error-set-early", value=repr(original)), (read, adds[element][0])
            )
        seen.add(element)


def _end(operation: Operation) -> int:
    assert operation.returned is not None, "only successful operations have a result"
    return operation.returned
