"""An ID generator: `generate` returns a value that was never returned before."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.checking.histories.base import Anomaly, Budget, HistoryChecker
from app.checking.linearizability.history import OK, Operation, Semantics, hashable
from app.i18n import translate


class UniqueIds(HistoryChecker):
    """IDs are any JSON values. Each repetition is reported with the first operation that returned the ID."""

    name = "unique-ids"
    consistency = "unique"
    functions = ("generate",)
    anomaly_names = ("duplicated",)

    def call(self, operation: Operation, semantics: Semantics) -> Any:
        return operation.result

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        first: dict[Any, Operation] = {}
        for operation in operations:
            if operation.outcome != OK:
                continue
            earlier = first.setdefault(hashable(operation.result), operation)
            if earlier is not operation:
                description = translate("error-id-duplicate", value=repr(operation.result))
                yield Anomaly("duplicated", description, (earlier, operation))
