"""Copy a part of one run's log into another run, which then needs nothing of the first.

Nothing is simulated, so this works for every simulation version. A chunk that is cut short has the digest "": a digest
can only be computed from the start of the log.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from sqlalchemy import Connection, delete, func, insert, select, update

from app.formats.chunks import pack, pack_view, unpack
from app.history.batching import QueryBudget
from app.history.database import Database, query_timeout
from app.history.lineage import segments
from app.history.models import Chunk, Command, Keyframe, Landmark, Run, Verdict
from app.history.reader import Reader
from app.history.recorder import write_verdicts


def excerpt_bytes(database: Database, source: str, first_seq: int, last_seq: int) -> int:
    """Return about how much space a copy of these entries takes."""
    with database.reading() as connection:
        queries = [
            select(func.sum(func.length(table.data))).where(
                part.condition(table, seq), seq.between(first_seq, last_seq)
            )
            for table, seq in ((Chunk, Chunk.first_seq), (Keyframe, Keyframe.seq))
            for part in segments(connection, source)
        ]
        return sum(connection.scalar(query) or 0 for query in queries)


def add_keyframe(reader: Reader, run: str, at_us: int) -> None:
    """Store the state after the entries up to a time, so that an excerpt can begin exactly there."""
    cursor = reader.cursor(run, at_us=at_us, budget=reader.throttle.begin())
    if cursor.seq > reader.keyframe(run, at_us=at_us).seq and cursor.at_us <= at_us:
        data = pack_view(cursor.state)
        row = {"run": run, "seq": cursor.seq, "at_us": cursor.at_us, "digest": "", "data": data}
        with reader.database.writing() as connection:
            connection.execute(insert(Keyframe), row)
            connection.execute(update(Run).where(Run.run == run).values(bytes=Run.bytes + len(data)))


def copy_commands(
    database: Database, run: str, batches: list[list[dict[str, Any]]], after_seq: int, budget: QueryBudget
) -> None:
    """Store the commands that follow an entry, in place of any that an interrupted copy has left."""
    with database.writing() as connection:
        connection.execute(delete(Command).where(Command.run == run, Command.seq > after_seq))
    for rows in batches:
        if later := [row | {"id": f"script-{row['n']}"} for row in rows if row["seq"] > after_seq]:
            with database.writing() as connection:
                connection.execute(insert(Command), later)
        budget.checkpoint()


def copy_entries(database: Database, source: str, run: str, first_seq: int, last_seq: int) -> Iterator[None]:
    """Append entries to a run, which is readable after each transaction. Raises LookupError if they are gone."""
    while first_seq <= last_seq:
        with query_timeout(), database.relaxed.begin() as connection:
            # The lock keeps the source from being trimmed or deleted during the transaction.
            is_kept = (Run.run == source) & (Run.opened_at != "") & (Run.first_seq <= first_seq)
            if not connection.execute(update(Run).where(is_kept).values(bytes=Run.bytes)).rowcount:
                raise LookupError(source)
            first_seq = _copy_chunk(connection, source, run, first_seq, last_seq) + 1
        yield


def _copy_chunk(connection: Connection, source: str, run: str, first_seq: int, last_seq: int) -> int:
    """Copy from `first_seq` to the end of its chunk, or to `last_seq`. Return the last entry that was copied."""
    parts = segments(connection, source)
    holder = next(part.run for part in parts if first_seq <= part.last_seq)
    query = select(Chunk).where(Chunk.run == holder, Chunk.first_seq <= first_seq)
    chunk = connection.execute(query.order_by(Chunk.first_seq.desc()).limit(1)).first()
    head_seq = connection.scalar(select(Run.head_seq).where(Run.run == run))
    if chunk is None or head_seq is None or chunk.last_seq < first_seq:
        raise LookupError(source)
    last_seq = min(last_seq, chunk.last_seq)
    row = chunk._asdict() | {"run": run, "first_seq": first_seq, "last_seq": last_seq}
    if (first_seq, last_seq) != (chunk.first_seq, chunk.last_seq):
        wires = unpack(chunk.data)[first_seq - chunk.first_seq : last_seq + 1 - chunk.first_seq]
        row["first_us"], row["last_us"], row["data"] = pack(wires)
        row["digest"] = chunk.digest if last_seq == chunk.last_seq else ""

    def rows(table: Any, from_seq: int = first_seq) -> list[dict[str, Any]]:
        in_range = select(table).where(table.seq.between(from_seq, last_seq))
        found = (connection.execute(in_range.where(part.condition(table, table.seq))) for part in parts)
        return [one._asdict() | {"run": run} for some in found for one in some]

    keyframes = rows(Keyframe)
    for table, copied in ((Chunk, [row]), (Keyframe, keyframes), (Landmark, rows(Landmark))):
        if copied:
            connection.execute(insert(table), copied)
    if verdicts := rows(Verdict, head_seq + 1):  # A violation before the excerpt still counts.
        write_verdicts(connection, run, verdicts)
    size = Run.bytes + sum(len(one["data"]) for one in (row, *keyframes))
    head = {"head_seq": last_seq, "head_us": row["last_us"], "digest": row["digest"], "bytes": size}
    connection.execute(update(Run).where(Run.run == run).values(**head))
    return last_seq
