"""A stored run gives the series of its log, also as a branch, after trimming and after an upgrade."""

import pytest
from msgspec import to_builtins
from msgspec.json import decode, encode
from msgspec.structs import replace
from sqlalchemy import delete, update

from app.history.models import ReportState, Run, SeriesMinute, SeriesSeconds, Summary
from app.history.reader import Reader
from app.history.report_progress import decode_entries
from app.history.series import SeriesReader, series_for_page
from app.history.summaries import Summaries
from app.vocabulary.ids import SECOND
from app.world.report.model import VERSION
from app.world.report.series.axis import SeriesQuery
from app.world.report.series.build import series_from
from app.world.report.series.metrics import metrics_for
from tests.history.conftest import Recording
from tests.support.scripted_recordings import branch, execute, play
from tests.support.summaries import budget, report, sql

ALL = tuple(metrics_for("all"))
SCRIPT = {
    5: {"type": "set-background", "on": True},
    25: {"type": "set-background", "on": False},
    50: {"type": "slow-disk", "node": "leader", "times": 20},
    55: {"type": "kill-node", "node": "leader"},
    110: {"type": "set-background", "on": True},
    125: {"type": "heal-everything"},
}
QUERIES = [
    SeriesQuery(),
    SeriesQuery(ALL, points=1_000),
    SeriesQuery(ALL, points=3),
    SeriesQuery(ALL, 52_500_000, 121 * SECOND),
    SeriesQuery(ALL, 119 * SECOND, 121 * SECOND),
    SeriesQuery(("sent.s1", "behind.s2", "write-p50.w1", "read-p50.w1", "cpu.c1"), 115 * SECOND),
]


@pytest.fixture(autouse=True)
def dense_states(monkeypatch):
    monkeypatch.setattr("app.history.report_states.STEP_ENTRIES", 500)


@pytest.fixture
def source(archive):
    recording = Recording(archive, preset="explore")
    for until_s in (58, 130):
        report(archive, play(recording, until_s, SCRIPT).run)
    return recording


def series_reader(archive):
    reader = Reader(archive.database)
    return SeriesReader(Summaries(archive, reader), reader)


def stored(recording, query, reader=None, limit_s=float("inf")):
    reader, run = reader or series_reader(recording.archive), recording.archive.get(recording.run)
    return reader.read(run, recording.world.now_us, query, budget(limit_s))


def of_log(recording, query, until_us=None):
    chunks = Reader(recording.archive.database).chunks(recording.run, 0)
    entries = [entry for chunk in chunks for entry in decode_entries(chunk.data, pytest.fail)]
    timeout_us = recording.world.scenario.clients.session.timeout_us
    until_us = until_us or recording.world.now_us
    return series_from([entry for entry in entries if entry.at_us <= until_us], timeout_us, until_us, query)


def assert_equals_log(recording):
    for query in QUERIES:
        assert decode(encode(stored(recording, query))) == decode(encode(of_log(recording, query))), query


def trim(recording, at_s):
    archive = recording.archive
    first_seq = Reader(archive.database).keyframe(recording.run, at_us=at_s * SECOND).seq
    execute(archive, update(Run).where(Run.run == recording.run).values(first_seq=first_seq))
    archive.cleanup.resume()


@pytest.mark.slow
def test_run_and_its_branch_give_the_series_of_their_logs(archive, source):
    assert_equals_log(source)
    other = branch(source, "b1", 124, SCRIPT, "explore")
    stored(other, SeriesQuery())
    assert sql(archive, "SELECT COUNT(*) FROM series_seconds WHERE run = 'b1'") == [(0,)]
    archive.delete("r1")
    assert_equals_log(other)


def test_trimmed_run_keeps_its_minutes(source):
    whole, recent = SeriesQuery(ALL, step_us=60 * SECOND), SeriesQuery(ALL, 120 * SECOND)
    before = [to_builtins(stored(source, query)) for query in (whole, recent)]
    trim(source, 115)
    assert [to_builtins(stored(source, query)) for query in (SeriesQuery(ALL), recent)] == before


def test_trimmed_run_of_an_earlier_release_shows_its_remaining_log(archive, source):
    before = stored(source, SeriesQuery(("sent",), points=1_000)).metrics["sent"].values
    for table in (SeriesMinute, SeriesSeconds, ReportState):
        execute(archive, delete(table))
    execute(archive, update(Summary).values(version=VERSION - 1))
    trim(source, 115)
    first_s = Reader(archive.database).starting_keyframe("r1", 0).at_us // SECOND
    after = stored(source, SeriesQuery(("sent",), points=1_000)).metrics["sent"].values
    assert after[:first_s] == [None] * first_s
    assert after[first_s + 1 :] == before[first_s + 1 :]


@pytest.mark.slow
def test_reading_of_a_log_continues_with_the_next_request_and_with_the_run(archive, source):
    reader, query = series_reader(archive), SeriesQuery(("sent.s1", "log.s1"), step_us=SECOND)
    answers = [stored(source, query, reader, limit_s=0)]
    while not answers[-1].complete:
        answers.append(stored(source, query, reader, limit_s=0))
    assert len(answers) > 1
    assert answers[-1].metrics == of_log(source, query).metrics
    play(source, 133, {})
    assert stored(source, query, reader).metrics == of_log(source, query).metrics


def test_series_until_a_moment_is_that_of_the_log_that_ends_there(archive, source):
    def until(at_us, query):
        return series_reader(archive).read_until(archive.get("r1"), at_us, query)

    # The moment of a kill, one within its outage, the end of a minute, and one within a later second.
    for at_us in (55 * SECOND, 56_300_000, 120 * SECOND, 127_654_321):
        for span_us, points in ((at_us, 120), (at_us, 3), (30 * SECOND, 120), (2 * SECOND, 120)):
            query = SeriesQuery(ALL, at_us - span_us, at_us + 1, points)
            found, expected = (
                replace(one, charts=[]) for one in (until(at_us, query), of_log(source, query, at_us))
            )
            assert encode(found) == encode(expected), query
    query = SeriesQuery(("writes",), 0, 127_654_322, points=3)
    whole = until(127_654_321, query)
    trim(source, 100)
    assert until(127_654_321, query) == whole


def test_offline_page_shows_its_own_time_and_stores_nothing(archive):
    recording, reader = play(Recording(archive, preset="explore"), 60, SCRIPT), Reader(archive.database)
    start = reader.cursor("r1", at_us=40 * SECOND)
    before, during = (
        series_for_page(reader, archive.get("r1"), start, until_us, None)[-1]
        for until_us in (54_900_000, 55_200_000)
    )
    assert [span.kind for span in before.spans] == ["fault"]
    assert (during.spans[0].from_us, during.spans[0].to_us, during.to_us) == (
        55 * SECOND,
        55_200_000,
        55_200_000,
    )
    assert sql(archive, "SELECT COUNT(*) FROM summary") == [(0,)]
    whole = of_log(recording, SeriesQuery(("sent.s1",), before.from_us, 54 * SECOND))
    assert before.metrics["sent.s1"].values[:-1] == whole.metrics["sent.s1"].values
