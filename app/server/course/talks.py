"""Edit and list the demos that users make from their runs."""

from __future__ import annotations

from typing import Any

from app.formats.talk import parse_talk
from app.history.talks import StoredTalk, Talks
from app.runs.capacity import is_recording
from app.server.common.errors import RefusedError
from app.server.common.permissions import writes
from app.server.control import RunControl


@writes
def save_talk(runs: RunControl, run: str, plain: Any, revision: int) -> StoredTalk:
    """Store a talk together with the entries that it describes. None deletes it. Raises RefusedError."""
    if is_recording(runs.stored(run).origin):
        raise RefusedError("talk-on-recording", 409)
    try:
        talk = None if plain is None else parse_talk(plain, runs.meta(run)["now_us"])
    except ValueError as error:
        raise RefusedError("talk-invalid", 422, problem=str(error)) from None
    if run in runs.registry.live:
        runs.flush_run(run)
    saved = Talks(runs.database).put(run, talk, revision)
    if saved is None:
        raise RefusedError("talk-changed", 409)
    return StoredTalk(saved, talk)


def own_talks(runs: RunControl, student: str) -> list[dict[str, Any]]:
    """Describe the demos of a student, or those of no student. Recordings of demo files are left out."""
    return [
        {"run": run, "title": talk.title, "length": len(talk.steps)}
        for run, origin, talk in Talks(runs.database).of_owner(student)
        if not is_recording(origin)
    ]
