"""Keep the stored runs within `SYNOD_RETAIN_BYTES`. The policy is documented in docs/guides/storage.md.

Trimming a run moves its `first_seq` forward to one of its keyframes, so every remaining entry can still be shown. Its
scenario, seed, commands and verdicts stay, and so do the entries that another branch still uses. Talks are left
alone, and have a separate limit.
"""

from __future__ import annotations

import logging
import threading
from collections import deque
from collections.abc import Callable, Iterator
from functools import partial
from itertools import pairwise
from typing import NamedTuple

from sqlalchemy import Connection, func, select, update

from app.formats.chunks import KEYFRAME_ENTRIES
from app.history.cleanup import Cleanup
from app.history.database import Database
from app.history.lineage import (
    GONE,
    HAS_TALK,
    IS_TALK,
    LOG_ROWS,
    UnusedRange,
    delete_rows,
    mark_deleted,
    segments,
    unused_ranges,
)
from app.history.models import (
    Chunk,
    Classroom,
    Command,
    Episode,
    Keyframe,
    Run,
    Snapshot,
    Student,
    Summary,
)
from app.world.report.text import LINES_MAX

log = logging.getLogger(__name__)

CHECK_PERCENT = 1
"""The limit is checked whenever this share of it has been written."""
RESERVE_PERCENT = 5
"""A playing run keeps this share of the limit for its newest events, so that its recent past can always be viewed."""
UNREAD_BYTES_MAX = 64_000_000
"""The limit may be exceeded by this much while summaries read the entries that are to be removed."""
_IS_SPARED = IS_TALK | HAS_TALK
"""A talk of 1.4.0 is stored with its source until it has been migrated."""


class _Candidate(NamedTuple):
    """A run that may lose data.

    Attributes:
        idle_entries: How many entries follow its last command.
        kept: It has a name or belongs to a current student, so it is trimmed last and never deleted.
    """

    run: str
    name: str
    state: str
    playing: bool
    core_version: str
    entries: int
    idle_entries: int
    kept: bool

    @property
    def is_playing(self) -> bool:
        return self.state == "live" and self.playing

    @property
    def label(self) -> str:
        return f'{self.run} ("{self.name}")' if self.name else self.run


class _Removal(NamedTuple):
    """what: "" for nothing. freed_bytes: apart from what `Cleanup` then removes.

    must_wait: more can be removed once the run's summary has read it.
    """

    what: str
    freed_bytes: int
    must_wait: bool = False


_Action = Callable[[Connection, str, int], _Removal | None]
"""Removes data from a run, given the number of bytes over the limit."""


class Retention:
    """Removes the least valuable data when the runs exceed `limit_bytes`.

    core_version: the simulation version that this server can re-execute.
    will_be_read: whether a run's summary is updated in the background. is_waiting: for such an update.
    """

    def __init__(self, database: Database, limit_bytes: int, core_version: str) -> None:
        self._database = database
        self.cleanup = Cleanup(database)
        self._limit_bytes = limit_bytes
        self._core_version = core_version
        self._unchecked_bytes = 0
        self._warned = False
        self._enforcing = threading.Lock()
        self.will_be_read: Callable[[str], bool] = lambda _run: False
        self.is_waiting = False

    def account(self, count: int) -> None:
        """Account for `count` new bytes."""
        self._unchecked_bytes += count

    def record_write(self, count: int) -> None:
        """Account for `count` new bytes, and enforce the limit if a check is due."""
        self._database.shrink()
        self.account(count)
        if self.is_due:
            self.enforce()

    @property
    def is_due(self) -> bool:
        return self._unchecked_bytes > self._limit_bytes * CHECK_PERCENT // 100

    def enforce(self) -> None:
        """Remove data until the runs fit the limit or a summary has to catch up, and log each removal."""
        if not self._enforcing.acquire(blocking=False):
            return
        self._unchecked_bytes, self.is_waiting = 0, False
        try:
            with self.cleanup.lock:
                self._remove_excess(self._excess())
        finally:
            self._enforcing.release()

    def _excess(self) -> int:
        """Return the bytes over the limit, after removing as much of the deleted runs as that requires."""
        with self._database.reading() as connection:
            excess = (
                int(connection.scalar(select(func.sum(Run.bytes)).where(~_IS_SPARED)) or 0)
                - self._limit_bytes
            )
        while excess > 0 and (freed := self.cleanup.remove_batch()) is not None:
            excess -= freed
        return excess

    def _remove_excess(self, excess: int) -> None:
        with self._database.reading() as connection:
            candidates = _candidates(connection) if excess > 0 else []
        for candidate, action, reason in self._steps(candidates):
            with self._database.relaxed.begin() as connection:
                removal = action(connection, candidate.run, excess)
            if removal and removal.what:
                self.cleanup.add(candidate.run)
                freed = removal.freed_bytes + sum(iter(self.cleanup.remove_batch, None))
                self.cleanup.start()
                excess -= freed
                log.warning(
                    f"Stored runs exceed SYNOD_RETAIN_BYTES ({self._limit_bytes:,}): removed {removal.what} of run "
                    f"{candidate.label} and freed {freed:,} bytes. {reason}"
                )
            if excess <= 0:
                break
            if removal and removal.must_wait:
                self.is_waiting = True  # The next steps would remove more valuable data instead.
                return
        if excess > 0 and not self._warned:
            log.warning(
                f"Stored runs exceed SYNOD_RETAIN_BYTES ({self._limit_bytes:,}) by {excess:,} bytes, but only named "
                "and live runs and students' sandboxes are left. Raise the limit or delete some runs."
            )
        self._warned = excess > 0

    def _steps(self, candidates: list[_Candidate]) -> Iterator[tuple[_Candidate, _Action, str]]:
        """Yield the possible removals, the least harmful first."""
        # A run with fewer entries has no later keyframe to be trimmed to.
        long = [candidate for candidate in candidates if candidate.entries > KEYFRAME_ENTRIES]
        playing = [candidate for candidate in long if candidate.is_playing]
        idle = [candidate for candidate in long if not candidate.is_playing]
        stored = [candidate for candidate in candidates if candidate.state != "live"]
        trim = partial(_trim, will_be_read=self.will_be_read)
        trim_to_reserve = partial(trim, reserve_bytes=self._limit_bytes * RESERVE_PERCENT // 100)
        for candidate in sorted(playing, key=lambda candidate: (candidate.kept, -candidate.idle_entries)):
            yield candidate, trim_to_reserve, "Playing runs lose their oldest events first."
        for candidate in idle:
            if candidate.core_version == self._core_version:
                yield candidate, trim, "Trimming playing runs did not free enough."
        for candidate in stored:
            yield candidate, _drop_snapshots, "No reproducible events are left to remove."
        for candidate in idle:
            if candidate.core_version != self._core_version:
                yield candidate, trim, "Only the events of other simulation versions are left to remove."
        for candidate in stored:
            if not candidate.kept:
                yield candidate, _delete, "No events are left to remove, and the run has no name."


def _candidates(connection: Connection) -> list[_Candidate]:
    """List the runs, those that are kept last, and the least recently opened first."""
    last_command = select(Command.seq).where(Command.run == Run.run).order_by(Command.n.desc()).limit(1)
    idle_entries = Run.head_seq - func.coalesce(last_command.scalar_subquery(), 0)
    columns = (Run.run, Run.name, Run.state, Run.playing, Run.core_version, Run.head_seq - Run.first_seq)
    current_class = select(func.max(Classroom.number)).scalar_subquery()
    students = select(Student.student).where(Student.classroom == current_class)
    kept = ((Run.name != "") | Run.owner.in_(students)).label("kept")
    query = (
        select(*columns, idle_entries, kept)
        .where(Run.state != GONE, ~_IS_SPARED)
        .order_by(kept, Run.opened_at)
    )
    return [_Candidate(*row) for row in connection.execute(query)]


def _trim(
    connection: Connection, run: str, excess: int, will_be_read: Callable[[str], bool], reserve_bytes: int = 0
) -> _Removal | None:
    """Remove a run's oldest events, up to the first keyframe that frees `excess` bytes or the last one allowed."""
    # Lock the run's row, as a branch or a talk does while it takes the run's entries.
    connection.execute(update(Run).where(Run.run == run).values(name=Run.name))
    rows = deque(_exclusive_rows(connection, run))
    spare = sum(size for _, size in rows) - reserve_bytes
    unused = _exclusive_ranges(connection, run)
    read_seq = connection.scalar(select(Summary.last_seq).where(Summary.run == run)) or 0
    may_wait = excess <= UNREAD_BYTES_MAX and will_be_read(run)
    first_seq, freed, derived, must_wait = None, 0, 0, False
    for start, seq in pairwise([0, *_cut_points(connection, run)]):
        while rows and rows[0][0] < seq:
            freed += rows.popleft()[1]
        if freed > spare or (must_wait := may_wait and seq > read_seq):
            break
        if freed or not reserve_bytes:
            first_seq = seq
        derived += _log_row_bytes(connection, unused, start, seq)
        if freed + derived >= excess:
            break
    if first_seq is None:
        return _Removal("", 0, must_wait)
    connection.execute(update(Run).where(Run.run == run).values(first_seq=first_seq))
    freed = _trim_episodes(connection, run, first_seq)
    return _Removal(f"the events before entry {first_seq:,}", freed, must_wait)


def _log_row_bytes(connection: Connection, ranges: list[UnusedRange], start: int, end: int) -> int:
    """Return the size of the operations and pods in these ranges with `start <= seq < end`."""
    parts = [UnusedRange(one.run, max(one.start, start), min(one.end, end)) for one in ranges]
    return sum(
        connection.scalar(select(func.sum(table.size)).where(part.condition(table))) or 0
        for part in parts
        if part.start < part.end
        for table in LOG_ROWS
    )


def _trim_episodes(connection: Connection, run: str, first_seq: int) -> int:
    """Delete the episodes that ended before an entry, except those that the summary lists. Return the bytes freed."""
    position = func.row_number().over(partition_by=Episode.kind, order_by=Episode.number).label("position")
    ended = select(Episode.number, position).where(Episode.run == run, Episode.end_seq < first_seq).subquery()
    unlisted = select(ended.c.number).where(ended.c.position > LINES_MAX)
    return delete_rows(connection, run, Episode, (Episode.run == run) & Episode.number.in_(unlisted))


def _cut_points(connection: Connection, run: str) -> list[int]:
    """Return the keyframes at which a run can begin, in order.

    Each lies beyond the run's first chunk, so that the cut removes something, and before its last chunk. Branches share
    only complete chunks, so a branch from the end would otherwise have to re-execute the whole run.
    """
    first_seq = connection.execute(select(Run.first_seq).where(Run.run == run)).scalar_one()
    starts: list[int] = []
    keyframes: list[int] = []
    for part in segments(connection, run):
        later = part.condition(Chunk, Chunk.last_seq) & (Chunk.first_seq > first_seq)
        starts += connection.execute(select(Chunk.first_seq).where(later).order_by(Chunk.first_seq)).scalars()
        query = select(Keyframe.seq).where(part.condition(Keyframe, Keyframe.seq))
        keyframes += connection.scalars(query.order_by(Keyframe.seq))
    return [seq for seq in keyframes if starts and starts[0] <= seq < starts[-1]]


def _exclusive_ranges(connection: Connection, run: str) -> list[UnusedRange]:
    return [
        one for part in segments(connection, run) for one in unused_ranges(connection, part.run, ignoring=run)
    ]


def _exclusive_rows(connection: Connection, run: str) -> list[tuple[int, int]]:
    """Return `(last seq, bytes)` of the chunks and keyframes that no other run uses, in order."""
    rows: list[tuple[int, int]] = []
    for unused in _exclusive_ranges(connection, run):
        chunks = select(Chunk.last_seq, func.length(Chunk.data)).where(unused.chunks())
        keyframes = select(Keyframe.seq, func.length(Keyframe.data)).where(unused.keyframes())
        rows += [(seq, size) for query in (chunks, keyframes) for seq, size in connection.execute(query)]
    return sorted(rows)


def _drop_snapshots(connection: Connection, run: str, _excess: int) -> _Removal | None:
    freed = delete_rows(connection, run, Snapshot, Snapshot.run == run)
    return _Removal("the snapshots", freed) if freed else None


def _delete(connection: Connection, run: str, _excess: int) -> _Removal | None:
    """Delete a run, unless it was named or opened since the candidates were listed."""
    unwanted = select(Run.run).where(Run.run == run, Run.name == "", Run.state.not_in(("live", GONE)))
    if connection.execute(unwanted.where(~_IS_SPARED).with_for_update()).first() is None:
        return None
    mark_deleted(connection, run)
    return _Removal("all", 0)
