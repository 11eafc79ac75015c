"""Keep the stored history within `SYNOD_RETAIN_BYTES`. The policy is documented in docs/reference/storage.md.

Talks are left alone, and have a separate limit.
"""

from __future__ import annotations

import logging
import math
import threading
from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, func, select, update

from app.formats.chunks import KEYFRAME_ENTRIES
from app.history.cleanup import Cleanup
from app.history.database import Database
from app.history.lineage import (
    GONE,
    HAS_TALK,
    IS_LABELLED,
    IS_REBUILDABLE,
    IS_TALK,
    MAX_SEQ,
    delete_rows,
    first_seq_of,
    mark_deleted,
)
from app.history.links import counted_bytes, remove_results
from app.history.models import Classroom, Command, Run, Snapshot, Student, Summary
from app.history.thinning import snapshots_to_delete
from app.history.trimming import Trim, shared_entries, trim

log = logging.getLogger(__name__)

CHECK_PERCENT = 1
"""The limit is checked whenever this share of it has been written."""
RESERVE_PERCENT = 5
"""A playing run keeps this share of the limit for its newest events, so that its recent past can always be viewed."""
SKIP_PERCENT = 1
"""A run gives up at most this share of the limit without freeing it, to leave those events to a run that is kept."""
SNAPSHOT_PERCENT = 10
"""Snapshots only save time. Beyond this share of the limit, they are thinned out before any events are removed."""
UNREAD_BYTES_MAX = 64_000_000
"""The limit may be exceeded by this much while summaries and What if read the entries that are to be removed."""
_LIVE_STATES = ("live", "halted")
"""A stopping server halts its runs one by one, and their last snapshots may exceed the limit."""
_IS_SPARED = IS_TALK | HAS_TALK
"""A talk is stored with its source until it has its own recording."""


class _Candidate(NamedTuple):
    """A run that may lose data.

    Attributes:
        entries: How many it still has.
        entries_since_command: How many follow its last command, including removed ones.
        kept: It has a name or a note, or belongs to a current student, so it is trimmed last and never deleted.
        shares: It has a parent or a branch.
    """

    run: str
    name: str
    state: str
    playing: bool
    core_version: str
    entries: int
    entries_since_command: int
    commands: int
    kept: bool
    shares: bool
    is_rebuildable: bool

    @property
    def is_playing(self) -> bool:
        return self.state in _LIVE_STATES and self.playing

    @property
    def idle_entries(self) -> int:
        """How long it has run by itself. The average keeps one late command from protecting days of traffic."""
        return max(self.entries_since_command, self.entries // (self.commands + 1))

    @property
    def label(self) -> str:
        return f'{self.run} ("{self.name}")' if self.name else self.run


class _Removal(NamedTuple):
    """what: "" for nothing. freed_bytes: apart from what `Cleanup` then removes of `runs`.

    must_wait: more can be removed once a summary has read it.
    """

    what: str = ""
    freed_bytes: int = 0
    runs: tuple[str, ...] = ()
    must_wait: bool = False


_Step = Callable[[Connection, int], _Removal]
"""Removes data, given the number of bytes over the limit."""


class Retention:
    """Removes the least valuable data when the history exceeds `limit_bytes`.

    core_version: the simulation version that this server can re-execute.
    will_be_read: whether a run's summary is updated in the background. is_waiting: for such an update.
    roles_seq: the entry up to which What if has stored the roles in such a run's commands. It then stores the rest.
    is_watched: whether a run has viewers.
    is_open: whether the server is opening or running it. Invariant: such a run may be trimmed, but is not deleted.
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
        self.roles_seq: Callable[[str], int] = lambda _run: MAX_SEQ
        self.is_watched: Callable[[str], object] = lambda _run: False
        self.is_open: Callable[[str], bool] = lambda _run: False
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
        """Remove data until the history fits the limit or a summary has to catch up, and log each removal."""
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
            run_bytes = int(connection.scalar(select(func.sum(Run.bytes)).where(~_IS_SPARED)) or 0)
            excess = run_bytes + counted_bytes(connection, self._limit_bytes) - self._limit_bytes
        while excess > 0 and (freed := self.cleanup.remove_batch()) is not None:
            excess -= freed
        return excess

    def _remove_excess(self, excess: int) -> None:
        for step, reason in self._steps() if excess > 0 else ():
            with self._database.relaxed.begin() as connection:
                removal = step(connection, excess)
            if removal.what:
                for run in removal.runs:
                    self.cleanup.add(run)
                freed = removal.freed_bytes + sum(iter(self.cleanup.remove_batch, None))
                self.cleanup.start()
                excess -= freed
                log.warning(
                    f"Stored runs exceed SYNOD_RETAIN_BYTES ({self._limit_bytes:,}): removed {removal.what} "
                    f"and freed {freed:,} bytes. {reason}"
                )
            if excess <= 0:
                break
            if removal.must_wait:
                self.is_waiting = True  # The next steps would remove more valuable data instead.
                return
        if excess > 0 and not self._warned:
            log.warning(
                f"Stored runs exceed SYNOD_RETAIN_BYTES ({self._limit_bytes:,}) by {excess:,} bytes, but only named "
                "and live runs and students' sandboxes are left. Raise the limit or delete some runs."
            )
        self._warned = excess > 0

    def _steps(self) -> Iterator[tuple[_Step, str]]:
        """Yield the possible removals with their reasons, the least harmful first."""
        with self._database.reading() as connection:
            runs = _candidates(connection)
            with_several = select(Snapshot.run).group_by(Snapshot.run).having(func.count() > 1)
            to_thin = (
                set(connection.scalars(with_several)) if self._snapshot_surplus(connection) > 0 else set()
            )
        stored = [run for run in runs if run.state not in _LIVE_STATES]
        earlier = [run for run in runs if not run.is_playing and run.core_version != self._core_version]
        current = [run for run in runs if run.is_playing or run.core_version == self._core_version]
        sides = [run for run in current if run.is_rebuildable and not run.is_playing]
        ordinary = [run for run in current if run.is_playing or not run.is_rebuildable]

        yield partial(_drop_results, linked=False), "No link uses them."
        for run in stored:
            is_unused = not (self.is_watched(run.run) or self.is_open(run.run))
            if run.is_rebuildable and run.core_version == self._core_version and is_unused:
                yield partial(_delete, run, IS_REBUILDABLE), "Its comparison can rebuild it."
        for run in (run for run in runs if run.run in to_thin):
            yield partial(self._thin_snapshots, run), f"Snapshots take over {SNAPSHOT_PERCENT}% of the limit."
        for step in self._trims(ordinary, runs):
            yield step, "Runs that went longest without a command lose their oldest events first."
        for run in stored:
            yield partial(_drop_snapshots, run), "Trimming runs did not free enough."
        yield partial(_drop_results, linked=True), "Trimming runs did not free enough."
        # These come late, because a comparison with a trimmed side shows two different moments.
        for step in self._trims(sides, runs):
            yield step, "It is in use, but everything else that is left cannot be rebuilt."
        for step in self._trims(earlier, runs):
            yield step, "Only the events of other simulation versions are left to remove."
        for run in stored:
            if not run.kept and not self.is_open(run.run):
                yield (
                    partial(_delete, run, ~IS_LABELLED),
                    "No events are left to remove, and the run has no name.",
                )

    def _trims(self, chosen: list[_Candidate], runs: list[_Candidate]) -> Iterator[_Step]:
        """Yield the ways to trim the chosen runs, together with the other runs that share their events.

        More valuable runs lose what they share only if a run cannot skip it. An unnamed, idle run whose events are
        mostly theirs waits for their turn.
        """
        labels = {run.run: run.label for run in runs}
        reserve_bytes = self._limit_bytes * RESERVE_PERCENT // 100
        everyone = {run.run: reserve_bytes if run.is_playing else 0 for run in runs}
        valuable = {run.run for run in runs if run.kept or run.core_version != self._core_version}
        ordinary = {run: reserve for run, reserve in everyone.items() if run not in valuable}
        skip_bytes = self._limit_bytes * SKIP_PERCENT // 100
        postponed = []
        for run in sorted(chosen, key=_trimming_order):
            if run.entries <= KEYFRAME_ENTRIES:  # It has no later keyframe to be trimmed to.
                continue
            yield partial(self._trim, run.run, labels, ordinary | {run.run: everyone[run.run]}, skip_bytes)
            if run.shares:
                together = partial(self._trim, run.run, labels, everyone, math.inf)
                if run.is_playing or run.run in valuable or not self._is_mostly_shared(run, valuable):
                    yield together
                else:
                    postponed.append(together)
        yield from postponed

    def _is_mostly_shared(self, run: _Candidate, others: set[str]) -> bool:
        with self._database.reading() as connection:
            return 2 * shared_entries(connection, run.run, others) > run.entries

    def _trim(
        self,
        run: str,
        labels: dict[str, str],
        reserves: dict[str, int],
        skipped_bytes_max: float,
        connection: Connection,
        excess: int,
    ) -> _Removal:
        def read_seq(one: str) -> int:
            if excess > UNREAD_BYTES_MAX or not self.will_be_read(one):
                return MAX_SEQ
            summarised_seq = connection.scalar(select(Summary.last_seq).where(Summary.run == one)) or 0
            later = (Command.run == one) & (
                Command.seq > max(first_seq_of(connection, one), self.roles_seq(one))
            )
            command_seq = connection.scalar(select(func.min(Command.seq)).where(later)) or MAX_SEQ
            return min(summarised_seq, command_seq - 1)

        trimmed = trim(connection, run, excess, Trim(reserves, skipped_bytes_max, read_seq))
        parts = [f"before entry {seq:,} of run {labels[one]}" for one, seq in trimmed.first_seqs.items()]
        what = f"the events {', '.join(parts)}" if parts else ""
        return _Removal(what, trimmed.freed_bytes, tuple(trimmed.first_seqs), trimmed.must_wait)

    def _thin_snapshots(self, run: _Candidate, connection: Connection, excess: int) -> _Removal:
        """Remove some of a run's snapshots, but not its last, if all snapshots together exceed their share."""
        surplus = self._snapshot_surplus(connection)
        query = select(Snapshot.seq, func.length(Snapshot.data)).where(Snapshot.run == run.run)
        connection.execute(
            update(Run).where(Run.run == run.run).values(bytes=Run.bytes)
        )  # This locks the run.
        sizes = [(seq, size) for seq, size in connection.execute(query.order_by(Snapshot.seq))]
        kept_bytes = sum(size for _, size in sizes[:-1]) - min(excess, surplus)
        seqs = snapshots_to_delete(sizes, max(0, kept_bytes))
        freed = delete_rows(connection, run.run, Snapshot, (Snapshot.run == run.run) & Snapshot.seq.in_(seqs))
        return _Removal(f"snapshots of run {run.label}" if freed else "", freed)

    def _snapshot_surplus(self, connection: Connection) -> int:
        query = select(func.sum(func.length(Snapshot.data))).join(Run).where(~_IS_SPARED)
        return int(connection.scalar(query) or 0) - self._limit_bytes * SNAPSHOT_PERCENT // 100


def _trimming_order(run: _Candidate) -> tuple[bool, int, bool]:
    """Sort the most idle run first. A name does not protect a playing run, or its growth would empty all others."""
    return run.kept and not run.is_playing, -run.idle_entries, not run.is_playing


def _candidates(connection: Connection) -> list[_Candidate]:
    """List the runs, those that are kept last, and the least recently opened first."""
    last_seq, commands = (
        func.coalesce(
            select(column)
            .where(Command.run == Run.run)
            .order_by(Command.n.desc())
            .limit(1)
            .scalar_subquery(),
            0,
        )
        for column in (Command.seq, Command.n)
    )
    columns = (Run.run, Run.name, Run.state, Run.playing, Run.core_version, Run.head_seq - Run.first_seq)
    current_class = select(func.max(Classroom.number)).scalar_subquery()
    students = select(Student.student).where(Student.classroom == current_class)
    kept = (IS_LABELLED | Run.owner.in_(students)).label("kept")
    parents = select(Run.parent).where(Run.parent.is_not(None)).correlate(None)
    shares = Run.parent.is_not(None) | Run.run.in_(parents)
    query = (
        select(*columns, Run.head_seq - last_seq, commands, kept, shares, IS_REBUILDABLE)
        .where(Run.state != GONE, ~_IS_SPARED)
        .order_by(kept, Run.opened_at)
    )
    return list(map(_Candidate._make, connection.execute(query)))


def _drop_results(connection: Connection, excess: int, linked: bool) -> _Removal:
    freed = remove_results(connection, excess, linked)
    return _Removal("results of What if" if freed else "", freed)


def _drop_snapshots(run: _Candidate, connection: Connection, _excess: int) -> _Removal:
    freed = delete_rows(connection, run.run, Snapshot, Snapshot.run == run.run)
    return _Removal(f"the snapshots of run {run.label}" if freed else "", freed)


def _delete(
    run: _Candidate, is_unwanted: ColumnElement[bool], connection: Connection, _excess: int
) -> _Removal:
    """Delete a run that frees space, unless it was named, continued or opened since the candidates were listed."""
    is_stored = Run.state.not_in((*_LIVE_STATES, GONE)) & (Run.bytes > 0) & ~_IS_SPARED
    # Only a write locks the run on SQLite, which ignores FOR UPDATE.
    lock = update(Run).where(Run.run == run.run, is_stored, is_unwanted).values(bytes=Run.bytes)
    # If PostgreSQL had to wait for the lock, only a second statement sees a note that was stored meanwhile.
    if not (connection.execute(lock).rowcount and connection.execute(lock).rowcount):
        return _Removal()
    mark_deleted(connection, run.run)
    return _Removal(f"all of run {run.label}", 0, (run.run,))
