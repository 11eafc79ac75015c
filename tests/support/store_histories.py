"""Client histories of the key-value store: event builders, a random generator and a brute-force checker."""

from __future__ import annotations

import json
import random
from collections.abc import Sequence
from typing import Any

from app.checking.linearizability.live import LiveHistory
from app.checking.verdict import Verdict
from app.consensus.client import OperationEnded, OperationInvoked
from app.vocabulary.base import Entry, Event


def invoked(session: str, number: int, *op: str) -> OperationInvoked:
    return OperationInvoked("w1", session, number, tuple(op), 1, 1)


def ended(session: str, number: int, status: str = "ok", result: Any = None) -> OperationEnded:
    return OperationEnded("w1", session, number, status, result, 5, 1, 0, 0, 0)


def check_events(*events: Event, history: LiveHistory | None = None, finish: bool = True) -> list[Verdict]:
    history = history or LiveHistory()
    found: list[Verdict] = []
    for seq, event in enumerate(events):
        found += history.on_entry(Entry(seq, seq, None, event))
    return found + (history.finish(len(events)) if finish else [])


Store = dict[str, str]
KEYS = ("a", "b", "c")


# Reference: a dict as the store, and a search over all orders


def perform(store: Store, op: tuple[str, ...]) -> tuple[Store, tuple[str, Any]]:
    """Apply an operation and return the new store and the response."""
    kind, *args = op
    if kind == "range":
        start, end = args
        found = {key: store[key] for key in sorted(store) if key >= start and (not end or key < end)}
        return store, ("ok", {"found": found, "more": False})
    if kind == "txn":
        expected, written = [json.loads(part or "{}") for part in args]
        found = {key: store.get(key, "") for key in expected}
        if found != expected:
            return store, ("failed", found)
        after = {**store, **written}
        return {key: value for key, value in after.items() if value is not None}, ("ok", None)
    key = args[0]
    current = store.get(key)
    if kind == "get":
        return store, ("ok", current)
    if kind == "del":
        return {name: value for name, value in store.items() if name != key}, ("ok", current)
    if kind == "cas" and (current or "") != args[1]:
        return store, ("failed", current or "")
    value = (current or "") + args[1] if kind == "append" else args[-1]
    return {**store, key: value}, ("ok", value if kind == "append" else None)


CompletedOperation = tuple[int, int | None, tuple[str, ...], tuple[str, Any]]
"""(start, end or None if unknown, operation, response)"""


def is_linearizable(operations: list[CompletedOperation], store: Store) -> bool:
    """Return whether an order explains every response and respects real time. Indeterminate operations may be skipped."""
    ends = [end for _, end, _, _ in operations if end is not None]
    if not ends:
        return True
    for index, (begin, end, op, reported) in enumerate(operations):
        if begin < min(ends):
            after, response = perform(store, op)
            rest = operations[:index] + operations[index + 1 :]
            if (end is None or response == reported) and is_linearizable(rest, after):
                return True
    return False


def completed_operations(events: list[Event]) -> list[CompletedOperation]:
    started: dict[str, tuple[int, tuple[str, ...]]] = {}
    found: list[CompletedOperation] = []
    for seq, event in enumerate(events):
        if isinstance(event, OperationEnded):
            at, op = started.pop(event.session)
            known = event.status != "unknown"
            found.append((at, seq if known else None, op, (event.status, event.result)))
        else:
            started[event.session] = seq, event.op
    return [*found, *[(at, None, op, ("", None)) for at, op in started.values()]]


# Random histories: run against a real store, with each effect inside its operation, and sometimes corrupted


def random_operation(rng: random.Random, store: Store, keys: Sequence[str]) -> tuple[str, ...]:
    key, value = rng.choice(keys), rng.choice("xyz")
    if rng.random() < 0.35:
        some = rng.sample(keys, rng.randint(1, min(2, len(keys))))
        expected = {name: store.get(name, "") if rng.random() < 0.7 else "x" for name in rng.sample(keys, 1)}
        written = {name: None if rng.random() < 0.2 else rng.choice("xyz") for name in some}
        return ("txn", json.dumps(expected) if rng.random() < 0.7 else "", json.dumps(written))
    if rng.random() < 0.3:
        return ("range", *rng.choice([("", ""), ("a", "c"), ("b", "")]))
    return rng.choice(
        [
            ("get", key),
            ("put", key, value),
            ("del", key),
            ("append", key, value),
            ("cas", key, store.get(key, ""), value),
        ]
    )


def random_log(
    rng: random.Random,
    operations: int,
    sessions: int = 3,
    faulty: bool | None = None,
    keys: Sequence[str] = KEYS,
) -> list[Event]:
    """Generate a history. faulty: corrupt some responses; by default, in half of the histories."""
    events: list[Event] = []
    store: Store = {}
    numbers = dict.fromkeys(range(sessions), 0)
    open_: dict[int, tuple[tuple[str, ...], tuple[str, Any] | None]] = {}
    faulty = rng.random() < 0.5 if faulty is None else faulty
    while operations or open_:
        session_index = rng.randrange(sessions)
        if session_index not in open_:
            if operations:
                operations -= 1
                numbers[session_index] += 1
                open_[session_index] = random_operation(rng, store, keys), None
                events.append(invoked(f"s{session_index}", numbers[session_index], *open_[session_index][0]))
            continue
        op, reported = open_[session_index]
        if reported is None and rng.random() < 0.8:
            store, reported = perform(store, op)
            open_[session_index] = op, reported
            continue
        del open_[session_index]
        if reported is None or rng.random() < 0.1:
            reported = ("unknown", None)
        elif faulty and rng.random() < 0.3:
            reported = perform({key: rng.choice("xyz") for key in rng.sample(keys, min(2, len(keys)))}, op)[1]
        events.append(ended(f"s{session_index}", numbers[session_index], *reported))
    return events
