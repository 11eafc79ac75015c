"""Trim a run together with the runs that share its events, because a shared event is freed only when all give it up.

Trimming moves a run's `first_seq` forward to one of its keyframes, so every remaining entry can still be shown. Its
scenario, seed, commands and verdicts stay. `Cleanup` then deletes the rows that no run uses.
"""

from __future__ import annotations

__lazy_modules__ = ["app.world.report.text"]  # It imports the whole simulation; see `archive.py`.

from bisect import bisect_left, bisect_right
from collections import deque
from collections.abc import Callable, Container, Iterator, Mapping
from itertools import accumulate, pairwise
from typing import NamedTuple

from sqlalchemy import Connection, func, select, update

from app.history.lineage import (
    MAX_SEQ,
    SHARED_ROWS,
    Relative,
    UnusedRange,
    delete_rows,
    first_seq_of,
    relatives,
    segments,
    unused_ranges,
)
from app.history.models import Chunk, Episode, Keyframe, Run, Snapshot
from app.world.report.text import LINES_MAX


class Trim(NamedTuple):
    """What may be removed with a run's oldest events.

    reserves: the runs that may lose events, with the bytes of their newest events that each keeps.
    skipped_bytes_max: how much the runs may give up that stays stored, because another run keeps it.
    read_seq: the entry up to which a run has been read by whatever must do so before its events are removed.
    """

    reserves: Mapping[str, int]
    skipped_bytes_max: float
    read_seq: Callable[[str], int]


class Trimmed(NamedTuple):
    """first_seqs: the new first entry of each run that lost events. freed_bytes: apart from what `Cleanup` removes.

    must_wait: more can be removed once a summary has read it.
    """

    first_seqs: dict[str, int]
    freed_bytes: int
    must_wait: bool


class _Log:
    """The chunks and keyframes that a run's log has from an entry on, wherever they are stored."""

    def __init__(self, connection: Connection, run: str, from_seq: int) -> None:
        self.segments = segments(connection, run)
        chunks: list[tuple[int, int, int]] = []
        keyframes: list[tuple[int, int]] = []
        for part in self.segments:
            query = select(Chunk.first_seq, Chunk.last_seq, func.length(Chunk.data))
            in_part = part.condition(Chunk, Chunk.last_seq) & (Chunk.last_seq >= from_seq)
            chunks += connection.execute(query.where(in_part).order_by(Chunk.first_seq)).all()
            in_part = part.condition(Keyframe, Keyframe.seq) & (Keyframe.seq >= from_seq)
            sizes = select(Keyframe.seq, func.length(Keyframe.data)).where(in_part)
            keyframes += connection.execute(sizes.order_by(Keyframe.seq)).all()
        self._starts = [first_seq for first_seq, _, _ in chunks]
        self.rows = sorted(
            [*chunks, *((seq, seq + 1, size) for seq, size in keyframes)], key=lambda row: row[1]
        )
        """`(first seq, last seq, bytes)` of the entries that need each row. The next entry builds on a keyframe."""
        self.cuts = [seq for seq, _ in keyframes if len(chunks) > 1 and self._starts[1] <= seq]
        """The keyframes at which a run can begin. They lie beyond the first chunk, so that a cut removes something."""

    def last_cut(self, last_seq: int = MAX_SEQ, reserve_bytes: int = 0) -> int:
        """Return the latest cut that leaves a reserve, and the whole chunk that holds `last_seq`, or else 0.

        Branches share only complete chunks, so a branch from the end would otherwise have to re-execute the whole run.
        """
        if not (chunk_count := bisect_right(self._starts, last_seq)):
            return 0
        before_seq = self._starts[chunk_count - 1]
        if reserve_bytes:
            newest = list(accumulate(size for _, _, size in reversed(self.rows)))
            reserved_rows = min(bisect_left(newest, reserve_bytes) + 1, len(self.rows))
            before_seq = min(before_seq, self.rows[-reserved_rows][1] + 1)
        index = bisect_left(self.cuts, before_seq)
        return self.cuts[index - 1] if index else 0


def trim(connection: Connection, run: str, excess: int, allowed: Trim) -> Trimmed:
    """Remove a run's oldest events, up to the first keyframe that frees `excess` bytes or the last one allowed."""
    group = _lock_group(connection, run, allowed)
    log = _Log(connection, run, min((member.first_seq for member in group), default=MAX_SEQ))
    last_cuts = {
        member.run: _last_cut(connection, log, member, allowed.reserves[member.run]) for member in group
    }
    read_seqs = {one: allowed.read_seq(one) for one in last_cuts}
    read_seq = min((seq for one, seq in read_seqs.items() if seq < last_cuts[one]), default=MAX_SEQ)
    cut, must_wait = 0, False
    for seq, freed, skipped in _measure_cuts(connection, log, last_cuts):
        if excess <= 0 or skipped > allowed.skipped_bytes_max:
            break
        if freed and (must_wait := seq > read_seq):
            break
        if freed:
            cut, excess = seq, excess - freed
    first_seqs = {
        member.run: min(cut, last_cuts[member.run])
        for member in group
        if min(cut, last_cuts[member.run]) > member.first_seq
    }
    freed = sum(_begin_at(connection, one, first_seq) for one, first_seq in first_seqs.items())
    return Trimmed(first_seqs, freed, must_wait)


def shared_entries(connection: Connection, run: str, others: Container[str]) -> int:
    """Return how many of a run's entries precede its last fork from any of the other runs that still has some."""
    first_seq = first_seq_of(connection, run)
    sharing = (
        one for one in relatives(connection, run) if one.run in others and one.shared_seq >= one.first_seq
    )
    return max(0, max((one.shared_seq for one in sharing), default=0) - first_seq)


def _lock_group(connection: Connection, run: str, allowed: Trim) -> list[Relative]:
    """Return a run, and the runs that may lose events and share some with it or with each other."""
    group: list[Relative] = []
    for member in sorted(relatives(connection, run), key=lambda member: -member.shared_seq):
        oldest_seq = min((one.first_seq for one in group), default=MAX_SEQ)
        overlaps = member.shared_seq >= max(member.first_seq, oldest_seq)
        if member.run in allowed.reserves and (member.run == run or overlaps):
            group.append(member)
    # A branch or a talk locks a run's row while it takes its entries. Summaries lock descendants first, too.
    for member in sorted(group, key=lambda member: -member.depth):
        connection.execute(update(Run).where(Run.run == member.run).values(bytes=Run.bytes))
    return group


def _last_cut(connection: Connection, log: _Log, member: Relative, reserve_bytes: int) -> int:
    """Return the latest entry of `log` at which a run may begin. Another run keeps the lead-up to its fork."""
    if member.shared_seq == MAX_SEQ:
        return max(member.first_seq, log.last_cut(reserve_bytes=reserve_bytes))
    cut = log.last_cut(member.shared_seq)
    if reserve_bytes:
        cut = min(cut, _Log(connection, member.run, member.first_seq).last_cut(reserve_bytes=reserve_bytes))
    return max(member.first_seq, cut)


def _measure_cuts(
    connection: Connection, log: _Log, last_cuts: dict[str, int]
) -> Iterator[tuple[int, int, int]]:
    """Yield each cut, the bytes that it frees beyond the previous one, and all bytes before it that stay stored."""
    unused, from_seq = [], 0
    for part in log.segments:
        for one in unused_ranges(connection, part.run, last_cuts):
            unused.append(UnusedRange(one.run, max(one.start, from_seq), min(one.end, part.last_seq + 2)))
        from_seq = part.last_seq + 1
    snapshots = deque(_superseded_snapshots(connection, unused))
    rows, skipped, last_cut = deque(log.rows), 0, max(last_cuts.values(), default=0)
    for start, seq in pairwise([0, *log.cuts[: bisect_right(log.cuts, last_cut)]]):
        freed = 0
        while rows and rows[0][1] < seq:
            first_seq, last_seq, size = rows.popleft()
            if any(one.start <= first_seq and last_seq < one.end for one in unused):
                freed += size
            else:
                skipped += size
        if freed:
            freed += _log_row_bytes(connection, unused, start, seq)
            while snapshots and snapshots[0][0] < seq:
                freed += snapshots.popleft()[1]
        yield seq, freed, skipped


def _superseded_snapshots(connection: Connection, ranges: list[UnusedRange]) -> Iterator[tuple[int, int]]:
    """Yield `(seq, bytes)` for the snapshots in these ranges. Each goes once the next one, at `seq`, is unused too."""
    for one in ranges:
        query = select(Snapshot.seq, func.length(Snapshot.data)).where(one.condition(Snapshot))
        for (_, size), (next_seq, _) in pairwise(connection.execute(query.order_by(Snapshot.seq)).all()):
            yield next_seq, size


def _log_row_bytes(connection: Connection, ranges: list[UnusedRange], start: int, end: int) -> int:
    """Return the size of the `SHARED_ROWS` in these ranges with `start <= seq < end`."""
    parts = [UnusedRange(one.run, max(one.start, start), min(one.end, end)) for one in ranges]
    return sum(
        connection.scalar(select(func.sum(table.size)).where(part.condition(table))) or 0
        for part in parts
        if part.start < part.end
        for table in SHARED_ROWS
    )


def _begin_at(connection: Connection, run: str, first_seq: int) -> int:
    """Move a run's start, and delete its earlier episodes, except those that the summary lists. Return their bytes."""
    connection.execute(update(Run).where(Run.run == run).values(first_seq=first_seq))
    position = func.row_number().over(partition_by=Episode.kind, order_by=Episode.number).label("position")
    ended = select(Episode.number, position).where(Episode.run == run, Episode.end_seq < first_seq).subquery()
    unlisted = select(ended.c.number).where(ended.c.position > LINES_MAX)
    return delete_rows(connection, run, Episode, (Episode.run == run) & Episode.number.in_(unlisted))
