"""Delete, append, range and transaction operations: results, events and deduplication."""

from __future__ import annotations

from typing import Any

import pytest

from app.consensus.client_requests import OPERATION_BUILDERS
from app.consensus.keys import (
    LENGTH_MAX,
    RANGE_MAX,
    Append,
    Delete,
    KeyDeleted,
    KeyValueStore,
    KeyWritten,
    Range,
    Transaction,
)
from app.consensus.state import SessionTable
from app.vocabulary.base import Operation
from app.vocabulary.commands import KEY_COMMANDS, Transact
from app.vocabulary.replicated import Outcome, Request
from tests.support.state_machine import apply_request, table_with_sessions

INITIAL = {"k1": "a", "k2": "b", "k3": "c"}


def store(contents: dict[str, str] = INITIAL) -> KeyValueStore:
    built = KeyValueStore()
    built.restore([(key, (value, 1, 1)) for key, value in contents.items()])
    return built


@pytest.mark.parametrize(
    ("op", "status", "result", "after"),
    [
        pytest.param(Delete("k1"), "ok", "a", {"k2": "b", "k3": "c"}, id="delete returns the old value"),
        pytest.param(Delete("k9"), "ok", None, INITIAL, id="delete what is not there"),
        pytest.param(Append("k1", "x"), "ok", "ax", INITIAL | {"k1": "ax"}, id="append returns the new value"),
        pytest.param(Append("k9", "x"), "ok", "x", INITIAL | {"k9": "x"}, id="append to nothing"),
        pytest.param(Range("", ""), "ok", {"found": INITIAL, "more": False}, INITIAL, id="range: all"),
        pytest.param(Range("k2", "k3"), "ok", {"found": {"k2": "b"}, "more": False}, INITIAL, id="range end is exclusive"),
        pytest.param(Range("x", ""), "ok", {"found": {}, "more": False}, INITIAL, id="range: none"),
        pytest.param(
            Transaction((("k1", "a"), ("k9", "")), (("k1", "z"), ("k4", "d")), ("k2",)),
            "ok", None, {"k1": "z", "k3": "c", "k4": "d"}, id="transaction applies everything",
        ),
        pytest.param(
            Transaction((("k1", "a"), ("k2", "z")), (("k1", "z"),), ("k3",)),
            "failed", {"k1": "a", "k2": "b"}, INITIAL, id="failed transaction returns current values",
        ),
        pytest.param(Transaction((), (("k1", "z"),), ("k9",)), "ok", None, INITIAL | {"k1": "z"}, id="without a condition"),
    ],
)  # fmt: skip
def test_operations(op: Operation, status: str, result: Any, after: dict[str, str]) -> None:
    subject = store()
    table = SessionTable((subject,))
    table.checksum()
    outcome = subject.apply(5, Request("w1.0@0", 1, op))
    assert (outcome.status, outcome.result) == (status, result)
    assert {key: value for key, (value, _, _) in subject.entries.items()} == after
    same = KeyValueStore()
    same.restore(subject.snapshot())
    assert SessionTable((same,)).checksum() == table.checksum(), "the checksum depends only on the contents"


def test_value_length_is_limited() -> None:
    subject = store({"k": "x" * (LENGTH_MAX - 1)})
    assert subject.apply(2, Request("", 0, Append("k", "y"))).status == "ok"
    rejected = subject.apply(3, Request("", 0, Append("k", "y")))
    assert (rejected.status, rejected.result["code"]) == ("refused", "value-too-long")
    assert len(subject.entries["k"][0]) == LENGTH_MAX


def test_truncated_range_sets_more_flag() -> None:
    subject = store({f"k{number:03}": "" for number in range(RANGE_MAX + 1)})
    first = subject.apply(0, Request("", 0, Range("", ""))).result
    assert (len(first["found"]), first["more"], max(first["found"])) == (
        RANGE_MAX,
        True,
        f"k{RANGE_MAX - 1:03}",
    )
    rest = subject.apply(0, Request("", 0, Range(max(first["found"]) + "\0", ""))).result
    assert rest == {"found": {f"k{RANGE_MAX:03}": ""}, "more": False}


def test_each_changed_key_emits_an_event() -> None:
    op = Transaction((), (("k1", "z"),), ("k2", "k9"))
    outcome = store().apply(7, Request("w1.0@0", 3, op))
    assert outcome.events == (KeyWritten("k1", "z", 2, 7, "w1.0@0", 3), KeyDeleted("k2", 7, "w1.0@0", 3))
    assert KeyDeleted("k2", 7, "", 0).changes() == [("key", "k2", None)]


def test_deleted_key_restarts_at_version_one() -> None:
    subject = store()
    subject.apply(2, Request("", 0, Delete("k1")))
    subject.apply(3, Request("", 0, Append("k1", "n")))
    assert subject.entries["k1"] == ("n", 1, 3)


def test_duplicate_append_is_applied_once() -> None:
    table = table_with_sessions("w1.0@0")
    for slot in (1, 2):
        assert apply_request(table, slot, "w1.0@0", 1, Append("k", "x")).result == "x"
    assert apply_request(table, 3, "w1.0@0", 2, Append("k", "x")).result == "xx"
    assert table.read(Request("w1.0@0", 3, Range("", ""))) == Outcome(
        "ok", {"found": {"k": "xx"}, "more": False}
    )


def test_transaction_is_independent_of_key_order() -> None:
    built = [
        OPERATION_BUILDERS[Transact](Transact("w1", expect, {"k": "1"}, ("z", "y")))
        for expect in ({"a": "1", "b": "2"}, {"b": "2", "a": "1"})
    ]
    assert built[0] == built[1]
    assert built[0].label() == ("txn", '{"a":"1","b":"2"}', '{"k":"1","y":null,"z":null}')
    assert set(OPERATION_BUILDERS) == set(KEY_COMMANDS)
