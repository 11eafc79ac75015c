"""Schema upgrades are atomic, and incompatible databases are rejected with a clear error."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from unittest.mock import patch

import psycopg
import pytest
from sqlalchemy import inspect

from app.environment.config import Settings
from app.history.database import Database, DatabaseError, limited_retries
from app.history.models import Base
from tests.support.migrations import migrate


def made_by_another_program(database: sqlite3.Connection) -> None:
    database.execute("CREATE TABLE run (distance INTEGER)")
    database.execute("INSERT INTO run VALUES (42)")


def migrated_by_another_program(database: sqlite3.Connection) -> None:
    database.execute("CREATE TABLE alembic_version (version_num VARCHAR(32))")
    database.execute("INSERT INTO alembic_version VALUES ('ae1027a6acf')")


def made_by_a_newer_release(database: sqlite3.Connection) -> None:
    database.execute("CREATE TABLE run (run VARCHAR(16))")
    database.execute("CREATE TABLE alembic_version (version_num VARCHAR(32))")
    database.execute("INSERT INTO alembic_version VALUES ('9001')")


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (
            made_by_another_program,
            "cannot be used \\(its table 'run' belongs to another program\\). Check SYNOD_DATABASE_URL.",
        ),
        (
            migrated_by_another_program,
            "cannot be used \\(it contains another program's tables\\). Check SYNOD_DATABASE_URL.",
        ),
        (
            made_by_a_newer_release,
            "cannot be used \\(it was written by a newer release of Synod: its schema revision is 9001, and this",
        ),
    ],
)
def test_incompatible_database_is_rejected_unchanged(
    tmp_path: Path, make: Callable[[sqlite3.Connection], None], message: str
) -> None:
    path = tmp_path / "other.sqlite"
    with sqlite3.connect(path) as database:
        make(database)
    before = sqlite3.connect(path).execute("SELECT sql FROM sqlite_master").fetchall()
    with pytest.raises(DatabaseError, match=message):
        Database(f"sqlite:///{path}").upgrade()
    assert sqlite3.connect(path).execute("SELECT sql FROM sqlite_master").fetchall() == before


@pytest.mark.parametrize("content", [b"This is a letter. " * 400, b"SQLite format 3\0" + b"\xff" * 8_000])
def test_non_database_file_is_rejected(tmp_path: Path, content: bytes) -> None:
    path = tmp_path / "letter.sqlite"
    path.write_bytes(content)
    with pytest.raises(DatabaseError, match=r"cannot be used \((file is not a database|database disk image)"):
        Database(f"sqlite:///{path}").upgrade()
    assert path.read_bytes() == content


def test_partially_created_schema_is_completed(tmp_path: Path) -> None:
    """Commit 1fe0500 created its tables one by one."""
    url = f"sqlite:///{tmp_path / 'cut.sqlite'}"
    db = Database(url)
    Base.metadata.create_all(db.durable, tables=Base.metadata.sorted_tables[:3])
    db.upgrade()
    assert set(Base.metadata.tables) <= set(inspect(db.durable).get_table_names())


def test_interrupted_creation_is_rolled_back(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    import alembic.op

    created: list[str] = []
    create = alembic.op.create_table

    def create_or_interrupt(name: str, *columns: object, **options: object) -> object:
        if len(created) == 3:
            raise KeyboardInterrupt
        created.append(name)
        return create(name, *columns, **options)

    monkeypatch.setattr(alembic.op, "create_table", create_or_interrupt)
    url = f"sqlite:///{tmp_path / 'cut.sqlite'}"
    with pytest.raises(KeyboardInterrupt):
        Database(url).upgrade()
    assert inspect(Database(url).durable).get_table_names() == []


@pytest.mark.postgres
def test_blocked_upgrade_names_the_session_and_continues_once_it_ends(
    postgres_url: str, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr("app.history.upgrade.POSTGRES_LOCK_TIMEOUT_S", 0.05)
    migrate(database := Database(Settings(database_url=postgres_url).database), "0018")
    with (
        psycopg.connect(postgres_url, application_name="notebook") as notebook,
        psycopg.connect(postgres_url) as other,
    ):
        other.execute("CREATE TABLE unrelated (id integer)")
        notebook.execute("SELECT 'private' FROM synod_runs")
        session = (
            f"(PID {notebook.info.backend_pid}, user postgres, application notebook, idle in transaction)"
        )
        with (
            patch("app.history.database.REQUEST_RETRY_S", 0),
            limited_retries(),
            pytest.raises(DatabaseError) as raised,
        ):
            database.upgrade()
        assert session in str(raised.value)
        assert "private" not in str(raised.value)
        assert other.execute(
            "SELECT version_num FROM alembic_version, (SELECT count(*) FROM run) AS runs"
        ).fetchall() == [("0018",)]
        other.rollback()
        caplog.clear()
        with patch("app.history.database.time.sleep", side_effect=lambda _seconds: notebook.rollback()):
            database.upgrade()
    assert caplog.messages == [f"{raised.value} Retrying for 15 s."]
    database.dispose()


def test_upgrade_of_a_locked_file_names_the_cause(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    database = Database(f"sqlite:///{tmp_path / 'locked.sqlite'}?timeout=0")
    with closing(sqlite3.connect(tmp_path / "locked.sqlite")) as other:
        other.execute("BEGIN IMMEDIATE")
        with (
            patch("app.history.database.REQUEST_RETRY_S", 0),
            limited_retries(),
            pytest.raises(DatabaseError, match="another program has locked it"),
        ):
            database.upgrade()
    assert "another program has locked it" in caplog.text
    database.upgrade()
    database.dispose()
