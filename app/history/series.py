"""Read the series of a stored run: from the points that its summary has stored, or else from its log."""

from __future__ import annotations

import math
from functools import partial

from msgspec.structs import replace
from sqlalchemy import or_, select

from app.history.archive import StoredRun
from app.history.batching import QueryBudget, QueryThrottle
from app.history.models import SummaryLine
from app.history.reader import Reader
from app.history.report_progress import Progress
from app.history.report_states import state_before
from app.history.series_rows import first_minute_us, stored_minutes, stored_seconds
from app.history.summaries import Summaries
from app.history.summary_rows import line_from
from app.vocabulary.cursor import StateCursor
from app.vocabulary.ids import SECOND
from app.world.report.lines import Line
from app.world.report.series.axis import POINTS_MAX, Axis, SeriesQuery
from app.world.report.series.build import Recorded, build_series, check_metrics, recorder_for
from app.world.report.series.machines import MachineRecorder
from app.world.report.series.marks import LINE_KINDS
from app.world.report.series.model import Series
from app.world.report.series.points import MINUTE, Point, decode_points
from app.world.report.series.recorder import Recorder
from app.world.report.series.recording import recorded_series, recorder_of_recording

READINGS_MAX = 8
"""The number of readings of logs that are kept for the next request."""


class LogReading(Progress):
    """Records points that are not stored: those of machines, and those under a second."""

    def __init__(self, reader: Reader, run: StoredRun, recorder: Recorder, step_us: int) -> None:
        super().__init__(reader, run)
        self.recorder, self.step_us, self.points = recorder, step_us, list[Point]()
        self.first_seq = run.first_seq
        with reader.database.reading() as connection:
            start = state_before(connection, run.run, recorder.start_us) if recorder.start_us else None
        if start:
            self.start_from(start)
            recorder.reading = start.reporter.recorder.reading if start.reporter.recorder else {}
            recorder.begin_at(self.reporter.context, start.at_us, reader.cursor(run.run, start.seq).state)
        self.reporter.keeps_history = False
        self.reporter.record_series(recorder)

    def suits(self, run: StoredRun, recorder: Recorder, axis: Axis) -> bool:
        """Return whether it can answer a later request, as one for the newest points of a run that plays."""
        is_alike = (self.run, self.first_seq, self.step_us) == (run.run, run.first_seq, axis.step_us)
        is_near = 0 <= axis.from_us - self.recorder.start_us <= POINTS_MAX * axis.step_us
        return is_alike and is_near and isinstance(self.recorder, type(recorder))

    def advance(self, axis: Axis, budget: QueryBudget) -> bool:
        """Read for as long as the budget lasts, and return whether the range is complete."""
        for _ in self.read(budget, None if axis.is_open else axis.to_us):
            for minute in self.reporter.minutes:
                self.points += [minute.total] if axis.step_us >= MINUTE else minute.points
            self.reporter.minutes = []
            if not budget.checkpoint():
                return False
        return True

    def points_until(self, to_us: int) -> list[Point]:
        ended = [point for minute in self.reporter.minutes for point in minute.points]
        return self.points + ended + self.reporter.open_points(max(to_us, self.last_us))


class SeriesReader:
    """Answers queries for series. A reading that its budget has cut short continues with the next request."""

    def __init__(self, summaries: Summaries, reader: Reader) -> None:
        self._summaries, self._reader = summaries, reader
        self._readings: list[LogReading] = []

    def read(self, run: StoredRun, now_us: int, query: SeriesQuery, budget: QueryBudget) -> Series:
        """Return a series of a run that has reached `now_us`. Raises SeriesError."""
        query.axis(now_us)  # A bad query is rejected before a long log is read.
        progress = self._summaries.update(run, budget)
        reporter, complete = progress.reporter, progress.last_seq >= run.head_seq or budget.checkpoint()
        check_metrics(query.metrics, reporter.context)
        now_us = max(now_us if complete else 0, progress.last_us)
        axis, seen = query.axis(now_us), reporter.recorder.seen if reporter.recorder else {}
        recorder = recorder_for(query, axis)
        if not complete:
            points = []
        elif self._needs_log(run, progress, recorder):
            reading = self._reading(run, recorder, axis)
            complete = reading.advance(axis, budget)
            points = reading.points_until(axis.to_us) if complete else []
            seen = seen | reading.recorder.seen
            self._readings = [*self._readings, reading][-READINGS_MAX:]
        else:
            axis, points = self._stored_points(progress, query, now_us)
        lines = self._lines(run.run, axis)
        recorded = Recorded(reporter.context, seen, points, lines, partial(self._with_fields, run.run))
        return replace(build_series(recorded, query.metrics, axis, now_us), complete=complete)

    def read_until(self, run: StoredRun, at_us: int, query: SeriesQuery) -> Series:
        """Return the series that a run had at a moment, however long that takes. Its last point is cut there."""
        budget = self._reader.throttle.begin(math.inf)
        progress, axis, points = self._summaries.update(run, budget), query.axis(at_us), []
        recorder = recorder_for(query, axis)
        if not self._needs_log(run, progress, recorder):
            axis, stored = self._stored_points(progress, query, at_us)
            points = [point for point in stored if point.from_us < point.to_us <= at_us - at_us % SECOND]
            recorder.start_us = max([axis.from_us, *(point.to_us for point in points)])
        reading = LogReading(self._reader, run, recorder, recorder.step_us)
        reading.advance(Axis(recorder.start_us, at_us + 1, recorder.step_us, is_open=False), budget)
        points += [point for point in reading.points_until(at_us) if point.from_us >= recorder.start_us]
        seen = dict.fromkeys(name for point in points for name in (*point.counts, *point.gauges))
        lines = self._lines(run.run, axis)
        recorded = Recorded(
            reading.reporter.context, seen, points, lines, partial(self._with_fields, run.run)
        )
        return build_series(recorded, query.metrics, axis, at_us)

    def _needs_log(self, run: StoredRun, progress: Progress, recorder: Recorder) -> bool:
        return (
            recorder.step_us < SECOND or type(recorder) is MachineRecorder or self._lacks_start(run, progress)
        )

    def _reading(self, run: StoredRun, recorder: Recorder, axis: Axis) -> LogReading:
        """Take a reading from those that are kept, so that no other request uses it meanwhile, or begin one."""
        for reading in self._readings:
            if reading.suits(run, recorder, axis):
                self._readings.remove(reading)
                return reading
        return LogReading(self._reader, run, recorder, axis.step_us)

    def _lacks_start(self, run: StoredRun, progress: Progress) -> bool:
        """Return whether the log begins before the stored points, because its summary is of an earlier release."""
        if (recorder := progress.reporter.recorder) is None:
            return True
        if run.first_seq == run.start_seq:
            return False
        with self._reader.database.reading() as connection:
            first_us = first_minute_us(connection, run.run)
        if first_us is None:
            first_us = (recorder.minute or [recorder.current])[0].from_us
        return first_us > self._reader.starting_keyframe(run.run, 0).at_us

    def _stored_points(self, progress: Progress, query: SeriesQuery, now_us: int) -> tuple[Axis, list[Point]]:
        """Return the points of a range. Where retention has removed the seconds, the step is a minute or more."""
        axis, rows, run = query.axis(now_us), None, (progress.run, progress.last_seq)
        with self._reader.database.reading() as connection:
            if axis.step_us < MINUTE:
                rows = stored_seconds(connection, *run, axis.from_us, axis.to_us)
            if rows is None:
                axis = query.axis(now_us, MINUTE)
                rows = stored_minutes(connection, *run, axis.from_us, axis.to_us)
        stored = [point for data in rows for point in decode_points(data)]
        return axis, stored + progress.reporter.open_points(max(now_us, progress.last_us))

    def _lines(self, run: str, axis: Axis) -> list[Line]:
        """Return the lines that a range may show, without their fields."""
        table = SummaryLine
        is_lasting = (table.kind == "outage") & or_(table.until_us.is_(None), table.until_us > axis.from_us)
        query = select(table.number, table.seq, table.at_us, table.kind, table.code, table.until_us).where(
            table.run == run,
            table.kind.in_(LINE_KINDS),
            table.at_us <= axis.to_us,
            or_(table.at_us >= axis.from_us, is_lasting),
        )
        with self._reader.database.reading() as connection:
            return [Line(*row[:5], until_us=row.until_us) for row in connection.execute(query)]

    def _with_fields(self, run: str, lines: list[Line]) -> list[Line]:
        table = SummaryLine
        query = select(table).where(table.run == run, table.number.in_([line.number for line in lines]))
        with self._reader.database.reading() as connection:
            return sorted(map(line_from, connection.execute(query)), key=lambda line: line.order)


def series_for_page(
    reader: Reader, run: StoredRun, start: StateCursor, until_us: int, budget: QueryBudget | None
) -> list[Series]:
    """Return the series of an offline page. They come from its own entries, so they show nothing after its end."""
    entry_count = reader.seq_at(run.run, until_us) - start.seq
    recorder = recorder_of_recording(entry_count, start.at_us, until_us)
    # Unlike the reader of an export, this one continues after the entries that retention has removed.
    reading = LogReading(Reader(reader.database), run, recorder, SECOND)
    reading.reporter.keeps_history = True
    reading.reporter.mark_unsettled()
    for _ in reading.read(budget or QueryThrottle(sleep=lambda _seconds: None).begin(), until_us + 1):
        continue
    return recorded_series(reading.reporter, start.at_us, until_us)
