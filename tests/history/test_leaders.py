"""The summary of a run's leaders and outages, checked against a scan of the whole log."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest
from sqlalchemy import update

from app.history import leaders, recorder
from app.history.archive import Archive
from app.history.leaders import Leaders, Period, leaders_of
from app.history.models import Run
from app.history.reader import Reader
from app.history.summaries import Summaries
from app.teaching.script import queries
from app.vocabulary.ids import SECOND
from tests.history.conftest import Recording


@pytest.fixture(autouse=True)
def frequent_keyframes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(recorder, "KEYFRAME_ENTRIES", 500)


def summary(archive: Archive) -> Leaders:
    stored = archive.get("r1")
    assert stored is not None
    reader = Reader(archive.database)
    return leaders_of(Summaries(archive, reader), stored, reader.throttle.begin(float("inf")))


def scanned(recording: Recording) -> list[Period]:
    ballots, periods = {}, []
    for wire in recording.wire_entries:
        _seq, at_us, _cause, (tag, *fields), _changes = msgspec.msgpack.decode(wire)
        if tag == "leader-ready":
            ballots[fields[0]] = tuple(fields[1])
        elif tag == "leadership-tallied":
            periods.append(Period(at_us, fields[0], ballots.get(fields[0])))
    return periods


def lose_three_leaders(archive: Archive, preset: str = "classroom") -> Recording:
    """Record 80 s. The third crash leaves no majority."""
    recording = Recording(archive, preset=preset)
    for at_s in (15, 30, 45):
        recording.advance(at_s * SECOND)
        recording.kill(queries.leader(recording.world.view()))
    recording.advance(80 * SECOND)
    return recording


@pytest.mark.slow
@pytest.mark.parametrize("preset", ["classroom", "raft"])
def test_periods_match_the_log(archive: Archive, preset: str) -> None:
    recording = lose_three_leaders(archive, preset)
    found = summary(archive)
    assert (found.periods, found.unknown) == (scanned(recording), "")
    assert [period.leader != "" for period in found.periods] == [True, False] * 3
    assert [period.from_us for period in found.periods[1::2]] == [15 * SECOND, 30 * SECOND, 45 * SECOND]


@pytest.mark.parametrize(("preset", "count"), [("classroom", 1), ("single-decree", 0)])
def test_time_before_the_first_leader_is_no_outage(archive: Archive, preset: str, count: int) -> None:
    recording = Recording(archive, preset=preset)
    recording.advance(15 * SECOND)
    found = summary(archive)
    assert (found.periods, len(found.periods), found.unknown) == (scanned(recording), count, "")


@pytest.mark.slow
@pytest.mark.parametrize("reason", ["limit", "trimmed"])
def test_unknown_periods_are_left_out(archive: Archive, monkeypatch: pytest.MonkeyPatch, reason: Any) -> None:
    recording = Recording(archive)
    recording.advance(15 * SECOND)
    recording.kill(queries.leader(recording.world.view()))
    recording.advance(45 * SECOND)
    if reason == "limit":
        monkeypatch.setattr(leaders, "LINES_MAX", 1)
    else:
        first_seq = Reader(archive.database).keyframe("r1", at_us=35 * SECOND).seq
        with archive.database.writing() as connection:
            connection.execute(update(Run).values(first_seq=first_seq))
        archive.cleanup.resume()
    found = summary(archive)
    assert (found.periods, found.unknown) == (scanned(recording)[-1:], reason)
