"""Build a series from recorded points and lines."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from difflib import get_close_matches

from msgspec import Struct

from app.vocabulary.base import Entry
from app.vocabulary.ids import SECOND
from app.world.report.context import Context
from app.world.report.lines import Line
from app.world.report.reporter import Reporter
from app.world.report.series.axis import Axis, SeriesError, SeriesQuery
from app.world.report.series.curves import Curves
from app.world.report.series.machines import MachineRecorder
from app.world.report.series.marks import marked_lines, marks_of, spans_of
from app.world.report.series.metrics import CHARTS, METRICS, is_about_machine, scoped
from app.world.report.series.model import Chart, Series
from app.world.report.series.points import Point
from app.world.report.series.recorder import Recorder

CHARTED_SERVICES_MAX = 2


class Recorded(Struct, frozen=True):
    """What a series is built from. context, seen: those of the whole run; see `Recorder`.

    with_fields: returns some of the lines with their fields, if `lines` lacks those.
    """

    context: Context
    seen: Collection[str]
    points: Iterable[Point]
    lines: Collection[Line]
    with_fields: Callable[[list[Line]], list[Line]] = list


def build_series(recorded: Recorded, metrics: Iterable[str], axis: Axis, now_us: int) -> Series:
    """Return these metrics, or else those of the charts that fit the run."""
    curves, charts = Curves(recorded.points, axis), _fitting_charts(recorded)
    names = list(metrics) or [name for chart in charts for name in chart.metrics]
    marked, omitted = marked_lines(recorded.lines, axis)
    return Series(
        axis.from_us,
        axis.to_us,
        axis.step_us,
        now_us,
        {name: (curves if _has_scope(recorded, name) else Curves((), axis)).curve(name) for name in names},
        charts,
        marks_of(recorded.with_fields(marked)),
        omitted,
        spans_of(recorded.lines, curves.points, axis),
    )


def _has_scope(recorded: Recorded, metric: str) -> bool:
    """Return whether the run has a metric's machine or Service, or had it in the recorded time."""
    scope, context = metric.partition(".")[2], recorded.context
    is_current = bool(context.node(scope)) if is_about_machine(metric) else scope in context.services
    return not scope or is_current or any(name.partition(".")[2] == scope for name in recorded.seen)


def series_of(reporter: Reporter, now_us: int, query: SeriesQuery) -> Series:
    """Return a series from a reporter that keeps its history and records a series. Raises SeriesError."""
    recorder, context = reporter.recorder, reporter.context
    assert recorder, "Call `record_series` before the first entry."
    check_metrics(query.metrics, context)
    points = [
        *(point for minute in reporter.minutes for point in minute.points),
        *reporter.open_points(now_us),
    ]
    recorded = Recorded(context, recorder.seen, points, list(filter(None, reporter.lines.values())))
    return build_series(recorded, query.metrics, query.axis(now_us, recorder.step_us), now_us)


def series_from(entries: list[Entry], timeout_us: int, now_us: int, query: SeriesQuery) -> Series:
    """Return a series of a whole log. Raises SeriesError."""
    reporter = Reporter(timeout_us)
    reporter.record_series(recorder_for(query, query.axis(now_us)))
    reporter.read_or_stop(entries)
    return series_of(reporter, now_us, query)


def recorder_for(query: SeriesQuery, axis: Axis) -> Recorder:
    """Return a recorder of the points that a query needs."""
    kind = MachineRecorder if any(map(is_about_machine, query.metrics)) else Recorder
    return kind(step_us=min(axis.step_us, SECOND), start_us=axis.from_us)


def check_metrics(metrics: Iterable[str], context: Context) -> None:
    """Raise SeriesError for an unknown metric. A machine or Service that is not there has no measurements."""
    for metric in metrics:
        name, dot, scope = metric.partition(".")
        if name not in METRICS:
            closest = next(iter(get_close_matches(name[:100], METRICS, 1)), "")
            raise SeriesError("metric-unknown", metric=metric[:100], closest=closest)
        kinds = METRICS[name].scopes
        role = context.node(scope).get("role") if is_about_machine(metric) else None
        if (kinds == ("all",) or (role and role not in kinds) or not scope) if dot else "all" not in kinds:
            raise SeriesError("metric-scope", metric=metric[:100], name=name, scopes=", ".join(kinds))


def _fitting_charts(recorded: Recorded) -> list[Chart]:
    """The busiest Services come first. Without operations or requests, the commits show how the storage does."""
    services, seen = recorded.context.services, recorded.seen
    busiest = sorted(services, key=lambda service: -services[service]["sent"])[:CHARTED_SERVICES_MAX]
    charts = [(name, service) for service in sorted(busiest) for name in ("requests", "request-latency")]
    if "writes" in seen or "writes-lost" in seen:
        charts += [("writes", ""), ("write-latency", "")]
    elif "reads" in seen or "reads-lost" in seen:
        charts += [("reads", ""), ("read-latency", "")]
    elif not charts:
        charts += [("commits", ""), ("commit-latency", "")]
    if any(name in seen for name in CHARTS["tasks"]):
        charts.append(("tasks", ""))
    return [Chart(name, scope, [scoped(one, scope) for one in CHARTS[name]]) for name, scope in charts]
