"""Keep earlier states of a run's summary, so that a branch need not read the entries that it shares with that run.

A summary has usually read past the fork of a branch. A checkpoint therefore holds the reporter's state after an
earlier entry, and the old values of the rows that have changed since. Complete operations and pods need no
checkpoint, because branches share them with their entries.
"""

from __future__ import annotations

from typing import Any, NamedTuple

import msgspec
from msgspec import Struct
from sqlalchemy import Connection, delete, func, insert, literal, select, update

from app.formats import zstd
from app.formats.chunks import KEYFRAME_ENTRIES, LEVEL
from app.history.lineage import LOG_ROWS, segments
from app.history.models import OPEN_SEQ, CountedRow, Episode, Run, Summary, SummaryLine
from app.world.report.model import VERSION

SPACING_ENTRIES = KEYFRAME_ENTRIES
"""The minimum distance between checkpoints. Older ones are about as far apart as they are from the end of the log."""
BYTES_MAX = 4_000_000
"""The limit for a run's checkpoints, before compression. The oldest are dropped first."""
SOURCES_MAX = 3
"""The number of related runs whose checkpoints are compared."""
TABLES: tuple[Any, ...] = (SummaryLine, Episode, *LOG_ROWS)
"""The tables with rows that belong to one summary. Lists in this module have one item for each, in this order."""


class Checkpoint(Struct):
    """A summary after the entry `seq`. state, partial: as in `models.Summary`.

    last_keys: rows with a greater key were added later.
    old_rows: by key, the rows that changed before the next checkpoint. None means that the row did not exist.
    """

    seq: int
    at_us: int
    state: str
    partial: bool
    last_keys: list[int]
    old_rows: list[dict[int, dict[str, Any] | None]]

    def is_usable(self, first_seq: int, start_seq: int, shared_seq: int) -> bool:
        """Return whether a run can continue from here. One that has its whole log need not accept a partial report."""
        return first_seq <= self.seq <= shared_seq and not (self.partial and first_seq == start_seq)

    def absorb(self, following: Checkpoint) -> None:
        """Take over the old rows of the next checkpoint, which is being dropped."""
        for own, later, last_key in zip(self.old_rows, following.old_rows, self.last_keys, strict=True):
            own.update({key: row for key, row in later.items() if key <= last_key} | own)


class Source(NamedTuple):
    """A run's checkpoint, with the old values of all rows that have changed since."""

    run: str
    checkpoint: Checkpoint


class _Totals(Struct):
    """The part of `Summary.totals` that holds the checkpoints. Other versions of the report ignore it."""

    checkpoints: bytes = b""


def decode_checkpoints(totals: str) -> list[Checkpoint]:
    """Return the checkpoints in the `totals` of a summary of the current version, oldest first."""
    data = msgspec.json.decode(totals, type=_Totals).checkpoints
    return msgspec.msgpack.decode(zstd.decompress(data), type=list[Checkpoint]) if data else []


def encode_checkpoints(checkpoints: list[Checkpoint]) -> bytes:
    """Compress the newest checkpoints that fit the limit."""
    for start in range(len(checkpoints)):
        if len(data := msgspec.msgpack.encode(checkpoints[start:])) <= BYTES_MAX:
            return zstd.compress(data, LEVEL)
    return b""


def add_checkpoint(checkpoints: list[Checkpoint], new: Checkpoint) -> None:
    """Append a checkpoint unless the last one is too recent, and thin out the older ones."""
    if new.seq - (checkpoints[-1].seq if checkpoints else 0) < SPACING_ENTRIES:
        return
    checkpoints.append(new)
    for index in reversed(range(1, len(checkpoints) - 1)):
        before, after = checkpoints[index - 1], checkpoints[index + 1]
        if after.seq - before.seq <= new.seq - after.seq:
            before.absorb(checkpoints.pop(index))


def keep_old_rows(connection: Connection, run: str, last: Checkpoint, changed: list[dict[int, Any]]) -> None:
    """Add to a run's last checkpoint the stored rows with the keys in `changed`, which are about to be replaced."""
    for table, old_rows, last_key, keys in zip(TABLES, last.old_rows, last.last_keys, changed, strict=True):
        if unknown := [key for key in keys if key <= last_key and key not in old_rows]:
            query = select(table).where(_rows_of(table, run), _key(table).in_(unknown))
            rows = [
                {str(name): value for name, value in row.items()}
                for row in connection.execute(query).mappings()
            ]
            old_rows.update(dict.fromkeys(unknown) | {row[_key(table).name]: row for row in rows})


def find_source(connection: Connection, run: str) -> Source | None:
    """Return the latest checkpoint of a related run that lies within the entries that both runs share."""
    first_seq, start_seq = connection.execute(
        select(Run.first_seq, Run.start_seq).where(Run.run == run)
    ).one()
    found: list[Source] = []
    for other, shared_seq in _related_runs(connection, run, first_seq, start_seq)[:SOURCES_MAX]:
        # The lock keeps the other run from being deleted until its rows have been copied.
        # SQLite ignores it, but there the caller's earlier write has locked the whole database.
        query = select(Summary.totals).where(Summary.run == other).with_for_update(read=True)
        checkpoints = decode_checkpoints(connection.scalar(query) or "{}")
        while len(checkpoints) > 1 and checkpoints[-1].seq > shared_seq:
            checkpoints[-2].absorb(checkpoints[-1])
            checkpoints.pop()
        found += [
            Source(other, one) for one in checkpoints[-1:] if one.is_usable(first_seq, start_seq, shared_seq)
        ]
    return max(found, key=lambda source: source.checkpoint.seq, default=None)


def _related_runs(connection: Connection, run: str, first_seq: int, start_seq: int) -> list[tuple[str, int]]:
    """Return the ancestors and their branches with the last shared entry that each has read, the most promising first.

    A talk's report begins at its own start. A run that was trimmed further may have skipped operations and pods.
    """
    query = select(Run.run, Run.forked_at_seq, Summary.last_seq).join(Summary)
    query = query.where(Summary.version == VERSION, Run.start_seq == start_seq, Run.first_seq <= first_seq)
    related = []
    for part in segments(connection, run)[:-1]:
        for row in connection.execute(query.where((Run.run == part.run) | (Run.parent == part.run))):
            shared_seq = part.last_seq if row.run == part.run else min(part.last_seq, row.forked_at_seq)
            related.append((-min(shared_seq, row.last_seq), row.last_seq, row.run))
    return [(other, -negated_seq) for negated_seq, _, other in sorted(related)]


def copy_rows(connection: Connection, run: str, source: Source) -> int:
    """Replace a run's rows with those of a source at its checkpoint. Update the run's size, and return its growth."""
    before, checkpoint = _counted_bytes(connection, run), source.checkpoint
    for table, old_rows, last_key in zip(TABLES, checkpoint.old_rows, checkpoint.last_keys, strict=True):
        columns = table.__table__.columns
        copies = select(*(literal(run) if column.name == "run" else column for column in columns))
        copies = copies.where(_rows_of(table, source.run), _key(table) <= last_key)
        connection.execute(delete(table).where(_rows_of(table, run)))
        connection.execute(
            insert(table).from_select(columns.keys(), copies.where(_key(table).not_in(old_rows)))
        )
        if rows := [row | {"run": run} for row in old_rows.values() if row]:
            connection.execute(insert(table), rows)
    added = _counted_bytes(connection, run) - before
    connection.execute(update(Run).where(Run.run == run).values(bytes=Run.bytes + added))
    return added


def _counted_bytes(connection: Connection, run: str) -> int:
    counted = [table for table in TABLES if issubclass(table, CountedRow)]
    return sum(
        int(connection.scalar(select(func.sum(table.size)).where(_rows_of(table, run))) or 0)
        for table in counted
    )


def _key(table: Any) -> Any:
    return table.begun_seq if table in LOG_ROWS else table.number


def _rows_of(table: Any, run: str) -> Any:
    """Return the condition for the rows that belong to a run's summary alone."""
    return (table.run == run) & (table.seq == OPEN_SEQ) if table in LOG_ROWS else table.run == run
