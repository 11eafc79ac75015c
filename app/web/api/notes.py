"""The REST routes for the notes on a run and its moments."""

from __future__ import annotations

from typing import Any

from flask import Response
from pydantic import BaseModel

from app.formats.note import Note
from app.history.notes import Notes
from app.server.runs.notes import save_note
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.history import json_response
from app.web.api.models import RunNote, RunPath, Seq, Strict
from app.web.route_access import Access, Grant, Permission


class NoteChange(Strict):
    """at_us: the moment, or null for the whole run. text: at most 300 characters; "" deletes the note.

    replaces: the text that the caller last read there, or "" for a new note.
    """

    at_us: Seq | None = None
    text: str
    replaces: str = ""


class NoteList(BaseModel):
    """The note on the run, and then those on its moments in order of time."""

    notes: list[RunNote]


def notes_api(synod: Synod) -> Any:
    """Create the blueprint for notes."""
    api = blueprint("notes", "Notes on a run and its moments.")

    def listed(run: str) -> Response:
        response = json_response({"notes": Notes(synod.runs.database).of(run)})
        response.headers["Cache-Control"] = "no-store"
        return response

    @api.get("/runs/<run>/notes", responses={200: NoteList})
    @Access(Permission.DRIVE, Grant.OWN)
    def list_notes(path: RunPath) -> Response:
        """List a run's notes. A student may read only those of their own runs."""
        return listed(synod.runs.stored(path.run).run)

    @api.put("/runs/<run>/notes", responses={200: NoteList})
    @Access(Permission.DRIVE, Grant.OWN)
    def put_note(path: RunPath, body: NoteChange) -> Response:
        """Add, change or delete one note. `note-changed` has the current `text`, if that is not `replaces`."""
        save_note(synod.runs, path.run, Note(body.at_us, body.text.strip()), body.replaces)
        return listed(path.run)

    return api
