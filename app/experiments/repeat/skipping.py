"""Count the quiet periods that a simulation skips, as continuations of the period just before each."""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple

from msgspec.structs import asdict, replace

from app.experiments.repeat.plan import Figures, Period
from app.vocabulary.background import is_background_name
from app.world.report.context import Context
from app.world.report.figures import figures_of
from app.world.report.latencies import Latencies
from app.world.report.model import Cost, Episode

_GROWING = (
    "downtime_us",
    "leaderless_us",
    "answered_operations",
    "unanswered_operations",
    "successful_requests",
    "failed_requests",
    "unserved_requests",
    "commits",
    "messages",
    "rejected_messages",
)
_MEANS = {"operation_mean_us": "answered_operations", "request_mean_us": "successful_requests"}
"""The mean latencies, and what they are the means of."""


class _Reading(NamedTuple):
    """situation: differs once anything has happened. totals: by episode number, or 0 for the run, and name."""

    at_us: int
    situation: object
    totals: dict[tuple[int, str], int]


def _total_us(figures: Figures, mean: str) -> int:
    """Return the sum of the latencies behind one of `_MEANS`."""
    return (figures[mean] or 0) * (figures[_MEANS[mean]] or 0)


class Skips:
    """gaps: the skipped periods, in the times of the plan."""

    def __init__(self, context: Context) -> None:
        self.gaps: list[Period] = []
        self._context = context
        self._added = Counter[tuple[int, str]]()
        self._first = self._last = _Reading(0, None, {})

    def observe(self, now_us: int) -> int:
        """Return for how long nothing has happened."""
        context = self._context
        figures, episodes = figures_of(context, now_us).flat(), context.episodes.open.values()
        totals = {(0, name): figures[name] or 0 for name in _GROWING}
        totals |= {(0, mean): _total_us(figures, mean) for mean in _MEANS}
        totals |= {(one.number, name): count for one in episodes for name, count in asdict(one.cost).items()}
        pods = [
            (key, pod.node, pod.phase, pod.ready and not pod.problem)
            for key, pod in context.inventory.pods.items()
            if pod.problem or not is_background_name(key)
        ]
        situation = (
            context.lines.count,
            context.episodes.count,
            list(context.episodes.open),
            len(self.gaps),
            pods,
        )
        self._last = _Reading(now_us, situation, totals)
        if situation != self._first.situation:
            self._first = self._last
        return now_us - self._first.at_us

    def skip(self, length_us: int, is_idle: bool) -> None:
        """Count a period that begins at the last observation.

        is_idle: the clients send nothing, so an operation that ended while it was observed does not recur.
        """
        first, last = self._first, self._last
        for key, total in last.totals.items():
            if is_idle and key[1] in ("answered_operations", "operation_mean_us"):
                continue
            self._added[key] += max(0, total - first.totals[key]) * length_us // (last.at_us - first.at_us)
        from_us = self.plan_us(last.at_us)
        self.gaps.append((from_us, from_us + length_us))

    def operations(self) -> tuple[int, int]:
        """Return the number of answered operations so far, and the sum of their latencies."""
        simulated = self._context.latencies.get("operations", Latencies())
        return (
            simulated.count + self._added[0, "answered_operations"],
            simulated.total_us + self._added[0, "operation_mean_us"],
        )

    def plan_us(self, at_us: int) -> int:
        """Convert a time of the simulation to that of the plan."""
        for from_us, to_us in self.gaps:
            at_us += to_us - from_us if at_us >= from_us else 0
        return at_us

    def figures(self, figures: Figures, now_us: int) -> Figures:
        if not self.gaps:
            return figures
        jobs_us = (
            self.plan_us(completed_us or now_us) - self.plan_us(submitted_us)
            for submitted_us, completed_us in self._context.inventory.job_periods()
        )
        grown: Figures = {name: (figures[name] or 0) + self._added[0, name] for name in _GROWING}
        for mean, counted in _MEANS.items():
            if count := grown[counted]:
                grown[mean] = (_total_us(figures, mean) + self._added[0, mean]) // count
        return figures | grown | {"job_us": max(jobs_us, default=None)}

    def episode(self, one: Episode, planned_us: dict[int, int]) -> Episode:
        """planned_us: by when each step was applied, its time in the plan, which identifies a cause in any seed."""
        origins = [replace(it, at_us=planned_us.get(it.at_us, self.plan_us(it.at_us))) for it in one.origins]
        return replace(
            one,
            origins=origins,
            from_us=self.plan_us(one.from_us),
            to_us=one.to_us and self.plan_us(one.to_us),
            cause=one.cause and replace(one.cause, at_us=self.plan_us(one.cause.at_us)),
            cost=Cost(*(count + self._added[one.number, name] for name, count in asdict(one.cost).items())),
        )
