"""Each anomaly of the manual's table is invalid from its isolation level on, also within a correct history."""

import random

import pytest

from app.checking.histories.isolation import MODELS
from tests.checking.histories.faulty import random_calls, to_events
from tests.checking.histories.verdicts import verdict

BOTH, LISTS, REGISTERS = ("list-append", "rw-register"), ("list-append",), ("rw-register",)
ANOMALIES = {
    "read-uncommitted": [
        (LISTS, "x1 y1; x2 y2; x=12 y=21"),
        (REGISTERS, "y=2 x1 y1; x=1 x2 y2"),
        (LISTS, "x1 y1; x2 y2; x=192 y=21; fail x9"),
        (LISTS, "x1 y1; x2 y2; x=12 y=21; fail x7 x8 x9; x=789"),
        (REGISTERS, "x1 y1; y=1 y2 x2 x=1"),
        (LISTS, "x1; x=11"),
        (LISTS, "x1; x2; x3; x=11; x=123"),
        (LISTS, "x1; x2; x3; x=91; x=123"),
        (BOTH, "x=9"),
        (BOTH, "x=1 x1"),
        (BOTH, "x1 x="),
        (BOTH, "x1 x2 x=1"),
        (BOTH, "x1; x=1 x2 x=1"),
        (REGISTERS, "x1; x=1 x2; x=2 x3 x=1"),
    ],
    "read-committed": [
        (BOTH, "fail x1; x=1"),
        (BOTH, "x1 x2; x=1"),
        (REGISTERS, "x1; x2 x=1"),
        (BOTH, "x1 y=1; y1 x=1"),
        (LISTS, "x1; x2; x=12; x=2"),
    ],
    "snapshot-isolation": [
        (BOTH, "x1 y1; x= y=1"),
        (BOTH, "x1; x= x=1"),
        (BOTH, "x= x1; x= x2"),
    ],
    "repeatable-read": [(BOTH, "x= y1; y= x1")],
    "strict-serializable": [(BOTH, "x1; x=")],
}
"""By the weakest level that forbids it: consecutive transactions. `x1` writes 1, and `x=12` reads that value or list."""


def events_of(model, history):
    for number, transaction in enumerate(history.split("; ")):
        words, steps = transaction.split(), []
        outcome = words.pop(0) if words[0] in ("fail", "info") else "ok"
        for word in words:
            key, digits = word[0], [int(digit) for digit in word.lstrip("xy=")]
            if "=" not in word:
                steps.append(["append" if model in LISTS else "w", key, digits[0]])
            else:
                steps.append(["r", key, digits if model in LISTS else next(iter(digits), None)])
        common = {"process": f"planted {number}", "f": "txn"}
        yield common | {"type": "invoke", "value": [[f, k, None if f == "r" else v] for f, k, v in steps]}
        yield common | {"type": outcome, "value": steps}


@pytest.mark.parametrize(
    ("weakest", "model", "history"),
    [(level, model, one) for level, rows in ANOMALIES.items() for models, one in rows for model in models],
)
def test_anomaly_is_invalid_from_its_level_on(weakest, model, history):
    rng = random.Random(history)
    events = to_events(random_calls(rng, model, size=12, faults=0))
    at = rng.randrange(len(events))
    events[at:at] = events_of(model, history)
    invalid = [level for level in MODELS if verdict(model, events, consistency=level) == "invalid"]
    assert invalid == list(MODELS[MODELS.index(weakest) :])


@pytest.mark.parametrize(
    ("model", "level", "history", "expected"),
    [
        ("list-append", "read-uncommitted", "info x1 y1; x=1; x2 y2; y=2", "valid"),
        ("list-append", "read-uncommitted", "x1 y1; x2 y2; x=21; x=12 y=21", "unknown"),
        ("list-append", "strict-serializable", "fail x1; x1; x=1", "valid"),
        ("rw-register", "read-uncommitted", "fail x1; x=1 x2; x=2 x1", "valid"),
    ],
)
def test_no_anomaly_is_reported_without_proof(model, level, history, expected):
    assert verdict(model, list(events_of(model, history)), consistency=level) == expected
