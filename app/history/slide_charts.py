"""The series that the chart of a slide shows. It ends at the slide's moment, as if the run did."""

from __future__ import annotations

from app.formats.talk import StepChart, Talk
from app.world.report.series.axis import SeriesQuery
from app.world.report.series.metrics import CHARTS, METRICS, scoped


def chart_key(chart: StepChart, at_us: int) -> str:
    """Identify a chart by the decoded query of `GET /runs/<run>/slide-chart`."""
    return f"name={chart.name}&scope={chart.scope}&span_us={chart.span_us}&at_us={at_us}"


def charts_of(talk: Talk) -> dict[str, tuple[StepChart, int]]:
    """Return the charts of a talk with their moments, by key."""
    return {chart_key(step.chart, step.at_us): (step.chart, step.at_us) for step in talk.steps if step.chart}


def query_of(chart: StepChart, at_us: int) -> SeriesQuery:
    """Return the metrics and the range of a chart. It lacks any metric that is unknown, or does not fit its scope."""
    metrics = tuple(
        scoped(name, chart.scope)
        for name in CHARTS.get(chart.name, (chart.name,))
        if name in METRICS and any((kind == "all") == (not chart.scope) for kind in METRICS[name].scopes)
    )
    return SeriesQuery(metrics, max(0, at_us - chart.span_us) if chart.span_us else 0, at_us + 1)
