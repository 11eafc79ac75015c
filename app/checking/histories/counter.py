"""A counter: `add` a number, `read` the sum.

An operation has a function `f`, an argument `value` and a `result`. Unless its outcome is OK or FAIL, it may take
effect at any time after its invocation, or never.
"""

from __future__ import annotations

from collections.abc import Iterator
from math import gcd

from app.checking.histories.base import Anomaly, Budget, HistoryChecker, require_a_later_read
from app.checking.linearizability.history import FAIL, OK, Operation, Semantics
from app.i18n import translate

Ranges = list[tuple[int, int]]
"""A set of integers as sorted, disjoint, inclusive ranges."""


class Counter(HistoryChecker):
    """Each read must equal the additions acknowledged before it began, plus some of those that overlap it.

    `out-of-bounds`: it is outside the range of those sums. `impossible-sum`: it is inside, but no subset adds up to it.
    """

    name = "counter"
    consistency = "regular"
    functions = ("add", "read")
    anomaly_names = ("out-of-bounds", "impossible-sum")

    def start(self, semantics: Semantics) -> int:
        return 0 if semantics.init is None else _number(semantics.init, "init")

    def call(self, operation: Operation, semantics: Semantics) -> int | None:
        if operation.f == "add":
            return _number(operation.value, translate("error-add-value"))
        return _number(operation.result, translate("error-read-result")) if operation.outcome == OK else None

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        # The bounds cost no budget, so they come first.
        unknown = [
            operation.value
            for operation in operations
            if operation.f == "add" and operation.outcome not in (OK, FAIL)
        ]
        down, up = [0], [0]
        for value in unknown:
            down.append(down[-1] + min(value, 0))
            up.append(up[-1] + max(value, 0))
        in_bounds = True
        for read, base, overlapping, count in _reads(operations, self.start(semantics)):
            low = base + down[count] + sum(value for value in overlapping if value < 0)
            high = base + up[count] + sum(value for value in overlapping if value > 0)
            if not low <= read.result <= high:
                in_bounds = False
                message = "error-counter-exact" if low == high else "error-counter-range"
                description = translate(message, value=read.result, low=low, high=high)
                yield Anomaly("out-of-bounds", description, (read,))
        if in_bounds:
            yield from _impossible_sums(operations, self.start(semantics), unknown, budget)
        require_a_later_read(operations, "counter")


def _impossible_sums(
    operations: list[Operation], start: int, unknown: list[int], budget: Budget
) -> Iterator[Anomaly]:
    """Yield the reads that no subset of the additions explains. `unknown` holds those of unknown outcome."""
    unit = (
        gcd(
            *[
                operation.value
                for operation in operations
                if operation.f == "add" and operation.outcome != FAIL
            ]
        )
        or 1
    )
    unknown_sums: Ranges = [(0, 0)]
    included = 0
    for read, base, overlapping, count in _reads(operations, start):
        unknown_sums = _subset_sums(
            unknown_sums, [value // unit for value in unknown[included:count]], budget
        )
        included = count
        target, remainder = divmod(read.result - base, unit)
        sums = _subset_sums(unknown_sums, [value // unit for value in overlapping], budget)
        budget.spend(len(sums) // 16)
        if remainder or not any(low <= target <= high for low, high in sums):
            description = translate("error-counter-sum", value=read.result)
            yield Anomaly("impossible-sum", description, (read,))


def _reads(operations: list[Operation], total: int) -> Iterator[tuple[Operation, int, list[int], int]]:
    """Yield each successful read in completion order, with the sum acknowledged before it began, the successful
    additions that overlap it, and the number of additions of unknown outcome that began before it ended."""
    relevant = [
        operation
        for operation in operations
        if operation.outcome == OK or (operation.f == "add" and operation.outcome != FAIL)
    ]
    events = [(operation.invoked, False, operation) for operation in relevant]
    events += [
        (operation.returned, True, operation) for operation in relevant if operation.returned is not None
    ]
    running: dict[int, int] = {}
    started: list[int] = []
    open_reads: dict[int, tuple[int, list[int], int]] = {}
    unknown = 0
    for _, ends, operation in sorted(events, key=lambda event: event[:2]):
        if operation.f == "read" and ends:
            base, overlapping, position = open_reads.pop(operation.index)
            yield operation, base, overlapping + started[position:], unknown
        elif operation.f == "read":
            open_reads[operation.index] = total, list(running.values()), len(started)
        elif ends:
            total += running.pop(operation.index)
        elif operation.outcome == OK:
            running[operation.index] = operation.value
            started.append(operation.value)
        else:
            unknown += 1


def _subset_sums(sums: Ranges, values: list[int], budget: Budget) -> Ranges:
    """Return every number in `sums` plus every subset of `values`."""
    for value in sorted(values, key=abs):
        if len(sums) == 1 and abs(value) <= sums[0][1] - sums[0][0] + 1:
            sums = [(sums[0][0] + min(value, 0), sums[0][1] + max(value, 0))]
            continue
        budget.spend(len(sums))
        ranges = sorted([*sums, *[(low + value, high + value) for low, high in sums]])
        sums = ranges[:1]
        for low, high in ranges[1:]:
            if low <= sums[-1][1] + 1:
                sums[-1] = sums[-1][0], max(high, sums[-1][1])
            else:
                sums.append((low, high))
    return sums


def _number(value: object, field: str) -> int:
    if not isinstance(value, int) or isinstance(value, bool):
        raise ValueError(
            translate(
                "error-model-value",
                field=field,
                value=repr(value),
                model="counter",
                expected=translate("error-type-integer"),
            )
        )
    return value
