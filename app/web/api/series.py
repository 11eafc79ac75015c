"""REST routes for the metrics of a run over time."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Any

from flask import Response
from pydantic import BaseModel, Field

from app.formats.spreadsheet import csv_lines
from app.formats.talk import NAME_MAX, StepChart
from app.server.common.errors import RunNotReadyError
from app.server.common.talk_past import SlideCharts
from app.server.service import Synod
from app.vocabulary.durations import REPORT_WAIT_S
from app.web.api import blueprint
from app.web.api.history import json_response
from app.web.api.models import SEQ_MAX, Query, RunPath, Seq
from app.web.api.structs import model_of
from app.web.route_access import Access, Grant, InPoll, Permission
from app.world.report.series import model
from app.world.report.series.axis import POINTS, SeriesQuery

if TYPE_CHECKING:
    SeriesModel = BaseModel
else:
    SeriesModel = model_of(
        model.Series,
        "",
        metrics=dict[str, model_of(model.Curve, "Series")],
        charts=list[model_of(model.Chart, "Series")],
        marks=list[model_of(model.Mark, "Series")],
        spans=list[model_of(model.Span, "Series")],
    )


class SeriesParameters(Query):
    """metrics: separated by commas. By default, those of the charts that fit the run.

    points: the most to return, up to 1,000. step_us: a step to use instead.
    """

    metrics: str = Field("", max_length=4_000)
    from_us: Seq = 0
    to_us: Seq | None = None
    points: Seq = POINTS
    step_us: Seq | None = None

    def as_query(self) -> SeriesQuery:
        metrics = tuple(dict.fromkeys(filter(None, self.metrics.split(","))))
        return SeriesQuery(metrics, self.from_us, self.to_us, self.points, self.step_us)


class SlideChartParameters(Query):
    """name, scope, span_us: the `chart` of a talk's step. at_us: its moment, by default the end of the run."""

    name: str = Field("writes", max_length=NAME_MAX)
    scope: str = Field("", max_length=NAME_MAX)
    span_us: Seq = 0
    at_us: Seq = SEQ_MAX


def series_api(synod: Synod) -> Any:
    """Create the blueprint for series."""
    api = blueprint("series", "The metrics of a run over time.")

    @api.get("/runs/<run>/series", responses={200: SeriesModel})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE)
    def get_series(path: RunPath, query: SeriesParameters) -> Response:
        """Get metrics over time, with the actions, leaders, outages and lasting faults of their range."""
        return json_response(synod.runs.series(path.run, query.as_query()))

    @api.get("/runs/<run>/slide-chart", responses={200: SeriesModel})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE)
    def get_slide_chart(path: RunPath, query: SlideChartParameters) -> Response:
        """Get the series of a slide's chart. It shows nothing after its moment, and may begin before a talk's recording."""
        runs, chart = synod.runs, StepChart(query.name, query.scope, query.span_us)
        at_us = min(query.at_us, runs.meta(path.run)["now_us"])
        return json_response(
            SlideCharts(runs.archive, runs.reader, runs.flush_run(path.run)).read(chart, at_us)
        )

    @api.get("/runs/<run>/series.csv", responses={200: {"content": {"text/csv": {}}}})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE)
    def download_series(path: RunPath, query: SeriesParameters) -> Response:
        """Download metrics over time as CSV, with one row for each point."""
        deadline_s = time.monotonic() + REPORT_WAIT_S
        while not (series := synod.runs.series(path.run, query.as_query())).complete:
            if time.monotonic() >= deadline_s:
                raise RunNotReadyError(path.run)
        text = "".join(csv_lines(["from_s", "to_s", *series.metrics], series.rows()))
        headers = {"Content-Disposition": f'attachment; filename="{path.run}-series.csv"'}
        return Response(text, mimetype="text/csv", headers=headers)

    return api
