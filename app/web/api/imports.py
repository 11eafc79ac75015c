"""REST routes to import saved runs and cluster dumps in the background. The API calls an import an "opening"."""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from flask import Response, jsonify, make_response, request
from pydantic import Field

from app.i18n import translate
from app.runs.report import ReplayReport
from app.server.files.database_import import database_bytes_max
from app.server.files.imports import RunImport
from app.server.jobs.job import IMPORT
from app.server.runs.replays import report_fields
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.cluster_import import ClusterRun, ClusterText, allow_large_dump
from app.web.api.models import Strict
from app.web.api.replay_models import ReplayReportModel
from app.web.api.run_file import RunText, allow_large_file
from app.web.api.structs import fields_of
from app.web.route_access import Access, Grant, Permission


class OpeningPath(Strict):
    """The ID of an import."""

    opening: str = Field(max_length=64)


class OpeningAnswer(
    fields_of(RunImport, "state", "error", "reports", "cluster", "is_database"),  # type: ignore[misc]
    ReplayReportModel,
):
    """The progress of an import: `opened` of its `runs` are complete.

    run: the latest imported run, or "" if there is none yet. The replay report fields describe this run.
    sentence: whether the replay was identical, or why the import failed.
    left_out: for a database, why a run with this ID, its `results` or its `class` could not be copied.
    students: for a database, how many its classes have, or null if no class was imported.
    reports: the replay report of every imported run, by its new ID.
    cluster: for a cluster dump, what was imported, skipped and assumed.
    """

    state: Literal["running", "done", "stopped", "failed"]
    reports: dict[str, ReplayReportModel]
    cluster: ClusterRun | None = None


def openings_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("openings", "Background imports of saved runs and cluster dumps.")
    api.before_request(
        lambda: allow_large_dump() if request.path.endswith("/cluster") else allow_large_file()
    )
    openings = synod.imports

    @api.post("/openings", responses={202: OpeningAnswer})
    @Access(Permission.DRIVE, Grant.CREATE, job=IMPORT, new_runs=1)
    def begin_opening(body: RunText) -> Response:
        """Import a saved run like `POST /files`, but return immediately. Poll the import for progress."""
        return make_response(jsonify(_to_json(openings.begin_file(body.file))), 202)

    @api.post("/openings/database", responses={202: OpeningAnswer})
    @Access(Permission.DRIVE)
    def begin_database() -> Response:
        """Import the runs, results and classes of an SQLite database. Send the file, plain or gzipped, as the body."""
        request.max_content_length = database_bytes_max(synod.settings.retain_bytes)
        return make_response(jsonify(_to_json(openings.begin_database(request.stream))), 202)

    @api.post("/openings/cluster", responses={202: OpeningAnswer})
    @Access(Permission.DRIVE, Grant.CREATE, job=IMPORT, new_runs=1)
    def begin_cluster(body: ClusterText) -> Response:
        """Import a cluster dump like `POST /clusters`, but return immediately. Poll the import for progress."""
        return make_response(
            jsonify(_to_json(openings.begin_cluster(body.objects, body.scenario, body.seed))), 202
        )

    @api.get("/openings/<opening>", responses={200: OpeningAnswer})
    @Access(Permission.WATCH, Grant.CREATE)
    def get_opening(path: OpeningPath) -> Response:
        """Get the progress of an import."""
        return jsonify(_to_json(openings.get(path.opening)))

    @api.delete("/openings/<opening>", responses={200: OpeningAnswer})
    @Access(Permission.DRIVE, Grant.CREATE)
    def stop_opening(path: OpeningPath) -> Response:
        """Stop an import and keep the runs that are already imported."""
        return jsonify(_to_json(openings.stop(path.opening)))

    return api


def _to_json(opening: RunImport) -> dict[str, Any]:
    fields = {
        name: getattr(opening, name)
        for name in ("opening", "runs", "state", "opened", "reached_ppm", "run", "students")
    }
    reports = {run: report_fields(report) for run, report in list(opening.reports.items())}
    last = reports.get(fields["run"]) or report_fields(ReplayReport()) | {"sentence": opening.error}
    if opening.is_database and opening.opened:
        students = "none" if opening.students is None else opening.students
        last = last | {"sentence": translate("error-import-done", runs=opening.opened, students=students)}
    left_out = dict(opening.left_out)
    cluster = msgspec.to_builtins(opening.cluster)
    return {**fields, **last, "left_out": left_out, "reports": reports, "cluster": cluster}
