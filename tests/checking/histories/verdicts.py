"""The verdict that `synod check` gives for a history."""

from typing import Any

from app.checking.histories import HISTORY_CHECKERS, InconclusiveError, anomalies
from app.checking.histories.isolation import with_consistency
from app.checking.linearizability import BUDGET, Semantics
from app.checking.linearizability.jsonl import read_events


def verdict(model: str, events: list[dict[str, Any]], budget: int = BUDGET, consistency: str = "") -> str:
    checker = (
        with_consistency(HISTORY_CHECKERS[model], [consistency]) if consistency else HISTORY_CHECKERS[model]
    )
    operations = read_events(enumerate(events, 1), checker, Semantics(), "event")
    try:
        return "invalid" if anomalies(operations, checker, budget=budget) else "valid"
    except InconclusiveError:
        return "unknown"
