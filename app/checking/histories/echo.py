"""An echo service: `echo` returns its argument."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.checking.histories.base import Anomaly, Budget, HistoryChecker
from app.checking.linearizability.history import OK, Operation, Semantics, hashable
from app.i18n import translate


class Echo(HistoryChecker):
    """The result is the argument or, as in Maelstrom's histories, the whole body of the response."""

    name = "echo"
    consistency = "echo"
    functions = ("echo",)
    anomaly_names = ("wrong-echo",)

    def call(self, operation: Operation, semantics: Semantics) -> Any:
        result = operation.result
        is_body = isinstance(result, dict) and result.get("type") == "echo_ok"
        return result.get("echo") if is_body and hashable(result) != hashable(operation.value) else result

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        for operation in operations:
            echoed = self.call(operation, semantics)
            if operation.outcome == OK and hashable(echoed) != hashable(operation.value):
                description = translate("error-echo", sent=repr(operation.value), received=repr(echoed))
                yield Anomaly("wrong-echo", description, (operation,))
