"""The interface of history checkers, which report named anomalies."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterator
from typing import Any

from msgspec import Struct

from app.checking.linearizability.history import OK, Operation, Semantics
from app.i18n import translate


class Anomaly(Struct, frozen=True):
    """An anomaly: its `name` in the literature, a description (`description`) and the operations that show it."""

    name: str
    description: str
    operations: tuple[Operation, ...]


class InconclusiveError(ValueError):
    """The history is neither proved valid nor proved invalid. The message says why."""


def require_a_later_read(operations: list[Operation], model: str) -> None:
    """Raise InconclusiveError unless a successful read could have seen an acknowledged change, if there is one."""
    succeeded = [operation for operation in operations if operation.outcome == OK]
    read_ends = [operation.returned or 0 for operation in succeeded if operation.f == "read"]
    if not read_ends:
        raise InconclusiveError(translate("error-no-read", model=model))
    if max(read_ends) < min((one.invoked for one in succeeded if one.f != "read"), default=0):
        raise InconclusiveError(translate("error-nothing-read", model=model))


class Budget:
    """The number of search steps that a check may still take."""

    def __init__(self, steps: int) -> None:
        self.steps = steps

    def spend(self, steps: int) -> None:
        """Deduct steps. Raises InconclusiveError when none are left."""
        self.steps -= steps
        if self.steps < 0:
            raise InconclusiveError(translate("error-budget-exhausted"))


class HistoryChecker(ABC):
    """Base class for history checkers.

    name: the model's name on the command line.
    consistency: the consistency model that a valid history satisfies.
    functions: the supported operations.
    anomaly_names: the anomalies that it can report.
    """

    name: str
    consistency: str
    functions: tuple[str, ...]
    anomaly_names: tuple[str, ...]

    def start(self, semantics: Semantics) -> Any:
        """Return the initial state. Raises ValueError if `semantics.init` is invalid."""
        return semantics.init

    def consistency_of(self, operations: list[Operation]) -> str:
        """Return the consistency model that this history is checked against."""
        return self.consistency

    @abstractmethod
    def call(self, operation: Operation, semantics: Semantics) -> Any:
        """Parse an operation's argument or result. Raises ValueError if it is invalid."""

    @abstractmethod
    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        """Yield the anomalies, in a deterministic order. Raises InconclusiveError, or ValueError for bad input."""
