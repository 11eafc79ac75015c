"""The REST route by which the command line finds the server's database."""

from __future__ import annotations

from typing import Any

from pydantic import BaseModel

from app.history.files import file_of, fingerprint
from app.server.service import Synod
from app.web.access import role
from app.web.api import blueprint
from app.web.route_access import Access, Permission


class ServedDatabase(BaseModel):
    """fingerprint: a hash that only a process on the server's computer can match with a database.

    file: the path of a SQLite database for the drive role, and otherwise "".
    """

    fingerprint: str
    file: str


def database_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("database", "The server's database.")

    def flush() -> None:
        for live in synod.runs.registry.live.values():
            if live.has_whole_log:
                live.flush()

    @api.get("/database", responses={200: ServedDatabase})
    @Access(Permission.PUBLIC)
    def get_database() -> dict[str, str]:
        """Identify the database. For the drive role, the latest entries of the live runs are stored first."""
        url, file = synod.settings.database, None
        if role() == "drive":
            synod.runs.call_in_loop(flush)
            file = file_of(url)
        return {"fingerprint": fingerprint(url), "file": str(file.absolute()) if file else ""}

    return api
