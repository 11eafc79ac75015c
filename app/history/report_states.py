"""Store a reporter's state at regular distances, so that the report of a time range starts shortly before it.

The checkpoints of a summary are closer to the end of the log, but far apart before it. A range takes the later of the two.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from sqlalchemy import Connection, select

from app.formats import zstd
from app.formats.chunks import KEYFRAME_ENTRIES, LEVEL
from app.history.lineage import Segment, delete_rows, first_seq_of, insert_rows, segments
from app.history.models import ReportState, Run, Summary
from app.history.report_checkpoints import decode_checkpoints
from app.world.report.model import VERSION
from app.world.report.reporter import Reporter

SPACING_ENTRIES = 3 * KEYFRAME_ENTRIES
STATE_BYTES = 12_000
"""A state of this size adds about 3% to its entries. Larger ones are further apart, so that they add no more."""


class Start(NamedTuple):
    """A reporter as JSON, after the entry `seq`."""

    seq: int
    at_us: int
    state: str


def due_states(reporter: Reporter, previous_seq: int, seq: int, at_us: int) -> list[dict[str, Any]]:
    """Return the row to store, if one has become due since the reporter was at `previous_seq`."""
    if (number := seq // SPACING_ENTRIES) <= max(0, previous_seq) // SPACING_ENTRIES:
        return []
    state = zstd.compress(reporter.to_json().encode(), LEVEL)
    row = {
        "seq": seq,
        "at_us": at_us,
        "version": VERSION,
        "partial": reporter.context.partial,
        "state": state,
    }
    return [] if number % (1 + len(state) // STATE_BYTES) else [row]


def store_states(connection: Connection, run: str, rows: list[dict[str, Any]]) -> int:
    """Store the rows for a run's own remaining entries, in place of outdated ones. Return the bytes written."""
    if not rows:
        return 0
    is_outdated = (ReportState.version != VERSION) | (ReportState.seq >= rows[0]["seq"])
    delete_rows(connection, run, ReportState, (ReportState.run == run) & is_outdated)
    shared_seq = max((part.last_seq for part in segments(connection, run)[:-1]), default=-1)
    from_seq = max(first_seq_of(connection, run), shared_seq + 1)
    return insert_rows(connection, run, ReportState, [row for row in rows if row["seq"] >= from_seq])


def start_before(connection: Connection, run: str, at_us: int) -> Start | None:
    """Return the latest state or checkpoint that precedes a time, and whose later entries remain."""
    bounds = connection.execute(select(Run.first_seq, Run.start_seq).where(Run.run == run)).first()
    first_seq, start_seq = bounds or (0, 0)
    found: list[Start] = []
    for part in reversed(segments(connection, run)):
        # A branch's first checkpoint can lie long before its fork.
        if all(one.seq < part.last_seq for one in found):
            found += _starts(connection, part, first_seq, start_seq, at_us)
    return max(found, default=None)


def _starts(connection: Connection, part: Segment, first_seq: int, start_seq: int, at_us: int) -> list[Start]:
    """Return the usable checkpoints of a segment, and its last usable state. A talk's report begins at its own start."""
    has_same_start, table = (Run.run == part.run) & (Run.start_seq == start_seq), ReportState
    totals = connection.scalar(
        select(Summary.totals).join(Run).where(has_same_start, Summary.version == VERSION)
    )
    found = [
        Start(one.seq, one.at_us, one.state)
        for one in decode_checkpoints(totals or "{}")
        if one.at_us < at_us and one.is_usable(first_seq, start_seq, part.last_seq)
    ]
    query = (
        select(table.seq, table.at_us, table.state).join(Run).where(has_same_start, table.version == VERSION)
    )
    query = query.where(table.at_us < at_us, table.seq.between(first_seq, part.last_seq))
    if first_seq == start_seq:
        query = query.where(~table.partial)
    rows = connection.execute(query.order_by(table.seq.desc()).limit(1))
    return found + [Start(row.seq, row.at_us, zstd.decompress(row.state).decode()) for row in rows]
