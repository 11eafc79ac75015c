"""One process at a time serves or migrates a SQLite file, however it names the file."""

from __future__ import annotations

import errno
import os
import shutil
import sqlite3
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import Mock

import pytest
from sqlalchemy import event

from app.history import lock
from app.history.database import Database, DatabaseError, DatabaseUnavailableError
from app.history.lock import DatabaseInUseError, lock_database, upgrade_unless_served
from tests.support.migrations import migrate
from tests.support.required import needs_unix
from tests.support.server import ROOT

HOLDER = """
import sys
from app.history.database import Database
from app.history.lock import lock_database

lock_database(database := Database(sys.argv[1]))
with database.writing() as connection:
    connection.exec_driver_sql("SELECT count(*) FROM sqlite_master")
print("locked", flush=True)
sys.stdin.read()
"""


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(lock, "WAIT_S", 0)
    return tmp_path / "runs.sqlite"


@contextmanager
def held_by_another_process(file: Path) -> Iterator[None]:
    arguments = [sys.executable, "-c", HOLDER, f"sqlite:///{file}"]
    with subprocess.Popen(arguments, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        assert holder.stdout is not None
        assert holder.stdout.readline().strip() == b"locked"
        yield


def linked(file: Path, link: Callable[[Path, Path], None]) -> str:
    link(other := file.with_name("other.sqlite"), file)
    return str(other)


NAMES: dict[str, Callable[[Path], object]] = {
    "same path": lambda file: file,
    "symbolic link": lambda file: linked(file, Path.symlink_to),
    "hard link": lambda file: linked(file, Path.hardlink_to),
    "URI": lambda file: f"file:{file}?uri=true",
    "lock file deleted": lambda file: Path(f"{file}.lock").unlink() or file,
    "file renamed": lambda file: file.rename(file.with_name("moved.sqlite")),
}


@needs_unix("deleting and renaming an open file")
@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_second_server_is_rejected_until_the_first_has_exited(
    file: Path, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(file.parent)
    with held_by_another_process(file):
        second = Database(f"sqlite:///{NAMES[name](file)}")
        with pytest.raises(DatabaseInUseError):
            lock_database(second)
    lock_database(second)()


@needs_unix("deleting and renaming an open file")
@pytest.mark.slow
def test_server_that_lost_the_lock_does_not_write(file: Path) -> None:
    release = lock_database(first := Database(f"sqlite:///{file}"))
    first.upgrade()
    first.dispose()  # SQLite unlocks the whole file.
    Path(f"{file}.lock").unlink()
    is_rejected = pytest.raises(DatabaseUnavailableError, match="Another Synod server")
    with held_by_another_process(file), is_rejected, first.writing():
        pass
    release()


@pytest.mark.slow
def test_command_line_does_not_migrate_the_database_of_a_running_server(file: Path) -> None:
    migrate(database := Database(f"sqlite:///{file}"), "0020")
    with held_by_another_process(file), pytest.raises(DatabaseInUseError):
        upgrade_unless_served(database)
    assert not database.is_current()
    upgrade_unless_served(database)
    with held_by_another_process(file):
        upgrade_unless_served(database)
        assert database.is_current()
    database.dispose()


@pytest.mark.parametrize(
    ("free_bytes", "message"), [(0, "The disk of .* is full"), (10**9, "disk I/O error")]
)
def test_failed_migration_names_a_full_disk(
    file: Path, monkeypatch: pytest.MonkeyPatch, free_bytes: int, message: str
) -> None:
    def fail(*_: object) -> None:
        raise sqlite3.OperationalError("disk I/O error")

    database, usage = Database(f"sqlite:///{file}"), shutil.disk_usage(file.parent)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: usage._replace(free=free_bytes))
    event.listen(database.durable, "do_execute", fail)
    with pytest.raises(DatabaseError, match=message):
        database.upgrade()
    database.dispose()


@needs_unix("fcntl")
@pytest.mark.parametrize("call", ["flock", "lockf"])
@pytest.mark.parametrize("number", [errno.ENOLCK, errno.EOPNOTSUPP])
def test_file_system_without_locks_is_reported_with_its_remedy(
    file: Path, monkeypatch: pytest.MonkeyPatch, call: str, number: int
) -> None:
    monkeypatch.setattr(f"fcntl.{call}", Mock(side_effect=OSError(number, os.strerror(number))))
    with pytest.raises(DatabaseError, match="Put it on a local disk"):
        lock_database(Database(f"sqlite:///{file}"))
