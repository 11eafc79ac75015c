"""Retention removes the least valuable data first, logs it, and never deletes a named run."""

from __future__ import annotations

from contextvars import copy_context
from random import Random

import msgspec
import pytest
from sqlalchemy import Connection, NullPool, create_engine, func, select, update
from sqlalchemy.exc import OperationalError

from app.checking.linearizability import MODELS, Semantics, check
from app.checking.linearizability.jsonl import read_events
from app.formats.chunks import KEYFRAME_ENTRIES
from app.formats.edn import edn_values
from app.formats.parts import split
from app.formats.talk import Talk, TalkStep
from app.history.archive import Archive
from app.history.classes import Classes, StoredClass, StoredStudent
from app.history.database import Database
from app.history.lineage import mark_deleted
from app.history.models import Chunk, Command, Run, Snapshot
from app.history.ownership import Creator, creator
from app.history.reader import EntryFilter, Reader
from app.history.retention import _Candidate, _trimming_order
from app.history.talks import Talks
from app.runs.info import Origin
from app.server.files.exporting import export_chunks
from app.vocabulary.state import fold
from tests.history.conftest import Recording, record_kill
from tests.support.lineage import record_branch, total_bytes

SECOND = 1_000_000


def record(
    archive: Archive, run: str, name: str = "", state: str = "stored", kill_s: int = 5, length_s: int = 60
) -> Recording:
    """Record a minute by default, which has several keyframes, with one command."""
    recording = record_kill(archive, kill_s, length_s, run=run)
    recording.recorder.end(state)
    archive.rename(run, name)
    return recording


def retain(database: Database, limit: int) -> None:
    Archive(database, limit, core_version="core").enforce_retention()


def removals(caplog: pytest.LogCaptureFixture) -> list[tuple[str, str]]:
    """Return (what, run) of the logged removals."""
    texts = [text.partition("removed ")[2].split() for text in caplog.messages if ": removed " in text]
    return [(words[words[0] == "the"], words[words.index("run") + 1]) for words in texts]


def assert_readable(archive: Archive, recording: Recording) -> None:
    """Check that the run starts at a keyframe, and that its keyframe and entries give its last state."""
    reader, run = Reader(archive.database), recording.run
    first_seq = archive.get(run).first_seq
    assert list(reader.wire_entries(run)) == recording.wire_entries[first_seq:]
    assert reader.entries(run, EntryFilter(from_us=0), 1)[0][0][0] == first_seq
    assert all(landmark[0] >= first_seq for landmark in reader.landmarks(run)[0])
    assert reader.starting_keyframe(run, 0).seq == (first_seq or -1)
    keyframe = reader.keyframe(run)
    view, expected = msgspec.msgpack.decode(keyframe.view), {}
    for seq, wire in enumerate(recording.wire_entries):
        fold(expected, msgspec.msgpack.decode(wire)[4])
        if seq > keyframe.seq:
            fold(view, msgspec.msgpack.decode(wire)[4])
    assert {kind: ids for kind, ids in view.items() if ids} == {
        kind: ids for kind, ids in expected.items() if ids
    }


@pytest.mark.slow
def test_idle_run_does_not_push_out_other_runs(database: Database, archive: Archive, caplog) -> None:
    others = [record(archive, "named", "lecture"), record(archive, "unnamed")]
    limit = total_bytes(database) * 3 // 2
    idle = Recording(Archive(database, limit, core_version="core"), "idle")
    idle.advance(150 * SECOND)
    assert total_bytes(database) <= limit * 1.02
    assert set(removals(caplog)) == {("events", "idle")}
    assert [archive.get(other.run).first_seq for other in others] == [0, 0]
    assert_readable(archive, idle)


@pytest.mark.slow
def test_run_without_recent_commands_is_trimmed_first(database: Database, archive: Archive, caplog) -> None:
    record(archive, "busy", state="live", kill_s=55)
    record(archive, "idle", state="live")
    before = total_bytes(database)
    retain(database, before - 1)
    assert caplog.messages == [
        (
            f"Stored runs exceed SYNOD_RETAIN_BYTES ({before - 1:,}): removed the events before entry "
            f"{archive.get('idle').first_seq:,} of run idle and freed {before - total_bytes(database):,} bytes. "
            "Runs that went longest without a command lose their oldest events first."
        )
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("state", "name", "kill_s", "short_state", "trimmed"),
    [
        ("stored", "", 5, "stored", "forgotten"),
        ("stored", "", 5, "live", "forgotten"),
        ("stored", "", 149, "stored", "forgotten"),
        ("live", "lecture", 5, "stored", "forgotten"),
        ("stored", "lecture", 5, "stored", "short"),
    ],
)
@pytest.mark.parametrize("url", ["sqlite"], indirect=True)
def test_forgotten_run_is_trimmed_before_an_older_short_one(
    database: Database, archive: Archive, state, name, kill_s, short_state, trimmed
) -> None:
    record(archive, "short", state=short_state)
    record(archive, "forgotten", name, state, kill_s, length_s=150)
    retain(database, total_bytes(database) - 1)
    assert [run.run for run in archive.runs() if run.first_seq] == [trimmed]


def test_run_cannot_be_named_between_the_last_check_and_its_deletion(
    database: Database, archive: Archive, monkeypatch
) -> None:
    recording = Recording(archive)
    recording.advance(SECOND)
    recording.recorder.end("stored")
    is_sqlite = database.durable.dialect.name == "sqlite"

    def name_then_delete(connection: Connection, run: str) -> None:
        other = create_engine(connection.engine.url, poolclass=NullPool)
        with other.connect() as naming:
            naming.exec_driver_sql("PRAGMA busy_timeout = 0" if is_sqlite else "SET lock_timeout = 1")
            with pytest.raises(OperationalError, match="lock"):
                naming.execute(update(Run).values(name="lecture"))
        mark_deleted(connection, run)

    monkeypatch.setattr("app.history.retention.mark_deleted", name_then_delete)
    retain(database, 1)
    assert archive.runs() == []


@pytest.mark.slow
@pytest.mark.parametrize("state", ["live", "halted"])
def test_playing_run_keeps_its_reserve(database: Database, archive: Archive, caplog, state) -> None:
    record(archive, "playing", state=state)
    limit = total_bytes(database) * 20
    record(archive, "stored")
    with database.writing() as connection:
        connection.execute(update(Run).where(Run.run == "stored").values(bytes=limit))
    retain(database, limit)
    assert archive.get("playing").first_seq == 0
    assert removals(caplog)[0] == ("events", "stored")


@pytest.mark.slow
def test_order_of_removals(database: Database, archive: Archive, caplog) -> None:
    record(archive, "older", "from last year")
    named = record(archive, "named", "lecture")
    named.recorder.snapshot(b"state", len(named.wire_entries) - 1)
    record(archive, "unnamed")
    record(archive, "playing", state="live")
    side = Recording(archive, "side")
    side.advance(60 * SECOND)
    with database.writing() as connection:
        connection.execute(update(Run).where(Run.run == "older").values(core_version="earlier"))
        origin = Origin("repeat", {"expires": 1}).serialize()
        connection.execute(update(Run).where(Run.run == "side").values(origin=origin, playing=False))
    retain(database, 100)
    assert removals(caplog) == [
        ("events", "playing"),
        ("events", "unnamed"),
        ("events", "named"),
        ("snapshots", "named"),
        ("events", "side"),
        ("events", "older"),
        ("all", "unnamed"),
    ]
    assert {stored.run for stored in archive.runs()} == {"older", "named", "playing", "side"}


@pytest.mark.slow
def test_named_run_keeps_its_commands_and_last_state(database: Database, archive: Archive, caplog) -> None:
    named = record(archive, "named", "lecture")
    with database.reading() as connection:
        commands = connection.execute(select(Command.__table__)).all()
    before, strict = archive.get("named"), Archive(database, 100, core_version="core")
    strict.enforce_retention()
    strict.enforce_retention()
    after = archive.get("named")
    assert after.bytes == total_bytes(database) < before.bytes // 2
    assert msgspec.structs.replace(after, bytes=before.bytes, first_seq=0) == before
    with database.reading() as connection:
        assert connection.execute(select(Command.__table__)).all() == commands
    assert_readable(archive, named)
    removal, warning = caplog.messages
    assert 'run named ("lecture")' in removal
    assert "only named and live runs" in warning


@pytest.mark.slow
def test_branch_from_the_end_of_a_trimmed_run_shares_its_entries(
    database: Database, archive: Archive
) -> None:
    named = record(archive, "named", "lecture")
    retain(database, 100)
    branch = record_branch(archive, "branch", named, 60 * SECOND, 62 * SECOND, shared="named")
    assert archive.get("branch").parent == "named"
    assert_readable(archive, branch)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["", "lecture"])
def test_runs_that_share_events_lose_only_the_excess_together(
    database: Database, archive: Archive, name
) -> None:
    other, parent = record(archive, "other"), record(archive, "parent", state="live")
    branch = record_branch(archive, "branch", parent, 60 * SECOND, 61 * SECOND, shared="parent")
    branch.recorder.end("stored")
    archive.rename("branch", name)
    before = total_bytes(database)
    retain(database, before - 1)
    assert before * 3 // 4 < total_bytes(database) < before
    assert 0 < archive.get("parent").first_seq == archive.get("branch").first_seq < 2 * KEYFRAME_ENTRIES
    assert archive.get("other").first_seq == 0
    for recording in (parent, branch, other):
        assert_readable(archive, recording)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "version", "is_whole"), [("lecture", "core", True), ("", "earlier", True), ("", "core", False)]
)
def test_valuable_branch_keeps_a_small_shared_part(
    database: Database, archive: Archive, monkeypatch, name, version, is_whole
) -> None:
    monkeypatch.setattr("app.history.retention.SKIP_PERCENT", 60)
    parent = record(archive, "parent", state="live")
    branch = record_branch(archive, "branch", parent, 32 * SECOND, 34 * SECOND, shared="parent")
    branch.recorder.end("stored")
    archive.rename("branch", name)
    archive.set_version("branch", version, "")
    before = total_bytes(database)
    retain(database, before - 1)
    assert total_bytes(database) < before
    assert (archive.get("branch").first_seq == 0) == is_whole
    assert_readable(archive, parent)
    assert_readable(archive, branch)
    archive.delete("branch")
    with database.reading() as connection:
        assert connection.scalar(select(func.min(Chunk.last_seq))) >= archive.get("parent").first_seq


@pytest.mark.slow
@pytest.mark.parametrize(("fork_s", "trimmed"), [(25, {"source", "branch"}), (90, {"older"})])
def test_named_branch_shields_only_a_source_that_it_mostly_shares(
    database: Database, archive: Archive, fork_s, trimmed
) -> None:
    record(archive, "older", "lecture", length_s=80)
    source = Recording(archive, "source")
    source.advance(100 * SECOND)
    source.recorder.end("stored")
    record_branch(archive, "branch", source, (fork_s + 7) * SECOND, (fork_s + 8) * SECOND, "source")
    archive.rename("branch", "mine")
    for run in archive.recover():
        archive.stop_resuming(run)
    retain(database, total_bytes(database) - 1)
    assert {run.run for run in archive.runs() if run.first_seq} == trimmed


@pytest.mark.slow
def test_large_snapshots_are_thinned_before_events_are_removed(database: Database, archive: Archive) -> None:
    playing = record(archive, "playing", state="live")
    for seq in range(1_000, 5_000, 1_000):
        playing.recorder.snapshot(Random(seq).randbytes(30_000), seq)
    retain(database, total_bytes(database) - 40_000)
    seqs = archive.snapshot_seqs("playing")
    assert (archive.get("playing").first_seq, len(seqs), seqs[-1]) == (0, 2, 4_000)


@pytest.mark.slow
def test_events_that_only_a_branch_still_has_go_first(database: Database, archive: Archive) -> None:
    """1.6.0 moved a run's start without freeing anything."""
    parent = record(archive, "parent", state="live")
    record_branch(archive, "branch", parent, 60 * SECOND, 61 * SECOND, shared="parent").recorder.end("stored")
    first_seq = Reader(database).keyframe("parent", at_us=55 * SECOND).seq
    with database.writing() as connection:
        connection.execute(update(Run).where(Run.run == "parent").values(first_seq=first_seq))
    retain(database, total_bytes(database) - 1)
    assert 0 < archive.get("branch").first_seq < archive.get("parent").first_seq == first_seq


@pytest.mark.slow
def test_shared_events_wait_for_the_summary_of_each_run(database: Database, archive: Archive) -> None:
    parent = record(archive, "parent", state="live")
    record_branch(archive, "branch", parent, 60 * SECOND, 61 * SECOND, shared="parent").recorder.end("stored")
    strict = Archive(database, total_bytes(database) - 1, core_version="core")
    strict.retention.will_be_read = lambda run: run == "branch"
    strict.enforce_retention()
    assert (strict.retention.is_waiting, [run.first_seq for run in archive.runs()]) == (True, [0, 0])


@pytest.mark.slow
@pytest.mark.parametrize("is_watched", [False, True])
def test_what_can_be_rebuilt_goes_first(database: Database, archive: Archive, is_watched) -> None:
    record(archive, "playing", state="live")
    side = Recording(archive, "side")
    side.advance(60 * SECOND)
    side.recorder.end("unloaded")
    with database.writing() as connection:
        origin = Origin("repeat", {"expires": 1}).serialize()
        connection.execute(update(Run).where(Run.run == "side").values(origin=origin))
    archive.links.put(["playing", "side"], "", "", "linked", split({}))
    for key in ("linked", "unlinked"):
        archive.links.put_result(key, "", b"result")
    strict = Archive(database, total_bytes(database) - 1, core_version="core")
    strict.retention.is_watched = lambda run: is_watched
    strict.enforce_retention()
    assert [bool(archive.links.result(key, "")) for key in ("linked", "unlinked")] == [True, False]
    assert (bool(archive.get("side")), bool(archive.get("playing").first_seq)) == (is_watched, is_watched)


@pytest.mark.slow
def test_named_branch_outlives_its_deleted_ancestors(database: Database, archive: Archive) -> None:
    parent = record(archive, "parent")
    middle = record_branch(archive, "middle", parent, 30 * SECOND, 50 * SECOND, shared="parent")
    leaf = record_branch(archive, "leaf", middle, 45 * SECOND, 46 * SECOND, shared="middle", victim="c1")
    archive.rename("leaf", "lecture")
    for run in archive.recover():
        archive.stop_resuming(run)
    before = total_bytes(database)
    retain(database, 100)
    assert [stored.run for stored in archive.runs()] == ["leaf"]
    assert total_bytes(database) < before // 2
    assert_readable(archive, leaf)
    archive.delete("leaf")
    assert total_bytes(database) == 0


@pytest.mark.sweep
def test_trimmed_run_keeps_a_snapshot_before_its_first_entry(
    database: Database, archive: Archive, monkeypatch
) -> None:
    monkeypatch.setattr("app.history.retention.SNAPSHOT_PERCENT", 10_000)
    named = record(archive, "named", "lecture", state="live")
    for seq in (10, 20, len(named.wire_entries) - 1):
        named.recorder.snapshot(b"state", seq)
    retain(database, 100)
    with database.reading() as connection:
        kept = connection.execute(select(Snapshot.seq).order_by(Snapshot.seq)).scalars().all()
    assert kept == [20, len(named.wire_entries) - 1]


@pytest.mark.slow
def test_jepsen_export_of_trimmed_runs_and_branches_is_valid(database: Database, archive: Archive) -> None:
    def assert_valid(run: str) -> None:
        for from_s in (0, 40, 55):
            text = "".join(
                export_chunks(Reader(database), archive.get(run), "jepsen", ".edn", from_s * SECOND)
            )
            operations = read_events(edn_values(text), MODELS["cas-register"], Semantics(), "line")
            assert operations
            assert check(operations, "cas-register").verdict == "valid", (run, from_s)

    named = record(archive, "named", "lecture")
    record_branch(archive, "branch", named, 50 * SECOND, 62 * SECOND, shared="named")
    assert_valid("branch")
    retain(database, total_bytes(database) * 2 // 3)
    assert archive.get("named").first_seq > 0 or archive.get("branch").first_seq > 0
    assert_valid("named")
    assert_valid("branch")


@pytest.mark.slow
def test_sandboxes_of_the_current_class_are_never_deleted(database: Database, archive: Archive) -> None:
    classes = Classes(database)
    for number, student in enumerate(("former", "current"), 1):
        classes.save_class(StoredClass(number, "code", "token", "", ""))
        classes.save_student(StoredStudent(student, number, 1, "", "", ""))
        context = copy_context()
        context.run(creator.set, Creator(student))
        context.run(record, archive, student)
    retain(database, 1)
    assert [run.run for run in archive.runs()] == ["current"]


@pytest.mark.slow
def test_talk_that_awaits_migration_is_kept_and_displaces_nothing(
    database: Database, archive: Archive
) -> None:
    record(archive, "unnamed")
    limit = total_bytes(database)
    record(archive, "talk")
    Talks(database).put("talk", Talk("Mine", [TalkStep(49 * SECOND, "A step")]))
    retain(database, limit)
    assert archive.get("unnamed").first_seq == 0
    retain(database, 1)
    assert [(run.run, run.first_seq) for run in archive.runs()] == [("talk", 0)]


@pytest.mark.parametrize(
    ("first", "second"),
    [
        pytest.param({"entries_since_command": 900}, {"entries_since_command": 500}, id="longer idle"),
        pytest.param({"commands": 1}, {"commands": 8}, id="one late command protects little"),
        pytest.param({}, {"kept": True, "entries_since_command": 900}, id="unnamed before named"),
        pytest.param(
            {"kept": True, "playing": True, "entries_since_command": 900}, {}, id="named, but playing"
        ),
        pytest.param({"playing": True}, {}, id="playing before paused"),
    ],
)
def test_order_of_trimming(first, second) -> None:
    paused = _Candidate("run", "", "live", False, "1", 1_000, 100, 9, False, False, False)
    assert _trimming_order(paused._replace(**first)) < _trimming_order(paused._replace(**second))
