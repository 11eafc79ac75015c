"""Run cases against Synod's code and count the agreements."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from msgspec import Struct

from app.cli.conformance.cases import Case
from app.cli.conformance.compare import agrees
from app.cli.conformance.manifests import CaseFormatError
from app.cli.conformance.registry import Adapter, Key, Result
from app.cli.conformance.validation import check, ignored_fields

AGREE, DISAGREE, UNSUPPORTED = "agree", "disagree", "unsupported"


class CaseResult(Struct, frozen=True):
    """The result of one case.

    Attributes:
        why: The reason that it is unsupported.
        ignored_fields: Its ignored fields.
    """

    case: Case
    outcome: str
    actual: Result | None = None
    why: str = ""
    ignored_fields: tuple[str, ...] = ()
    exception: str = ""


def evaluate_case(case: Case, adapters: Mapping[Key, Adapter]) -> CaseResult:
    """Run one case and compare the result with its expectation. An unexpected exception counts as a disagreement."""
    adapter = adapters.get((case.subject, case.point))
    if adapter is None:
        subject = f"{case.subject} at {case.point}" if case.point else case.subject
        return CaseResult(case, UNSUPPORTED, why=f"no adapter for {subject}")
    try:
        check(case)
        actual = adapter.answer(case)
        answers = (
            actual,
            *(adapter.alternatives(case, actual) if adapter.alternatives and case.has_version_note else ()),
        )
    except CaseFormatError as problem:
        return CaseResult(case, UNSUPPORTED, why=str(problem))
    except Exception as problem:
        exception = f"{type(problem).__name__}: {problem}"
        return CaseResult(case, DISAGREE, {"raised": exception}, exception=exception)
    is_match = any(agrees(case.expected, answer, case.has_version_note) for answer in answers)
    return CaseResult(case, AGREE if is_match else DISAGREE, actual, ignored_fields=ignored_fields(case))


def run(cases: Iterable[Case], adapters: Mapping[Key, Adapter]) -> list[CaseResult]:
    """Run all cases, in order."""
    return [evaluate_case(case, adapters) for case in cases]


def report(results: list[CaseResult]) -> dict[str, Any]:
    """Return the counts in total and by plugin, the disagreements `{id, expected, got}`, and any ignored `{id,
    fields}`.
    """
    zero_counts = {AGREE: 0, DISAGREE: 0, UNSUPPORTED: 0}
    total, by_plugin = dict(zero_counts), dict[str, dict[str, int]]()
    for result in results:
        total[result.outcome] += 1
        by_plugin.setdefault(result.case.subject, dict(zero_counts))[result.outcome] += 1
    disagreements = [
        {"id": result.case.id, "expected": result.case.expected, "got": result.actual}
        for result in results
        if result.outcome == DISAGREE
    ]
    ignored = [
        {"id": result.case.id, "fields": list(result.ignored_fields)}
        for result in results
        if result.ignored_fields
    ]
    return {
        **total,
        "by_plugin": {name: by_plugin[name] for name in sorted(by_plugin)},
        "disagreements": disagreements,
        **({"passed_over": ignored} if ignored else {}),
    }
