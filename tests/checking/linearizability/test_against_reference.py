"""Compare the linearizability checker with the brute-force reference on thousands of small histories per model."""

from __future__ import annotations

import json
import random
from typing import Any

import pytest

from app.checking.linearizability import MODELS, Result, Semantics, check
from app.checking.linearizability.jsonl import events as events_of
from app.checking.linearizability.jsonl import read
from app.checking.verdict import INVALID, VALID
from tests.checking.linearizability.reference import Event, linearizable, pairs, random_history

HISTORIES = 1_200
SETTINGS: dict[str, tuple[str, dict[str, Any]]] = {
    "register": ("register", {"init": None, "read_null": "absent"}),
    "register with uninformative nulls": ("register", {"init": 0, "read_null": "unknown"}),
    "cas-register as etcd's": ("cas-register", {"cas_fail": "observed_mismatch", "read_null": "absent"}),
    "cas-register as Knossos'": (
        "cas-register",
        {"init": 0, "cas_fail": "no_effect", "read_null": "unknown"},
    ),
    "kv-append": ("kv-append", {}),
    "mutex": ("mutex", {}),
    "multi-register": ("multi-register", {"init": {"x": 0, "y": 0}}),
}


def reading(options: dict[str, Any]) -> Semantics:
    return Semantics(**options)


def run_checker(events: list[Event], model: str, options: dict[str, Any], explain: bool = True) -> Result:
    lines = [json.dumps(event) for event in events]
    model_spec = MODELS[model]
    return check(
        read(lines, model_spec, reading(options)), model_spec, semantics=reading(options), explain=explain
    )


@pytest.mark.sweep
@pytest.mark.parametrize(("model", "options"), SETTINGS.values(), ids=SETTINGS.keys())
def test_verdict_matches_brute_force(model: str, options: dict[str, Any]) -> None:
    rng = random.Random(f"{model} {options}")
    verdicts = {VALID: 0, INVALID: 0}
    for number in range(HISTORIES):
        events = random_history(rng, model, options, rng.randint(1, 6))
        result = run_checker(events, model, options, explain=False)
        expected = VALID if linearizable(events, model, options) else INVALID
        assert result.verdict == expected, f"history {number}: {events}"
        verdicts[expected] += 1
    assert min(verdicts.values()) > HISTORIES // 20, "both kinds must occur, or nothing is tested"


@pytest.mark.sweep
@pytest.mark.parametrize(("model", "options"), SETTINGS.values(), ids=SETTINGS.keys())
def test_witnesses_and_counterexamples_are_correct(model: str, options: dict[str, Any]) -> None:
    rng = random.Random(f"proofs {model} {options}")
    invalid_count = 0
    for number in range(HISTORIES // 3):
        events = random_history(rng, model, options, rng.randint(2, 6))
        result = run_checker(events, model, options)
        if result.verdict == VALID:
            assert _in_real_time(result), f"history {number}: {events}"
            continue
        invalid_count += 1
        assert result.stuck is not None
        assert result.stuck.returned is not None
        small = events_of(result.minimal)
        assert not linearizable(small, model, options), f"minimal of history {number}: {small} of {events}"
        # Drop operations that fail later: the whole history shows that they had no effect.
        failed = _failed(events, options)
        before = [
            event for at, event in enumerate(events[: result.stuck.returned - 1], 1) if at not in failed
        ]
        assert linearizable(before, model, options), f"stuck too early in history {number}: {events}"
        before.append(events[result.stuck.returned - 1])
        assert not linearizable(before, model, options), f"stuck too late in history {number}: {events}"
    assert invalid_count > HISTORIES // 60


def _failed(events: list[Event], options: dict[str, Any]) -> set[int]:
    """Return the line numbers of operations that had no effect."""
    return {
        at + 1
        for begin, started, end, ended in pairs(events)
        if ended is not None and end is not None and ended["type"] == "fail"
        if started["f"] != "cas" or options.get("cas_fail") != "observed_mismatch"
        for at in (begin, end)
    }


def _in_real_time(result: Result) -> bool:
    """Return whether the linearization respects real time for each key."""
    order = result.order
    return not any(
        later.key == earlier.key and later.returned is not None and later.returned < earlier.invoked
        for index, earlier in enumerate(order)
        for later in order[index + 1 :]
    )


@pytest.mark.slow
def test_removing_unobserved_operations_preserves_linearizability() -> None:
    """`Model.can_drop` guarantees this, and minimal sub-histories rely on it."""
    rng = random.Random("closed")
    tried = 0
    for model, options in SETTINGS.values():
        if model == "mutex":
            continue
        model_spec = MODELS[model]
        for _ in range(HISTORIES // 4):
            events = random_history(rng, model, options, rng.randint(2, 6))
            if not linearizable(events, model, options):
                continue
            history = read([json.dumps(event) for event in events], model_spec, reading(options))
            kept = [operation for operation in history if rng.random() < 0.6]
            calls = {operation.index: model_spec.call(operation, reading(options)) for operation in history}
            dropped = [calls[o.index] for o in history if o not in kept and calls[o.index] is not None]
            if model_spec.can_drop([c for o in kept if (c := calls[o.index]) is not None], dropped):  # type: ignore[arg-type]
                tried += 1
                assert linearizable(events_of(kept), model, options), f"{kept} of {events}"
    assert tried > HISTORIES // 20
