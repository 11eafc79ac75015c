"""Record operations in the order in which the clients saw them start and complete, and check the result."""

from __future__ import annotations

import threading
from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from msgspec.structs import replace

from app.checking.linearizability import FAIL, INFO, OK, Operation, Result, check
from app.checking.verdict import VALID
from tests.soak.kube.model import READ, Change, KubernetesObject


@dataclass
class Totals:
    """Counts over checked histories.

    succeeded, overlapped: by entry point and by kind. An operation overlapped if another client's write to the same
        object was in flight with it and succeeded too.
    rejected: by reason.
    """

    operations: int = 0
    indeterminate_writes: int = 0
    succeeded: Counter[str] = field(default_factory=Counter)
    overlapped: Counter[str] = field(default_factory=Counter)
    rejected: Counter[str] = field(default_factory=Counter)

    def __str__(self) -> str:
        return (
            f"{self.operations:,} Kubernetes operations, linearizable: {self.rejected.total():,} rejected, "
            f"{self.indeterminate_writes:,} indeterminate writes\nsucceeded (overlapping a write): "
            + ", ".join(f"{name} {n} ({self.overlapped[name]})" for name, n in sorted(self.succeeded.items()))
        )


class History:
    """A thread-safe history. An operation's key is `Kind/name`, and its process is `client entry-point`.

    problems: responses that are wrong in any order, such as a half-written object.
    """

    def __init__(self) -> None:
        self.operations: list[Operation] = []
        self.problems: list[str] = []
        self._observed: dict[int, int] = {}
        self._clock = 0
        self._lock = threading.Lock()

    def invoke(self, process: str, verb: str, key: str, change: Change | None = None) -> int:
        """Record that a request is about to be sent and return its index. It is indeterminate until it completes."""
        with self._lock:
            self._clock += 1
            index = len(self.operations)
            self.operations.append(
                Operation(index, process, verb, change, None, key, self._clock, None, INFO)
            )
            return index

    def complete(self, index: int, outcome: str, result: Any) -> None:
        """Record a definite response."""
        with self._lock:
            self._clock += 1
            invoked = self.operations[index]
            self.operations[index] = replace(invoked, returned=self._clock, outcome=outcome, result=result)

    def observe(self, index: int) -> None:
        """Note that a read showed the effect of a command that has no response. It stays indeterminate."""
        with self._lock:
            self._clock += 1
            self._observed[index] = self._clock

    def check(self, totals: Totals) -> None:
        """Assert that the history is linearizable and has no other problem, and add it to the totals."""
        result = check(self.operations, KubernetesObject())
        assert result.verdict == VALID, "\n".join([_explain(result), *self.problems[:5]])
        assert not self.problems, "\n".join(self.problems[:5])
        totals.operations += len(self.operations)
        totals.rejected.update(one.result for one in self.operations if one.outcome == FAIL)
        totals.indeterminate_writes += sum(
            one.outcome == INFO and one.f != READ and one.index not in self._observed
            for one in self.operations
        )
        ends = {one.index: one.returned for one in result.order if one.outcome == OK} | self._observed
        succeeded = [replace(one, returned=ends[one.index]) for one in result.order if one.index in ends]
        for one in succeeded:
            names = (str(one.process).partition(" ")[2], one.key.partition("/")[0])
            totals.succeeded.update(names)
            if any(other.f != READ and _overlap(one, other) for other in succeeded):
                totals.overlapped.update(names)


def _overlap(one: Operation, other: Operation) -> bool:
    assert one.returned is not None
    assert other.returned is not None
    concurrent = one.invoked < other.returned and other.invoked < one.returned
    return concurrent and one.key == other.key and one.index != other.index


def _explain(result: Result) -> str:
    lines = [
        f"the checker's verdict is {result.verdict} ({result.operations} operations, {result.steps} steps)"
    ]
    if result.stuck is not None:
        lines += [f"{result.key}: the longest legal order ends with", *map(_line, result.order[-8:])]
        lines += ["and no order has a place for", _line(result.stuck)]
    return "\n".join(lines)


def _line(one: Operation) -> str:
    return f"  [{one.invoked}, {one.returned}] {one.process} {one.value or ''} -> {one.outcome} {one.result}"
