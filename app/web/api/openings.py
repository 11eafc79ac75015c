"""Saved runs that are executed here while somebody watches how far they are."""

from __future__ import annotations

from typing import Any, Literal

from flask import Response, jsonify, make_response, request
from pydantic import Field

from app.runs.report import ReplayReport
from app.server.openings import DATABASE_BYTES_MAX, Opening, Openings
from app.server.replays import report_fields
from app.server.service import Synod
from app.web.access import driver_only, watchers
from app.web.api import blueprint
from app.web.api.models import Strict
from app.web.api.replay_models import ReplayReportModel
from app.web.api.run_file import RunText, allow_large_file
from app.web.api.structs import fields_of
from app.words.phrases import retold


class OpeningPath(Strict):
    """An opening."""

    opening: str = Field(max_length=64)


class OpeningAnswer(fields_of(Opening, "state", "error", "reports"), ReplayReportModel):  # type: ignore[misc]
    """How far a file is: `opened` of its `runs` are there. run: the last of them, "" before; the rest is said of that one.

    sentence: whether it went the same; where the opening failed, why.
    left_out: of a database, the runs that could not be executed here, by their ids, and why.
    reports: of every run that was opened, by its new ID.
    """

    state: Literal["running", "done", "stopped", "failed"]
    reports: dict[str, ReplayReportModel]


def openings_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("openings", "Saved runs, and how far their execution is.")
    api.before_request(allow_large_file)
    openings = Openings(synod)

    @api.post("/openings", responses={202: OpeningAnswer})
    @driver_only
    def begin_opening(body: RunText) -> Response:
        """Execute a saved run here, as `POST /files` does, answered at once: ask how far it is."""
        return make_response(jsonify(_told(openings.begin_file(body.file))), 202)

    @api.post("/openings/database", responses={202: OpeningAnswer})
    @driver_only
    def begin_database() -> Response:
        """Execute all runs of another Synod's SQLite database, which is the body of the request, as it is or gzipped."""
        request.max_content_length = DATABASE_BYTES_MAX
        return make_response(jsonify(_told(openings.begin_database(request.stream))), 202)

    @api.get("/openings/<opening>", responses={200: OpeningAnswer})
    @watchers
    def get_opening(path: OpeningPath) -> Response:
        """How far the execution of a file is."""
        return jsonify(_told(openings.get(path.opening)))

    @api.delete("/openings/<opening>", responses={200: OpeningAnswer})
    @driver_only
    def stop_opening(path: OpeningPath) -> Response:
        """Execute no further. Runs that are already there stay."""
        return jsonify(_told(openings.stop(path.opening)))

    return api


def _told(opening: Opening) -> dict[str, Any]:
    fields = {
        name: getattr(opening, name) for name in ("opening", "runs", "state", "opened", "reached_ppm", "run")
    }
    reports = {run: report_fields(report) for run, report in list(opening.reports.items())}
    last = reports.get(fields["run"]) or report_fields(ReplayReport()) | {"sentence": retold(opening.error)}
    left_out = {run: retold(why) for run, why in opening.left_out.items()}
    return {**fields, **last, "left_out": left_out, "reports": reports}
