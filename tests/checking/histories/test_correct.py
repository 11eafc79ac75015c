"""No checker reports an anomaly for a correct service."""

from __future__ import annotations

import json
import random
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from app.checking.histories import HISTORY_CHECKERS, InconclusiveError, anomalies
from app.checking.linearizability import Semantics
from app.checking.linearizability.jsonl import read
from tests.support.maelstrom_cases import CASES as MAELSTROM_CASES

CLIENTS, OPERATIONS = 4, 40
PlannedOperation = tuple[str, Any, Callable[[], Any]]
"""(f, argument, a function that applies the operation atomically and returns its result)"""


def growing_set(rng: random.Random) -> Callable[[], PlannedOperation]:
    state: list[int] = []
    new = iter(range(OPERATIONS))

    def next_operation() -> PlannedOperation:
        if rng.random() < 0.5:
            return "read", None, lambda: list(state)
        value = next(new)
        return "add", value, lambda: state.append(value) or value

    return next_operation


def queue(rng: random.Random) -> Callable[[], PlannedOperation]:
    state: list[int] = []
    new = iter(range(OPERATIONS))

    def next_operation() -> PlannedOperation:
        if rng.random() < 0.5:
            return "dequeue", None, lambda: state.pop(0) if state else None
        value = next(new)
        return "enqueue", value, lambda: state.append(value) or value

    return next_operation


def counter(rng: random.Random) -> Callable[[], PlannedOperation]:
    state: list[int] = [0]

    def next_operation() -> PlannedOperation:
        if rng.random() < 0.5:
            return "read", None, lambda: sum(state)
        value = rng.randint(-5, 5)
        return "add", value, lambda: state.append(value) or value

    return next_operation


def bank(rng: random.Random) -> Callable[[], PlannedOperation]:
    state = {"a": 50, "b": 50}

    def move(argument: dict[str, Any]) -> dict[str, Any]:
        amount = min(argument["amount"], state[argument["from"]])
        state[argument["from"]] -= amount
        state[argument["to"]] += amount
        return argument

    def next_operation() -> PlannedOperation:
        if rng.random() < 0.5:
            return "read", None, lambda: dict(state)
        one, other = rng.sample(["a", "b"], 2)
        argument = {"from": one, "to": other, "amount": rng.randint(1, 60)}
        return "transfer", argument, lambda: move(argument)

    return next_operation


def transactions(write: str) -> Callable[[random.Random], Callable[[], PlannedOperation]]:
    def make_service(rng: random.Random) -> Callable[[], PlannedOperation]:
        state: dict[str, Any] = {}
        new = iter(range(10 * OPERATIONS))

        def step(f: str, key: str, value: Any) -> list[Any]:
            if f == "r":
                return [f, key, state.get(key)]
            state[key] = [*state.get(key, []), value] if write == "append" else value
            return [f, key, value]

        def next_operation() -> PlannedOperation:
            argument: list[list[Any]] = [
                ["r", key, None] if rng.random() < 0.5 else [write, key, next(new)]
                for key in rng.choices("xyz", k=rng.randint(1, 4))
            ]
            return "txn", argument, lambda: [step(*one) for one in argument]

        return next_operation

    return make_service


SERVICES: dict[str, Callable[[random.Random], Callable[[], PlannedOperation]]] = {
    "set": growing_set,
    "queue": queue,
    "counter": counter,
    "bank": bank,
    "list-append": transactions("append"),
    "rw-register": transactions("w"),
}


def history(checker: str, seed: int) -> list[dict[str, Any]]:
    """Generate a history of overlapping atomic operations. Some fail, and some responses are lost."""
    rng = random.Random(seed)
    next_operation = SERVICES[checker](rng)
    events: list[dict[str, Any]] = []
    open_: dict[int, tuple[PlannedOperation, list[Any]]] = {}
    clients, started = list(range(CLIENTS)), 0
    while started < OPERATIONS or open_:
        client = rng.choice(clients)
        if client not in open_:
            if started < OPERATIONS:
                started += 1
                open_[client] = next_operation(), []
                events.append(
                    {
                        "process": client,
                        "type": "invoke",
                        "f": open_[client][0][0],
                        "value": open_[client][0][1],
                    }
                )
            elif not open_:
                break
            continue
        (f, argument, do), result = open_[client]
        if not result:
            if rng.random() < 0.1:
                events.append({"process": client, "type": "fail", "f": f, "value": argument})
                del open_[client]
            else:
                result.append(do())
            continue
        lost = rng.random() < 0.1
        events.append(
            {
                "process": client,
                "type": "info" if lost else "ok",
                "f": f,
                "value": argument if lost else result[0],
            }
        )
        del open_[client]
        if lost:
            clients[clients.index(client)] = max(clients) + 1
    return events


@pytest.mark.slow
@pytest.mark.parametrize("checker", SERVICES)
@given(seed=st.integers(0, 1 << 32))
def test_correct_service_has_no_anomalies(checker: str, seed: int) -> None:
    result = history(checker, seed)
    reading = Semantics()
    operations = read(map(json.dumps, result), HISTORY_CHECKERS[checker], reading)
    with suppress(InconclusiveError):  # test_against_reference.py checks when a history shows too little.
        assert anomalies(operations, HISTORY_CHECKERS[checker], reading) == []


def test_every_checker_is_covered() -> None:
    assert {*SERVICES, *MAELSTROM_CASES} == set(HISTORY_CHECKERS)
