"""Histories of Maelstrom's workloads, and transactions at each isolation level."""

from __future__ import annotations

import random
from typing import Any

import pytest

from app.checking.histories import HISTORY_CHECKERS, InconclusiveError, anomalies
from app.checking.histories.isolation import MODELS, with_consistency
from app.checking.linearizability import Semantics
from app.checking.linearizability.jsonl import read_events
from tests.checking.histories.faulty import random_calls, to_events


def op(f: str, value: Any, result: Any, process: int = 0, end: str = "ok", final: bool = False) -> list[dict]:
    common = {"process": process, "f": f, "final?": final}
    return [common | {"type": "invoke", "value": value}, common | {"type": end, "value": result}]


def add(value: int, process: int = 0, end: str = "ok") -> list[dict]:
    return op("add", value, value, process, end)


def final(value: Any, process: int = 0) -> list[dict]:
    return op("read", None, value, process, final=True)


def send(message: str, offset: int = 0, process: int = 0, end: str = "ok") -> list[dict]:
    result = [offset, message] if end == "ok" else message
    return op("send", [["send", "k", message]], [["send", "k", result]], process, end)


def poll(pairs: str, process: int = 9) -> list[dict]:
    """Build a poll. `0a 2b` returns a at offset 0 and b at offset 2."""
    return op(
        "poll", [["poll"]], [["poll", {"k": [[int(pair[0]), pair[1]] for pair in pairs.split()]}]], process
    )


ASSIGN = op("assign", ["k"], ["k"], 9)
ABC = send("a", 0) + send("b", 2) + send("c", 5)
CASES: dict[str, list[tuple[list[dict], list[str]]]] = {
    "echo": [
        (op("echo", "x", "x") + op("echo", "y", {"type": "echo_ok", "echo": "y"}), []),
        (op("echo", "x", {"type": "echo_ok"}), ["wrong-echo"]),
        (op("echo", 1, True), ["wrong-echo"]),
    ],
    "unique-ids": [
        (op("generate", None, 1) + op("generate", None, "1") + op("generate", None, 1, end="fail"), []),
        (op("generate", None, [1, 2]) + op("generate", None, [1, 2], 1), ["duplicated"]),
    ],
    "set": [
        (add(1) + op("read", None, []) + final([1]) + final([1], 1), []),
        (add(1) + final([]) + final([], 1) + final([1], 2), ["lost"]),
    ],
    "pn-counter": [
        (add(3) + op("read", None, 0) + add(-2, 1, "info") + final(3) + final(1, 2), []),
        (add(3) + final(0) + final(3, 1), ["out-of-bounds"]),
        (add(3) + add(4, 1, "info") + final(5), ["impossible-sum"]),
    ],
    "kafka": [
        (ABC + poll("0a") + poll("") + poll("2b"), []),
        (ABC + poll("0a 2b") + ASSIGN + poll("0a") + ASSIGN + poll("5c"), []),
        (send("a", end="info") + poll("3a"), []),
        (send("a", 0) + send("b", 0, 1) + poll("0a"), ["inconsistent-offsets"]),
        (send("a", 0) + poll("0a 1a"), ["duplicate"]),
        (send("a", end="fail") + poll("0a") + poll("0a", 8), ["G1a"]),
        (poll("0a") + send("a", 0), ["unexpected"]),
        (ABC + poll("2b 5c"), ["lost-write"]),
        (ABC + poll("0a 2b", 8) + poll("0a 5c"), ["poll-skip"]),
        (ABC + poll("0a 2b", 8) + poll("0a") + poll("5c"), ["poll-skip"]),
        (ABC + poll("0a 2b") + poll("2b"), ["nonmonotonic-poll"]),
        (send("a", 1) + send("b", 0) + poll("0b 1a"), ["nonmonotonic-send"]),
        (ABC + poll("0a") + op("assign", ["k"], {"k": 5}, 8), ["premature-commit"]),
        (ABC + poll("0a 2b") + op("poll", [["poll"]], [["poll", {}]], 9, final=True), ["unseen"]),
        (ABC + poll("0a 2b") + op("poll", [["poll"]], None, 9, "info", final=True), []),
    ],
}


def names(checker: Any, events: list[dict]) -> list[str]:
    operations = read_events(enumerate(events, 1), checker, Semantics(), "event")
    return [anomaly.name for anomaly in anomalies(operations, checker)]


@pytest.mark.parametrize(("model", "events", "expected"), [(m, *case) for m in CASES for case in CASES[m]])
def test_history_has_its_anomalies(model: str, events: list[dict], expected: list[str]) -> None:
    assert names(HISTORY_CHECKERS[model], events) == expected


@pytest.mark.parametrize("model", ["echo", "unique-ids", "pn-counter", "kafka"])
def test_every_anomaly_has_an_example(model: str) -> None:
    assert {name for _, found in CASES[model] for name in found} == {*HISTORY_CHECKERS[model].anomaly_names}


@pytest.mark.parametrize(
    ("model", "events"), [("pn-counter", add(1) + op("read", None, 1)), ("kafka", ABC + poll(""))]
)
def test_history_without_evidence_is_inconclusive(model: str, events: list[dict]) -> None:
    with pytest.raises(InconclusiveError):
        names(HISTORY_CHECKERS[model], events)


def transactions(text: str, write: str) -> list[dict]:
    """Build transactions that run one after the other. `x1` writes, `x=1` reads, `!` aborts and `+` keeps the process."""
    events, process = [], 0
    for part in text.split(";"):
        steps = []
        for word in part.replace("!", "").replace("+", "").split():
            seen = [int(digit) for digit in word[2:]] if "=" in word else None
            value = (seen if write == "append" else seen[-1]) if seen else None
            steps.append([write, word[0], int(word[1])] if seen is None else ["r", word[0], value])
        process += "+" not in part
        events += op("txn", steps, steps, process, "fail" if "!" in part else "ok")
    return events


@pytest.mark.parametrize("model", ["list-append", "rw-register"])
@pytest.mark.parametrize(
    ("history", "weakest_violated"),
    [
        pytest.param("x=2 x1 y3; y=3 y4 x2; x=21 y=34", "read-uncommitted", id="write cycle"),
        pytest.param("x1 !; x=1", "read-committed", id="aborted read"),
        pytest.param("x1 x2; x=1", "read-committed", id="intermediate read"),
        pytest.param("x1 !; x= x=1", "read-committed", id="aborted second read"),
        pytest.param("x1 y=2; y2 x=1", "read-committed", id="circular information flow"),
        pytest.param("x1; x= x=1", "snapshot-isolation", id="non-repeatable read"),
        pytest.param("x= x1; x= x2", "snapshot-isolation", id="lost update"),
        pytest.param("x1 y2; x=1 y=", "snapshot-isolation", id="read skew"),
        pytest.param("x1; y2; x=1 y=; x= y=2", "snapshot-isolation", id="long fork"),
        pytest.param("x= y1; y= x2", "repeatable-read", id="write skew"),
        pytest.param("x1; + x=", "strong-session-serializable", id="own write not read"),
        pytest.param("x1; x=", "strict-serializable", id="stale read"),
    ],
)
def test_anomaly_is_allowed_only_below_its_level(model: str, history: str, weakest_violated: str) -> None:
    checker: Any = HISTORY_CHECKERS[model]
    events = transactions(history, checker.write)
    violated = [level for level in MODELS if names(with_consistency(checker, [level]), events)]
    assert violated == list(MODELS[MODELS.index(weakest_violated) :])


@pytest.mark.parametrize("model", ["list-append", "rw-register"])
@pytest.mark.parametrize("level", MODELS)
def test_long_correct_history_is_decided_within_the_budget(model: str, level: str) -> None:
    events = to_events(random_calls(random.Random(1), model, 3_000, 0, clients=10, keys=100, unknown=0.02))
    assert names(with_consistency(HISTORY_CHECKERS[model], [level]), events) == []
