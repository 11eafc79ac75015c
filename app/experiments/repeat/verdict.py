"""Tell design from luck: compare the figures of two sides, seed by seed, with sign tests."""

from __future__ import annotations

from collections.abc import Sequence
from math import comb
from statistics import fmean
from typing import Literal, NamedTuple

from msgspec import Struct

from app.experiments.repeat.fairness import ONGOING, PROBLEM, SLOWDOWN
from app.experiments.repeat.plan import SEEDS, Figures
from app.vocabulary.ids import MS

ALPHA, ADDED_ALPHA = 0.016, 0.002
"""The chance that luck gives any figure a trend, with up to `SEEDS` seeds and at each of two later looks.

Half of that is a "better", so a list of five changes gets one at most 1 time in 20.
"""
PROMISING = 0.12
"""More seeds are worth their time if luck would give so uneven a split less often than this."""
TOLERANCE, TOLERANCE_US_MAX = 0.05, 500 * MS
"""Times that differ by less in one seed are equal. So are mean times that differ by less than this share."""
OPEN_TOLERANCE, OPEN_TOLERANCE_US_MAX = 0.1, 10_000 * MS
"""The same if neither side has recovered, so that one has merely failed a little later."""
COUNT_TOLERANCE = 0.1
"""Mean counts of failures that differ by less than this share are equal."""
LIKELY = 0.05
"""A figure without a trend is still pointed out if luck would give so uneven a split less often than this."""
LARGE = 1.5
"""A difference is large from this ratio on."""
FAILURE_SHARE = 0.01

Pair = tuple[Figures, Figures]
Trend = Literal[
    "better", "worse", "higher", "lower", "unclear", "same", "open", "incomparable", "not-exercised"
]
Verdict = Literal["better", "worse", "mixed", "unclear", "not-exercised"]


class Measure(NamedTuple):
    """How a figure is compared.

    needs: it is exercised if one of these figures is above zero on both sides.
    open_if: if this figure is above zero, the value is still growing.
    role: lower is better for a "failure" and a "latency". A figure of the "design" decides no verdict.
    follows_recovery: it can be lower just because a side has not recovered.
    """

    property: str
    needs: tuple[str, ...] = ()
    open_if: str = ""
    role: Literal["failure", "latency", "design"] = "failure"
    follows_recovery: bool = False


_OPERATIONS = ("answered_operations", "unanswered_operations")
_REQUESTS = ("successful_requests", "failed_requests")
MEASURES = {
    "episode_us": Measure("", open_if="is_ongoing"),
    "episode_cost": Measure(""),
    SLOWDOWN: Measure("performance", _OPERATIONS, role="latency"),
    "violated_checks": Measure("consistency"),
    "accepted_forgeries": Measure("security"),
    "downtime_us": Measure("availability", open_if="is_down"),
    "leaderless_us": Measure("availability", role="design"),
    "failed_requests": Measure("availability", _REQUESTS),
    "unanswered_operations": Measure("availability", _OPERATIONS),
    "stuck_workloads": Measure("availability"),
    "stale_reads": Measure("consistency", _OPERATIONS),
    "overwritten_writes": Measure("consistency", _OPERATIONS, follows_recovery=True),
    "job_us": Measure("performance", ("job_us",), "unfinished_jobs"),
    "unfinished_jobs": Measure("performance", ("job_us",)),
    "failed_tasks": Measure("fault-tolerance", ("job_us",), follows_recovery=True),
    "rerun_tasks": Measure("fault-tolerance", ("job_us",), follows_recovery=True),
    "request_mean_us": Measure("performance", _REQUESTS, role="latency"),
    "request_p99_us": Measure("performance", _REQUESTS, role="latency"),
    "operation_mean_us": Measure("performance", _OPERATIONS, role="latency"),
    "healthy_operation_us": Measure("", role="design"),
    "messages": Measure("scalability", role="design", follows_recovery=True),
    "may_fail": Measure("fault-tolerance", role="design"),
    "rejected_messages": Measure("security", role="design"),
    "nodes_used": Measure("load-balance", role="design"),
    "most_pods": Measure("load-balance", role="design"),
}
"""The most important first."""
_PROBLEM = Measure("", follows_recovery=True)


class Finding(Struct):
    """One figure over all seeds. open: by side, the seeds in which it is still growing.

    signs: by seed, -1 if the second side's is lower, and 1 if it is higher. large: the same, for large differences only.
    is_rare: the trend rests on the large differences.
    leaning: without a trend, the sign of a difference that would count if this were the only figure.
    """

    name: str
    values: list[list[int | None]]
    means: list[float | None]
    open: list[int]
    signs: tuple[int, ...]
    large: tuple[int, ...]
    trend: Trend = "unclear"
    is_rare: bool = False
    leaning: int = 0

    @property
    def measure(self) -> Measure:
        return MEASURES.get(self.name, _PROBLEM)

    @property
    def has_outliers(self) -> bool:
        """Whether some seeds differ greatly, all in one direction."""
        return 2 <= abs(sum(self.large)) == sum(map(abs, self.large))

    @property
    def is_promising(self) -> bool:
        """Whether the evidence is one-sided, but not yet enough."""
        is_uneven = self.has_outliers or _is_one_sided(self.signs) or _is_one_sided(self.large)
        return self.trend in ("unclear", "open") and is_uneven

    @property
    def endings(self) -> list[int]:
        """By seed, 1 if only the second side violates a check or ends with this problem, and -1 if only the first."""
        level = 1 if self.name == "violated_checks" else ONGOING if self.name.startswith(PROBLEM) else 0
        return [((new or 0) >= level) - ((old or 0) >= level) for old, new in zip(*self.values, strict=True)]

    def burdens(self, side: int) -> bool:
        """Return whether a side tends to end with this problem, or violates a check more often, however rarely."""
        excess = sum(self.endings) if side else -sum(self.endings)
        return excess > 0 and (self.name == "violated_checks" or _is_one_sided(self.endings))


def _is_one_sided(signs: Sequence[int]) -> bool:
    is_unopposed = 3 <= abs(sum(signs)) == sum(map(abs, signs))
    return is_unopposed or sign_test(signs) < PROMISING


def compare_figures(pairs: Sequence[Pair]) -> list[Finding]:
    """Return a finding for each of `MEASURES` that the figures have, and for each problem."""
    names = {name for pair in pairs for name in pair[0]}
    problems = sorted(name for name in names if name.startswith(PROBLEM))
    findings = [_count(name, pairs) for name in (*MEASURES, *problems) if name in names]
    alpha = ALPHA if len(pairs) <= SEEDS else ADDED_ALPHA
    # A test needs no share of alpha if it repeats another, or if too few seeds differ for it to pass (Tarone, 1990).
    tests = {
        max(signs, tuple(-sign for sign in signs))
        for one in findings
        for signs in (one.signs, one.large)
        if one.measure.role != "design" and sign_test(list(map(abs, signs))) <= alpha
    }
    for finding in findings:
        finding.trend = _trend(finding, pairs, alpha / max(1, len(tests)))
    return findings


def deciding(findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings that decide the verdict. Latency does so only in a slowdown, or if no failure is at stake."""
    clear = [one for one in findings if one.trend in ("better", "worse")]
    failures = [one for one in clear if one.measure.role == "failure" or one.name == SLOWDOWN]
    return failures if failures or findings[0].name.startswith("episode_") else clear


def overall(findings: Sequence[Finding], is_idle: bool) -> Verdict:
    """Return the verdict on the second side. is_idle: neither side has any action."""
    trends = {one.trend for one in deciding(findings)}
    if not trends:
        is_identical = all(one.values[0] == one.values[1] for one in findings)
        return "not-exercised" if is_identical or is_idle else "unclear"
    if len(trends) > 1 or any(one.burdens("better" in trends) for one in findings):
        return "mixed"
    old, new = (mean or 0 for mean in findings[0].means)
    if "better" in trends and findings[0].name.startswith("episode_") and new > LARGE * old > 0:
        return "unclear"  # A gain elsewhere does not outweigh a subject that is much worse on average.
    return "better" if "better" in trends else "worse"


def agreeing_seeds(finding: Finding, pairs: Sequence[Pair]) -> int:
    """Count the seeds that differ in the usual direction, by however little. A value that is still growing is not lower."""
    direction, count = 1 if sum(finding.signs) > 0 else -1, 0
    for old, new, sign, pair in zip(*finding.values, finding.signs, pairs, strict=True):
        if old is not None and new is not None and (new - old) * direction > 0:
            count += bool(sign) or not pair[new < old].get(finding.measure.open_if)
    return count


def sign_test(signs: Sequence[int]) -> float:
    """Return the probability that a fair coin gives a split at least this uneven."""
    wins, losses = signs.count(-1), signs.count(1)
    count = wins + losses
    return min(1.0, 2 * sum(comb(count, fewer) for fewer in range(min(wins, losses) + 1)) / (1 << count))


def _count(name: str, pairs: Sequence[Pair]) -> Finding:
    measure = MEASURES.get(name, _PROBLEM)
    values = [[pair[side].get(name, 0) for pair in pairs] for side in (0, 1)]
    known = [[value for value in side if value is not None] for side in values]
    open_counts = [sum(bool(pair[side].get(measure.open_if)) for pair in pairs) for side in (0, 1)]
    signs = tuple(_sign(name, pair) for pair in pairs)
    sizes = (
        [sorted((old or 0, new or 0)) for old, new in zip(*values, strict=True)] if measure.open_if else []
    )
    large = tuple(sign * (high >= LARGE * low) for sign, (low, high) in zip(signs, sizes, strict=False))
    return Finding(name, values, [fmean(side) if side else None for side in known], open_counts, signs, large)


def _compared_value(name: str, figures: Figures) -> int | None:
    """The pause of an added transfer of the leadership is a price, so it does not count as downtime."""
    value = figures.get(name)
    return value - (figures.get("handover_us") or 0) if value and name == "downtime_us" else value


def _sign(name: str, pair: Pair) -> int:
    """Return -1 if the second side's value is lower, 1 if it is higher, and 0 if they are equal or that is unknown."""
    old, new = (_compared_value(name, figures) for figures in pair)
    if old is None or new is None:
        return 0
    is_continuous = name.endswith("_us") or name in ("messages", "unserved_requests")
    if abs(new - old) <= min(TOLERANCE * max(old, new) * is_continuous, TOLERANCE_US_MAX):
        return 0
    measure, lower, higher = MEASURES.get(name, _PROBLEM), pair[new < old], pair[new > old]
    if lower.get(measure.open_if) and not higher.get(measure.open_if):
        return 0
    if (
        name == "episode_us"
        and lower.get("is_ongoing")
        and not (lower.get("is_down") or higher.get("is_down"))
    ):
        return (
            0  # Both sides end with the problem, so one has only met it later. `recovery.py` handles outages.
        )
    if lower.get(measure.open_if) and abs(new - old) <= min(
        OPEN_TOLERANCE * max(old, new), OPEN_TOLERANCE_US_MAX
    ):
        return 0
    is_ongoing = name.startswith(PROBLEM) and max(old, new) == ONGOING
    if (
        measure.follows_recovery
        and name != "unserved_requests"
        and lower.get("is_blocked")
        and not is_ongoing
    ):
        return 0
    sign = -1 if new < old else 1
    # A request that is still waiting at the end has not been saved from failing.
    counts_requests = name in ("failed_requests", "episode_cost") and lower.get("is_failing")
    if (
        counts_requests
        and lower[name] == lower["failed_requests"]
        and _sign("unserved_requests", pair) != sign
    ):
        return 0
    return sign


def _trend(finding: Finding, pairs: Sequence[Pair], alpha: float) -> Trend:
    measure, (old, new) = finding.measure, finding.means
    if measure.needs and not all(
        any(pair[side].get(name) for pair in pairs for name in measure.needs) for side in (0, 1)
    ):
        return "not-exercised"
    is_open = min(finding.open) == len(pairs)
    if finding.values[0] == finding.values[1]:
        return "open" if is_open else "same"
    if old is None or new is None:
        return "incomparable"

    def is_significant(signs: Sequence[int], level: float) -> bool:
        return sign_test(signs) <= level and sum(signs) * (new - old) > 0

    usual, rare = is_significant(finding.signs, alpha), is_significant(finding.large, alpha)
    tolerance = TOLERANCE if finding.name.endswith("_us") else COUNT_TOLERANCE
    if measure.role != "design" and abs(new - old) < tolerance * max(old, new):
        usual = False
    elif measure.role == "failure" and not (usual or rare) and is_significant(finding.signs, LIKELY):
        finding.leaning = 1 if new > old else -1
    if not (usual or rare):
        is_blocked = measure.follows_recovery and all(pair[new < old].get("is_blocked") for pair in pairs)
        return "open" if is_open else "incomparable" if is_blocked else "unclear"
    finding.is_rare = rare and 2 * abs(sum(finding.large)) < len(pairs) > 2 * abs(sum(finding.signs))
    if measure.role == "latency":
        shares = [_failure_share(pairs, side, measure.needs) for side in (0, 1)]
        if shares[new < old] > shares[new >= old] + FAILURE_SHARE:
            return "incomparable"  # Failures can look fast.
    if measure.role == "design":
        return "lower" if new < old else "higher"
    return "better" if new < old else "worse"


def _failure_share(pairs: Sequence[Pair], side: int, names: Sequence[str]) -> float:
    succeeded, failed = (sum(pair[side].get(name) or 0 for pair in pairs) for name in names)
    return failed / (succeeded + failed)
