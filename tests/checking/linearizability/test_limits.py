"""At a limit, the linearizability checkers say "unknown". They never reject a correct history or hide a skip."""

from __future__ import annotations

import json
import random
from collections import Counter

import pytest

from app.checking.linearizability import checker, frontier, live, search
from app.checking.linearizability.batch import BatchHistory
from app.checking.linearizability.one_key import STORE_SEMANTICS
from app.checking.linearizability.store import check_store
from app.checking.verdict import INVALID, UNKNOWN, VALID
from tests.support.seeds import wide
from tests.support.store_histories import (
    check_events,
    completed_operations,
    ended,
    invoked,
    is_linearizable,
    random_log,
)


def states(limit):
    return {
        (frontier, "CONFIGURATIONS_MAX"): limit,
        (live, "CONFIGURATIONS_MAX"): limit,
        (live, "STEPS_PER_EVENT"): 0,
    }


LIMITS = {
    "states": states(4),
    "more states": states(12),
    "merged states": {(frontier, "CONFIGURATIONS_MAX"): 0},
    "unknown outcomes": {(frontier, "INDETERMINATE_MAX"): 1},
    "waiting events": {(live, "WAITING_MAX"): 4},
    "no early checks": {(live, "PROBE_BUDGET"): 2, (live, "WAITING_MAX"): 6},
    "all": {**states(8), (frontier, "INDETERMINATE_MAX"): 2, (live, "WAITING_MAX"): 6},
}
SIZES = wide([40, 500], in_ci=1)


@pytest.fixture(params=LIMITS)
def lowered(request, monkeypatch):
    for (module, name), value in LIMITS[request.param].items():
        monkeypatch.setattr(module, name, value)
    return request.param


@pytest.mark.slow
@pytest.mark.parametrize("histories", SIZES)
def test_correct_history_is_never_rejected(lowered, histories):
    rng, gave_up = random.Random(f"correct {lowered}"), 0
    for number in range(histories):
        events = random_log(rng, 25, rng.randint(2, 6), faulty=False, keys="abcd"[: rng.randint(1, 4)])
        statuses = [verdict.status for verdict in check_events(*events)]
        assert INVALID not in statuses, f"history {number}: {events}"
        gave_up += UNKNOWN in statuses
    assert gave_up > histories // 4


@pytest.mark.parametrize("histories", SIZES)
def test_verdict_is_right_or_unknown(lowered, histories):
    rng, seen = random.Random(f"any {lowered}"), Counter()
    for number in range(histories):
        events = random_log(rng, rng.randint(4, 9), 4, keys="abc"[: rng.randint(1, 3)])
        verdicts = check_events(*events)
        for verdict in verdicts:
            seen[verdict.status] += 1
            if verdict.status == INVALID:
                assert not is_linearizable(completed_operations(events[: verdict.seq + 1]), {}), number
        assert verdicts or is_linearizable(completed_operations(events), {}), f"history {number}: {events}"
    assert seen[INVALID] > 0
    assert seen[UNKNOWN] > 0


@pytest.mark.parametrize("histories", SIZES)
def test_highly_concurrent_history_gets_the_exact_verdict(histories):
    rng = random.Random("concurrent")
    for number in range(histories):
        events = random_log(rng, 8, 8, keys="abc"[: rng.randint(1, 3)])
        first = [verdict.status for verdict in check_events(*events)][:1]
        assert first == ([] if is_linearizable(completed_operations(events), {}) else [INVALID]), number


@pytest.mark.slow
@pytest.mark.parametrize("histories", SIZES)
def test_one_wrong_read_is_one_violation(histories):
    rng = random.Random("restart after a violation")
    wrong = [invoked("wrong", 1, "get", "a"), ended("wrong", 1, "ok", "never written")]
    for number in range(histories):
        events = random_log(rng, 20, 5, faulty=False, keys="ab")
        at = rng.randrange(len(events))
        verdicts = check_events(*events[:at], *wrong, *events[at:])
        assert [verdict.fields["session"] for verdict in verdicts if verdict.status == INVALID] == [
            "wrong"
        ], number


def test_violation_after_giving_up_is_found(monkeypatch):
    for (module, name), value in states(3).items():
        monkeypatch.setattr(module, name, value)
    overlapping = [
        *[invoked(name, 1, "append", "k", name) for name in "abc"],
        *[ended(name, 1, "ok", value) for name, value in zip("cba", ("abc", "ab", "a"), strict=True)],
    ]
    stale = [
        invoked("a", 2, "put", "k", "new"),
        ended("a", 2),
        invoked("a", 3, "get", "k"),
        ended("a", 3, "ok", "abc"),
    ]
    codes = [verdict.code for verdict in check_events(*overlapping, *stale)]
    assert codes == ["linearizability-unknown", "not-linearizable"]


def test_untracked_key_does_not_stop_the_checking_of_others(monkeypatch):
    monkeypatch.setattr(frontier, "INDETERMINATE_MAX", 1)
    events = [
        invoked("s", 1, "put", "a", "x"), ended("s", 1, "unknown"),
        invoked("s", 2, "put", "a", "y"), ended("s", 2, "unknown"),
        invoked("s", 3, "txn", "", '{"a":"1","b":"1"}'), ended("s", 3),
        invoked("s", 4, "range", "", ""), ended("s", 4, "ok", {"found": {"a": "x", "b": "1"}, "more": False}),
        invoked("s", 5, "get", "b"), ended("s", 5, "ok", "2"),
    ]  # fmt: skip
    verdicts = [(verdict.code, verdict.fields["key"]) for verdict in check_events(*events)]
    assert verdicts == [("linearizability-stopped", "a"), ("not-linearizable", "b")]


def concurrent(operations):
    """Invoke all (operation, result) pairs, then complete them in the same order."""
    return [
        *[invoked(f"s{number}", 1, *op) for number, (op, _) in enumerate(operations)],
        *[ended(f"s{number}", 1, "ok", result) for number, (_, result) in enumerate(operations)],
    ]


WIDE = {
    "writes to one key": [*[(("put", "k", f"v{n}"), None) for n in range(30)], (("get", "k"), "v7")],
    "a range that sees a write to each key": [
        *[(("put", f"k{n}", "v"), None) for n in range(30)],
        (("range", "", ""), {"found": {f"k{n}": "v" for n in range(30)}, "more": False}),
    ],
    "a range over keys with several writes": [
        (("range", "", ""), {"found": {f"k{n}": f"v{n}" for n in range(5)}, "more": False}),
        *[(("put", f"k{n % 5}", f"v{n}"), None) for n in range(20)],
    ],
}


@pytest.mark.parametrize("name", WIDE)
def test_many_concurrent_operations_stay_within_the_limits(name):
    assert check_events(*concurrent(WIDE[name])) == []


def test_range_among_concurrent_writes_is_accepted(shared_dir):
    rows = map(json.loads, (shared_dir / "findings/search/false-alarm.jsonl").read_text().splitlines())
    events = {}
    for number, row in enumerate(rows):
        events[row["invoked"]] = invoked(f"s{number}", 1, *row["op"])
        events[row["ended"]] = ended(f"s{number}", 1, row["status"], row["result"])
    assert check_events(*[events[at] for at in sorted(events)]) == []


@pytest.mark.slow
def test_offline_verdict_is_right_or_unknown(monkeypatch):
    monkeypatch.setattr(search, "SEEN_BYTES_MAX", 1)
    monkeypatch.setattr(checker, "BUDGET", 3)
    monkeypatch.setattr(checker, "MINIMAL_BUDGET", 30)
    rng, seen = random.Random("offline"), Counter()
    for number in range(400):
        events, history = random_log(rng, 7), BatchHistory()
        for seq, event in enumerate(events):
            history.handlers[event.__struct_config__.tag](seq, event)
        result, _ = check_store(history.operations(), rng.randint(1, 60), STORE_SEMANTICS)
        seen[result.verdict] += 1
        assert result.verdict in (
            UNKNOWN,
            VALID if is_linearizable(completed_operations(events), {}) else INVALID,
        )
        if result.verdict == INVALID:
            assert not is_linearizable(completed_operations(events[: result.stuck.returned + 1]), {}), number
    assert len(seen) == 3
