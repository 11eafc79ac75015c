"""Runs as small files that any Synod opens."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, make_response
from pydantic import Field

from app.history.run_file import ENDING, UNTIL_US_MAX
from app.server.run_file import open_file, saved
from app.server.service import Synod
from app.web.access import driver_only, run_readers
from app.web.api import blueprint
from app.web.api.models import Query, RunMeta, RunPath, Strict
from app.words.phrases import retold


class RunText(Strict):
    """file: the text of a `.synod` file."""

    file: str = Field(max_length=8_000_000)


class SavedQuery(Query):
    """cursor_us: the moment that the file shows first."""

    cursor_us: int | None = Field(None, ge=0, le=UNTIL_US_MAX)


class OpenedRun(RunMeta):
    """identical: whether it went here as where it was saved; sentence: the same in words.

    cursor_us: where whoever saved it looked, if the file says so.
    """

    identical: bool
    sentence: str
    cursor_us: int | None


def run_file_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("files", "Runs as small files that any Synod opens.")

    @api.get("/runs/<run>/file", responses={200: {"content": {"application/json": {}}}})
    @run_readers
    def save_run(path: RunPath, query: SavedQuery) -> Response:
        """All that determines a run, and digests that prove it."""
        answer = Response(saved(synod, path.run, query.cursor_us), mimetype="application/json")
        answer.headers["Content-Disposition"] = f'attachment; filename="{path.run}{ENDING}"'
        return answer

    @api.post("/files", responses={201: OpenedRun})
    @driver_only
    def open_saved(body: RunText) -> Response:
        """Execute a saved run here: a new run, paused where the file ends."""
        opened = open_file(synod, body.file)
        return make_response(jsonify({**opened, "sentence": retold(opened["sentence"])}), 201)

    return api
