"""Reports of branches and ranges start from a stored state, and leader changes are found without reading quiet history."""

from __future__ import annotations

from itertools import pairwise
from random import Random
from typing import Any
from unittest.mock import patch

import pytest
from sqlalchemy import delete, update

from app.formats.chunks import KEYFRAME_ENTRIES, filter_entries
from app.history.archive import Archive
from app.history.models import ReportState, Run, Summary
from app.history.reader import EntryFilter, Reader
from app.history.report_progress import Progress
from app.history.report_states import LASTING_STEPS, STATE_BYTES, is_kept, state_to_inherit
from app.history.summaries import Summaries
from app.vocabulary.ids import SECOND
from app.world.report.model import VERSION
from tests.history.conftest import Recording, recorded_once
from tests.support.lineage import RecordingWithVerdicts, total_bytes
from tests.support.scripted_recordings import SCRIPT, branch, execute, play
from tests.support.seeds import wide
from tests.support.summaries import budget, report, sql

SPACING = 500
sqlite_only = pytest.mark.parametrize("url", ["sqlite"], indirect=True)


@pytest.fixture(autouse=True)
def dense_states(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a few thousand entries stand for a long run, whose states are all small."""
    monkeypatch.setattr("app.history.report_states.STEP_ENTRIES", SPACING)
    monkeypatch.setattr("app.history.report_states.STATE_BYTES", 1 << 30)
    monkeypatch.setattr("app.history.reader.SCANNED_ENTRIES_MAX", SPACING)


@recorded_once
def scripted(archive: Archive, until_s: int, kind: type[Recording] = Recording, seed: int = 4) -> Recording:
    return play(kind(archive, seed=seed), until_s, SCRIPT)


def everything(archive: Archive, run: str) -> tuple[dict[str, Any], int]:
    """Return a run's report with its SQL rows and size, and the first entry that was read for them."""
    with patch.object(Progress, "_add", autospec=True, side_effect=Progress._add) as add:
        found = report(archive, run)
    for view in ("runs", "events", "outages", "episodes", "operations", "placements"):
        rows = sql(archive, f"SELECT * FROM synod_{view} WHERE run = '{run}'")
        found[f"synod_{view}"] = sorted(repr(row._asdict() | {"bytes": None}) for row in rows)
    # A branch that has read the shared entries itself has more states.
    state_bytes = sql(archive, "SELECT COALESCE(SUM(size), 0) FROM report_state")[0][0]
    return found | {"bytes": total_bytes(archive.database) - state_bytes}, add.call_args_list[0].args[1][
        0
    ].seq


def assert_equals_whole_log(archive: Archive, run: str) -> int:
    """Compare a run's first report with one that is computed from the whole log. Return its first entry read."""
    inherited, first_seq = everything(archive, run)
    execute(archive, update(Summary).where(Summary.run == run).values(version=VERSION + 1))
    with patch("app.history.summaries.state_to_inherit", return_value=None):
        assert everything(archive, run) == (inherited, 0)
    return first_seq


@pytest.mark.parametrize("fork_s", [15, 21])
@pytest.mark.sweep
def test_inherited_report_equals_that_of_the_whole_log(archive: Archive, fork_s: int) -> None:
    source = Recording(archive)
    for until_s in (10, 19, 22, 30):
        report(archive, play(source, until_s, SCRIPT).run)
    branch(source, "b1", fork_s)
    assert assert_equals_whole_log(archive, "b1") > 0


@pytest.mark.slow
def test_outage_and_episode_that_only_the_source_has_ended_stay_ongoing(archive: Archive) -> None:
    script = {
        at_s + index: {"type": command, "node": f"s{index}"}
        for at_s, command in ((8, "kill-node"), (50, "restart-node"))
        for index in (1, 2, 3)
    }
    script = {4: SCRIPT[5] | {"count": 1, "cpu_milli": 60_000}} | script | {58: SCRIPT[27]}
    source = Recording(archive)
    for until_s in (45, 65):  # The first report leaves a state within the outage.
        report(archive, play(source, until_s, script).run)
    branch(source, "b1", 50, script)
    assert assert_equals_whole_log(archive, "b1") > sql(archive, "SELECT MAX(seq) FROM synod_outages")[0][0]


@pytest.mark.slow
def test_report_is_inherited_from_another_branch_once_the_source_is_deleted(archive: Archive) -> None:
    source = scripted(archive, 22, RecordingWithVerdicts)
    for run in ("b1", "b2"):
        branch(source, run, 19)
    archive.delete("r1")
    assert assert_equals_whole_log(archive, "b1") == 0
    assert assert_equals_whole_log(archive, "b2") > 0
    assert report(archive, "b2")["violations"] == ["landmarks"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "statement",
    [
        update(Summary).values(version=VERSION + 1),
        delete(Summary),
        update(Run).where(Run.run == "r1").values(first_seq=1),
        update(Run).where(Run.run == "r1").values(start_seq=1),
    ],
    ids=["another version", "no summary", "trimmed further", "talk"],
)
@sqlite_only
def test_unsuitable_report_is_not_inherited(archive: Archive, statement: Any) -> None:
    report(archive, (source := scripted(archive, 8)).run)
    branch(source, "b1", 8)
    with archive.database.reading() as connection:
        assert state_to_inherit(connection, "b1")
    execute(archive, statement)
    assert everything(archive, "b1")[1] == 0


@pytest.mark.slow
@sqlite_only
def test_branch_of_a_trimmed_run_inherits_the_report_of_the_removed_entries(archive: Archive) -> None:
    source = scripted(archive, 32)
    branch(source, "b1", 32)
    report(archive, "r1")
    whole = report(archive, "b1")
    archive.delete("b1")
    execute(
        archive, update(Run).values(first_seq=Reader(archive.database).keyframe("r1", at_us=20 * SECOND).seq)
    )
    archive.cleanup.resume()
    branch(source, "b2", 32)
    assert archive.get("b2").first_seq > 0
    assert report(archive, "b2") == whole
    assert total_bytes(archive.database)


@pytest.mark.slow
@sqlite_only
def test_reads_do_not_grow_with_quiet_history(archive: Archive, reader: Reader) -> None:
    for run, length_s in (("short", 120), ("long", 960)):
        script = {length_s - 5: SCRIPT[8]}
        source = play(Recording(archive, run, preset="explore"), length_s + 10, script)
        report(archive, run)
        branch(source, name := f"{run}-b", length_s, script, "explore")
        assert archive.get(name).head_seq - everything(archive, name)[1] < KEYFRAME_ENTRIES
        with patch("app.history.reader.filter_entries", side_effect=filter_entries) as scan:
            reader.entries(name, EntryFilter(tags=("leadership-tallied",)), 100)
        assert scan.call_count <= 15  # The long run has over 40 chunks.


@pytest.mark.slow
@sqlite_only
def test_leader_changes_equal_those_of_a_full_scan(archive: Archive, reader: Reader) -> None:
    play(Recording(archive, preset="explore"), 500, dict.fromkeys((170, 190, 420), SCRIPT[8]))
    everyone, _ = reader.entries("r1", EntryFilter(tags=("leadership-tallied", "none")), 100)
    assert len(everyone) == 6
    for index, entry in enumerate(everyone):
        only = EntryFilter(everyone[index - 1][0] + 1 if index else 0, tags=("leadership-tallied",))
        assert reader.entries("r1", only, 100) == (everyone[index:], None)
        assert reader.entries("r1", only, 0) == ([], entry[0])


def range_report(archive: Archive, run: str, from_us: int, to_us: int | None) -> tuple[dict[str, Any], int]:
    """Return the report of a range, and the first entry that was read for it."""
    stored, summaries = archive.get(run), Summaries(archive, Reader(archive.database))
    with patch.object(Progress, "_add", autospec=True, side_effect=Progress._add) as add:
        found = summaries.report_range(stored, stored.head_us, budget(), from_us, to_us).summary()
    return found, add.call_args_list[0].args[1][0].seq


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(6), in_ci=2))
@sqlite_only
def test_range_starts_shortly_before_and_equals_that_read_from_the_start(archive: Archive, seed: int) -> None:
    random, source = Random(seed), (RecordingWithVerdicts if seed % 2 else Recording)(archive)
    for until_s in (*sorted(random.sample(range(6, 32), 5)), 34):
        report(archive, play(source, until_s, SCRIPT).run)
    report(archive, branch(source, "b1", 24).run)
    edges = [
        one.at_us + offset for one in sql(archive, "SELECT at_us FROM report_state") for offset in (0, 1)
    ]
    for run, end_us in (("r1", 34 * SECOND), ("b1", 29 * SECOND)):
        starts = [random.randrange(end_us) for _ in range(4)] + random.sample(edges, 3) + [end_us - SECOND]
        for from_us in (one for one in starts if one <= end_us - SECOND):
            to_us = random.choice([None, random.randrange(from_us + SECOND, end_us + 1)])
            found, first_seq = range_report(archive, run, from_us, to_us)
            with patch("app.history.report_progress.state_before", return_value=None):
                assert range_report(archive, run, from_us, to_us) == (found, 0), (run, from_us, to_us)
            assert Reader(archive.database).seq_at(run, from_us) - first_seq < (LASTING_STEPS + 1) * SPACING
    assert total_bytes(archive.database)


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(5), in_ci=1))
@pytest.mark.parametrize("kind", ["whole", "trimmed", "talk"])
@sqlite_only
def test_reports_from_a_state_equal_those_of_the_whole_log(
    archive: Archive, reader: Reader, kind: str, seed: int
) -> None:
    random, source = Random(seed), scripted(archive, 40, RecordingWithVerdicts, seed)
    keyframe, fork_s = reader.keyframe("r1", at_us=28 * SECOND), random.randrange(36, 40)
    from_us = random.randrange(34 * SECOND, 39 * SECOND)
    if kind == "talk":
        execute(archive, update(Run).values(first_seq=keyframe.seq, start_seq=keyframe.seq))
    report(archive, "r1")
    with (
        patch("app.history.summaries.state_to_inherit", return_value=None),
        patch("app.history.report_progress.state_before", return_value=None),
    ):
        whole = report(archive, branch(source, "b1", fork_s).run)
        ranges = [range_report(archive, run, from_us, None)[0] for run in ("r1", "b1")]
    archive.delete("b1")
    if kind == "trimmed":
        execute(archive, update(Run).values(first_seq=keyframe.seq))
        archive.cleanup.resume()
    found, first_seq = everything(archive, branch(source, "b1", fork_s).run)
    assert first_seq > keyframe.seq + 1 > 1
    assert {name: found[name] for name in whole} == whole
    for run, expected in zip(("r1", "b1"), ranges, strict=True):
        found, first_seq = range_report(archive, run, from_us, None)
        assert found == expected
        assert first_seq > keyframe.seq + 1


@pytest.mark.slow
@sqlite_only
def test_late_range_of_a_trimmed_run_still_knows_earlier_causes(archive: Archive, reader: Reader) -> None:
    report(archive, scripted(archive, 40).run)
    whole = range_report(archive, "r1", 38 * SECOND, None)
    execute(archive, update(Run).values(first_seq=reader.keyframe("r1", at_us=30 * SECOND).seq))
    archive.cleanup.resume()
    assert range_report(archive, "r1", 38 * SECOND, None) == whole
    assert range_report(archive, "r1", 6 * SECOND, None)[0]["partial"]


@pytest.mark.slow
@sqlite_only
@pytest.mark.parametrize("is_summarised", [False, True])
def test_range_after_entries_that_were_never_read_is_partial(
    archive: Archive, reader: Reader, is_summarised: bool
) -> None:
    scripted(archive, 40)
    execute(archive, update(Run).values(first_seq=reader.keyframe("r1", at_us=30 * SECOND).seq))
    archive.cleanup.resume()
    if is_summarised:
        assert report(archive, "r1")["partial"]
    assert range_report(archive, "r1", 38 * SECOND, None)[0]["partial"]


@pytest.mark.slow
@sqlite_only
def test_violation_keeps_its_time_while_trimmed_entries_await_cleanup(
    archive: Archive, reader: Reader
) -> None:
    for run in ("whole", "trimmed"):
        scripted(archive, 22, RecordingWithVerdicts, run=run)
    first_seq = reader.keyframe("trimmed", at_us=20 * SECOND).seq
    execute(archive, update(Run).where(Run.run == "trimmed").values(first_seq=first_seq))
    assert first_seq > 0
    assert report(archive, "trimmed") == report(archive, "whole")


@pytest.mark.slow
def test_report_states_follow_versions_branches_retention_and_deletion(archive: Archive) -> None:
    def stored() -> list[Any]:
        assert total_bytes(archive.database)
        return sql(archive, "SELECT run, seq, version FROM report_state ORDER BY seq")

    report(archive, (source := scripted(archive, 34)).run)
    before, whole = stored(), range_report(archive, "r1", 12 * SECOND, 14 * SECOND)
    for table in (Summary, ReportState):
        execute(archive, update(table).values(version=VERSION + 1))
    assert range_report(archive, "r1", 12 * SECOND, 14 * SECOND) == (whole[0], 0)
    report(archive, "r1")
    assert stored() == before
    branch(source, "b1", 30).recorder.end("stored")
    archive.delete("r1")
    assert stored() == [row for row in before if row.seq <= archive.get("b1").forked_at_seq]
    assert range_report(archive, "b1", 12 * SECOND, 14 * SECOND)[0] == whole[0]
    archive.rename("b1", "kept")
    Archive(archive.database, 100).enforce_retention()
    assert all(row.seq >= archive.get("b1").first_seq > 0 for row in stored())
    archive.delete("b1")
    assert sql(archive, "SELECT * FROM report_state") == []


@pytest.mark.parametrize("end_step", [5, 1_024, 2_047])
@pytest.mark.parametrize("size", [0, 10 * STATE_BYTES])
def test_states_are_regular_and_denser_near_the_end(
    monkeypatch: pytest.MonkeyPatch, end_step: int, size: int
) -> None:
    monkeypatch.setattr("app.history.report_states.STATE_BYTES", STATE_BYTES)
    steps = [step for step in range(1, end_step + 1) if is_kept(step * SPACING, end_step * SPACING, size)]
    regular = LASTING_STEPS * (1 + size // STATE_BYTES)
    assert steps[-1] == end_step
    assert len(steps) <= end_step // regular + end_step.bit_length()
    for before, after in pairwise([0, *steps]):
        assert after - before <= min(regular, end_step - after + 1)
