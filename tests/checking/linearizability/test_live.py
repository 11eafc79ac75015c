"""The online checker agrees with the offline one, at the same entry, in bounded memory."""

from __future__ import annotations

import pickle
import random
from typing import Any

import pytest

from app.checking.linearizability import check
from app.checking.linearizability.history import FAIL, INFO, OK, Operation, Semantics
from app.checking.linearizability.live import LiveHistory
from app.checking.linearizability.one_key import ONE_KEY, STORE_SEMANTICS
from app.checking.linearizability.recorder import OperationRecorder
from app.checking.verdict import INVALID, UNKNOWN, VALID
from app.consensus.client import OperationEnded, OperationInvoked
from app.vocabulary.base import Entry, Event, Label
from app.vocabulary.events import NodeKilled
from tests.support.store_histories import check_events, ended, invoked


def put(session: str, number: int, value: str, status: str = "ok") -> list[Event]:
    return [invoked(session, number, "put", "k", value), ended(session, number, status)]


def get(session: str, number: int, value: str | None) -> list[Event]:
    return [invoked(session, number, "get", "k"), ended(session, number, "ok", value)]


def cas(
    session: str, number: int, expected: str, value: str, status: str = "ok", found: Any = None
) -> list[Event]:
    return [invoked(session, number, "cas", "k", expected, value), ended(session, number, status, found)]


VALID_LOGS: dict[str, list[Event]] = {
    "nothing was written": get("a", 1, None),
    "what was written is read": [*put("a", 1, "x"), *get("b", 1, "x")],
    "a write of unknown outcome is read, or not": [
        *put("a", 1, "x", "unknown"), *get("b", 1, None), *get("b", 2, "x"), *get("b", 3, "x"),
    ],
    "a compare finds another value": [*put("a", 1, "x"), *cas("b", 1, "y", "z", "failed", "x"), *get("b", 2, "x")],
    "a chain of unknown outcomes": [
        *cas("a", 1, "", "x", "unknown"), *cas("b", 1, "x", "y", "unknown"), *get("c", 1, "y"),
    ],
    "a read begun before a write may see what was there": [
        *put("a", 1, "x"), invoked("r", 1, "get", "k"), *put("a", 2, "y"), *get("b", 1, "y"), ended("r", 1, "ok", "x"),
    ],
    "the client is killed: its write may still come": [
        *put("b", 1, "x"), invoked("a", 1, "put", "k", "y"), NodeKilled("w1", 5), *get("b", 2, "x"), *get("b", 3, "y"),
    ],
    "a stale status is indeterminate": [*put("a", 1, "x", "stale"), *get("b", 1, "x")],
    "other keys are other registers": [*put("a", 1, "x"), invoked("b", 1, "get", "j"), ended("b", 1, "ok", None)],
}  # fmt: skip


@pytest.mark.parametrize("events", VALID_LOGS.values(), ids=VALID_LOGS.keys())
def test_linearizable_history_has_no_verdicts(events: list[Event]) -> None:
    assert check_events(*events) == []


INVALID_LOGS: dict[str, tuple[int, list[Event]]] = {
    "a value that nobody wrote": (1, get("a", 1, "x")),
    "a lost write": (3, [*put("a", 1, "x"), *get("b", 1, None)]),
    "a stale read": (5, [*put("a", 1, "x"), *put("a", 2, "y"), *get("b", 1, "x")]),
    "a non-monotonic read during a write": (
        4, [invoked("a", 1, "put", "k", "x"), *get("b", 1, "x"), *get("b", 2, None), ended("a", 1)],
    ),
    "a compare that fails though it found what it expected": (
        3, [*put("a", 1, "x"), *cas("b", 1, "x", "y", "failed", "x")],
    ),
    "a compare that succeeds from another value": (3, [*put("a", 1, "x"), *cas("b", 1, "y", "z")]),
    "a refused write is read": (3, [*put("a", 1, "x", "refused"), *get("b", 1, "x")]),
    "a write of unknown outcome takes effect twice": (
        7, [*put("a", 1, "x", "unknown"), *get("b", 1, "x"), *put("b", 2, "y"), *get("b", 3, "x")],
    ),
}  # fmt: skip


@pytest.mark.parametrize(("seq", "events"), INVALID_LOGS.values(), ids=INVALID_LOGS.keys())
def test_violation_is_reported_immediately_with_evidence(seq: int, events: list[Event]) -> None:
    found = check_events(*events)
    assert [(verdict.check, verdict.status, verdict.seq) for verdict in found] == [
        ("linearizability", INVALID, seq)
    ]
    assert found[0].code == "not-linearizable"
    assert found[0].entries[-1] == seq
    assert found[0].fields["key"] == "k"


def test_evidence_excludes_unrelated_operations() -> None:
    before: list[Event] = []
    for number in range(40):
        before += [*put("a", 2 * number + 1, f"v{number}"), *get("b", number + 1, f"v{number}")]
    found = check_events(*before, *put("a", 99, "x"), *put("a", 100, "y"), *get("b", 99, "x"))
    assert len(found) == 1
    assert len(found[0].entries) <= 6


class TimeoutAsFailureRecorder(OperationRecorder):
    """Records a timeout as a failure (mutation C36)."""

    def outcome(self, status: str) -> str:
        return FAIL if status == "unknown" else super().outcome(status)


def test_recording_timeouts_as_failures_causes_false_violation() -> None:
    events = [*put("a", 1, "x", "unknown"), *get("b", 1, "x")]
    assert check_events(*events) == []
    assert [
        verdict.status for verdict in check_events(*events, history=LiveHistory(TimeoutAsFailureRecorder()))
    ] == [INVALID]


# Comparison with the offline checker, which is itself tested against the brute-force reference


def random_log(rng: random.Random, operations: int, sessions: int, values: int) -> list[Event]:
    """Generate a single-key log from a real register, occasionally with a wrong response."""
    events: list[Event] = []
    state = ""
    numbers = dict.fromkeys(range(sessions), 0)
    open_: dict[int, tuple[Label, Any]] = {}
    faulty = rng.random() < 0.5
    left = operations
    while left or open_:
        session_index = rng.randrange(sessions)
        name = f"s{session_index}"
        if session_index not in open_:
            if left:
                left -= 1
                numbers[session_index] += 1
                value = str(rng.randrange(values)) if values else f"{session_index}.{numbers[session_index]}"
                expected = rng.choice([state, "", str(rng.randrange(3))])
                requested = rng.choice([("get", "k"), ("put", "k", value), ("cas", "k", expected, value)])
                open_[session_index] = (requested, None)
                events.append(invoked(name, numbers[session_index], *requested))
            continue
        op, response = open_[session_index]
        if response is None and rng.random() < 0.8:
            state, response = _apply(state, op)
            open_[session_index] = (op, response)
        elif response is None or rng.random() < 0.1:
            del open_[session_index]
            events.append(ended(name, numbers[session_index], "unknown"))
        else:
            del open_[session_index]
            status, result = response
            if faulty and rng.random() < 2 / operations and op[0] != "put":
                result = rng.choice(["", "0", "1", result])
            events.append(ended(name, numbers[session_index], status, result))
    return events


def _apply(state: str, op: Label) -> tuple[str, tuple[str, Any]]:
    if op[0] == "get":
        return state, ("ok", state or None)
    if op[0] == "put":
        return str(op[2]), ("ok", None)
    if op[2] != state:
        return state, ("failed", state)
    return str(op[3]), ("ok", None)


def operations_of(events: list[Event]) -> list[Operation]:
    """Convert events to operations independently of the product code."""
    started: dict[str, tuple[int, Any]] = {}
    found: list[Operation] = []
    for seq, event in enumerate(events):
        if isinstance(event, OperationInvoked):
            if event.session in started:
                found.append(_operation(*started[event.session], None, None))
            started[event.session] = (seq, event)
        elif isinstance(event, OperationEnded):
            found.append(_operation(*started.pop(event.session), seq, event))
    return found + [_operation(at, event, None, None) for at, event in started.values()]


def _operation(at: int, event: Any, seq: int | None, end: Any) -> Operation:
    f = {"get": "read", "put": "write", "cas": "cas"}[event.op[0]]
    value = None if f == "read" else event.op[2] if f == "write" else list(event.op[2:])
    if end is None or end.status == "unknown":
        return Operation(at, event.session, f, value, None, "k", at, None, INFO)
    result = "" if f == "read" and end.result is None else end.result
    return Operation(at, event.session, f, value, result, "k", at, seq, OK if end.status == "ok" else FAIL)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("histories", "operations", "sessions", "values"),
    [
        pytest.param(1500, 8, 3, 2, id="short, few values"),
        pytest.param(250, 30, 4, 3, id="long, few values"),
        pytest.param(120, 60, 6, 0, id="long, every value once, as the clients write"),
    ],
)
def test_online_checker_matches_offline_checker(
    histories: int, operations: int, sessions: int, values: int
) -> None:
    rng = random.Random(f"{operations} {sessions} {values}")
    counts = {VALID: 0, INVALID: 0}
    for number in range(histories):
        events = random_log(rng, rng.randint(1, operations), sessions, values)
        expected = check(operations_of(events), ONE_KEY, semantics=STORE_SEMANTICS)
        found = check_events(*events)
        assert [verdict for verdict in found if verdict.status == UNKNOWN] == [], f"log {number}"
        counts[expected.verdict] += 1
        if expected.verdict == VALID:
            assert found == [], f"log {number}: {events}"
            continue
        assert found, f"log {number}: {events}"
        assert expected.stuck is not None
        assert found[0].seq == expected.stuck.returned, f"log {number}: {events}"
    assert min(counts.values()) > histories // 20, counts


@pytest.mark.slow
def test_memory_does_not_grow_with_the_history() -> None:
    def size_after(operations: int) -> int:
        history = LiveHistory()
        rng = random.Random("long")
        for seq, event in enumerate(random_log(rng, operations, 8, 0)):
            history.on_entry(Entry(seq, seq, None, event))
        return len(pickle.dumps([key.recent for key in history.keys.values()]))

    assert size_after(2_400) < 2 * size_after(600)


def test_intractable_key_is_reported_unknown_once() -> None:
    """After a thousand indeterminate writes, the checker gives up on the key but still checks others."""
    events: list[Event] = []
    for number in range(1100):
        events += put("a", number + 1, f"v{number}", "unknown")
    events += [*get("b", 1, "never written")]
    events += [invoked("c", 1, "get", "j"), ended("c", 1, "ok", "x")]
    found = check_events(*events)
    assert [(verdict.status, verdict.fields["key"]) for verdict in found] == [(UNKNOWN, "k"), (INVALID, "j")]


def test_checking_continues_after_violation() -> None:
    bad = [*put("a", 1, "x"), *get("b", 1, "y"), *put("a", 2, "z"), *get("b", 2, "z"), *get("b", 3, "x")]
    assert [verdict.seq for verdict in check_events(*bad)] == [3, 9]
    assert Semantics().init is None
