"""Keep each run's report in the database. An update reads only the entries that were recorded since the last one.

A branch's first update starts from a state of a run whose log it shares; see `report_states.py`.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from sqlalchemy import Connection, bindparam, case, delete, func, insert, literal, select, update

from app.history import models
from app.history.archive import Archive, StoredRun
from app.history.batching import QueryBudget
from app.history.database import DatabaseUnavailableError, query_timeout
from app.history.kept_summary import continue_summary, encode_totals
from app.history.lineage import GONE, delete_rows, insert_into, insert_rows, segments
from app.history.log_rows import OperationRows, PlacementRows
from app.history.models import ReportState, Run, Summary, SummaryLine
from app.history.reader import Reader
from app.history.report_progress import Progress, RangeProgress
from app.history.report_states import State, is_due, state_row, state_to_inherit, store_states
from app.history.series_rows import copy_minutes, store_minutes
from app.history.summary_rows import (
    OUTCOME,
    episode_from,
    episode_row,
    line_from,
    line_row,
    outcome_line,
    outcome_number,
)
from app.vocabulary.base import Entry
from app.world.report.lines import Line
from app.world.report.model import VERSION, Episode, Report
from app.world.report.reporter import Reporter
from app.world.report.text import LINES_MAX, limited_report, summary_report

log = logging.getLogger(__name__)

BATCH_ROWS = 600
"""Progress is stored whenever this many rows have changed."""
RANGES_MAX = 32
"""The number of incomplete ranges that are kept for the next request."""
# Built once, because every update of every playing run executes them.
_OF_RUN = Summary.run == bindparam("id")
_LOAD = select(Summary, Run.first_seq, Run.start_seq).join(Run).where(_OF_RUN)
_POSITION = select(Summary.version, Summary.last_seq).where(_OF_RUN)
_DELETE = delete(Summary).where(_OF_RUN)
_LOCK = update(Run).values(bytes=Run.bytes).where(Run.run == bindparam("id"))
_LOCK_UNLESS_GONE = _LOCK.where(Run.state != GONE)


class _Update(Progress):
    """stored: the version and last entry of the summary that it continues. restarts: it replaces all stored rows."""

    stored: tuple[int, int] | None = None
    restarts = False

    def __init__(self, reader: Reader, run: StoredRun) -> None:
        super().__init__(reader, run)
        self.reporter.record_series()
        self.head_seq = run.head_seq
        self.states: list[dict[str, Any]] = []

    def start_from(self, state: State) -> None:
        """Treat the rows that the state holds as changed, and keep the state for this run's own branches."""
        super().start_from(state)
        self.reporter.mark_unsettled()
        self._note_outcomes(-1)
        for table, open_rows in zip(self.tables, state.open_rows, strict=True):
            table.restore(open_rows)
        self._keep_state()

    def _add(self, entries: list[Entry]) -> None:
        previous_seq = self.last_seq
        super()._add(entries)
        self._note_outcomes(previous_seq)
        if self.last_seq >= self.kept_seq and is_due(previous_seq, self.last_seq, self.head_seq):
            self.add_violations()  # A branch may no longer have their entries.
            self._keep_state()

    def _note_outcomes(self, from_seq: int) -> None:
        """Add the lines of the outcomes that have changed from an entry on, before the reporter forgets them."""
        for outcome in self.reporter.context.outcomes.values():
            if outcome.changed_seq >= from_seq:
                self.reporter.lines[outcome_number(outcome)] = outcome_line(outcome)

    def _keep_state(self) -> None:
        self.states.append(state_row(self.last_seq, self.last_us, self.reporter, self.tables))

    @property
    def changed_rows(self) -> int:
        log_rows = sum(len(table.changed) for table in self.tables)
        reporter = self.reporter
        return len(reporter.lines) + len(reporter.episodes) + len(reporter.minutes) + log_rows

    def mark_stored(self) -> None:
        self.reporter.lines, self.reporter.episodes, self.reporter.minutes, self.states = {}, {}, [], []
        self.stored, self.restarts = (VERSION, self.last_seq), False


class Reading(NamedTuple):
    """A stored run's report. complete: false if the budget ended first. Ask again to continue."""

    report: Report
    complete: bool
    progress: Progress

    def summary(self) -> dict[str, Any]:
        """Return `summary_report` with `complete`."""
        reporter, protocol = self.progress.reporter, self.progress.scenario.protocol
        return summary_report(reporter, self.report.to_us, protocol, self.report) | {
            "complete": self.complete
        }


class Summaries:
    """Several processes may update the same summary: the first to store its progress wins.

    unreadable: the runs whose update raised an error. `update_all` does not try them again.
    """

    def __init__(self, archive: Archive, reader: Reader) -> None:
        self._archive, self._database, self._reader = archive, archive.database, reader
        self._ranges: dict[tuple[str, int, int | None], RangeProgress] = {}
        self.unreadable: set[str] = set()

    def update_all(self, budget: QueryBudget, owners: list[str] | None = None) -> int:
        """Update the summaries, the shortest backlog first. Return how many the budget did not suffice for."""
        unread = Run.head_seq - case((Summary.version == VERSION, Summary.last_seq), else_=-1)
        query = select(Run.run).outerjoin(Summary).where(Run.state != GONE, unread > 0).order_by(unread)
        with self._database.reading() as connection:
            found = connection.scalars(query if owners is None else query.where(Run.owner.in_(owners)))
            stale = [run for run in found if run not in self.unreadable]
        for done, run in enumerate(stale):
            stored, is_behind = self._archive.get(run), False
            try:
                is_behind = stored is not None and self.update(stored, budget).last_seq < stored.head_seq
            except DatabaseUnavailableError:
                raise
            except Exception:
                self.unreadable.add(run)
                log.exception(f"The summary of run {run} could not be updated")
            if not budget.checkpoint():
                return len(stale) - done - (not is_behind)
        return 0

    def update(self, run: StoredRun, budget: QueryBudget) -> Progress:
        """Read a run's new entries, for as long as the budget lasts."""
        progress = self._load(run, budget)
        if run.parent and (progress.stored is None or progress.restarts) and not self._inherit(progress):
            progress = self._load(run, budget)
        while (from_seq := progress.last_seq) < run.head_seq or (
            progress.stored and progress.stored[0] != VERSION
        ):
            for _ in progress.read(budget):
                if (
                    progress.last_seq >= run.head_seq
                    or progress.changed_rows >= BATCH_ROWS
                    or not budget.checkpoint()
                ):
                    break
            progress.add_violations()
            if not self._store(progress, budget):
                progress = self._load(run, budget)
            if progress.last_seq <= from_seq or not budget.checkpoint():
                break
        self.unreadable.discard(run.run)
        return progress

    def report(self, run: StoredRun, now_us: int, budget: QueryBudget) -> Reading:
        """Update a run's report, and return it."""
        progress = self.update(run, budget)
        complete = progress.last_seq >= run.head_seq or budget.checkpoint()
        query = (
            select(SummaryLine.kind, func.count())
            .where(SummaryLine.run == run.run, SummaryLine.kind != OUTCOME)
            .group_by(SummaryLine.kind)
        )
        with self._database.reading() as connection:
            counts = connection.execute(query).all()
        lines = [line for kind, _ in counts for line in self.lines(run.run, (kind,), LINES_MAX)]
        omitted = sum(max(0, count - LINES_MAX) for _, count in counts)
        until_us, episodes = (
            max(now_us if complete else 0, progress.last_us),
            self._episodes(progress, budget),
        )
        return Reading(
            limited_report(progress.reporter, until_us, lines, omitted, episodes), complete, progress
        )

    def report_range(
        self, run: StoredRun, now_us: int, budget: QueryBudget, from_us: int, to_us: int | None
    ) -> Reading:
        """Like `report`, for `from_us <= time < to_us`. This reads the log from shortly before, and stores nothing."""
        key = run.run, from_us, to_us
        progress = self._ranges.pop(key, None) or RangeProgress(self._reader, run, from_us, to_us)
        complete = progress.advance(budget)
        end_us = now_us if to_us is None else min(now_us, to_us)
        report = limited_report(progress.reporter, max(end_us if complete else 0, progress.last_us))
        if not complete and self._ranges.get(key, progress).last_seq <= progress.last_seq:
            self._ranges = dict([*self._ranges.items(), (key, progress)][-RANGES_MAX:])
        return Reading(report, complete, progress)

    def lines(self, run: str, kinds: tuple[str, ...], limit: int, newest: bool = False) -> list[Line]:
        """Return the oldest or newest stored lines of these kinds."""
        table = SummaryLine
        query = select(*(getattr(table, name) for name in Line.__struct_fields__))
        query = query.where(table.run == run, table.kind.in_(kinds)).limit(limit)
        with self._database.reading() as connection:
            rows = connection.execute(query.order_by(table.number.desc() if newest else table.number)).all()
        return list(map(line_from, rows))

    def _episodes(self, progress: Progress, budget: QueryBudget) -> list[Episode]:
        """Return the ongoing episodes, and the first ended ones of each kind."""
        table, known = models.Episode, progress.reporter.context.episodes
        ended = select(table).where(table.run == progress.run, table.end_seq <= progress.last_seq)
        episodes = list(known.open.values())
        for kind in known.counts:
            with self._database.reading() as connection:
                rows = connection.execute(
                    ended.where(table.kind == kind).order_by(table.number).limit(LINES_MAX)
                ).all()
            episodes += map(episode_from, rows)
            budget.checkpoint()
        return episodes

    def _load(self, run: StoredRun, budget: QueryBudget) -> _Update:
        progress = _Update(self._reader, run)
        progress.tables = [rows(self._database, run.run, budget) for rows in (OperationRows, PlacementRows)]
        with self._database.reading() as connection:
            row = connection.execute(_LOAD, {"id": run.run}).first()
        if row is None:
            return progress
        progress.stored = row.version, row.last_seq
        precedes_start = row.start_seq > 0 and row.last_seq < row.start_seq
        if row.first_seq == row.start_seq and (row.version != VERSION or precedes_start):
            progress.restarts = True
            for table in progress.tables:
                table.reset()
            return progress
        progress.last_seq, progress.last_us, progress.kept_seq = row.last_seq, row.last_us, row.kept_seq
        if row.version == VERSION:
            progress.reporter = Reporter.from_json(row.state)
        else:
            continue_summary(progress.reporter, self._reader, row, budget)
        if not row.version:
            # Such a summary has no operations or pods, so read the remaining entries again for them.
            progress.last_seq, progress.kept_seq = -1, row.last_seq
            progress.skip_to(self._reader.starting_keyframe(run.run, 0))
        return progress

    def _inherit(self, progress: _Update) -> bool:
        """Store a related run's state as the summary, if one is usable. Return False like `_store`."""
        with query_timeout(), self._database.relaxed.begin() as connection:
            if not _lock(connection, progress):
                return False
            if (state := state_to_inherit(connection, progress.run)) is None:
                return True
            _delete_outdated_rows(connection, progress)
            progress.start_from(state)
            copy_minutes(connection, progress.run, state.run, state.seq)
            written = _copy_rows(connection, progress, state.run)
            written += _write(connection, progress, progress.reporter.to_json(), list(_line_rows(progress)))
        self._archive.retention.account(written)
        progress.mark_stored()
        return True

    def _store(self, progress: _Update, budget: QueryBudget) -> bool:
        """Store the progress, unless the run was deleted or another update came first."""
        lines = []
        for row in _line_rows(progress):
            lines.append(row)
            budget.checkpoint()
        state = progress.reporter.to_json()
        budget.checkpoint()
        with query_timeout(), self._database.relaxed.begin() as connection:
            if not _lock(connection, progress):
                return False
            _delete_outdated_rows(connection, progress)
            written = _write(connection, progress, state, lines)
        self._archive.retention.account(written)
        progress.mark_stored()
        return True


def _lock(connection: Connection, progress: _Update) -> bool:
    """Lock a run and then its ancestors, as retention does. Return whether the progress continues what is stored."""
    run = progress.run
    if not connection.execute(_LOCK_UNLESS_GONE, {"id": run}).rowcount:
        return False
    for part in reversed(segments(connection, run)[:-1]):
        connection.execute(_LOCK, {"id": part.run})
    row = connection.execute(_POSITION, {"id": run}).first()
    return progress.stored == (tuple(row) if row else None)


def _line_rows(progress: _Update) -> Iterator[dict[str, Any]]:
    for line in filter(None, progress.reporter.lines.values()):
        yield line_row(progress.run, line, progress.scenario.protocol)


def _delete_outdated_rows(connection: Connection, progress: _Update) -> None:
    """Delete the rows of a summary that is being recomputed, and the states of one of another version."""
    run = progress.run
    if progress.restarts:
        for table in (SummaryLine, models.SeriesMinute):
            connection.execute(delete(table).where(table.run == run))
        delete_rows(connection, run, models.Episode, models.Episode.run == run)
    if progress.restarts or (progress.stored and progress.stored[0] != VERSION):
        delete_rows(connection, run, ReportState, ReportState.run == run)


def _copy_rows(connection: Connection, progress: _Update, source: str) -> int:
    """Copy the lines and episodes that existed in an inherited state. Return the bytes of the episodes.

    Only those that the source has changed since then stay marked as changed.
    """
    run, reporter = progress.run, progress.reporter

    def copy(table: Any, count: int, changed: dict[int, Any], decode: Callable[[Any], Any]) -> None:
        columns = table.__table__.columns
        copies = select(*(literal(run) if column.name == "run" else column for column in columns))
        copies = copies.where(table.run == source, table.number <= count, table.seq <= progress.last_seq)
        connection.execute(insert(table).from_select(columns.keys(), copies))
        for row in connection.execute(select(table).where(table.run == run, table.number.in_(changed))):
            if decode(row) == changed[row.number]:
                del changed[row.number]

    copy(SummaryLine, reporter.context.lines.count, reporter.lines, line_from)
    copy(models.Episode, reporter.context.episodes.count, reporter.episodes, episode_from)
    added = int(
        connection.scalar(select(func.sum(models.Episode.size)).where(models.Episode.run == run)) or 0
    )
    connection.execute(update(Run).where(Run.run == run).values(bytes=Run.bytes + added))
    return added


def _write(connection: Connection, progress: _Update, state: str, lines: list[dict[str, Any]]) -> int:
    """Write the summary and its changed rows. Return the bytes that count towards the limit."""
    run, reporter, episode = progress.run, progress.reporter, models.Episode
    _replace_summary(connection, progress, state)
    if reporter.lines:
        connection.execute(
            delete(SummaryLine).where(SummaryLine.run == run, SummaryLine.number.in_(reporter.lines))
        )
    if reporter.episodes:
        delete_rows(connection, run, episode, (episode.run == run) & episode.number.in_(reporter.episodes))
    if lines:
        connection.execute(insert_into(SummaryLine), lines)
    written = insert_rows(
        connection, run, episode, [episode_row(one) for one in reporter.episodes.values() if one]
    )
    written += sum(table.store(connection) for table in progress.tables)
    written += store_minutes(connection, run, reporter.minutes)
    return written + store_states(connection, run, progress.states, progress.head_seq)


def _replace_summary(connection: Connection, progress: Progress, state: str) -> None:
    """Write the summary's own row. state: that of the reporter."""
    context = progress.reporter.context
    row = {
        "run": progress.run,
        "version": VERSION,
        "last_seq": progress.last_seq,
        "last_us": progress.last_us,
        "kept_seq": progress.kept_seq,
        "state": state,
        "totals": encode_totals(context),
        "partial": context.partial,
        "protocol": progress.scenario.protocol,
        "replicas": progress.scenario.count("storage"),
        "compute_nodes": progress.scenario.count("compute"),
    }
    connection.execute(_DELETE, {"id": progress.run})
    connection.execute(insert_into(Summary), row)
