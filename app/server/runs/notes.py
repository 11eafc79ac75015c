"""Check and store a change to a run's notes."""

from __future__ import annotations

from app.formats.note import NOTE_CHARS_MAX, Note
from app.history.notes import Notes
from app.runs.capacity import is_recording
from app.runs.info import is_talk
from app.server.common.errors import RefusedError
from app.server.common.permissions import writes
from app.server.control import RunControl


@writes
def save_note(runs: RunControl, run: str, note: Note, replaces: str) -> None:
    """Add or change a note, or delete it if its text is "". Raises RefusedError or SandboxQuotaError."""
    stored = runs.stored(run)
    if is_recording(stored.origin) or is_talk(stored.origin):
        raise RefusedError("note-on-recording", 409)
    if len(note.text) > NOTE_CHARS_MAX:
        raise RefusedError("note-too-long", 422, length=len(note.text), most=NOTE_CHARS_MAX)
    if note.text and not replaces:
        if note.at_us is not None and note.at_us > runs.meta(run)["now_us"]:
            raise RefusedError("note-in-future", 422)
        runs.registry.require_quota_to_keep(stored)
    if refused := Notes(runs.database).put(run, note, replaces):
        raise RefusedError(refused.code, 404 if refused.code == "run-unknown" else 409, **refused.fields)
