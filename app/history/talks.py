"""Store the talk of each run that is a demo."""

from __future__ import annotations

from typing import NamedTuple

import msgspec
from sqlalchemy import insert, select, update

from app.formats.talk import Talk
from app.history.database import Database
from app.history.lineage import GONE
from app.history.models import Run, RunTalk

LISTED_MAX = 200


class StoredTalk(NamedTuple):
    """revision: counts the changes, including deletions, from 0."""

    revision: int = 0
    talk: Talk | None = None


class Talks:
    """The table `talk`. Its methods raise OSError while the database is unavailable."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def get(self, run: str) -> StoredTalk:
        """Return a run's talk, with its notes."""
        with self._database.reading() as connection:
            row = connection.execute(select(RunTalk).where(RunTalk.run == run)).one_or_none()
        if row is None:
            return StoredTalk()
        return StoredTalk(row.revision, msgspec.json.decode(row.data, type=Talk) if row.data else None)

    def shared(self, run: str, include_notes: bool) -> Talk | None:
        """Return a run's talk for a file that leaves the server."""
        talk = self.get(run).talk
        return talk if talk is None or include_notes else talk.without_notes()

    def of_owner(self, owner: str) -> list[tuple[str, str, Talk]]:
        """Return `(run, origin, talk)` for the newest runs of a student, or of no student."""
        query = select(Run.run, Run.origin, RunTalk.data).join(RunTalk, RunTalk.run == Run.run)
        query = query.where(Run.owner == owner, Run.state != GONE, RunTalk.data != "")
        with self._database.reading() as connection:
            rows = connection.execute(query.order_by(Run.created_at.desc()).limit(LISTED_MAX)).all()
        return [(run, origin, msgspec.json.decode(data, type=Talk)) for run, origin, data in rows]

    def put(self, run: str, talk: Talk | None, revision: int | None = None) -> int | None:
        """Replace or delete a talk, and return its new revision. Repeating a call changes nothing.

        Returns None if the run does not exist, or `revision` is given and is not the current one.
        """
        data = "" if talk is None else msgspec.json.encode(talk).decode()
        with self._database.writing() as connection:
            # This locks the run's row, which orders concurrent writers even before a talk exists.
            lock = update(Run).where(Run.run == run, Run.state != GONE).values(name=Run.name)
            if not connection.execute(lock).rowcount:
                return None
            row = connection.execute(select(RunTalk).where(RunTalk.run == run)).one_or_none()
            current: int = row.revision if row else 0
            if data == (row.data if row else ""):
                return current
            if revision not in (None, current):
                return None
            statement = update(RunTalk).where(RunTalk.run == run) if row else insert(RunTalk)
            connection.execute(statement.values(run=run, revision=current + 1, data=data))
            return current + 1
