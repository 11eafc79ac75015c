"""Where a run's entries are: a branch keeps its own, and those before them stand with the run that it goes on from.

Whole chunks are shared, so a branch begins at most a chunk before its fork. A run that is deleted keeps what others
lean on, and nobody sees it any more; with the last of them it goes.

Each run uses the entries from its own `first_seq` on. A row is deleted only when no run uses it, so trimming one run never
shortens another.
"""

from __future__ import annotations

from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, delete, func, select, update

from app.checking.verdict import INVALID
from app.history.models import Chunk, ClockAnchor, Command, Keyframe, Landmark, Replay, Run, Snapshot, Verdict

GONE = "gone"
"""The state of a run that is deleted, but for what others lean on."""
LAST = (1 << 63) - 1


class Part(Struct, frozen=True):
    """Entries of a run that stand with `run`, `last_seq` the last of them."""

    run: str
    last_seq: int

    def has(self, table: Any, seq: Any) -> Any:
        """The condition for rows of a table of these entries. seq: the column that places them."""
        mine = table.run == self.run
        return mine if self.last_seq == LAST else mine & (seq <= self.last_seq)


def parts(connection: Connection, run: str) -> list[Part]:
    """The run's entries in order: what it leans on, then its own."""
    found = [Part(run, LAST)]
    while True:
        query = select(Run.parent, Run.forked_at_seq).where(Run.run == found[0].run)
        row = connection.execute(query).one_or_none()
        if row is None or row.parent is None:
            return found
        found.insert(0, Part(row.parent, row.forked_at_seq))


def part_of(connection: Connection, run: str, seq: int) -> Part:
    """Where an entry of the run stands, or will."""
    return next(part for part in parts(connection, run) if seq <= part.last_seq)


def lean(connection: Connection, run: str, on: str, last_seq: int) -> None:
    """Let a run without entries share those of another up to `last_seq`, as far as these fill chunks and are still there."""
    _lean(connection, run, on, first_seq_of(connection, on), last_seq)


def _lean(connection: Connection, run: str, on: str, first_seq: int, last_seq: int) -> None:
    base = part_of(connection, on, last_seq)
    # The last chunk may be written again, fuller.
    final = select(func.max(Chunk.first_seq)).where(Chunk.run == base.run).scalar_subquery()
    query = select(Chunk.last_seq, Chunk.last_us, Chunk.digest).order_by(Chunk.first_seq.desc()).limit(1)
    shared = (Chunk.run == base.run) & Chunk.last_seq.between(first_seq, last_seq) & (Chunk.first_seq < final)
    row = connection.execute(query.where(shared)).one_or_none()
    if row is None:
        # All that is shared stands with what the other one leans on, if with anybody.
        above = parts(connection, base.run)[:-1]
        if above:
            _lean(connection, run, above[-1].run, first_seq, above[-1].last_seq)
        return
    values = {"parent": base.run, "forked_at_seq": row.last_seq, "first_seq": first_seq}
    head = {"head_seq": row.last_seq, "head_us": row.last_us, "digest": row.digest}
    connection.execute(update(Run).where(Run.run == run).values(**values, **head))
    invalid = (Verdict.verdict == INVALID) & (Verdict.assumption == "")
    violations = sum(
        connection.execute(
            select(func.count()).select_from(Verdict).where(part.has(Verdict, Verdict.seq), invalid)
        ).scalar_one()
        for part in parts(connection, run)[:-1]
    )
    connection.execute(update(Run).where(Run.run == run).values(violations=violations))


def forget(connection: Connection, run: str) -> int:
    """Delete a run, but for what others lean on; how many bytes that freed."""
    leant_on = select(func.max(Run.forked_at_seq)).where(Run.parent == run)
    last_seq: int | None = connection.execute(leant_on).scalar_one()
    stood = connection.execute(select(Run.parent, Run.bytes).where(Run.run == run)).one()
    if last_seq is not None:
        return int(stood.bytes) - _keep(connection, run, last_seq) + sweep(connection, run)
    connection.execute(delete(Run).where(Run.run == run))
    above = select(Run.run).where(Run.run == stood.parent, Run.state == GONE)
    if connection.execute(above).one_or_none() is None:
        return int(stood.bytes) + (sweep(connection, stood.parent) if stood.parent else 0)
    return int(stood.bytes) + forget(connection, stood.parent)


def _keep(connection: Connection, run: str, last_seq: int) -> int:
    """Leave of a run only what others lean on; how many bytes that takes."""
    for whole in (Command, Replay, Snapshot, ClockAnchor):
        connection.execute(delete(whole).where(whole.run == run))
    connection.execute(delete(Chunk).where(Chunk.run == run, Chunk.first_seq > last_seq))
    for marked in (Keyframe, Landmark, Verdict):
        connection.execute(delete(marked).where(marked.run == run, marked.seq > last_seq))
    size = 0
    for large in (Chunk, Keyframe):
        of_all = select(func.coalesce(func.sum(func.length(large.data)), 0)).where(large.run == run)
        size += connection.execute(of_all).scalar_one()
    # Whoever still records it finds by `opened_at` that it is no longer theirs.
    values = {"state": GONE, "name": "", "origin": "", "opened_at": "", "bytes": size}
    connection.execute(update(Run).where(Run.run == run).values(**values))
    return size


def first_seq_of(connection: Connection, run: str) -> int:
    """Return the run's oldest entry that retention has kept. Older rows may remain for other branches."""
    return connection.execute(select(Run.first_seq).where(Run.run == run)).scalar() or 0


class UnusedRange(Struct, frozen=True):
    """Entries `start <= seq < end` that are stored under `run`, and that no run uses."""

    run: str
    start: int
    end: int

    def has(self, table: Any) -> Any:
        """Return the condition for the rows of a table whose `seq` is in this range."""
        return (table.run == self.run) & (table.seq >= self.start) & (table.seq < self.end)

    def chunks(self) -> Any:
        """Return the condition for the chunks that lie entirely in this range."""
        return (Chunk.run == self.run) & (Chunk.first_seq >= self.start) & (Chunk.last_seq < self.end)

    def keyframes(self) -> Any:
        """Return the condition for its keyframes, except one that the next entry builds on."""
        return self.has(Keyframe) & (Keyframe.seq < self.end - 1)


def unused_ranges(connection: Connection, owner: str, ignoring: str = "") -> list[UnusedRange]:
    """Return the ranges stored under `owner` that neither it nor a branch uses. ignoring: a run that does not count."""
    columns = select(Run.run, Run.parent, Run.forked_at_seq, Run.first_seq, Run.state)
    level = [(row, LAST) for row in connection.execute(columns.where(Run.run == owner))]
    used: list[tuple[int, int]] = []
    while level:
        used += [(row.first_seq, end) for row, end in level if row.state != GONE and row.run != ignoring]
        ends = {row.run: end for row, end in level}
        branches = connection.execute(columns.where(Run.parent.in_(list(ends))))
        level = [(row, min(ends[row.parent], row.forked_at_seq + 1)) for row in branches]
    ranges, position = [], 0
    for start, end in sorted(one for one in used if one[0] < one[1]):
        if position < start:
            ranges.append(UnusedRange(owner, position, start))
        position = max(position, end)
    return ranges if position == LAST else [*ranges, UnusedRange(owner, position, LAST)]


def sweep(connection: Connection, run: str) -> int:
    """Delete the unused rows of a run and its ancestors, and return the bytes freed.

    The last snapshot before a range in use stays, so that a branch from that range starts quickly.
    """
    freed = 0
    for part in parts(connection, run):
        for unused in unused_ranges(connection, part.run):
            last = (
                connection.execute(select(func.max(Snapshot.seq)).where(unused.has(Snapshot))).scalar() or 0
            )
            freed += delete_rows(connection, part.run, Snapshot, unused.has(Snapshot) & (Snapshot.seq < last))
            freed += delete_rows(connection, part.run, Keyframe, unused.keyframes())
            freed += delete_rows(connection, part.run, Chunk, unused.chunks())
            connection.execute(delete(Landmark).where(unused.has(Landmark)))
    return freed


def delete_rows(connection: Connection, run: str, table: Any, condition: Any) -> int:
    """Delete chunks, keyframes or snapshots of a run, update its size, and return the bytes freed."""
    freed = int(connection.execute(select(func.sum(func.length(table.data))).where(condition)).scalar() or 0)
    if freed:
        connection.execute(delete(table).where(condition))
        connection.execute(update(Run).where(Run.run == run).values(bytes=Run.bytes - freed))
    return freed
