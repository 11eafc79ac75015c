"""The REST route that tells when commands were sent, and by whom."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from flask import Response
from pydantic import BaseModel

from app.history import senders
from app.server.service import Synod
from app.web.access import role
from app.web.api import blueprint
from app.web.api.history import json_response
from app.web.api.models import Query, RunPath, Seq
from app.web.api.structs import model_of
from app.web.route_access import Access, Grant, InPoll, Permission

if TYPE_CHECKING:
    SentCommand = BaseModel
else:
    SentCommand = model_of(senders.SentCommand, "")


class SendersQuery(Query):
    """An inclusive range of virtual time."""

    from_us: Seq = 0
    to_us: Seq | None = None


class SentCommands(BaseModel):
    """The first 1,000. Commands whose sending was not recorded, such as those of a file or a script, are not listed."""

    commands: list[SentCommand]


def senders_api(synod: Synod) -> Any:
    """Create the blueprint for the senders of commands."""
    api = blueprint("senders", "When commands were sent, and by whom.")

    @api.get("/runs/<run>/senders", responses={200: SentCommands})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE)
    def list_senders(path: RunPath, query: SendersQuery) -> Response:
        """List the time of day and the sender of a run's commands. Only the drive role gets the names of students."""
        run, with_names = synod.runs.stored(path.run).run, role() == "drive"
        found = senders.sent_commands(synod.runs.database, run, query.from_us, query.to_us, with_names)
        return json_response({"commands": found})

    return api
