"""Reads and writes histories in Jepsen's format: one object per event, `invoke` and then `ok`, `fail` or `info`.

Multi-key tests (`jepsen.independent`) use `[key, value]` as the value. Such a history is recognised by its first
read, which is invoked with `[key, null]`, or if it has no reads, by a `cas` of `[key, [expected, new]]`.

As in Elle's examples, transactions need neither `f` nor invocations, and events need no `process`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from typing import Any, Protocol

import msgspec

from app.checking.linearizability.history import ANONYMOUS, FAIL, INFO, OK, Operation, Semantics
from app.i18n import translate, with_full_stop, without_full_stop
from app.i18n.validation import validation_message

TYPES = ("invoke", OK, FAIL, INFO)
NEMESIS = "nemesis"
"""Jepsen's fault injection process, which is not a client."""
READS = ("read", "get", "dequeue", "drain")
TXN = "txn"
LINE_MAX = 1_000_000
OPERATIONS_MAX = 1_000_000


class HistoryFormat(Protocol):
    """The part of a model that the reader needs: its operation names and validation."""

    name: str
    functions: tuple[str, ...]

    def call(self, operation: Operation, semantics: Semantics, /) -> Any:
        """Parse an operation. Raises ValueError if it is invalid."""


class HistoryLineError(ValueError):
    """An error in a history, with the number of the line or event."""

    def __init__(self, line: int, problem: str, unit: str = "line") -> None:
        super().__init__(
            with_full_stop(translate(f"error-history-{unit}-prefix", number=str(line), problem=problem))
        )
        self.line = line


class InvalidJsonLineError(HistoryLineError):
    """A line of a history is not valid JSON."""


class _Line(msgspec.Struct):
    type: str
    f: str | None = None
    process: int | str | None = None
    value: Any = None
    key: Any = None
    synthetic: Any = msgspec.field(default=False, name="synthetic?")
    final: Any = msgspec.field(default=False, name="final?")


Events = Iterator[tuple[int, _Line]]


def read(lines: Iterable[str], model: HistoryFormat, semantics: Semantics) -> list[Operation]:
    """Parse a history into operations in invocation order. `index`, `invoked` and `returned` are line numbers.

    Raises: HistoryLineError at the first line that is invalid for this model.
    """
    return _operations(_decode_lines(lines), model, semantics, "line")


def read_events(
    values: Iterable[tuple[int, Any]], model: HistoryFormat, semantics: Semantics, unit: str
) -> list[Operation]:
    """Like `read`, for already decoded events. `unit` is what their numbers count: "line" or "event".

    Raises: HistoryLineError.
    """
    return _operations(_convert_events(values, unit), model, semantics, unit)


def _operations(events: Events, model: HistoryFormat, semantics: Semantics, unit: str) -> list[Operation]:
    head, independent = _detect_independent(events)
    reader = _Reader(model, semantics, unit)
    for number, line in chain(head, events):
        if independent and isinstance(line.value, list) and len(line.value) == 2:
            line.key, line.value = line.value
        reader.take(number, line)
    return reader.finish()


def _detect_independent(events: Events) -> tuple[list[tuple[int, _Line]], bool]:
    """Read ahead until it is clear whether values are `[key, value]`. Return the events read and the answer."""
    head: list[tuple[int, _Line]] = []
    for number, line in events:
        head.append((number, line))
        if line.type != "invoke" or line.process == NEMESIS:
            continue
        pair = line.value if line.key is None and isinstance(line.value, list) else []
        if len(pair) != 2 or isinstance(pair[0], list):
            return head, False
        if line.f in READS and pair[1] is None:
            return head, True
    return head, any(line.f == "cas" and _is_keyed_cas(line.value) for _, line in head)


def _is_keyed_cas(value: Any) -> bool:
    return isinstance(value, list) and len(value) == 2 and isinstance(value[1], list) and len(value[1]) == 2


def _decode_lines(lines: Iterable[str]) -> Events:
    decode = msgspec.json.Decoder(_Line).decode
    for number, text in enumerate(lines, 1):
        if not text.strip() or text.lstrip().startswith("#"):
            continue
        if len(text) > LINE_MAX:
            raise HistoryLineError(number, translate("error-line-too-long", limit=format(LINE_MAX, ",")))
        try:
            try:
                yield number, decode(text)
            except msgspec.ValidationError:
                yield from _convert_events(
                    [(number, _with_integer_process(msgspec.json.decode(text)))], "line"
                )
        except HistoryLineError:
            raise
        except (ValueError, RecursionError) as error:
            problem = without_full_stop(validation_message(error))
            raise InvalidJsonLineError(number, translate("error-json", problem=problem)) from None


def _with_integer_process(event: Any) -> Any:
    """Convert a whole float process ID to an integer. Data frames write process 0 as 0.0."""
    process = event.get("process") if isinstance(event, dict) else None
    if isinstance(process, float) and process.is_integer():
        return {**event, "process": int(process)}
    return event


def _convert_events(values: Iterable[tuple[int, Any]], unit: str) -> Events:
    for number, value in values:
        try:
            yield number, msgspec.convert(value, _Line)
        except msgspec.ValidationError as error:
            problem = without_full_stop(validation_message(error))
            raise HistoryLineError(number, translate("error-history-event", problem=problem), unit) from None


class _Reader:
    """Pairs completions with invocations."""

    def __init__(self, model: HistoryFormat, semantics: Semantics, unit: str) -> None:
        self.unit = unit
        self.model = model
        self.semantics = semantics
        self.open: dict[int | str, tuple[int, _Line]] = {}
        self.crashed: dict[int | str, int] = {}
        self.operations: list[Operation] = []
        self.has_invocations = False
        self.first_uninvoked: tuple[int, int | str] | None = None

    def _error(self, number: int, problem: str) -> HistoryLineError:
        return HistoryLineError(number, problem, self.unit)

    def take(self, number: int, line: _Line) -> None:
        process = ANONYMOUS if line.process is None else line.process
        if process == NEMESIS:
            return
        if line.f is None and TXN in self.model.functions:
            line.f = TXN
        if line.type not in TYPES:
            raise self._error(
                number,
                translate("error-choice", value=repr(line.type), choices=", ".join(TYPES), field="type"),
            )
        if line.type == "invoke":
            if self.first_uninvoked is not None:
                raise self._not_invoked_error(*self.first_uninvoked)
            self.has_invocations = True
            self._begin(number, line, process)
            return
        if not self.has_invocations and self.model.functions == (TXN,):
            self.first_uninvoked = self.first_uninvoked or (number, process)
            self._begin(number, line, process)
        invocation = self.open.pop(process, None)
        if invocation is None:
            raise self._not_invoked_error(number, process)
        at, invocation_line = invocation
        self._check_match(number, line, at, invocation_line, process)
        if line.type == INFO and self.has_invocations and process != ANONYMOUS:
            self.crashed[process] = number
        self._end(number, line, at, invocation_line, process)

    def _check_match(
        self, number: int, line: _Line, at: int, invocation_line: _Line, process: int | str
    ) -> None:
        """Check that a completion has the same function and key as its invocation."""
        if line.f != invocation_line.f:
            raise self._error(
                number,
                translate(
                    "error-process-mismatch",
                    process=repr(process),
                    completed=repr(line.f),
                    invoked=repr(invocation_line.f),
                    unit=self.unit,
                    at=str(at),
                ),
            )
        if line.key is not None and line.key != invocation_line.key:
            raise self._error(
                number,
                translate(
                    "error-key-mismatch",
                    key=repr(line.key),
                    invoked=repr(invocation_line.key),
                    unit=self.unit,
                    at=str(at),
                ),
            )

    def _not_invoked_error(self, number: int, process: int | str) -> HistoryLineError:
        return self._error(number, translate("error-process-not-invoked", process=repr(process)))

    def _begin(self, number: int, line: _Line, process: int | str) -> None:
        if line.f not in self.model.functions:
            allowed = ", ".join(self.model.functions)
            raise self._error(
                number,
                translate("error-model-function", value=repr(line.f), model=self.model.name, choices=allowed),
            )
        if process == ANONYMOUS and process in self.open:
            raise self._error(number, translate("error-process-needed"))
        if process in self.open:
            at = self.open[process][0]
            raise self._error(
                number, translate("error-process-busy", process=repr(process), unit=self.unit, at=str(at))
            )
        if process in self.crashed:
            at = self.crashed[process]
            raise self._error(
                number, translate("error-process-reused", process=repr(process), unit=self.unit, at=str(at))
            )
        if len(self.operations) >= OPERATIONS_MAX:
            raise self._error(
                number, translate("error-too-many-operations", limit=format(OPERATIONS_MAX, ","))
            )
        self.open[process] = (number, line)

    def _end(self, number: int, line: _Line, at: int, invocation: _Line, process: int | str) -> None:
        returned = None if line.type == INFO else number
        value = invocation.value if invocation.value is not None or line.type == INFO else line.value
        operation = Operation(
            at,
            process,
            str(invocation.f),
            value,
            line.value,
            invocation.key,
            at,
            returned,
            line.type,
            line.synthetic is True,
            True in (line.final, invocation.final),
        )
        self._accept(number, operation)

    def _accept(self, number: int, operation: Operation) -> None:
        try:
            self.model.call(operation, self.semantics)
        except ValueError as error:
            raise self._error(number, str(error)) from None
        self.operations.append(operation)

    def finish(self) -> list[Operation]:
        """Return the operations. Those that never completed have an unknown outcome."""
        for process, (at, line) in self.open.items():
            self._accept(at, Operation(at, process, str(line.f), line.value, None, line.key, at, None, INFO))
        self.operations.sort(key=lambda operation: operation.invoked)
        return self.operations


def events(
    operations: Iterable[Operation], times_us: Mapping[int, int] | None = None
) -> list[dict[str, Any]]:
    """Convert operations back to events, one per line. `index` counts from 0.

    Args:
        times_us: The time of each `invoked` and `returned` position. It adds Jepsen's `time`, in nanoseconds.
    """
    timed_events: list[tuple[int, dict[str, Any]]] = []
    for operation in operations:
        event = {"process": operation.process, "f": operation.f}
        if operation.key is not None:
            event["key"] = operation.key
        if operation.final:
            event["final?"] = True
        value = None if operation.f in ("read", "get") else operation.value
        timed_events.append((operation.invoked, {"type": "invoke", **event, "value": value}))
        if operation.returned is not None:
            timed_events.append(
                (operation.returned, {"type": operation.outcome, **event, "value": operation.result})
            )
    if times_us is not None:
        timed_events = [(at, {**event, "time": times_us[at] * 1_000}) for at, event in timed_events]
    timed_events.sort(key=lambda mark: mark[0])
    return [{"index": index, **event} for index, (_, event) in enumerate(timed_events)]
