"""Describe an outcome in the current language. `static/src/model/report/outcomes.ts` does the same for the dashboard."""

from __future__ import annotations

from typing import Any

from msgspec import to_builtins

from app.i18n import translate_code
from app.world.report.model import Outcome


def outcome_parts(outcome: Outcome, protocol: str) -> tuple[str, str, str]:
    """Return what became of it, without a full stop; why; and what its client saw."""
    name = "tasks" if outcome.kind == "task" else "operation"
    fields = {
        **outcome.subject,
        **outcome.details,
        "what": translate_code("outcome", name, outcome.subject),
        "client": outcome.client,
        "times": outcome.times,
        "response": outcome.response,
    }
    verdict, reason, seen = (
        translate_code("outcome", code, fields, protocol)
        for code in (outcome.verdict, f"reason-{outcome.reason}", "response")
    )
    return verdict, reason, seen


def describe_outcome(outcome: Outcome, protocol: str) -> dict[str, Any]:
    """Return an outcome's fields, with its `sentence` and what its client has `seen`."""
    verdict, reason, seen = outcome_parts(outcome, protocol)
    sentence = translate_code("outcome", "sentence", {"verdict": verdict, "reason": reason})
    fields: dict[str, Any] = to_builtins(outcome)
    return fields | {"sentence": sentence, "seen": seen}
