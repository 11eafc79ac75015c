"""REST routes to save and open `.synod` run files."""

from __future__ import annotations

import time
from typing import IO, TYPE_CHECKING, Any

from flask import Response, jsonify, make_response, request
from pydantic import BaseModel, Field

from app.history.importer import COPY_BYTES, PAUSE_S
from app.history.run_file import EXTENSION, FILE_BYTES_MAX, UNTIL_US_MAX, too_large_message
from app.i18n import translate_code
from app.server.common.permissions import read_only
from app.server.files import private
from app.server.files.run_file import open_file, run_file_text
from app.server.jobs.job import EXPORT, IMPORT
from app.server.runs.replays import report_fields
from app.server.service import Synod
from app.web.access import role_on
from app.web.api import blueprint
from app.web.api.history import json_response
from app.web.api.models import Query, RunMeta, RunPath, Strict
from app.web.api.replay_models import ReplayReportModel
from app.web.api.structs import model_of
from app.web.errors import error_response
from app.web.route_access import Access, Grant, InPoll, Permission

if TYPE_CHECKING:
    PrivateContent = BaseModel
else:
    PrivateContent = model_of(private.PrivateContent, "")

FILE_BODY_BYTES_MAX = 2 * FILE_BYTES_MAX + 1_000
"""Escaping can double the size of a file's text in a JSON request."""


class RunText(Strict):
    """file: the text of a `.synod` file, at most 200 MB."""

    file: str


class SavedQuery(Query):
    """cursor_us: the moment that the file shows first.

    include_secrets, include_notes: add Secret values, or notes and speaker notes. Both need the drive role.
    include_recording: false leaves out the log, for a small file that is replayed when it is opened.
    """

    cursor_us: int | None = Field(None, ge=0, le=UNTIL_US_MAX)
    include_secrets: bool = False
    include_notes: bool = False
    include_recording: bool = True


class OpenedRun(RunMeta, ReplayReportModel):
    """The new run, and how it was opened."""


class _PausingInput:
    """A request body that lets other greenlets run. Reading from a fast client would never wait by itself."""

    def __init__(self, stream: IO[bytes]) -> None:
        self._stream = stream

    def read(self, size: int = -1) -> bytes:
        time.sleep(PAUSE_S)
        return self._stream.read(size)


def allow_large_file() -> Response | None:
    """Raise the request size limit for users who may open files. Runs before the body is read."""
    if not request.is_json or read_only.get():
        return None
    request.max_content_length = FILE_BODY_BYTES_MAX
    if (request.content_length or 0) > FILE_BODY_BYTES_MAX:
        return error_response(413, "request-entity-too-large", too_large_message())
    if (request.content_length or 0) > COPY_BYTES:
        request.environ["wsgi.input"] = _PausingInput(request.environ["wsgi.input"])
    return None


def run_file_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("files", "Saving and opening .synod run files.")
    api.before_request(allow_large_file)

    @api.get("/runs/<run>/file", responses={200: {"content": {"application/json": {}}}})
    @Access(Permission.READ_RUN, Grant.READ, job=EXPORT)
    def save_run(path: RunPath, query: SavedQuery) -> Response:
        """Download a run's inputs, with digests to verify a replay, and its recording.

        `omitted_secrets` in the file lists the Secrets without values, and `omitted_recording` says why it has no
        recording. A run of another simulation version whose recording exceeds a limit is rejected with `run-not-saved`.
        """
        if (query.include_secrets or query.include_notes) and role_on(path.run) != "drive":
            return error_response(403, "watch-only", translate_code("refused", "watch-only"))
        response = Response(
            run_file_text(synod.runs, path.run, **query.model_dump()), mimetype="application/json"
        )
        response.headers["Content-Disposition"] = f'attachment; filename="{path.run}{EXTENSION}"'
        response.headers["Cache-Control"] = "no-store"
        return response

    @api.get("/runs/<run>/private", responses={200: PrivateContent})
    @Access(Permission.WATCH, Grant.READ, poll=InPoll.LIVE)
    def get_private_content(path: RunPath) -> Response:
        """List what `include_notes` and `include_secrets` add to a copy. Without the drive role, that is nothing."""
        runs, content = synod.runs, private.PrivateContent()
        run = runs.stored(path.run).run
        if role_on(run) == "drive":
            content = private.private_content(runs.archive, run, runs.reader.throttle.begin())
        response = json_response(content)
        response.headers["Cache-Control"] = "no-store"
        return response

    @api.get("/runs/<run>/replay", responses={200: ReplayReportModel})
    @Access(Permission.WATCH, Grant.READ)
    def get_replay_report(path: RunPath) -> Response:
        """Get what did not carry over when a run was opened from a file or branched from another simulation version."""
        return jsonify(report_fields(synod.replays.report(synod.runs.stored(path.run).run)))

    @api.post("/files", responses={201: OpenedRun})
    @Access(Permission.DRIVE, Grant.CREATE, job=IMPORT, new_runs=1)
    def open_saved(body: RunText) -> Response:
        """Open a saved run as a new run, paused where the file ends."""
        return make_response(jsonify(open_file(synod.runs, synod.replays, body.file)), 201)

    return api
