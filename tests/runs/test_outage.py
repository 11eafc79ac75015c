"""During a database outage a run waits and sends no frames, then resumes without losing anything."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import event

from app.history.database import DatabaseUnavailableError
from app.history.reader import Reader
from app.runs.live import LiveRun
from app.runs.responses import CommandAccepted, UnrecordedCommand
from app.vocabulary.base import Refused
from app.vocabulary.commands import KillNode, RestartNode
from tests.runs.conftest import RegistryHarness
from tests.support.required import needs_unix


@pytest.fixture(autouse=True)
def impatient_writes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.history.database.THREADED_LOCK_TIMEOUT_S", 0)


@contextmanager
def locked(harness: RegistryHarness) -> Iterator[None]:
    """Hold the write lock, as a backup tool does."""
    other = sqlite3.connect(harness.database.url.removeprefix("sqlite:///"), isolation_level=None)
    other.execute("BEGIN IMMEDIATE")
    yield
    other.execute("ROLLBACK")
    other.close()


@contextmanager
def moved_away(harness: RegistryHarness, companion: str = "") -> Iterator[None]:
    path = Path(harness.database.url.removeprefix("sqlite:///") + companion)
    path.rename(path.with_suffix(".away"))
    yield
    path.with_suffix(".away").rename(path)


@contextmanager
def replaced(harness: RegistryHarness, companion: str = "") -> Iterator[None]:
    with moved_away(harness, companion):
        path = Path(harness.database.url.removeprefix("sqlite:///") + companion)
        path.write_bytes(b"")
        yield
        path.unlink()


@contextmanager
def full(harness: RegistryHarness) -> Iterator[None]:
    """Simulate a full disk, on which rows can be updated but the file cannot grow."""

    def allow(connection: Any, pages: int) -> None:
        connection.execute(f"PRAGMA max_page_count={pages}")

    def bound(connection: Any, *_: Any) -> None:
        allow(connection, 1)

    def unbound(connection: Any, *_: Any) -> None:
        allow(connection, 1 << 30)

    for engine in (harness.database.durable, harness.database.relaxed):
        event.listen(engine, "checkout", bound)
    yield
    for engine in (harness.database.durable, harness.database.relaxed):
        event.remove(engine, "checkout", bound)
        event.listen(engine, "checkout", unbound)


OUTAGES = [
    pytest.param(locked, "The database is not responding: database is locked.", id="locked"),
    pytest.param(full, "The database is not responding: database or disk is full.", id="full"),
    pytest.param(moved_away, "was deleted. Restore it, or restart Synod.", id="deleted"),
    pytest.param(replaced, "was replaced. Restore it, or restart Synod.", id="replaced"),
    pytest.param(partial(moved_away, companion="-wal"), "-wal was deleted", id="log deleted"),
    pytest.param(partial(replaced, companion="-wal"), "-wal was replaced", id="log replaced"),
    pytest.param(
        partial(moved_away, companion="-shm"),
        "-shm was deleted",
        id="index deleted",
    ),
]


def assert_recorded(harness: RegistryHarness, run: LiveRun) -> None:
    """Check that every entry is stored exactly once and that the digests agree."""
    run.flush()
    digest = harness.engine.digest()
    wires = list(Reader(harness.database).wire_entries(run.run))
    for wire in wires:
        digest.add(wire)
    stored = harness.archive.get(run.run)
    assert stored is not None
    assert len(wires) == run.run_state.tail.head_seq + 1
    assert digest.hex == run.run_state.digest == stored.digest


@pytest.mark.slow
@pytest.mark.parametrize(("outage", "message"), OUTAGES)
def test_run_waits_for_the_database_and_resumes(
    harness: RegistryHarness, outage: Callable[[RegistryHarness], Any], message: str
) -> None:
    run = harness.new()
    harness.advance(1.0)
    with outage(harness):
        harness.advance(3.0)
        assert message in run.waiting
        assert harness.sink.conditions[-1] == {"rebuilding": None, "waiting": run.waiting}
        assert run.meta()["state"] == "live"
        stalled_at_us, shown = run.run_state.world.now_us, len(harness.sink.frames)
        rejection = run.submit("a", KillNode("s1"))
        assert isinstance(rejection, Refused)
        assert rejection.code == "run-waits"
        harness.advance(3.0)
        assert run.run_state.world.now_us == stalled_at_us < 3_000_000
        assert len(harness.sink.frames) == shown
    harness.advance(2.5)
    assert run.waiting == harness.sink.conditions[-1]["waiting"] == ""
    assert stalled_at_us < run.run_state.world.now_us < stalled_at_us + 3_000_000, (
        "it does not make up for the lost time"
    )
    assert isinstance(run.submit("a", KillNode("s1")), CommandAccepted)
    assert_recorded(harness, run)


@pytest.mark.slow
def test_full_disk_is_reported_once_although_small_writes_succeed(
    harness: RegistryHarness, capsys: pytest.CaptureFixture[str]
) -> None:
    run = harness.new()
    run.set_pace(speed=20)
    with full(harness):
        harness.advance(15.0)
        result = [condition["waiting"] for condition in harness.sink.conditions]
        assert result == ["", run.waiting]
    harness.advance(2.5)
    stderr = capsys.readouterr().err
    assert (stderr.count("is waiting for the database"), stderr.count("resumed:")) == (1, 1)
    assert_recorded(harness, run)


@pytest.mark.parametrize("file", ["", "-wal"])
@needs_unix("Windows cannot move or delete an open file")
def test_nothing_is_acknowledged_while_a_database_file_is_missing(
    harness: RegistryHarness, file: str
) -> None:
    run = harness.new()
    with moved_away(harness, file):
        assert isinstance(run.submit("a", KillNode("s1")), Refused | UnrecordedCommand)
        with pytest.raises(DatabaseUnavailableError, match=r"was deleted\. Restore it, or restart Synod\."):
            harness.new()


@needs_unix("Windows cannot move or delete an open file")
def test_shutdown_without_the_wal_file_keeps_acknowledged_commands(harness: RegistryHarness) -> None:
    run = harness.new()
    accepted = run.submit("a", KillNode("s1"))
    Path(harness.database.url.removeprefix("sqlite:///") + "-wal").unlink()
    harness.registry.close_all(timeout_s=0)
    harness.database.dispose()
    assert [one.seq for one in harness.archive.commands(run.run)] == [accepted.seq]


def test_playback_change_during_an_outage_is_stored_later(harness: RegistryHarness) -> None:
    run = harness.new()
    harness.advance(0.2)
    with locked(harness):
        run.set_pace(playing=False, speed=5)
    harness.advance(2.5)
    stored = harness.archive.get(run.run)
    assert stored is not None
    assert (stored.playing, stored.speed, stored.reached_us) == (False, 5, run.run_state.world.now_us)


def test_command_with_a_failed_commit_is_pending_until_recovery(harness: RegistryHarness) -> None:
    run = harness.new()
    harness.advance(0.2)
    with locked(harness):
        shown = run.run_state.tail.head_seq
        assert isinstance(run.submit("a", KillNode("s1")), UnrecordedCommand)
        assert isinstance(run.submit("a", KillNode("s1")), UnrecordedCommand)
        assert isinstance(run.submit("b", KillNode("s2")), Refused)
        assert not run.ready, "the uncommitted kill must not be visible"
        assert run.run_state.tail.head_seq == shown
    harness.advance(2.5)
    accepted = run.submit("a", KillNode("s1"))
    assert isinstance(accepted, CommandAccepted)
    assert [(one.id, one.seq) for one in harness.archive.commands(run.run)] == [("a", accepted.seq)]
    assert isinstance(run.submit("b", RestartNode("s1")), CommandAccepted)
    assert_recorded(harness, run)


def test_commit_with_a_lost_acknowledgement_is_applied_once(harness: RegistryHarness) -> None:
    """This happens when PostgreSQL restarts between the commit and its acknowledgement."""
    run = harness.new()
    harness.advance(0.5)
    recorder: Any = run._journal
    write = recorder._writing

    @contextmanager
    def lose_acknowledgement(what: str, engine: Any) -> Iterator[Any]:
        with write(what, engine) as connection:
            yield connection
        recorder._in_doubt.add(what)
        raise DatabaseUnavailableError("The database is not responding: terminating connection.")

    recorder._writing = lose_acknowledgement
    assert isinstance(run.submit("a", KillNode("s1")), UnrecordedCommand)
    with pytest.raises(DatabaseUnavailableError):
        recorder.flush(run.run_state.digest, run.run_state.world.view, harness.now_s, force=True)
    recorder._writing = write
    harness.advance(2.5)
    assert isinstance(run.submit("a", KillNode("s1")), CommandAccepted)
    assert len(harness.archive.commands(run.run)) == 1
    assert_recorded(harness, run)


def test_failure_during_shutdown_does_not_block_closing_other_runs(harness: RegistryHarness) -> None:
    failing, other = harness.new(), harness.new()
    harness.advance(0.2)
    with locked(harness):
        assert isinstance(failing.submit("a", KillNode("s1")), UnrecordedCommand)
    failing.run_state.world.failure = "KeyError: 's1'"
    assert harness.registry.close_all() == ""
    assert harness.registry.live == {}
    states = {run.run: (run.state, run.error) for run in harness.archive.runs()}
    assert states == {failing.run: ("failed", "KeyError: 's1'"), other.run: ("stored", "")}
    assert harness.archive.recover() == [other.run], "the next server resumes it"


def test_shutdown_during_an_outage_reports_it(harness: RegistryHarness) -> None:
    harness.new()
    harness.advance(0.2)
    with locked(harness):
        assert "database is locked" in harness.registry.close_all(timeout_s=0)
    assert harness.registry.close_all() == ""
    assert harness.registry.live == {}
