"""The key-value store and the session table."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from app.consensus.keys import CompareAndSet, Get, KeyValueStore, KeyWritten, Put
from app.consensus.state import LeaderStarted, RequestExpired, SessionForgotten, SessionOpened, SessionTable
from app.vocabulary.base import Operation
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import OpenSession, Outcome, Request
from tests.support.state_machine import apply_request, table_with_sessions


@pytest.mark.parametrize(
    ("ops", "status", "result"),
    [
        pytest.param([Get("k")], "ok", None, id="a key that was never written"),
        pytest.param([Put("k", "1"), Get("k")], "ok", "1", id="read what was written"),
        pytest.param([Put("k", "1"), Put("k", "2"), Get("k")], "ok", "2", id="the latest write"),
        pytest.param([Put("k", "1"), Get("j")], "ok", None, id="another key"),
        pytest.param([CompareAndSet("k", "", "1")], "ok", None, id="absent is the empty string"),
        pytest.param([Put("k", "1"), CompareAndSet("k", "1", "2")], "ok", None, id="as expected"),
        pytest.param(
            [Put("k", "1"), CompareAndSet("k", "0", "2")], "failed", "1", id="not as expected: what it found"
        ),
        pytest.param(
            [Put("k", "1"), CompareAndSet("k", "", "2")], "failed", "1", id="expected absent, but is there"
        ),
        pytest.param([CompareAndSet("k", "1", "2")], "failed", "", id="expected, but absent"),
        pytest.param(
            [Put("k", "1"), CompareAndSet("k", "0", "2"), Get("k")],
            "ok",
            "1",
            id="it changed nothing",
        ),
    ],
)
def test_operations(ops: list[Operation], status: str, result: Any) -> None:
    table = table_with_sessions("w1.0@0")
    for number, op in enumerate(ops, 1):
        outcome = apply_request(table, number, "w1.0@0", number, op)
    assert (outcome.status, outcome.result) == (status, result)


def test_write_event_has_version_slot_and_request() -> None:
    table = table_with_sessions("w1.0@0", "w2.0@0")
    apply_request(table, 4, "w1.0@0", 1, Put("k", "a"))
    assert apply_request(table, 9, "w2.0@0", 3, CompareAndSet("k", "a", "b")).events == (
        KeyWritten("k", "b", 2, 9, "w2.0@0", 3),
    )
    assert apply_request(table, 10, "w2.0@0", 4, CompareAndSet("k", "a", "c")).events == ()
    assert KeyWritten("k", "b", 2, 9, "", 0).changes() == [
        ("key", "k", {"value": "b", "version": 2, "slot": 9})
    ]


def test_duplicate_request_returns_cached_result() -> None:
    table = table_with_sessions("w1.0@0")
    first = apply_request(table, 1, "w1.0@0", 1, CompareAndSet("k", "", "a"))
    again = apply_request(table, 2, "w1.0@0", 1, CompareAndSet("k", "", "a"))
    assert (again.status, again.result) == (first.status, first.result) == ("ok", None)
    assert again.events == ()
    assert table.stores[0].snapshot() == (("k", ("a", 1, 1)),)


def test_an_older_number_is_stale() -> None:
    table = table_with_sessions("w1.0@0", "w1.1@0")
    apply_request(table, 1, "w1.0@0", 5, Put("k", "a"))
    assert apply_request(table, 2, "w1.0@0", 4, Put("k", "b")) == Outcome("stale")
    assert apply_request(table, 3, "w1.1@0", 4, Put("k", "c")).status == "ok", (
        "request numbers are per session"
    )


def test_a_leaders_own_writes_need_no_session() -> None:
    table = SessionTable((KeyValueStore(),))
    for slot in (1, 2):
        assert apply_request(table, slot, "", 0, Put("k", str(slot))).events[0] == KeyWritten(
            "k", str(slot), slot, slot, "", 0
        )
    assert table.sessions == {}


def test_session_is_identified_by_its_opening_slot() -> None:
    table = table_with_sessions()
    opening = Request("w1.0@0", 1, OpenSession())
    assert table.apply(7, opening) == Outcome("ok", 7, (SessionOpened("w1.0@0", 0, 7),))
    assert table.apply(8, opening) == Outcome("ok", 7), "a late copy of it opens nothing"
    assert apply_request(table, 9, "w1.0@0", 2, Put("k", "a"), opened=7).status == "ok"
    assert table.apply(10, opening) == Outcome("stale"), "nor does one that comes later"


def test_one_command_opens_all_sessions_of_a_client() -> None:
    table = table_with_sessions()
    opening = Request("w1.0@0", 0, OpenSession(("w1.1@0", "w1.2@0")))
    assert table.apply(7, opening) == Outcome("ok", 7, (SessionOpened("w1.0@0", 2, 7),))
    assert apply_request(table, 8, "w1.2@0", 1, Put("k", "a"), opened=7).status == "ok"
    again = Request("w1.1@0", 0, OpenSession(("w1.0@0", "w1.2@0")))
    assert table.apply(9, again) == Outcome("ok", 7), "a sibling session that missed the reply retries"
    assert apply_request(table, 10, "w1.2@0", 1, Put("k", "a"), opened=7) == Outcome("ok")


def test_write_from_unopened_session_is_rejected() -> None:
    table = table_with_sessions()
    rejected = apply_request(table, 3, "w1.0@0", 1, Put("k", "a"))
    assert rejected == Outcome("expired", None, (RequestExpired("w1.0@0", 1, 3),))
    assert table.stores[0].snapshot() == ()


def test_reads_do_not_need_or_create_sessions() -> None:
    table = table_with_sessions()
    apply_request(table, 1, "", 0, Put("k", "a"))
    assert apply_request(table, 2, "w1.0@0", 1, Get("k")) == Outcome("ok", "a")
    assert table.sessions == {}


def test_least_recently_used_session_is_evicted() -> None:
    table = table_with_sessions("a", "b", sessions_max=2)
    apply_request(table, 1, "a", 1, Put("k", "a"))
    opened = table.apply(2, Request("c", 1, OpenSession()))
    assert opened.events == (SessionOpened("c", 0, 2), SessionForgotten("b", 2))
    assert list(table.sessions) == ["a", "c"]


def test_late_duplicate_from_evicted_session_is_rejected() -> None:
    """This holds even after a duplicate of its open request, which creates a different session in a different slot."""
    table = table_with_sessions(sessions_max=1)
    opening, write = Request("a", 1, OpenSession()), Request("a", 2, CompareAndSet("k", "", "a"), 1)
    assert table.apply(1, opening).status == table.apply(2, write).status == "ok"
    table.apply(3, Request("b", 1, OpenSession()))
    assert table.apply(4, write).status == "expired"
    assert table.apply(5, opening) == Outcome("ok", 5, (SessionOpened("a", 0, 5), SessionForgotten("b", 5)))
    assert table.apply(6, write).status == "expired"
    assert table.stores[0].snapshot() == (("k", ("a", 1, 2)),)


def test_unknown_operation_is_rejected() -> None:
    class UnknownOperation(Operation, frozen=True, tag="foreign"):
        pass

    assert apply_request(table_with_sessions("a"), 1, "a", 1, UnknownOperation()).status == "refused"


def test_stores_are_notified_of_new_leader() -> None:
    class ObservingStore(KeyValueStore):
        seen: Ballot | None = None

        def on_leader_started(self, ballot: Ballot) -> None:
            ObservingStore.seen = ballot

    table = SessionTable((KeyValueStore(), ObservingStore()))
    assert apply_request(table, 1, "", 0, LeaderStarted(Ballot(3, "s2"))).status == "ok"
    assert ObservingStore.seen == table.epoch == Ballot(3, "s2")


def test_snapshot_is_independent_and_restores_everything() -> None:
    table = table_with_sessions("a", "b")
    apply_request(table, 1, "", 0, LeaderStarted(Ballot(3, "s2")))
    apply_request(table, 2, "a", 1, Put("k", "a"))
    apply_request(table, 3, "b", 7, CompareAndSet("k", "b", "c"))
    snapshot = table.snapshot()
    serialized = msgspec.msgpack.encode(snapshot)
    other = SessionTable((KeyValueStore(),))
    other.restore(snapshot)
    apply_request(table, 4, "a", 2, Put("k", "b"))
    assert msgspec.msgpack.encode(snapshot) == serialized, "what happens later does not change it"
    assert msgspec.msgpack.encode(other.snapshot()) == serialized, "in the same order, too"
    assert other.epoch == Ballot(3, "s2")
    assert apply_request(other, 5, "b", 7, CompareAndSet("k", "b", "c")) == Outcome("failed", "a"), (
        "sessions survive"
    )


@pytest.mark.parametrize(
    ("op", "label"),
    [
        pytest.param(Get("k"), ("get", "k"), id="get"),
        pytest.param(Put("k", "v"), ("put", "k", "v"), id="put"),
        pytest.param(CompareAndSet("k", "a", "b"), ("cas", "k", "a", "b"), id="cas"),
        pytest.param(OpenSession(), ("open-session",), id="open-session"),
        pytest.param(LeaderStarted(Ballot(2, "s1")), ("leader-started", "2.s1"), id="leader-started"),
    ],
)
def test_labels(op: Operation, label: tuple[str, ...]) -> None:
    assert op.label() == label
