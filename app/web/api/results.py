"""The results of commands."""

from __future__ import annotations

from typing import Any, Literal

from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.server.queries.results import command_result
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import RUN_ID, Seq
from app.web.route_access import Access, Grant, InPoll, Permission


class CommandPath(BaseModel):
    run: str = Field(pattern=RUN_ID, description="the run's ID")
    seq: Seq = Field(description="the log entry of the command")


class CommandStatus(BaseModel):
    """The current result of a command.

    status: as when it was accepted, or failed, or unknown (the response was lost). reason, message: why it failed.
    paused: the run is paused, so a pending command makes no progress.
    """

    run: str
    seq: int
    command: str
    status: Literal["ok", "failed", "pending", "unknown", "submitted"]
    reason: str
    message: str
    paused: bool
    sentence: str


def results_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("results", "The results of commands.")

    @api.get("/runs/<run>/commands/<seq>", responses={200: CommandStatus})
    @Access(Permission.WATCH, Grant.READ, poll=InPoll.LIVE)
    def get_command_result(path: CommandPath) -> Response:
        """Get the result of a command. Poll while it is `pending`."""
        return jsonify(command_result(synod.runs, path.run, path.seq))

    return api
