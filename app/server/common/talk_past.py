"""Give every copy of a talk the same slides, although its recording lacks the earlier part of its run.

Each copy has the recording from the same moment on. A chart that begins before that is kept with the talk.
"""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import UNSET, UnsetType

from app.formats.talk import CHART_BYTES_MAX, StepChart, Talk, TalkPast
from app.history.archive import Archive, StoredRun
from app.history.reader import Reader
from app.history.series import SeriesReader
from app.history.slide_charts import chart_key, charts_of, query_of
from app.history.summaries import Summaries
from app.history.talks import Talks
from app.i18n import translate
from app.runs.capacity import is_recording
from app.runs.info import field_of, is_talk
from app.vocabulary.ids import SECOND
from app.world.report.series.axis import POINTS_MAX
from app.world.report.series.model import Series
from app.world.wire import is_same_entry

CONTEXT_US = 120 * SECOND
"""A recording begins at least this long before its earliest step, because the stage also shows recent history."""


def continuation(archive: Archive, reader: Reader, recording: StoredRun, run: str = "") -> StoredRun | None:
    """Return a run, by default the talk's source, if its log continues from the end of the recording."""
    other = archive.get(run or field_of(recording.origin, "source"))
    if other is None or is_recording(other.origin) or is_talk(other.origin):
        return None
    budget = reader.throttle.begin()

    def inputs(one: StoredRun) -> tuple[Any, ...]:
        commands = archive.commands(one.run, budget.checkpoint)
        past = [(item.seq, item.command) for item in commands if item.seq <= recording.head_seq]
        return one.owner, one.seed, one.scenario_text, past

    ends = [next(reader.wire_entries(one.run, recording.head_seq), b"") for one in (recording, other)]
    return other if is_same_entry(*ends) and inputs(other) == inputs(recording) else None


class SlideCharts:
    """Reads the charts of slides on a run. source: a run that may continue it, if not the one that it was made from."""

    def __init__(self, archive: Archive, reader: Reader, run: StoredRun, source: str = "") -> None:
        self._archive, self._reader, self._run, self._source = archive, reader, run, source
        self._series = SeriesReader(Summaries(archive, reader), reader)
        talk = Talks(archive.database).get(run.run, images=()).talk if is_talk(run.origin) else None
        self._kept = talk.past.charts if talk and talk.past else {}
        self.start_us = reader.starting_keyframe(run.run, -1).at_us

    def read(self, chart: StepChart, at_us: int) -> dict[str, Any]:
        """Return a `Series`: the one that the talk keeps, or else that of a run which has its range."""
        if kept := self._kept.get(chart_key(chart, at_us)):
            return kept
        run, query = self._run, query_of(chart, at_us)
        if is_talk(run.origin) and query.axis(at_us).from_us < self.start_us:
            run = continuation(self._archive, self._reader, run, self._source) or run
        return dict(msgspec.to_builtins(self._series.read_until(run, at_us, query)))

    def past_of(self, talk: Talk, start_us: int) -> TalkPast | UnsetType:
        """Return what the copies of a talk need besides its recording, which begins at `start_us`."""
        known = talk.past.charts if talk.past else {}
        charts = {
            key: known.get(key) or self.read(chart, at_us)
            for key, (chart, at_us) in charts_of(talk).items()
            if query_of(chart, at_us).axis(at_us).from_us < start_us
        }
        return TalkPast(start_us, charts) if talk.first_us > CONTEXT_US or start_us else UNSET


def checked_past(past: TalkPast, talk: Talk) -> TalkPast:
    """Return the past from a file, without the charts that no slide shows. Raises ValueError for a damaged one."""
    charts = {key: past.charts[key] for key in charts_of(talk) if key in past.charts}
    if past.start_us > talk.first_us or not all(map(_is_drawable, charts.values())):
        raise ValueError(translate("error-talk-past"))
    return TalkPast(past.start_us, charts)


def _is_drawable(plain: dict[str, Any]) -> bool:
    try:
        series = msgspec.convert(plain, Series)
    except msgspec.ValidationError:
        return False
    is_small = len(msgspec.json.encode(plain)) <= CHART_BYTES_MAX
    return (
        is_small and series.step_us > 0 and 0 <= series.to_us - series.from_us <= POINTS_MAX * series.step_us
    )
