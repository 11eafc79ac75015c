"""A Jepsen export of any time range is invalid only if the run violates linearizability."""

from __future__ import annotations

import json
import random
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from app.checking.linearizability import MODELS, OK, Operation, Semantics, check
from app.checking.linearizability.jsonl import read_events
from app.checking.linearizability.models import ILLEGAL, Call, Model
from app.experiments.replay_jobs import replay_wire_entries
from app.formats.edn import edn_values
from app.history.exports.base import EntryDict
from app.history.exports.jepsen import ENTRY_TYPES, edn
from app.scenarios import load_scenario
from app.server.common.scenario_text import text_of
from app.world.wire import entry_as_dict
from tests.support.seeds import wide

SECOND = 1_000_000


class Store(Model):
    """All operations of an export, on all keys at once. Range reads cover every key."""

    name = "store"
    functions = ("read", "write", "cas", "append", "range", "txn")
    partitioned = False

    def start(self, semantics: Semantics) -> frozenset[Any]:
        return frozenset()

    def call(self, operation: Operation, semantics: Semantics) -> Call | None:
        if operation.outcome == "fail" or (operation.f in ("read", "range") and operation.outcome != OK):
            return None
        return (operation.f, json.dumps(operation.result or operation.value))

    def step(self, state: Any, call: Call) -> Any:
        f, (key, value), store = call[0], json.loads(call[1]), dict(state)
        if f == "range":
            return state if store == value["found"] else ILLEGAL
        expected, written = key, value
        if f == "read":
            expected, written = {key: value}, {}
        elif f == "cas":
            expected, written = {key: value[0]}, {key: value[1]}
        elif f != "txn":
            expected, written = {}, {key: value if f == "write" else store.get(key, "") + value}
        if any(store.get(name) != (expected_value or None) for name, expected_value in expected.items()):
            return ILLEGAL
        return frozenset(pair for pair in (store | written).items() if pair[1])

    def is_pure(self, call: Call) -> bool:
        return call[0] in ("read", "range")

    def can_drop(self, kept: list[Call], dropped: list[Call]) -> bool:
        return False


def verdict(facts: list[EntryDict], from_us: int, to_us: int, oldest_us: int = 0) -> str:
    """Export a range from a log whose entries before `oldest_us` were removed, and check it."""
    text = "".join(edn([fact for fact in facts if oldest_us <= fact["at_us"] <= to_us], from_us))
    events = list(edn_values(text))
    model = MODELS["cas-register"]
    if any(event["f"] not in model.functions for _, event in events):
        model = Store()
        for _, event in events:
            event["key"] = "all"  # Keeps the reader from splitting [key value].
    return check(read_events(events, model, Semantics(), "line"), model, explain=False).verdict


def log(*events: tuple[Any, ...]) -> list[EntryDict]:
    """Return a log with one entry per microsecond: (session, *operation) begins, (session, status, result) ends."""
    facts: list[EntryDict] = [{"type": "run-started"}]
    for session, *fields in events:
        fact = {"type": "operation-invoked", "op": fields}
        if fields[0] in ("ok", "failed", "unknown"):
            fact = {"type": "operation-ended", "status": fields[0], "result": fields[1]}
        facts.append(fact | {"session": session, "number": 1})
    return [fact | {"seq": seq, "at_us": seq} for seq, fact in enumerate(facts)]


def done(*operation: str, result: Any = None, status: str = "ok") -> list[tuple[Any, ...]]:
    return [("s", *operation), ("s", status, result)]


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["classroom", "raft"])
@pytest.mark.parametrize("ranges", wide([30, 60], in_ci=1))
def test_every_range_of_a_run_with_faults_is_valid(scenario: str, ranges: int) -> None:
    commands = [
        {
            "at_us": SECOND,
            "command": {"type": "lose-on-link", "loss_ppm": 1_000_000, "dst": "w1", "both": False},
        },
        {"at_us": 45 * SECOND, "command": {"type": "heal-everything"}},
        {"at_us": 46 * SECOND, "command": {"type": "set-nemesis", "per_1000_s": 500}},
    ]
    entries = replay_wire_entries(text_of(load_scenario(scenario)), 3, commands, 120 * SECOND)
    facts = [
        fact
        for wire in entries
        if (fact := entry_as_dict(msgspec.msgpack.decode(wire)))["type"] in ENTRY_TYPES
    ]
    assert {"ok", "failed", "unknown"} <= {fact.get("status") for fact in facts}
    rng = random.Random(scenario)
    for _ in range(ranges):
        oldest_us, from_us, to_us = sorted(rng.choice(facts)["at_us"] + rng.randint(0, 1) for _ in range(3))
        for oldest in (0, oldest_us, from_us):
            assert verdict(facts, from_us, to_us, oldest) == "valid", (oldest, from_us, to_us)


def random_request(rng: random.Random, store: dict[str, str], value: str, wide: bool) -> tuple[str, ...]:
    key = rng.choice("xy")
    requests = [("get", key)] * 3 + [
        ("put", key, value),
        ("cas", key, store.get(key, ""), value),
        ("del", key),
    ]
    if wide:
        written = json.dumps({"x": value, "y": rng.choice([value, None])})
        requests += [
            ("append", key, value),
            ("range", "", ""),
            ("txn", json.dumps({key: store.get(key, "")}), written),
        ]
    return rng.choice(requests)


def execute(store: dict[str, str], f: str, key: str, *arguments: str) -> tuple[str, Any]:
    if f == "range":
        return "ok", {"found": {name: value for name, value in store.items() if value}, "more": False}
    if f == "get":
        return "ok", store.get(key)
    expected = json.loads(key) if f == "txn" else {key: arguments[0]} if f == "cas" else {}
    if any(store.get(name, "") != value for name, value in expected.items()):
        return "failed", None
    if f == "txn":
        store.update({name: value or "" for name, value in json.loads(arguments[0]).items()})
        return "ok", None
    store[key] = "" if f == "del" else store.get(key, "") * (f == "append") + arguments[-1]
    return "ok", store[key]


def random_events(rng: random.Random, repeated_values: bool) -> Iterator[tuple[Any, ...]]:
    """Yield the events of a linearizable store in which requests that time out can take effect much later."""
    store: dict[str, str] = {}
    queued: dict[str, tuple[str, ...]] = {}
    replies: dict[str, tuple[str, Any]] = {}
    late: list[tuple[str, ...]] = []
    wide_until = rng.choice([0, 30, 100])
    for step in range(100):
        session = rng.choice("abc")
        if late and rng.random() < 0.05:
            execute(store, *late.pop(0))
        elif session in replies:
            reply = replies.pop(session)
            yield session, *(("unknown", None) if rng.random() < 0.1 else reply)
        elif session not in queued:
            value = rng.choice("pqr") if repeated_values else f"<{step}>"
            queued[session] = random_request(rng, store, value, step < wide_until)
            yield session, *queued[session]
        elif rng.random() < 0.1:
            late.append(queued.pop(session))
            yield session, "unknown", None
        else:
            replies[session] = execute(store, *queued.pop(session))


@pytest.mark.slow
@pytest.mark.parametrize("trimmed", [False, True])
@pytest.mark.parametrize("seeds", wide([range(100), range(100, 300)], in_ci=1))
def test_every_range_of_a_linearizable_log_is_valid(trimmed: bool, seeds: range) -> None:
    for seed in seeds:
        rng = random.Random(seed)
        facts = log(*random_events(rng, repeated_values=not trimmed and seed % 2 == 0))
        for _ in range(3):
            oldest_us, from_us, to_us = sorted(rng.sample(range(len(facts)), 3))
            assert verdict(facts, from_us, to_us, oldest_us * trimmed) == "valid", (
                seed,
                oldest_us,
                from_us,
                to_us,
            )


VIOLATIONS = {
    "stale read": [*done("put", "k", "1"), *done("put", "k", "2"), *done("get", "k", result="1")],
    "lost write": [*done("put", "k", "1"), *done("get", "k")],
    "value that nobody wrote": [*done("put", "k", "1"), *done("get", "k", result="9")],
    "failed write": [*done("cas", "k", "", "1", status="failed"), *done("get", "k", result="1")],
    "stale compare": [*done("put", "k", "1"), *done("put", "k", "2"), *done("cas", "k", "1", "3")],
    "stale after a transaction": [
        *done("put", "k", "1"), *done("txn", "{}", '{"j":"2","k":"2"}'), *done("get", "k", result="1"),
    ],
    "stale after a slow write": [
        *done("put", "k", "1"), ("slow", "put", "k", "2"), *done("get", "k", result="1"), ("slow", "ok", None),
        *done("get", "k", result="1"),
    ],
    "timed-out write applied twice": [
        *done("put", "k", "1", status="unknown"), *done("get", "k", result="1"), *done("put", "k", "2"),
        *done("get", "k", result="1"),
    ],
}  # fmt: skip


@pytest.mark.parametrize("events", VIOLATIONS.values(), ids=VIOLATIONS.keys())
def test_a_violation_in_the_range_stays_invalid(events: list[tuple[Any, ...]]) -> None:
    facts = log(*events)
    for from_us in range(1, len(events)):
        # A read that began before the range is not exported.
        if facts[from_us - 1].get("op", [""])[0] != "get":
            assert verdict(facts, from_us, len(events)) == "invalid", from_us


def test_a_stale_read_in_a_trimmed_log_stays_invalid() -> None:
    facts = log(*done("put", "k", "1"), *done("get", "k", result="1"), *VIOLATIONS["stale read"][2:])
    for from_us in (3, 5, 6, 7):
        assert verdict(facts, from_us, 8, oldest_us=3) == "invalid", from_us


def test_range_starts_with_synthetic_writes_of_initial_values() -> None:
    facts = log(*done("put", "k", "1"), *done("put", "k", "2"), *done("get", "k", result="2"))
    assert "".join(edn(facts, 5)).splitlines()[:3] == [
        '{:process 0, :type :invoke, :f :write, :value ["k" "2"], :time 5000, :index 0, :synthetic? true}',
        '{:process 0, :type :ok, :f :write, :value ["k" "2"], :time 5000, :index 1, :synthetic? true}',
        '{:process 1, :type :invoke, :f :read, :value ["k" nil], :time 5000, :index 2}',
    ]


@pytest.mark.slow
def test_export_with_repeated_values_is_valid_for_any_range() -> None:
    wires = replay_wire_entries(text_of(load_scenario("intro")), 42, [], 150 * SECOND)
    entries = (entry_as_dict(msgspec.msgpack.decode(wire)) for wire in wires)
    facts = [entry for entry in entries if entry["type"] in ENTRY_TYPES]
    for from_s in range(0, 120, 10):
        assert verdict(facts, from_s * SECOND, 150 * SECOND) == "valid"
        assert verdict(facts, from_s * SECOND, 150 * SECOND, oldest_us=from_s * SECOND) == "valid"
