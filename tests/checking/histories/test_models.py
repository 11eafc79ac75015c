"""Short histories and the anomalies that they contain."""

from __future__ import annotations

import json
from typing import Any

import pytest

from app.checking.histories import HISTORY_CHECKERS, InconclusiveError, anomalies
from app.checking.linearizability import Semantics
from app.checking.linearizability.jsonl import read

Event = tuple[int, str, str, Any]


def anomaly_names(checker: str, events: list[Event], init: Any = None) -> list[str]:
    lines = [
        json.dumps({"process": process, "type": type_, "f": f, "value": value})
        for process, type_, f, value in events
    ]
    reading = Semantics(init=init)
    return [
        found.name
        for found in anomalies(
            read(lines, HISTORY_CHECKERS[checker], reading), HISTORY_CHECKERS[checker], reading
        )
    ]


def op(f: str, value: Any, seen: Any = None, process: int = 0, end: str = "ok") -> list[Event]:
    """Build an operation that overlaps no other."""
    return [(process, "invoke", f, value), (process, end, f, value if seen is None else seen)]


def txn(*steps: str, end: str = "ok") -> list[Event]:
    """Build a transaction. `x1` writes or appends 1 to x; `x=1` and `x=12` read that value or list; `x=` reads
    nothing.
    """
    return [(0, "txn", end, list(steps))]


def events(checker: str, history: list[Event]) -> list[Event]:
    """Build the events of concurrent transactions, one process each."""
    found: list[Event] = []
    for number, (_, _, end, steps) in enumerate(history):
        value = [_step(checker, step) for step in steps]
        argument = [[f, key, None if f == "r" else seen] for f, key, seen in value]
        found += [(number, "invoke", "txn", argument), (number, end, "txn", value)]
    started, ended = found[::2], found[1::2]
    return [*started, *ended]


def _step(checker: str, step: str) -> list[Any]:
    key, equals, value = step[0], step[1:2] == "=", step.lstrip("xy=")
    if not equals:
        return ["append" if checker == "list-append" else "w", key, int(value)]
    if checker == "list-append":
        return ["r", key, [int(digit) for digit in value]]
    return ["r", key, int(value) if value else None]


PLAIN: dict[str, tuple[str, list[Event], list[str]]] = {
    "set: complete": ("set", [*op("add", 1), *op("add", 2), *op("read", None, [2, 1])], []),
    "set: lost": ("set", [*op("add", 1), *op("add", 2), *op("read", None, [2])], ["lost"]),
    "set: seen once, then lost": (
        "set",
        [*op("add", 1, end="info"), *op("read", None, [1], 1), *op("read", None, [], 1)],
        ["lost"],
    ),
    "set: an add of unknown outcome may be absent": (
        "set", [*op("add", 2), *op("add", 1, end="info"), *op("read", None, [2], 1)], [],
    ),
    "set: failed add is visible": ("set", [*op("add", 1, end="fail"), *op("read", None, [1])], ["unexpected"]),
    "set: twice": ("set", [*op("add", 1), *op("read", None, [1, 1])], ["duplicated"]),
    "queue: in any order": (
        "queue", [*op("enqueue", 1), *op("enqueue", 2), *op("dequeue", None, 2), *op("drain", None, [1])], [],
    ),
    "queue: not drained": ("queue", [*op("enqueue", 1), *op("enqueue", 2), *op("dequeue", None, 1)], []),
    "queue: lost": ("queue", [*op("enqueue", 1), *op("drain", None, [])], ["lost"]),
    "queue: an indeterminate dequeue may have taken it": (
        "queue",
        [*op("enqueue", 1), *op("enqueue", 2), *op("dequeue", None, end="info"), *op("drain", None, [2], 1)],
        [],
    ),
    "queue: twice": (
        "queue", [*op("enqueue", 1), *op("dequeue", None, 1), *op("dequeue", None, 1)], ["duplicated"],
    ),
    "queue: never enqueued": ("queue", [*op("dequeue", None, 1)], ["unexpected"]),
    "counter: the sum": ("counter", [*op("add", 2), *op("add", -1), *op("read", None, 1)], []),
    "counter: a concurrent add may or may not count": (
        "counter",
        [(1, "invoke", "add", 5), *op("read", None, 5), *op("read", None, 0), (1, "ok", "add", 5)],
        [],
    ),
    "counter: too little": ("counter", [*op("add", 2), *op("read", None, 1)], ["out-of-bounds"]),
    "counter: a failed add": ("counter", [*op("add", 2, end="fail"), *op("read", None, 2)], ["out-of-bounds"]),
    "counter: half of an add": ("counter", [(1, "invoke", "add", 4), *op("read", None, 2)], ["impossible-sum"]),
    "set: read before the add": ("set", [*op("read", None, [1]), *op("add", 1)], ["unexpected"]),
    "queue: taken before the enqueue": ("queue", [*op("dequeue", None, 1), *op("enqueue", 1)], ["unexpected"]),
    "bank: moved": ("bank", [*op("read", None, {"a": 5, "b": 5}), *op("read", None, {"a": 2, "b": 8})], []),
    "bank: lost": ("bank", [*op("read", None, {"a": 5, "b": 5}), *op("read", None, {"a": 2, "b": 7})], ["wrong-total"]),
    "bank: overdrawn": ("bank", [*op("read", None, {"a": -1, "b": 11})], ["negative-value"]),
}  # fmt: skip


@pytest.mark.parametrize(("checker", "history", "expected"), PLAIN.values(), ids=PLAIN.keys())
def test_sets_queues_counters_and_banks(checker: str, history: list[Event], expected: list[str]) -> None:
    assert anomaly_names(checker, history) == expected


@pytest.mark.parametrize(
    ("checker", "history"),
    [
        ("set", [*op("read", None, []), *op("add", 1), *op("read", None, end="info")]),
        ("queue", [*op("enqueue", 1), *op("drain", None, end="fail")]),
        ("queue", [*op("enqueue", 1), *op("drain", None, end="info"), *op("drain", None, [], 1)]),
        ("counter", [*op("read", None, 0), *op("add", 1)]),
        (
            "bank",
            [*op("read", None, {"a": 1, "b": 1}), *op("transfer", {"from": "a", "to": "b", "amount": 1})],
        ),
    ],
)
def test_history_whose_reads_show_no_change_is_unknown(checker: str, history: list[Event]) -> None:
    with pytest.raises(InconclusiveError, match="No read shows an acknowledged change"):
        anomaly_names(checker, history)


def test_initial_state_is_respected() -> None:
    assert anomaly_names("set", op("read", None, [1]), [1]) == []
    assert anomaly_names("set", op("read", None, []), [1]) == ["lost"]
    with pytest.raises(InconclusiveError):
        anomaly_names("set", [*op("read", None, [0]), *op("add", 1)], [0])
    assert anomaly_names("counter", op("read", None, 7), 7) == []
    assert anomaly_names("bank", op("read", None, {"a": 7}), {"a": 5, "b": 5}) == ["wrong-total"]


APPENDED: dict[str, tuple[list[Event], list[str]]] = {
    "one after the other": ([*txn("x1"), *txn("x=1", "x2"), *txn("x=12")], []),
    "G0": ([*txn("x1", "y1"), *txn("x2", "y2"), *txn("x=12", "y=21")], ["G0"]),
    "G1a": ([*txn("x1", end="fail"), *txn("x=1")], ["G1a"]),
    "G1b": ([*txn("x1", "x2"), *txn("x=1"), *txn("x=12")], ["G1b", "G-single"]),
    "G1c": ([*txn("x1", "y=1"), *txn("y1", "x=1")], ["G1c"]),
    "G-single": ([*txn("x1", "y1"), *txn("x=", "y=1")], ["G-single"]),
    "G2-item": ([*txn("x=", "y1"), *txn("y=", "x1")], ["G2-item"]),
    "internal": ([*txn("x1", "x=2"), *txn("x2")], ["internal"]),
    "future-read": ([*txn("x=1", "x1")], ["future-read"]),
    "dirty-update": ([*txn("x1", end="fail"), *txn("x2"), *txn("x=12")], ["G1a", "dirty-update"]),
    "duplicate-elements": ([*txn("x1"), *txn("x=11")], ["duplicate-elements"]),
    "incompatible-order": ([*txn("x1"), *txn("x2"), *txn("x=12"), *txn("x=2")], ["incompatible-order"]),
    "garbage-read": ([*txn("x=7")], ["garbage-read"]),
    "appends out of order": ([*txn("x1", "x2"), *txn("x=21")], ["G1b", "incompatible-order"]),
    "several unseen appends": ([*txn("x1", "y1"), *txn("x2"), *txn("x=", "y=1")], ["G-single"]),
    "of unknown outcome, and half seen": ([*txn("x1", "y1", end="info"), *txn("x=", "y=1")], ["G-single"]),
    "of unknown outcome, and seen": ([*txn("x1", end="info"), *txn("x=1")], []),
}


@pytest.mark.parametrize(("history", "expected"), APPENDED.values(), ids=APPENDED.keys())
def test_transactions_over_lists(history: list[Event], expected: list[str]) -> None:
    assert anomaly_names("list-append", events("list-append", history)) == expected


WRITTEN: dict[str, tuple[list[Event], list[str]]] = {
    "one after the other": ([*txn("x1"), *txn("x=1", "x2"), *txn("x=2")], []),
    "G1a": ([*txn("x1", end="fail"), *txn("x=1")], ["G1a"]),
    "G1b": ([*txn("x1", "x2"), *txn("x=1")], ["G1b"]),
    "G1c": ([*txn("x1", "y=1"), *txn("y1", "x=1")], ["G1c"]),
    "G-single": ([*txn("x1", "y1"), *txn("x=", "y=1")], ["G-single"]),
    "G2-item": ([*txn("x=", "y1"), *txn("y=", "x1")], ["G2-item"]),
    "future-read": ([*txn("x=1", "x1")], ["future-read"]),
    "opposite version orders": (
        [*txn("x1", "y1"), *txn("x2", "y2"), *txn("x=1", "y=2")],
        ["no-serial-order"],
    ),
    "lost-update": ([*txn("x1"), *txn("x=1", "x2"), *txn("x=1", "x3")], ["lost-update", "G2-item"]),
    "internal": ([*txn("x1", "x=2"), *txn("x2")], ["internal"]),
    "garbage-read": ([*txn("x=7")], ["garbage-read"]),
}


@pytest.mark.parametrize(("history", "expected"), WRITTEN.values(), ids=WRITTEN.keys())
def test_transactions_over_registers(history: list[Event], expected: list[str]) -> None:
    assert anomaly_names("rw-register", events("rw-register", history)) == expected


def test_every_anomaly_has_an_example() -> None:
    for checker in {*(name for name, _, _ in PLAIN.values()), "list-append", "rw-register"}:
        checked = HISTORY_CHECKERS[checker]
        tables = {"list-append": APPENDED, "rw-register": WRITTEN}
        expected = (
            [anomaly_names for _, anomaly_names in tables[checker].values()]
            if checker in tables
            else [anomaly_names for name, _, anomaly_names in PLAIN.values() if name == checker]
        )
        assert {name for anomaly_names in expected for name in anomaly_names} >= {*checked.anomaly_names} - {
            "G0"
        }


@pytest.mark.parametrize("checker", ["list-append", "rw-register"])
def test_stale_read_violates_only_real_time_order(checker: str) -> None:
    first, late = events(checker, txn("x1")), events(checker, txn("x="))
    assert anomaly_names(checker, [*first, *late]) == ["G-single-realtime"]
