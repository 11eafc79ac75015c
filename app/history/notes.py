"""Store the notes of each run: one on the run itself, and one on each moment."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import batched

from sqlalchemy import delete, insert, select, update

from app.formats.note import RUN_NOTES_MAX, Note
from app.history.database import Database
from app.history.lineage import GONE
from app.history.models import Run, RunNote
from app.vocabulary.base import Refused

WHOLE_RUN_US = -1
BATCH_RUNS = 250


def _stored_us(note: Note) -> int:
    return WHOLE_RUN_US if note.at_us is None else note.at_us


class Notes:
    """The table `note`. Its methods raise OSError while the database is unavailable."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def of(self, run: str) -> list[Note]:
        """Return the note on a run, and then those on its moments in order of time."""
        return self.of_runs([run]).get(run, [])

    def of_runs(self, runs: Iterable[str]) -> dict[str, list[Note]]:
        """Return the notes of those runs that have any."""
        found: dict[str, list[Note]] = {}
        query = select(RunNote.run, RunNote.at_us, RunNote.text).order_by(RunNote.run, RunNote.at_us)
        for batch in batched(runs, BATCH_RUNS, strict=False):
            with self._database.reading() as connection:
                for run, at_us, text in connection.execute(query.where(RunNote.run.in_(batch))):
                    found.setdefault(run, []).append(Note(None if at_us == WHOLE_RUN_US else at_us, text))
        return found

    def add(self, run: str, notes: Sequence[Note]) -> None:
        """Give a new run the notes of its file."""
        if rows := [{"run": run, "at_us": _stored_us(note), "text": note.text} for note in notes]:
            with self._database.writing() as connection:
                connection.execute(insert(RunNote), rows)

    def put(self, run: str, note: Note, replaces: str) -> Refused | None:
        """Store a note if its moment still has the text `replaces`. "" is no note. Repeating a call changes nothing."""
        at_us = _stored_us(note)
        with self._database.writing() as connection:
            # This locks the run's row, which orders concurrent writers even before a note exists.
            lock = update(Run).where(Run.run == run, Run.state != GONE).values(name=Run.name)
            if not connection.execute(lock).rowcount:
                return Refused("run-unknown", {"run": run})
            rows = connection.execute(select(RunNote.at_us, RunNote.text).where(RunNote.run == run))
            texts = {row.at_us: row.text for row in rows}
            current = texts.get(at_us, "")
            if current not in (replaces, note.text):
                return Refused("note-changed", {"text": current})
            if note.text and not current and len(texts) >= RUN_NOTES_MAX:
                return Refused("notes-max", {"most": RUN_NOTES_MAX})
            connection.execute(delete(RunNote).where(RunNote.run == run, RunNote.at_us == at_us))
            if note.text:
                connection.execute(insert(RunNote), {"run": run, "at_us": at_us, "text": note.text})
        return None
