"""Tell design from luck: compare the outcomes of two sides, seed by seed, with a sign test."""

from __future__ import annotations

from collections.abc import Sequence
from math import comb
from statistics import fmean
from typing import Literal, NamedTuple

from msgspec import Struct

from app.vocabulary.ids import MS

ALPHA = 0.025
"""The chance that luck alone gives any figure a trend. It is shared among the figures that differ."""
TOLERANCE, TOLERANCE_US_MAX = 0.05, 500 * MS
"""Times and costs that differ by less are equal."""
FAILURE_SHARE = 0.01

Figures = dict[str, int | None]
Pair = tuple[Figures, Figures]
Trend = Literal[
    "better", "worse", "higher", "lower", "unclear", "same", "open", "incomparable", "not-exercised"
]
Verdict = Literal["better", "worse", "mixed", "unclear", "not-exercised"]


class Measure(NamedTuple):
    """How a figure is compared.

    needs: it is exercised if one of these figures is above zero on both sides.
    open_if: if this figure is above zero, the value is only a lower bound.
    is_outcome: lower is better. Other figures describe the design and its cost, and decide no verdict.
    """

    property: str
    needs: tuple[str, ...] = ()
    open_if: str = ""
    is_outcome: bool = True


_OPERATIONS = ("answered_operations", "unanswered_operations")
_REQUESTS = ("successful_requests", "failed_requests")
MEASURES = {
    "violated_checks": Measure("consistency"),
    "accepted_forgeries": Measure("security"),
    "downtime_us": Measure("availability", open_if="is_down"),
    "leaderless_us": Measure("availability", is_outcome=False),
    "failed_requests": Measure("availability", _REQUESTS),
    "unanswered_operations": Measure("availability", _OPERATIONS),
    "stuck_workloads": Measure("availability"),
    "stale_reads": Measure("consistency", _OPERATIONS),
    "overwritten_writes": Measure("consistency", _OPERATIONS),
    "job_us": Measure("performance", ("job_us",), "unfinished_jobs"),
    "unfinished_jobs": Measure("performance", ("job_us",)),
    "failed_tasks": Measure("fault-tolerance", ("job_us",)),
    "rerun_tasks": Measure("fault-tolerance", ("job_us",)),
    "request_mean_us": Measure("performance", _REQUESTS),
    "request_p99_us": Measure("performance", _REQUESTS),
    "operation_mean_us": Measure("performance", _OPERATIONS),
    "messages": Measure("scalability", is_outcome=False),
    "may_fail": Measure("fault-tolerance", is_outcome=False),
    "rejected_messages": Measure("security", is_outcome=False),
    "nodes_used": Measure("load-balance", is_outcome=False),
    "most_pods": Measure("load-balance", is_outcome=False),
}
"""The most important first."""


class Finding(Struct):
    """One figure over all seeds. lower, higher: the seeds in which the second side's is. open: see `Measure`."""

    name: str
    values: list[list[int | None]]
    means: list[float | None]
    open: list[int]
    lower: int
    higher: int
    trend: Trend = "unclear"


def compare_figures(pairs: Sequence[Pair]) -> list[Finding]:
    """Return a finding for each of `MEASURES`."""
    findings = [_count(name, pairs) for name in MEASURES]
    # A figure that differs in too few seeds cannot pass, so it needs no share of ALPHA (Tarone, 1990).
    tests = sum(
        MEASURES[one.name].is_outcome and sign_test(one.lower + one.higher, 0) <= ALPHA for one in findings
    )
    for finding in findings:
        finding.trend = _trend(finding, pairs, ALPHA / max(1, tests))
    return findings


def overall(findings: Sequence[Finding], pairs: Sequence[Pair], is_idle: bool) -> Verdict:
    """Return the verdict on the second side. is_idle: neither side has any action."""
    trends = {one.trend for one in findings}
    if "better" in trends:
        has_new_violation = any(
            (new["violated_checks"] or 0) > (old["violated_checks"] or 0) for old, new in pairs
        )
        return "mixed" if "worse" in trends or has_new_violation else "better"
    if "worse" in trends:
        return "worse"
    is_identical = all(one.values[0] == one.values[1] for one in findings)
    return "not-exercised" if is_identical or is_idle else "unclear"


def sign_test(wins: int, losses: int) -> float:
    """Return the probability that a fair coin gives a split at least this uneven."""
    count = wins + losses
    return min(1.0, 2 * sum(comb(count, fewer) for fewer in range(min(wins, losses) + 1)) / (1 << count))


def _count(name: str, pairs: Sequence[Pair]) -> Finding:
    values = [[pair[side].get(name) for pair in pairs] for side in (0, 1)]
    known = [[value for value in side if value is not None] for side in values]
    open_counts = [sum(bool(pair[side].get(MEASURES[name].open_if)) for pair in pairs) for side in (0, 1)]
    signs = [_sign(name, pair) for pair in pairs]
    means = [fmean(side) if side else None for side in known]
    return Finding(name, values, means, open_counts, signs.count(-1), signs.count(1))


def _sign(name: str, pair: Pair) -> int:
    """Return -1 if the second side's value is lower, 1 if it is higher, and 0 if they are equal or that is unknown."""
    old, new = pair[0].get(name), pair[1].get(name)
    if old is None or new is None:
        return 0
    open_if = MEASURES[name].open_if if name in MEASURES else ""
    tolerance = (
        TOLERANCE * max(old, new) if name.endswith("_us") or name in ("messages", "unserved_requests") else 0
    )
    if abs(new - old) <= min(tolerance, TOLERANCE_US_MAX) or pair[new < old].get(open_if):
        return 0
    sign = -1 if new < old else 1
    # A request that is still waiting at the end has not been saved from failing.
    return 0 if name == "failed_requests" and _sign("unserved_requests", pair) != sign else sign


def _trend(finding: Finding, pairs: Sequence[Pair], alpha: float) -> Trend:
    measure, (old, new) = MEASURES[finding.name], finding.means
    if measure.needs and not all(
        any(pair[side].get(name) for pair in pairs for name in measure.needs) for side in (0, 1)
    ):
        return "not-exercised"
    if min(finding.open) == len(pairs):
        return "open"
    if finding.values[0] == finding.values[1]:
        return "same"
    if old is None or new is None:
        return "incomparable"
    if sign_test(finding.lower, finding.higher) > alpha or (finding.lower > finding.higher) != (new < old):
        return "unclear"
    if finding.name.endswith("_us") and len(measure.needs) == 2:
        shares = [_failure_share(pairs, side, measure.needs) for side in (0, 1)]
        if shares[new < old] > shares[new >= old] + FAILURE_SHARE:
            return "incomparable"  # Failures can look fast.
    if measure.is_outcome:
        return "better" if new < old else "worse"
    return "lower" if new < old else "higher"


def _failure_share(pairs: Sequence[Pair], side: int, names: Sequence[str]) -> float:
    succeeded, failed = (sum(pair[side].get(name) or 0 for pair in pairs) for name in names)
    return failed / (succeeded + failed)
