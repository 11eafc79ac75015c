"""Compare the checkers with brute force on histories of multi-key operations."""

from __future__ import annotations

import random

import pytest

from app.checking.linearizability.batch import BatchHistory
from app.checking.linearizability.history import Operation, Semantics
from app.checking.linearizability.live import LiveHistory
from app.checking.linearizability.one_key import STORE_SEMANTICS
from app.checking.linearizability.recorder import OperationRecorder
from app.checking.linearizability.store import check_store
from app.checking.verdict import INVALID, UNKNOWN, VALID
from app.consensus.client import OperationEnded
from app.vocabulary.base import Event
from tests.support.seeds import wide
from tests.support.store_histories import (
    check_events,
    completed_operations,
    ended,
    invoked,
    is_linearizable,
    random_log,
)


def operations_of(events: list[Event]) -> list[Operation]:
    recorder, found = OperationRecorder(), []
    for seq, event in enumerate(events):
        if isinstance(event, OperationEnded):
            found.append(recorder.ended(seq, event))
        else:
            recorder.invoked(seq, event)
    return [one for one in (*found, *recorder.abandon("w1")) if one is not None]


def to_batch_history(events: list[Event]) -> BatchHistory:
    history = BatchHistory()
    for seq, event in enumerate(events):
        history.handlers[str(event.__struct_config__.tag)](seq, event)
    return history


@pytest.mark.slow
@pytest.mark.parametrize("logs", wide([600, 2_500], in_ci=1))
def test_verdict_matches_brute_force(logs: int) -> None:
    rng = random.Random("together 8")
    counts = {VALID: 0, INVALID: 0}
    for number in range(logs):
        events = random_log(rng, rng.randint(2, 8))
        valid = is_linearizable(completed_operations(events), {})
        counts[VALID if valid else INVALID] += 1
        result, examined = check_store(operations_of(events), 1_000_000, STORE_SEMANTICS)
        assert result.verdict == (VALID if valid else INVALID), f"log {number}: {events}"
        assert len(examined) == len(completed_operations(events))
        assert to_batch_history(events).is_linearizable() is valid, f"log {number}: {events}"
        found = check_events(*events)
        assert UNKNOWN not in [verdict.status for verdict in found], f"log {number}"
        if valid:
            assert found == [], f"log {number}: {events}"
            continue
        assert found, f"log {number}: {events}"
        at = found[0].seq
        assert is_linearizable(completed_operations(events[:at]), {}), f"too late in log {number}: {events}"
        assert not is_linearizable(completed_operations(events[: at + 1]), {}), (
            f"too early in log {number}: {events}"
        )
    assert min(counts.values()) > logs // 10, counts


@pytest.mark.slow
def test_minimal_counterexample_is_not_linearizable() -> None:
    rng = random.Random("proofs")
    invalid_count = 0
    for number in range(600):
        events = random_log(rng, 6)
        result, _ = check_store(operations_of(events), 1_000_000, STORE_SEMANTICS)
        if result.verdict == INVALID:
            invalid_count += 1
            named = {operation.invoked for operation in result.minimal}
            ends = {operation.invoked: operation.returned for operation in result.minimal}
            small = [
                (at, ends[at], op, reported)
                for at, _, op, reported in completed_operations(events)
                if at in named
            ]
            assert not is_linearizable(small, {}), f"log {number}: {small} of {events}"
    assert invalid_count > 60


def test_keys_are_checked_separately_after_multi_key_operation_ends() -> None:
    history = LiveHistory()
    events = [
        invoked("s0", 1, "put", "a", "x"), invoked("s1", 1, "txn", "", '{"a":"y","b":"y"}'), ended("s1", 1),
        ended("s0", 1), invoked("s1", 2, "range", "a", "z"),
        ended("s1", 2, "ok", {"found": {"a": "x", "b": "y"}, "more": False}),
    ]  # fmt: skip
    assert check_events(*events[:3], history=history, finish=False) == []
    assert history.keys["a"] is history.keys["b"]
    history = LiveHistory()
    assert check_events(*events, history=history, finish=False) == []
    assert history.keys["a"] is not history.keys["b"]


def test_range_read_may_include_concurrently_created_keys() -> None:
    events = [
        invoked("s0", 1, "range", "", ""), invoked("s1", 1, "put", "b", "x"), ended("s1", 1),
        invoked("s1", 2, "put", "c", "y"), ended("s1", 2),
    ]  # fmt: skip
    for found, valid in [({}, True), ({"b": "x"}, True), ({"b": "x", "c": "y"}, True), ({"c": "y"}, False)]:
        reported = ended("s0", 1, "ok", {"found": found, "more": False})
        assert (check_events(*events, reported) == []) is valid, found


def test_unknown_initial_state_is_not_a_violation() -> None:
    events = [invoked("s0", 1, "range", "", ""), ended("s0", 1, "ok", {"found": {"a": "x"}, "more": False})]
    later = [
        invoked("s0", 2, "txn", '{"a":"x"}', '{"b":"1","c":"1"}'), ended("s0", 2),
        invoked("s0", 3, "get", "c"), ended("s0", 3, "ok", "2"),
    ]  # fmt: skip
    assert check_store(operations_of(events), 1_000, Semantics())[0].verdict == VALID
    assert check_store(operations_of(events), 1_000, STORE_SEMANTICS)[0].verdict == INVALID
    assert check_store(operations_of(events + later), 1_000, Semantics())[0].verdict == INVALID
