"""Every anomaly checker agrees with a brute-force reference on small random histories."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Callable
from typing import Any

import pytest

from app.checking.histories.rw_register import RwRegister
from tests.checking.histories import reference
from tests.checking.histories.faulty import random_calls, to_events
from tests.checking.histories.verdicts import verdict
from tests.support.seeds import wide

HISTORIES = 1_000
REFERENCES: dict[str, Callable[[list[reference.Call]], bool]] = {
    "set": reference.eventual_set,
    "queue": reference.exactly_once_queue,
    "counter": reference.regular_counter,
    "bank": reference.conserved_bank,
    "list-append": reference.serializable,
    "rw-register": reference.serializable,
}


def compare(
    model: str,
    is_valid: Callable[[list[reference.Call]], bool],
    convert: Callable[[list[dict[str, Any]]], list[dict[str, Any]]] = list,
    consistency: str = "",
    histories: int = HISTORIES,
) -> None:
    verdicts: Counter[str] = Counter()
    for seed in range(histories):
        rng = random.Random(seed)
        calls = random_calls(rng, model, rng.randint(1, 8), rng.choice([0.1, 0.3]), rng.randint(1, 4))
        informative = [call for call in calls if call.f == "read" or model not in ("set", "bank", "counter")]
        expected = "valid" if reference.shows_something(model, calls) else "unknown"
        if any(call.outcome == "ok" for call in informative) and not is_valid(calls):
            expected = "invalid"
        assert verdict(model, convert(to_events(calls)), consistency=consistency) == expected, (
            f"seed {seed}: {calls}"
        )
        verdicts[expected] += 1
    assert min(verdicts["valid"], verdicts["invalid"]) > histories // 10


@pytest.mark.sweep
@pytest.mark.parametrize("model", REFERENCES)
def test_verdict_matches_the_reference(model: str) -> None:
    compare(model, REFERENCES[model])


WEAKER: dict[str, Callable[[list[reference.Call]], bool]] = {
    "read-committed": reference.read_committed,
    "snapshot-isolation": reference.snapshot_isolated,
    "serializable": lambda calls: reference.serializable(calls, reference.unordered),
    "strong-session-serializable": lambda calls: reference.serializable(calls, reference.same_process),
}


@pytest.mark.slow
@pytest.mark.parametrize("consistency", WEAKER)
@pytest.mark.parametrize("model", ["list-append", "rw-register"])
@pytest.mark.parametrize("histories", wide([250, HISTORIES], in_ci=1))
def test_weaker_consistency_model_matches_the_reference(model: str, consistency: str, histories: int) -> None:
    compare(model, WEAKER[consistency], consistency=consistency, histories=histories)


@pytest.mark.slow
@pytest.mark.parametrize("model", ["list-append", "rw-register"])
def test_completions_alone_are_checked_in_process_order(model: str) -> None:
    compare(
        model,
        lambda calls: reference.serializable(calls, reference.same_process),
        lambda events: [event for event in events if event["type"] != "invoke"],
    )


@pytest.mark.slow
@pytest.mark.parametrize("model", ["list-append", "rw-register"])
def test_anonymous_completions_are_checked_in_any_order(model: str) -> None:
    compare(
        model,
        lambda calls: reference.serializable(calls, reference.unordered),
        lambda events: [
            {"type": one["type"], "value": one["value"]} for one in events if one["type"] != "invoke"
        ],
    )


@pytest.mark.slow
def test_serial_order_search_is_exact_without_cycle_detection(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.checking.histories.transactions.anomalies", lambda graph: ())
    compare(RwRegister.name, reference.serializable)


@pytest.mark.slow
@pytest.mark.parametrize(("clients", "keys"), [(5, 2), (30, 10)])
def test_search_steps_grow_linearly(clients: int, keys: int) -> None:
    size = 4_000
    events = to_events(random_calls(random.Random(1), "rw-register", size, 0, clients, keys, unknown=0.02))
    assert verdict("rw-register", events, budget=30 * size) == "valid"
    assert verdict("rw-register", events, budget=size // 2) == "unknown"
