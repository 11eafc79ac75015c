"""Bank accounts: `transfer` moves `{from, to, amount}`, and `read` returns all balances."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.checking.histories.base import Anomaly, Budget, HistoryChecker, require_a_later_read
from app.checking.linearizability.history import OK, Operation, Semantics
from app.i18n import translate


class Bank(HistoryChecker):
    """Reports `wrong-total` if the sum of the balances changes, and `negative-value` if an account is overdrawn.

    The expected total comes from `init` (balances by account, or their sum), or else from the first read.
    """

    name = "bank"
    consistency = "conserved-total"
    functions = ("transfer", "read")
    anomaly_names = ("wrong-total", "negative-value")

    def start(self, semantics: Semantics) -> int | None:
        if semantics.init is None or (
            isinstance(semantics.init, int) and not isinstance(semantics.init, bool)
        ):
            return semantics.init
        return sum(_balances(semantics.init, "init"))

    def call(self, operation: Operation, semantics: Semantics) -> list[int] | None:
        if operation.f == "transfer" or operation.outcome != OK:
            return None
        return _balances(operation.result, translate("error-read-result"))

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        total = self.start(semantics)
        reads = [operation for operation in operations if operation.f == "read" and operation.outcome == OK]
        for read in reads:
            balances = _balances(read.result, translate("error-read-result"))
            total = sum(balances) if total is None else total
            if sum(balances) != total:
                yield Anomaly(
                    "wrong-total", translate("error-bank-total", sum=sum(balances), total=total), (read,)
                )
            if min(balances, default=0) < 0:
                yield Anomaly(
                    "negative-value", translate("error-bank-negative", balance=min(balances)), (read,)
                )
        require_a_later_read(operations, "bank")


def _balances(value: Any, field: str) -> list[int]:
    balances = list(value.values()) if isinstance(value, dict) else value
    if not isinstance(balances, list) or not all(type(balance) is int for balance in balances):
        raise ValueError(translate("error-bank-value", field=field, value=repr(value)))
    return balances
