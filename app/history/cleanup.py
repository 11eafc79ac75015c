"""Remove the rows of deleted and trimmed runs in small transactions, and return their space.

Deleting and trimming change the run's own row first, which hides the data. What is left to remove follows from the
table `run` alone, so the work continues after a crash.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable, Iterator
from typing import Any

from sqlalchemy import Connection, bindparam, delete, func, literal, select, update

from app.history import models
from app.history.database import BATCH_BYTES, Database, DatabaseUnavailableError, query_timeout
from app.history.lineage import IS_DELETED, SHARED_ROWS, size_of, unused_ranges
from app.history.models import Chunk, Command, Episode, Keyframe, Landmark, Run, Snapshot, Verdict
from app.i18n import translate

BATCH_BYTES_MIN = 16_000
DISK_BYTES_PER_BYTE = 8
"""The free space that a batch needs, with a margin: SQLite logs the pages that it erases, moves and indexes."""
ROW_BYTES_MIN = 3_000
"""A row counts as at least this much of a batch, which bounds the number of rows."""
_COUNTED = (Chunk, Keyframe, Snapshot, Episode, *SHARED_ROWS)
"""The tables that make up `Run.bytes`."""


class Cleanup:
    """The queue of runs that may hold unused rows. Its methods raise DatabaseUnavailableError, and can be repeated.

    start: called when there is work. By default it does the work; a server calls `step` in the background instead.
    lock: held during each batch.
    """

    def __init__(self, database: Database) -> None:
        self._database = database
        self._pending: list[str] = []
        self._batch_bytes = BATCH_BYTES
        self.lock = threading.RLock()
        self.start: Callable[[], None] = self._finish

    def add(self, run: str) -> None:
        """Queue a run and its ancestors, ahead of the others."""
        self._pending.append(run)

    def resume(self) -> None:
        """Continue what an earlier server may have left."""
        if not self._database.can_shrink():
            logging.getLogger(__name__).warning("%s", translate("error-database-no-vacuum"))
        with self._database.reading() as connection:
            self._pending += connection.scalars(select(Run.run).where(IS_DELETED | (Run.first_seq > 0)))
        if self._pending or self._database.free_pages():
            self.start()

    def _finish(self) -> None:
        while self.step():
            self._database.checkpoint()

    def step(self) -> bool:
        """Shrink the file and remove a batch. Return False if there was nothing to do."""
        with self.lock:
            try:
                self._database.check_ownership()
                room = self._database.disk_free_bytes() / DISK_BYTES_PER_BYTE
                self._batch_bytes = int(max(BATCH_BYTES_MIN, min(self._batch_bytes, room)))
                # Returning space comes first, because the next batch may need it.
                worked = self._database.shrink(2 * self._batch_bytes)
                if not (worked and self._database.free_pages()):
                    worked |= self.remove_batch() is not None
            except DatabaseUnavailableError:
                self._batch_bytes = max(BATCH_BYTES_MIN, self._batch_bytes // 4)  # The disk may be full.
                raise
            self._batch_bytes = min(BATCH_BYTES, self._batch_bytes * 9 // 8)
            return worked

    def remove_batch(self) -> int | None:
        """Remove a batch of rows, and return the bytes freed, or None if the queue is empty."""
        with self.lock:
            if not self._pending:
                return None
            index = len(self._pending) - 1  # `add` may append meanwhile.
            with query_timeout(), self._database.relaxed.begin() as connection:
                freed, following = _remove_batch(connection, self._pending[index], self._batch_bytes)
            self._pending[index : index + 1] = [following] if following else []
            return freed

    def holds(self, run: str) -> bool:
        """Return whether a deleted run still has this ID."""
        with self._database.reading() as connection:
            return connection.scalar(select(Run.run).where(Run.run == run, IS_DELETED)) is not None

    def release(self, run: str) -> bool:
        """Remove a batch if a deleted run has this ID. Return False once it is free, or only branches keep it."""
        if not self.holds(run):
            return False
        with self.lock:
            if run in self._pending:
                self._pending.remove(run)
                self.add(run)
            return self.remove_batch() is not None


def _remove_batch(connection: Connection, run: str, budget: int) -> tuple[int, str | None]:
    """Remove about `budget` bytes of a run. Return the bytes freed, and the run to continue with."""
    this = Run.run == run
    # Lock the run's row, as updates of summaries do.
    if not connection.execute(update(Run).where(this).values(bytes=Run.bytes)).rowcount:
        return 0, None
    parent, size, is_deleted = connection.execute(select(Run.parent, Run.bytes, IS_DELETED).where(this)).one()
    shared_seq = connection.scalar(select(func.max(Run.forked_at_seq)).where(Run.parent == run))
    freed = 0
    for table, condition in _unused_rows(connection, run, is_deleted, shared_seq):
        removed, budget = _remove_rows(connection, table, condition, budget)
        freed += removed if table in _COUNTED else 0
        if budget <= 0:
            break
    if budget > 0 and is_deleted and shared_seq is None:
        connection.execute(delete(Run).where(this))
        return size, parent
    connection.execute(update(Run).where(this).values(bytes=Run.bytes - freed))
    return freed, parent if budget > 0 else run


def _unused_rows(
    connection: Connection, run: str, is_deleted: bool, shared_seq: int | None
) -> Iterator[tuple[Any, Any]]:
    """Yield `(table, condition)`. What SQL views show comes first, and the largest rows last, when there is space.

    shared_seq: the last entry that a branch shares.
    """
    if is_deleted:
        yield from ((table, table.run == run) for table in (models.SummaryLine, models.SeriesMinute, Episode))
    ranges = unused_ranges(connection, run)
    for unused in ranges:
        yield Chunk, unused.chunks()
        yield from ((table, unused.condition(table)) for table in (Landmark, *SHARED_ROWS))
        yield Keyframe, unused.keyframes()
    if is_deleted:
        yield Verdict, (Verdict.run == run) & (Verdict.seq > (-1 if shared_seq is None else shared_seq))
        yield from ((table, table.run == run) for table in (models.ClockAnchor, Command, Snapshot))
        return
    for unused in ranges:
        # The last snapshot before a range in use stays, so that a branch from that range starts quickly.
        last = connection.scalar(select(func.max(Snapshot.seq)).where(unused.condition(Snapshot))) or 0
        yield Snapshot, unused.condition(Snapshot) & (Snapshot.seq < last)


def _remove_rows(connection: Connection, table: Any, condition: Any, budget: int) -> tuple[int, int]:
    """Delete matching rows until the budget is spent. Return their size, and the rest of the budget."""
    size = size_of(table) if table in _COUNTED else literal(0)
    if table is Command:
        size = func.length(Command.command) + func.length(Command.secrets)
    key = list(table.__table__.primary_key)
    # SQLite tends to store later rows nearer the end of the file, which shrinks without moving pages.
    query = select(size, *key).where(condition).order_by(*(column.desc() for column in key))
    names, keys, removed = [f"old_{column.name}" for column in key], [], 0
    with connection.execute(query.limit(budget // ROW_BYTES_MIN + 1)) as rows:
        for length, *values in rows:
            keys.append(dict(zip(names, values, strict=True)))
            removed += length
            if (budget := budget - max(length, ROW_BYTES_MIN)) <= 0:
                break
    if keys:
        same_key = (column == bindparam(name) for column, name in zip(key, names, strict=True))
        connection.execute(delete(table).where(*same_key), keys)
    return removed, budget
