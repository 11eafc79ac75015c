"""Saved runs that are executed here while somebody watches how far they are."""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from flask import Response, jsonify, make_response, request
from pydantic import Field

from app.server.openings import DATABASE_BYTES_MAX, Opening, Openings
from app.server.service import Synod
from app.web.access import driver_only, watchers
from app.web.api import blueprint
from app.web.api.models import Strict
from app.web.api.run_file import RunText
from app.web.api.structs import fields_of
from app.words.phrases import retold


class OpeningPath(Strict):
    """An opening."""

    opening: str = Field(max_length=64)


class OpeningAnswer(fields_of(Opening, "state")):  # type: ignore[misc]
    """How far a file is: `opened` of its `runs` are there. run: the last of them, "" before; the rest is said of that one.

    sentence: whether it went the same; where the opening failed, why.
    left_out: of a database, the runs that could not be executed here, by their ids, and why.
    """

    state: Literal["running", "done", "stopped", "failed"]


def openings_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("openings", "Saved runs, and how far their execution is.")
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
    left_out = {run: retold(why) for run, why in opening.left_out.items()}
    return {**msgspec.to_builtins(opening), "sentence": retold(opening.sentence), "left_out": left_out}
