"""The requests and responses of each workload, as in Maelstrom's `doc/workloads.md`.

An operation is a function `f` with a `value`, as in a Jepsen history. It consists of one or more requests.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Annotated, Any, Literal, NamedTuple

import msgspec
from msgspec import Meta, Struct

from app.consensus.external.wire import Body

Count = Annotated[int, Meta(ge=0)]


class Call(Struct):
    """An operation in progress.

    offsets: the client's next offset for each key that it polls. It outlives the operation.
    result: the operation's result so far.
    """

    f: str
    value: Any
    final: bool
    offsets: dict[str, int]
    result: Any = None


class Function(NamedTuple):
    """How a client performs an operation.

    argument: the type of its value.
    request: returns its first request.
    on_response: sets the result, and returns the next request or None. Raises ValueError for a wrong shape.
    """

    argument: Any
    request: Callable[[Call], Body]
    on_response: Callable[[Call, Body], Body | None]


def _field(body: Body, name: str, kind: Any) -> Any:
    """Return a field of a response. Raises ValueError if it is missing or has another type."""
    if name not in body:
        raise ValueError(f"Object missing required field `{name}`")
    try:
        return msgspec.convert(body[name], kind)
    except msgspec.ValidationError as error:
        raise ValueError(f"`{name}`: {error}") from None


def _update(f: str, field: str, argument: Any) -> Function:
    """Return a function that sends its value and expects only an acknowledgement."""

    def on_response(call: Call, body: Body) -> None:
        call.result = call.value

    return Function(argument, lambda call: {"type": f, field: call.value}, on_response)


def _query(f: str, field: str, kind: Any) -> Function:
    """Return a function without an argument whose result is one field of the response."""

    def on_response(call: Call, body: Body) -> None:
        result = _field(body, field, kind)
        # Go encodes an empty slice as null.
        call.result = [] if result is None and kind is not Any else result

    return Function(None, lambda call: {"type": f}, on_response)


def _on_echo(call: Call, body: Body) -> None:
    call.result = _field(body, "echo", Any)


def _on_kv(call: Call, body: Body) -> None:
    call.result = [call.value[0], _field(body, "value", Any)] if call.f == "read" else call.value


def _cas(call: Call) -> Body:
    key, (expected, new) = call.value
    return {"type": "cas", "key": key, "from": expected, "to": new}


def _transaction(write: str, read_result: Any) -> Function:
    def on_response(call: Call, body: Body) -> None:
        steps = _field(body, "txn", list[tuple[str, Any, Any]])
        if len(steps) != len(call.value):
            raise ValueError(f"`txn`: Expected `array` of length {len(call.value)}")
        for number, ((f, key, value), step) in enumerate(zip(call.value, steps, strict=True)):
            expected = (f, key, _field({"txn": step[2]}, "txn", read_result) if f == "r" else value)
            if step != expected:
                raise ValueError(
                    f"`txn`: Expected {msgspec.json.encode(expected).decode()} - at `$[{number}]`"
                )
        call.result = [list(step) for step in steps]

    argument = list[tuple[Literal["r", write], int, int | None]]  # type: ignore[valid-type]
    return Function(argument, lambda call: {"type": "txn", "txn": call.value}, on_response)


def _on_send(call: Call, body: Body) -> None:
    ((_, key, message),) = call.value
    call.result = [["send", key, [_field(body, "offset", int), message]]]


def _on_poll(call: Call, body: Body) -> Body | None:
    """Advance the client's offsets, and commit the highest ones that it has received."""
    if body["type"] != "poll_ok":
        return None
    batches = _field(body, "msgs", dict[str, list[tuple[int, Any]] | None] | None) or {}
    received = {key: [list(pair) for pair in pairs] for key, pairs in batches.items() if pairs}
    if unrequested := [key for key in received if key not in call.offsets]:
        raise ValueError(f"`msgs`: Object contains unknown field `{unrequested[0]}`")
    call.result = [["poll", received]]
    highest = {key: max(pair[0] for pair in pairs) for key, pairs in received.items()}
    call.offsets.update({key: max(call.offsets[key], offset + 1) for key, offset in highest.items()})
    return {"type": "commit_offsets", "offsets": highest} if highest else None


def _on_assign(call: Call, body: Body) -> None:
    """Poll the keys from where this client was, or else from the committed offset. Final polls start at 0."""
    committed = _field(body, "offsets", dict[str, int] | None) or {}
    offsets = {key: 0 if call.final else call.offsets.get(key, committed.get(key, 0)) for key in call.value}
    call.offsets.clear()
    call.offsets.update({key: max(0, offset) for key, offset in offsets.items()})
    call.result = committed


_READ_NUMBER = _query("read", "value", int)

WORKLOADS: dict[str, dict[str, Function]] = {
    "echo": {"echo": Function(Any, lambda call: {"type": "echo", "echo": call.value}, _on_echo)},
    "unique-ids": {"generate": _query("generate", "id", Any)},
    "broadcast": {
        "broadcast": _update("broadcast", "message", int),
        "read": _query("read", "messages", list[Any] | None),
    },
    "g-set": {"add": _update("add", "element", int), "read": _query("read", "value", list[Any] | None)},
    "g-counter": {"add": _update("add", "delta", Count), "read": _READ_NUMBER},
    "pn-counter": {"add": _update("add", "delta", int), "read": _READ_NUMBER},
    "lin-kv": {
        "read": Function(tuple[int, None], lambda call: {"type": "read", "key": call.value[0]}, _on_kv),
        "write": Function(
            tuple[int, int],
            lambda call: {"type": "write", "key": call.value[0], "value": call.value[1]},
            _on_kv,
        ),
        "cas": Function(tuple[int, tuple[int, int]], _cas, _on_kv),
    },
    "kafka": {
        "send": Function(
            tuple[tuple[Literal["send"], str, int]],
            lambda call: {"type": "send", "key": call.value[0][1], "msg": call.value[0][2]},
            _on_send,
        ),
        "poll": Function(
            tuple[tuple[Literal["poll"]]], lambda call: {"type": "poll", "offsets": call.offsets}, _on_poll
        ),
        "assign": Function(
            list[str], lambda call: {"type": "list_committed_offsets", "keys": call.value}, _on_assign
        ),
    },
    "txn-rw-register": {"txn": _transaction("w", Any)},
    "txn-list-append": {"txn": _transaction("append", list[Any] | None)},
}
"""Workload -> `f` -> how a client performs it."""
