"""Store the minutes of a run's series twice: by the second with its entries, and as one point with its summary."""

from __future__ import annotations

from typing import Any

from sqlalchemy import Connection, Select, insert, literal, select

from app.history.lineage import delete_rows, first_seq_of, insert_into, insert_rows, segments
from app.history.models import SeriesMinute, SeriesSeconds
from app.world.report.model import VERSION
from app.world.report.series.points import Minute, encode_points


def store_minutes(connection: Connection, run: str, minutes: list[Minute]) -> int:
    """Add the minutes that have ended. Return the bytes that count towards the limit."""
    if not minutes:
        return 0
    totals = [(minute.seq, minute.total) for minute in minutes]
    rows = [
        {
            "run": run,
            "from_us": total.from_us,
            "to_us": total.to_us,
            "seq": seq,
            "data": encode_points([total]),
        }
        for seq, total in totals
    ]
    connection.execute(insert_into(SeriesMinute), rows)
    written, from_seq = 0, first_seq_of(connection, run)
    for part in segments(connection, run):
        if held := [minute for minute in minutes if from_seq <= minute.seq <= part.last_seq]:
            written += _store_seconds(connection, part.run, held)
        from_seq = max(from_seq, part.last_seq + 1)
    return written


def _store_seconds(connection: Connection, holder: str, minutes: list[Minute]) -> int:
    """Write under the run that holds the entries. Another branch, or another version, may have read them before."""
    table = SeriesSeconds
    in_range = (table.run == holder) & table.seq.between(minutes[0].seq, minutes[-1].seq)
    delete_rows(connection, holder, table, in_range & (table.version != VERSION))
    known = {tuple(row) for row in connection.execute(select(table.seq, table.from_us).where(in_range))}
    rows = [
        {
            "seq": one.seq,
            "from_us": one.points[0].from_us,
            "version": VERSION,
            "data": encode_points(one.points),
        }
        for one in minutes
        if (one.seq, one.points[0].from_us) not in known
    ]
    return insert_rows(connection, holder, table, rows)


def copy_minutes(connection: Connection, run: str, source: str, last_seq: int) -> None:
    """Give a branch the minutes that had ended at an entry which it shares with another run."""
    columns = SeriesMinute.__table__.columns
    copies = select(*(literal(run) if column.name == "run" else column for column in columns))
    copies = copies.where(SeriesMinute.run == source, SeriesMinute.seq <= last_seq)
    connection.execute(insert(SeriesMinute).from_select(columns.keys(), copies))


def first_minute_us(connection: Connection, run: str) -> int | None:
    """Return when a run's earliest stored minute begins."""
    query = select(SeriesMinute.from_us).where(SeriesMinute.run == run).order_by(SeriesMinute.from_us)
    return connection.scalar(query.limit(1))


def stored_minutes(connection: Connection, run: str, last_seq: int, from_us: int, to_us: int) -> list[bytes]:
    """Return each minute that overlaps a range as one encoded point."""
    return list(connection.scalars(_minutes(run, last_seq, from_us, to_us, SeriesMinute.data)))


def stored_seconds(
    connection: Connection, run: str, last_seq: int, from_us: int, to_us: int
) -> list[bytes] | None:
    """Return the encoded points of each minute that overlaps a range, or None if retention has removed any."""
    query = _minutes(run, last_seq, from_us, to_us, SeriesMinute.seq, SeriesMinute.from_us)
    if not (keys := [(seq, start_us) for seq, start_us in connection.execute(query)]):
        return []
    table, found = SeriesSeconds, dict[tuple[int, int], bytes]()
    in_range = table.seq.between(keys[0][0], keys[-1][0]) & (table.version == VERSION)
    for part in segments(connection, run):
        rows = select(table.seq, table.from_us, table.data).where(part.condition(table, table.seq), in_range)
        found |= {(seq, start_us): data for seq, start_us, data in connection.execute(rows)}
    return [found[key] for key in keys] if all(key in found for key in keys) else None


def _minutes(run: str, last_seq: int, from_us: int, to_us: int, *columns: Any) -> Select[*tuple[Any, ...]]:
    table = SeriesMinute
    query = select(*columns).where(table.run == run, table.seq <= last_seq)
    return query.where(table.to_us > from_us, table.from_us < to_us).order_by(table.from_us)
