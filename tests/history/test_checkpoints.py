"""A SQLite checkpoint never overlaps a write, and cleanup waits for readers that hold one back."""

from __future__ import annotations

import math
import sqlite3
import subprocess
import sys
from contextlib import ExitStack, closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from app.history import checkpoints, importer
from app.history.archive import Archive
from app.history.database import Database, DatabaseUnavailableError
from app.i18n.language import use_locale
from app.server.process import threads
from app.server.runs.background_cleanup import BackgroundCleanup
from tests.patience import eventually
from tests.support.large_run import store_large_run
from tests.support.lineage import total_bytes
from tests.support.server import ROOT


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "runs.sqlite"


@pytest.fixture
def url(file: Path, monkeypatch) -> str:
    monkeypatch.setattr("app.history.database.THREADED_LOCK_TIMEOUT_S", 0)
    return f"sqlite:///{file}"


def test_no_connection_can_write_during_a_checkpoint(
    database: Database, archive: Archive, file: Path
) -> None:
    archive.create("r", "classroom", "{}", 1, "core")
    with closing(sqlite3.connect(file, timeout=0)) as other:

        def meanwhile(work):
            with pytest.raises(sqlite3.OperationalError, match="locked"):
                other.execute("BEGIN IMMEDIATE")
            assert archive.get("r")
            return work()

        assert database.checkpoint(meanwhile)
        other.execute("BEGIN IMMEDIATE")
        with pytest.raises(DatabaseUnavailableError, match="locked"):
            database.checkpoint(lambda _: pytest.fail("it began during a write"))


def test_log_stays_small_without_automatic_checkpoints(
    database: Database, archive: Archive, file: Path
) -> None:
    for engine in (database.durable, database.relaxed):
        with engine.connect() as connection:
            assert connection.exec_driver_sql("PRAGMA wal_autocheckpoint").scalar() == 0
    store_large_run(archive, "large", 8)
    assert Path(f"{file}-wal").stat().st_size < 6_500_000


@pytest.mark.parametrize(
    ("commits_s", "now_s", "is_due"),
    [([], 99, False), ([0], 1, False), ([0], 2, True), (range(9), 9, False), (range(11), 10, True)],
)
def test_checkpoint_is_due_after_a_pause_or_many_commits(
    database: Database, archive: Archive, monkeypatch, commits_s, now_s, is_due
) -> None:
    database.checkpoint()
    for at_s in commits_s:
        monkeypatch.setattr(checkpoints, "time", SimpleNamespace(monotonic=lambda at_s=at_s: at_s))
        archive.create(f"r{at_s}", "classroom", "{}", 1, "core")
    monkeypatch.setattr(checkpoints, "time", SimpleNamespace(monotonic=lambda: now_s))
    assert database.is_checkpoint_due == is_due
    assert database.checkpoint()
    assert not database.is_checkpoint_due


def runs_in_main_file(file: Path) -> list[str]:
    with closing(sqlite3.connect(f"{file.as_uri()}?immutable=1", uri=True)) as copy:
        return [run for (run,) in copy.execute("SELECT run FROM run")]


@pytest.mark.parametrize("stops", [False, True])
def test_main_file_of_a_server_gets_the_latest_runs(
    database: Database, archive: Archive, file: Path, monkeypatch, stops
) -> None:
    database.checkpoint()
    monkeypatch.setattr(checkpoints, "QUIET_S", math.inf)
    monkeypatch.setattr(threads, "CHECKPOINT_POLL_S", 0.01)
    with ExitStack() as server, closing(sqlite3.connect(file)) as notebook:
        server.callback(threads.ThreadHost().lock(database, ""))
        notebook.execute("SELECT * FROM synod_runs").fetchall()
        archive.create("today", "classroom", "{}", 1, "core")
        if stops:
            server.close()
        else:
            monkeypatch.setattr(checkpoints, "QUIET_S", 0)
            eventually(lambda: not database.is_checkpoint_due, "a checkpoint")
        assert runs_in_main_file(file) == ["today"]


def test_import_of_a_database_in_use_has_its_latest_commits(archive: Archive, file: Path) -> None:
    archive.create("today", "classroom", "{}", 1, "core")
    with importer.committed_state(file) as copy:
        assert runs_in_main_file(copy) == ["today"]


def test_cleanup_waits_for_an_unfinished_query(database: Database, archive: Archive, file: Path) -> None:
    store_large_run(archive, "large", 2)
    database.checkpoint()
    cleanup = BackgroundCleanup(SimpleNamespace(ready=True, database=database, archive=archive))
    archive.cleanup.start, size = lambda: None, total_bytes(database)
    with closing(sqlite3.connect(file)) as client:
        query = client.execute("SELECT * FROM chunk")
        archive.delete("large")
        assert all(cleanup._step() for _ in range(5))
        assert total_bytes(database) == size
        query.close()
    while cleanup._step():
        pass
    assert (total_bytes(database), file.stat().st_size < 500_000) == (0, True)


@pytest.mark.parametrize(("language", "text"), [("en", "will not shrink"), ("zh", "不会缩小")])
def test_lost_auto_vacuum_is_logged_with_its_remedy(
    archive: Archive, file: Path, caplog, language, text
) -> None:
    copy = file.with_name("restored.sqlite")
    with closing(sqlite3.connect(file)) as source, closing(sqlite3.connect(copy)) as target:
        target.executescript("BEGIN;" + "".join(list(source.iterdump())[1:]))
    for remedy in ("", "PRAGMA auto_vacuum=INCREMENTAL; VACUUM;"):
        with closing(sqlite3.connect(copy)) as client:
            client.executescript(remedy)
        restored = Database(f"sqlite:///{copy}")
        with use_locale(language):
            Archive(restored, 1 << 40).recover()
        restored.dispose()
        (message,) = caplog.messages
        assert text in message
        assert remedy in message


WRITE_IN_ANOTHER_GREENLET = """
from gevent import monkey, sleep, spawn
monkey.patch_all()
import sys
from app.history.archive import Archive
from app.history.database import Database

database = Database(sys.argv[1])
archive, writers = Archive(database, 1 << 40), []

def meanwhile(work):
    writers.append(spawn(archive.create, "r", "classroom", "{}", 1, "core"))
    sleep(0)
    assert not writers[0].ready() and archive.runs() == []
    return work()

assert database.checkpoint(meanwhile)
assert writers[0].get().run == "r"
"""


@pytest.mark.slow
def test_writer_waits_without_blocking_other_greenlets(database: Database, url: str) -> None:
    subprocess.run([sys.executable, "-c", WRITE_IN_ANOTHER_GREENLET, url], cwd=ROOT, check=True)
