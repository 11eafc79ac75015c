"""Find the harms that the stage hardly shows, which are slowness and failed requests, and tell them with charts."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import groupby
from statistics import median_low

from msgspec.structs import replace

from app.formats.talk import StepChart, StepSubject
from app.i18n import span_text
from app.teaching.drafts import picture
from app.teaching.drafts.model import Slide, slide_of
from app.vocabulary.ids import MS, SECOND
from app.world.report.series.axis import SHORT_RANGE_US, SeriesQuery
from app.world.report.series.metrics import CHARTS, scoped
from app.world.report.series.model import Series

ReadSeries = Callable[[SeriesQuery], Series]

CHARTS_MAX = 2
LEAD_US, STARTUP_US = 20 * SECOND, 5 * SECOND
"""A chart begins this long before its story, to show what was normal.

It skips the start of the run, where writes wait for the first election, and would stretch its axis.
"""
SLOW_FACTOR, POINTS_MIN = 3, 3
"""A slowdown multiplies the median latency by this much, for this many measured points in a row."""
BACKLOG_US = 3 * SECOND
"""Writes that end this soon after an outage have only waited for it, which the story already tells."""


def chart_slides(read: ReadSeries, start_us: int, end_us: int) -> list[Slide]:
    """Return the charts of a story, for its last moment."""
    from_us = max(start_us - LEAD_US, min(STARTUP_US, start_us // 2)) // SECOND * SECOND
    if end_us - from_us < SHORT_RANGE_US:
        return []
    series = read(SeriesQuery(from_us=from_us, to_us=end_us))
    if not series.complete:
        return []
    finder = _Finder(read, series, start_us, end_us)
    return list(finder.slides())[:CHARTS_MAX]


class _Finder:
    def __init__(self, read: ReadSeries, series: Series, start_us: int, end_us: int) -> None:
        self._read, self._series, self._start_us, self._end_us = read, series, start_us, end_us

    def slides(self) -> Iterator[Slide]:
        for chart in self._series.charts:
            if chart.name == "requests":
                slide = self._failures(chart.scope)
            elif chart.name in ("write-latency", "request-latency"):
                slide = self._slowdown(chart.name, chart.scope)
            else:
                continue
            if slide:
                span_us = self._end_us - self._series.from_us
                yield replace(slide, chart=StepChart(chart.name, chart.scope, span_us))

    def _points(self, metric: str) -> list[tuple[int, float]]:
        """Return the start and the value of each measured point that has ended by the story's end."""
        series = self._series
        starts_us = range(series.from_us, self._end_us + 2 - series.step_us, series.step_us)
        points = zip(starts_us, series.metrics[metric].values, strict=False)
        return [(at_us, value) for at_us, value in points if value is not None]

    def _total(self, metric: str, from_us: int, to_us: int) -> float:
        query = SeriesQuery((metric,), from_us, to_us, step_us=self._series.step_us)
        return self._read(query).metrics[metric].total or 0

    def _failures(self, service: str) -> Slide | None:
        metric, step_us = scoped("requests-failed", service), self._series.step_us
        times_us = [
            at_us for at_us, rate in self._points(metric) if rate and at_us + step_us > self._start_us
        ]
        if not times_us:
            return None
        from_us, to_us = times_us[0], times_us[-1] + step_us
        fields = {"from_s": from_us // SECOND, "to_s": to_us // SECOND, "service": service}
        count = round(self._total(metric, from_us, to_us))
        return slide_of("chart-failures", _subject(service), count=count, **fields)

    def _slowdown(self, chart: str, service: str) -> Slide | None:
        """Tell the longest stretch in which the median latency was far above that at the start of the chart."""
        metric, series = scoped(CHARTS[chart][0], service), self._series
        points = [point for point in self._points(metric) if service or not self._is_in_outage(point[0])]
        if len(points) <= POINTS_MIN:
            return None
        limit = SLOW_FACTOR * median_low(value for _, value in points[:POINTS_MIN])
        stretches = [list(run) for is_slow, run in groupby(points, lambda one: one[1] >= limit) if is_slow]
        longest = max(stretches, key=len, default=[])
        if len(longest) < POINTS_MIN or longest[0] == points[0] or longest[-1][0] < self._start_us:
            return None
        from_us, to_us = longest[0][0], longest[-1][0] + series.step_us
        before, during = self._total(metric, series.from_us, from_us), self._total(metric, from_us, to_us)
        if during < SLOW_FACTOR * before:
            return None
        fields = {"before": span_text(round(before * MS)), "during": span_text(round(during * MS))}
        times = {"from_s": from_us // SECOND, "to_s": to_us // SECOND}
        return slide_of(f"chart-{chart}", _subject(service), service=service, **fields, **times)

    def _is_in_outage(self, at_us: int) -> bool:
        outages = (span for span in self._series.spans if span.kind == "outage")
        return any(one.from_us - self._series.step_us < at_us < one.to_us + BACKLOG_US for one in outages)


def _subject(service: str) -> StepSubject:
    return StepSubject(["compute", "workloads"]) if service else picture.CONSENSUS
