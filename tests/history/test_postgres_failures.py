"""PostgreSQL can restart or drop connections while the Synod server keeps running."""

from __future__ import annotations

from collections.abc import Iterator

import psycopg
import pytest
from sqlalchemy import event, text

from app.environment.config import Settings
from app.history.archive import Archive
from app.history.database import Database, DatabaseUnavailableError
from app.history.lock import POSTGRES_KEY, lock_database
from app.history.reader import Reader
from tests.history.conftest import Recording
from tests.postgres import rig

TERMINATE = """
    SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
    WHERE datname = current_database() AND pid <> pg_backend_pid()
"""


@pytest.fixture
def url(postgres_url: str) -> str:
    return Settings(database_url=postgres_url).database


@pytest.fixture
def other(postgres_url: str) -> Iterator[psycopg.Connection]:
    """Another program's connection to the same database."""
    with psycopg.connect(postgres_url, autocommit=True) as connection:
        yield connection


@pytest.fixture
def locked(database: Database) -> Iterator[Database]:
    release = lock_database(database)
    yield database
    release()


def try_lock(connection: psycopg.Connection) -> bool:
    return connection.execute("SELECT pg_try_advisory_lock(%s)", [POSTGRES_KEY]).fetchone()[0]


def test_lock_is_retaken_after_a_disconnect(locked, other):
    other.execute(TERMINATE)
    locked.check_ownership()
    assert not try_lock(other)


def test_lock_is_retaken_after_a_second_disconnect_during_the_attempt(locked, other):
    other.execute(TERMINATE)
    event.listen(locked.relaxed, "before_cursor_execute", lambda *_: other.execute(TERMINATE), once=True)
    with pytest.raises(DatabaseUnavailableError):
        locked.check_ownership()
    locked.check_ownership()
    assert not try_lock(other)


@pytest.mark.slow
def test_writes_fail_for_as_long_as_another_server_holds_the_lock(locked, other):
    other.execute(TERMINATE)
    assert try_lock(other)
    for _ in range(3):
        with pytest.raises(DatabaseUnavailableError, match="Another Synod server"):
            locked.check_ownership()
    other.execute("SELECT pg_advisory_unlock_all()")
    locked.check_ownership()
    assert not try_lock(other)


def test_closed_pooled_connection_is_replaced_without_an_error(database, other):
    other.execute(TERMINATE)
    with database.writing() as connection:
        assert connection.scalar(text("SELECT 1")) == 1


def test_recorded_entries_survive_a_database_crash(database, postgres_server):
    recording = Recording(Archive(database, 1 << 40))
    recording.advance(15_000_000)
    rig.halt(rig.binaries(), postgres_server, "immediate")
    rig.run(rig.binaries(), postgres_server)
    database.dispose()
    assert list(Reader(database).wire_entries("r1")) == recording.wire_entries
