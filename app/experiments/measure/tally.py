"""Accumulate the outcomes of trials. The result does not depend on their order or grouping."""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Any

from app.experiments.measure import estimates
from app.experiments.measure.estimates import Histogram, rounded
from app.experiments.measure.results import Path, Summary
from app.experiments.measure.trial import Outcome

CDF_POINTS = 100


class Tally:
    """The outcomes of one row, or of one region or path in it.

    slowest: (value, seed) of the worst trial. Among equals, the lowest seed.
    seeds: for each of `values`, the lowest seed that gave it.
    """

    def __init__(self, higher_is_better: bool) -> None:
        self.higher_is_better = higher_is_better
        self.values: Histogram = Counter()
        self.seeds: dict[int, int] = {}
        self.samples: Histogram = Counter()
        self.totals: Counter[str] = Counter()
        self.censored = 0
        self.slowest: tuple[int, int] | None = None
        self.causes: Counter[str] = Counter()
        self.regions: dict[str, Tally] = defaultdict(lambda: Tally(higher_is_better))
        self.paths: dict[Path, Tally] = defaultdict(lambda: Tally(higher_is_better))

    def add(self, seed: int, outcome: Outcome) -> None:
        value = rounded(outcome.value)
        self.values[value] += 1
        self.seeds[value] = min(seed, self.seeds.get(value, seed))
        self.samples.update(outcome.samples)
        self.totals.update(outcome.totals)
        self.censored += outcome.censored
        if self.slowest is None or self._rank(outcome.value, seed) < self._rank(*self.slowest):
            self.slowest = (outcome.value, seed)
        if outcome.cause:
            self.causes[outcome.cause] += 1
        for region, part in outcome.regions.items():
            self.regions[region].add(seed, part)
        for path, part in outcome.paths:
            self.paths[path].add(seed, part)

    def _rank(self, value: int, seed: int) -> tuple[int, int]:
        return (value if self.higher_is_better else -value, seed)

    def summary(self, figures: dict[str, Any], error_percent: int = 0) -> Summary:
        """Return the statistics. The interval is widened by the method's own error, which seeds do not reveal."""
        spread, interval = self.samples or self.values, estimates.median_interval(self.values)
        if interval and error_percent:
            interval = interval[0] * (100 - error_percent) // 100, interval[1] * (100 + error_percent) // 100
        return Summary(
            trials=self.values.total(),
            censored=self.censored,
            median=estimates.median(self.values),
            interval=interval,
            p90=estimates.percentile(spread, 90),
            p99=estimates.percentile(spread, 99),
            slowest=self.slowest,
            figures=figures,
            cause=max(sorted(self.causes), key=self.causes.__getitem__, default=""),
        )

    def cdf(self) -> tuple[tuple[int, float], ...]:
        """Return up to 101 points (value, share of trials at or below it). Censored trials keep it below 1."""
        count = self.values.total()
        finished = count - self.censored
        steps = range(CDF_POINTS + 1) if finished else ()
        ranks = sorted({1 + (finished - 1) * step // CDF_POINTS for step in steps})
        values = estimates.at_ranks(self.values, ranks)
        return tuple((value, rank / count) for value, rank in zip(values, ranks, strict=True))
