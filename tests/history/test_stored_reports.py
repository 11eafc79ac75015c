"""Stored reports across versions, retention and branches, and the SQL views of operations and pods."""

import gzip
from unittest.mock import patch

import msgspec
import pytest
from sqlalchemy import update

from app.history.archive import Archive
from app.history.database import Database
from app.history.exports import operations, pods
from app.history.models import Chunk, Summary, SummaryLine
from app.history.reader import Reader
from app.history.summaries import Summaries
from app.vocabulary.ids import SECOND
from app.world.registry import EVENTS, decode_command
from app.world.report.model import VERSION
from app.world.wire import entry_as_dict
from tests.history.conftest import Recording, recorded_once
from tests.support.lineage import record_branch, total_bytes
from tests.support.scripted_recordings import execute
from tests.support.summaries import budget, report, sql

TOTALS = ("leaders", "outages", "downtime_us", "services")
FIGURES = {
    "fault_tolerance": "leaders_killed",
    "availability": "unanswered_operations",
    "performance": "finished_tasks",
}


def totals(summary):
    figures = {name: summary["figures"][group][name] for group, name in FIGURES.items()}
    return {name: summary[name] for name in TOTALS} | figures


@recorded_once
def failover(archive):
    recording = Recording(archive)
    recording.advance(10 * SECOND)
    recording.kill(recording.world.reporter.context.leader)
    recording.advance(45 * SECOND)
    return recording


def outdate(archive):
    execute(archive, update(Summary).values(version=VERSION + 1, state="another format"))


def trim(archive):
    for run in archive.runs():
        archive.rename(run.run, "kept")
    Archive(archive.database, 100).enforce_retention()


def assert_views_equal_exports(archive, recording):
    while not report(archive, recording.run, 0)["complete"]:
        pass
    entries = [entry_as_dict(msgspec.msgpack.decode(wire)) for wire in recording.wire_entries]
    for view, export in (("operations", operations), ("placements", pods)):
        query = (
            f"SELECT {', '.join(export.COLUMNS)} FROM synod_{view} WHERE run = '{recording.run}' ORDER BY seq"
        )
        assert [row._asdict() for row in sql(archive, query)] == list(export.rows(entries))
    total_bytes(archive.database)


def test_another_version_is_recomputed(archive, reader):
    recording = failover(archive)
    before = report(archive, "r1"), total_bytes(archive.database)
    outdate(archive)
    execute(archive, update(SummaryLine).values(number=SummaryLine.number + 100))
    Summaries(archive, reader).update_all(budget())
    assert sql(archive, "SELECT version FROM summary") == [(VERSION,)]
    assert (report(archive, "r1"), total_bytes(archive.database)) == before
    assert_views_equal_exports(archive, recording)


def test_another_version_is_kept_and_continued_if_entries_are_gone(archive):
    recording = failover(archive)
    recording.kill(recording.world.reporter.context.leader)
    recording.advance(46 * SECOND)
    before = report(archive, "r1")
    trim(archive)
    assert report(archive, "r1") == before
    outdate(archive)
    kept = report(archive, "r1")
    assert (totals(kept), kept["partial"]) == (totals(before), True)
    assert kept["episodes"][0] == before["episodes"][0]
    recording.advance(60 * SECOND)
    live = recording.world.reporter.report(archive.get("r1").head_us).figures
    expected = msgspec.to_builtins(live)
    expected["availability"]["uptime_ppm"] = None
    assert report(archive, "r1")["figures"] == expected


def test_another_version_is_kept_if_unread_entries_are_gone_too(archive):
    recording = failover(archive)
    before = report(archive, "r1")
    recording.advance(80 * SECOND)
    trim(archive)
    outdate(archive)
    after = report(archive, "r1")
    assert after["lines"][: len(before["lines"])] == before["lines"]
    assert (after["downtime_us"], after["lines"][-1]["code"]) == (before["downtime_us"], "trimmed")


def test_trimmed_summaries_of_the_last_release_are_kept(shared_dir, tmp_path):
    (file := tmp_path / "old.sqlite").write_bytes(
        gzip.decompress((shared_dir / "compat/11/synod.sqlite.gz").read_bytes())
    )
    archive = Archive(Database(f"sqlite:///{file}"), 1 << 40)
    archive.database.upgrade()
    trim(archive)
    old = sql(
        archive,
        "SELECT run, state FROM summary WHERE (run, last_seq) IN (SELECT run, head_seq FROM run WHERE first_seq > 0)",
    )
    for run, text in old:
        query, state = (
            f"SELECT seq, at_us, code FROM synod_events WHERE run = '{run}'",
            msgspec.json.decode(text),
        )
        before, kept = sorted(sql(archive, query)), report(archive, run)
        assert (sorted(sql(archive, query)), kept["partial"]) == (before, True)
        assert (kept["downtime_us"], totals(kept)["leaders_killed"]) == (
            state["downtime"]["ended_us"],
            state["leaders_killed"],
        )
        assert [one["failed"] for one in kept["services"].values()] == [
            one["failed"] for one in state["services"].values()
        ]
    assert sql(archive, "SELECT * FROM synod_operations")
    archive.database.dispose()


def test_an_unreadable_run_is_logged_once_and_blocks_no_other(archive, reader, caplog):
    for run, seconds in (("broken", 1), ("whole", 2)):
        Recording(archive, run).advance(seconds * SECOND)
    execute(archive, update(Chunk).where(Chunk.run == "broken").values(data=b"?"))
    summaries = Summaries(archive, reader)
    assert [summaries.update_all(budget()) for _ in range(2)] == [0, 0]
    assert caplog.messages == ["The summary of run broken could not be updated"]
    query = "SELECT run, protocol, replicas, compute_nodes FROM synod_runs WHERE unread_entries = 0"
    assert sql(archive, query) == [("whole", "multipaxos", 5, 6)]


def test_unknown_events_are_skipped(archive, recording):
    before = report(archive, "r1")
    outdate(archive)
    with patch.dict(EVENTS):
        del EVENTS["timer-fired"]
        assert report(archive, "r1") == before


@pytest.mark.parametrize("reads", [True, False])
def test_retention_waits_for_the_summary_up_to_a_limit(archive, recording, monkeypatch, reads):
    Recording(archive, "other").recorder.end("stored")
    retention = Archive(archive.database, 100).retention
    retention.will_be_read = lambda _run: True
    retention.enforce()
    assert (retention.is_waiting, [run.first_seq for run in archive.runs()]) == (True, [0, 0])
    if reads:
        report(archive, "r1")
    else:
        monkeypatch.setattr("app.history.retention.UNREAD_BYTES_MAX", 1)
    retention.enforce()
    assert archive.get("r1").first_seq
    assert (retention.is_waiting, report(archive, "r1")["partial"]) == (False, not reads)


def test_range_continues_across_requests_and_starts_after_removed_entries(archive):
    failover(archive)
    summaries = Summaries(archive, Reader(archive.database))

    def ranged(limit_s=float("inf")):
        return summaries.report_range(
            archive.get("r1"), 45 * SECOND, budget(limit_s), 11 * SECOND, 44 * SECOND
        ).summary()

    assert not ranged(0)["complete"]
    assert next(one for one in map(ranged, [0] * 20) if one["complete"]) == ranged()
    trim(archive)
    rest = ranged()
    assert (rest["partial"], rest["from_us"] > 20 * SECOND, rest["downtime_us"]) == (True, True, 0)


def test_views_keep_the_rows_of_killed_clients_and_deleted_tasks(archive):
    recording = Recording(archive)
    recording.advance(10 * SECOND)
    recording.add(recording.world.take(decode_command({"type": "submit-tasks", "name": "words", "count": 1})))
    recording.advance(20 * SECOND)
    recording.kill("w1")
    recording.add(recording.world.take(decode_command({"type": "delete-job", "name": "words"})))
    recording.advance(30 * SECOND)
    assert_views_equal_exports(archive, recording)
    [task] = sql(archive, "SELECT pod, node FROM synod_placements WHERE owner = 'Job/words'")
    assert (task.pod.startswith("default/words-"), task.node[0]) == (True, "c")


@pytest.mark.parametrize("parent_is_read", [True, False])
@pytest.mark.sweep
def test_rows_are_shared_with_branches_and_follow_deletion_and_retention(
    archive, parent_is_read, monkeypatch
):
    parent = failover(archive)
    branch = record_branch(archive, "branch", parent, 30 * SECOND, 45 * SECOND, shared="r1", victim="c1")
    if parent_is_read:
        assert_views_equal_exports(archive, branch)
        assert_views_equal_exports(archive, parent)
    archive.delete("r1")
    assert_views_equal_exports(archive, branch)
    assert sql(archive, "SELECT DISTINCT run FROM operation WHERE ended_us < 20000000") == [("r1",)]
    assert sql(archive, "SELECT run FROM synod_operations UNION SELECT run FROM synod_episodes") == [
        ("branch",)
    ]
    monkeypatch.setattr("app.history.trimming.LINES_MAX", 0)
    trim(archive)
    assert (
        sql(
            archive,
            "SELECT 1 FROM operation WHERE ended_us < 20000000 UNION SELECT 1 FROM episode WHERE to_us < 20000000",
        )
        == []
    )
    assert total_bytes(archive.database)
    archive.delete("branch")
    assert total_bytes(archive.database) == 0


def test_operations_keep_whole_values_and_a_timeout_has_no_latency(archive):
    recording, values = Recording(archive, preset="explore"), ["v" * 255 + last for last in "ab"]

    def put(value):
        command = decode_command({"type": "put-key", "client": "w1", "key": "long", "value": value})
        recording.add(recording.world.take(command))

    recording.advance(10 * SECOND)
    put(values[0])
    recording.advance(15 * SECOND)
    for node in ("s1", "s2", "s3"):
        recording.kill(node)
    put(values[1])
    recording.advance(40 * SECOND)
    report(archive, "r1")
    query = "SELECT value, status, latency_us > 0 FROM synod_operations WHERE key = 'long' ORDER BY seq"
    assert sql(archive, query) == [(values[0], "ok", True), (values[1], "unknown", None)]
