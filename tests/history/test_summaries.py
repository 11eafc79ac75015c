"""Stored summaries, and the searches and SQL views that read them."""

from __future__ import annotations

import pytest
from sqlalchemy import text

from app.history.archive import Archive
from app.history.reader import EntryFilter, Reader
from app.history.run_filters import RunFilters
from app.history.run_search import search_runs
from app.history.summaries import Summaries
from app.i18n.values import span_text
from app.server.common.run_names import search_labels
from app.teaching.script import queries
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from tests.history.conftest import Recording
from tests.support.lineage import RecordingWithVerdicts, record_branch
from tests.support.summaries import budget, report, sql

RUNS = {"r0": "", "r1": "LF", "r2": "LL", "r3": "LLL", "r4": "FF", "r5": "PL"}
"""Each letter kills the Leader or a Follower, or Partitions a follower."""
SEARCHES = {
    "r2": """two leaders killed; killed two leaders; 2 leaders crashed; leader killed twice; Kill leader 2 times;
        the one in which two leaders were killed, with its downtime; two leader failures; two outages; 两个领导者宕机;
        杀了两个领导者; 领导者被杀两次; explore 2 dead leaders; r2""",
    "r1 r2 r3 r5": "two leaders; leader killed; outage; downtime; failover; 不可用",
    "r2 r3": """at least two leaders killed; 2+ leaders killed; more than one outage; multiple outages;
        downtime over 7 s; 停机超过 7 秒""",
    "r0 r1 r4 r5": "less than 7 seconds of downtime",
    "r3": "outage over 7 s; lost quorum; no quorum; outage over 14s; outage > 14.5 seconds; 失去法定人数",
    "r0 r4": "no outage; no leader killed; without downtime",
    "r1 r4": "follower killed; killing followers",
    "r5": "partition; paxos partition; isolated; partition leader killed; leader killed and network partition",
    "r0": "lecture 7; LECT; nobody was killed",
    "": """violation; raft partition;
        four leaders killed; %; _; (.*; \x00; s10 killed; 99999999999999999999 outages; no such run""",
}
FILTERS = {
    RunFilters(protocol="multipaxos", replicas=5): "r0 r1 r2 r3 r4 r5",
    RunFilters(protocol="raft"): "",
    RunFilters(replicas=3): "",
    RunFilters(action="kill,partition"): "r5",
    RunFilters(episode="no-quorum"): "r3",
    RunFilters(min_downtime_us=7 * SECOND): "r2 r3",
    RunFilters(action="kill", max_downtime_us=0): "r4",
}


def record(archive: Archive, run: str, faults: str) -> None:
    recording, followers = Recording(archive, run, preset="explore"), ["s1", "s2", "s3", "s4", "s5"]
    for fault in faults:
        recording.advance(recording.world.now_us + 15 * SECOND)
        leader = queries.leader(recording.world.view())
        node = leader if fault == "L" else next(node for node in followers if node != leader)
        followers.remove(node)
        entries = recording.world.take(
            decode_command({"type": "isolate-node" if fault == "P" else "kill-node", "node": node})
        )
        assert isinstance(entries, list)
        recording.add(entries)
    recording.advance(recording.world.now_us + 20 * SECOND)


@pytest.mark.parametrize("faults", ["L", "LL", "PL"])
def test_run_is_found_by_its_displayed_downtime(archive: Archive, faults: str) -> None:
    record(archive, "r0", faults)
    span = span_text(report(archive, "r0")["figures"]["availability"]["downtime_us"])
    for query in (f"down for {span}", f"downtime at most {span}"):
        assert search_runs(archive.database, query, {"r0": ""}, budget()).runs == ["r0"], query


def test_report_counts_omitted_lines(archive: Archive, monkeypatch: pytest.MonkeyPatch) -> None:
    record(archive, "r0", "L")
    whole = report(archive, "r0")
    monkeypatch.setattr("app.history.summaries.LINES_MAX", 1)
    limited = report(archive, "r0")
    assert whole["omitted"] == 0
    assert limited["omitted"] == len(whole["lines"]) - len(limited["lines"]) > 0


@pytest.mark.slow
def test_searches_and_documented_queries(archive: Archive, reader: Reader) -> None:
    for run, faults in RUNS.items():
        record(archive, run, faults)
    archive.rename("r0", "Lecture 7")
    assert Summaries(archive, reader).update_all(budget(0)) > 0
    assert Summaries(archive, reader).update_all(budget()) == 0
    expected = {query.strip(): runs for runs, some in SEARCHES.items() for query in some.split(";")}
    labels = search_labels(archive)
    found = {
        query: " ".join(sorted(search_runs(archive.database, query, labels, budget()).runs))
        for query in expected
    }
    assert found == expected
    for filters, runs in FILTERS.items():
        assert sorted(search_runs(archive.database, "", labels, budget(), filters).runs) == runs.split()
    doubtful = search_runs(
        archive.database, "violation", {"r0": "Violation"}, budget(), unreadable={"r0", "r1"}
    )
    assert [note[:15] for note in doubtful.notes] == ["Runs whose log "]

    twice = "SELECT run FROM synod_events WHERE code = 'node-killed' AND role = 'leader' GROUP BY run HAVING COUNT(*) = 2"
    assert sql(archive, twice) == [("r2",)]
    assert dict(sql(archive, "SELECT run, SUM(length_us) FROM synod_outages GROUP BY run")) == {
        run: report(archive, run)["downtime_us"] for run in RUNS if "L" in RUNS[run]
    }


def test_reading_in_pieces_gives_the_same_summary(archive: Archive) -> None:
    for run in ("whole", "pieces"):
        record(archive, run, "LLL")
    assert not report(archive, "pieces", 0)["complete"]
    while not (pieces := report(archive, "pieces", 0))["complete"]:
        pass
    assert pieces == report(archive, "whole")


@pytest.mark.slow
def test_a_deleted_run_leaves_the_views_and_its_branch_stays_whole(archive: Archive) -> None:
    parent = RecordingWithVerdicts(archive)
    parent.advance(8 * SECOND)
    parent.kill("s2")
    parent.advance(25 * SECOND)
    record_branch(archive, "shared", parent, 20 * SECOND, 25 * SECOND, shared="r1")
    record_branch(archive, "copied", parent, 20 * SECOND, 25 * SECOND)
    assert report(archive, "r1")["violations"] == ["landmarks"]
    archive.delete("r1")
    assert report(archive, "shared") == report(archive, "copied")
    with archive.database.reading() as connection:
        listed = connection.scalars(text("SELECT run FROM synod_events UNION SELECT run FROM synod_runs"))
        assert set(listed) == {"shared", "copied"}


def test_text_search_reads_the_whole_log(recording: Recording, reader: Reader) -> None:
    for query in ("NODE-kill", 'killed","s2",15000000'):
        found, _ = reader.entries(recording.run, EntryFilter(text=query), 10)
        assert [entry[3][:2] for entry in found] == [["node-killed", "s2"]]
