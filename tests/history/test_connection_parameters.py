"""The parameters of a database URL apply together with Synod's own."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import psycopg
import pytest

from app.environment.config import Settings
from app.history.database import Database

TABLE_SCHEMAS = "SELECT DISTINCT schemaname FROM pg_tables WHERE schemaname IN ('public', 'course')"


def query(url: str, statement: str) -> list[Any]:
    database = Database(Settings(database_url=url).database)
    try:
        database.upgrade()
        with database.reading() as connection:
            return list(connection.exec_driver_sql(statement).scalars())
    finally:
        database.dispose()


@pytest.mark.postgres
@pytest.mark.parametrize(
    ("parameters", "variable"),
    [
        ("?options=-csearch_path%3Dcourse", ""),
        ("?options=-c%20search_path%3Dcourse&options=-cwork_mem%3D8MB", "-csearch_path=public"),
        ("", "-c search_path=course"),
    ],
)
def test_search_path_selects_the_schema(
    postgres_url: str, parameters: str, variable: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    with psycopg.connect(postgres_url) as admin:
        admin.execute("CREATE SCHEMA course")
    monkeypatch.setenv("PGOPTIONS", variable)
    assert query(postgres_url + parameters, TABLE_SCHEMAS) == ["course"]
    assert query(postgres_url + parameters, "SELECT count(*) FROM run") == [0]


@pytest.mark.postgres
def test_options_cannot_turn_off_durability(postgres_url: str) -> None:
    url = f"{postgres_url}?options=-csynchronous_commit%3Doff%20-ctimezone%3DAsia/Tokyo%20-cwork_mem%3D9MB"
    settings = (
        "SELECT current_setting(name) FROM unnest(ARRAY['synchronous_commit', 'timezone', 'work_mem']) name"
    )
    assert query(url, settings) == ["on", "UTC", "9MB"]


@pytest.mark.postgres
def test_url_overrides_a_timeout_and_keeps_the_others(postgres_url: str) -> None:
    database = Database(
        Settings(database_url=f"{postgres_url}?connect_timeout=17&application_name=me").database
    )
    with database.reading() as connection:
        used = connection.connection.driver_connection.info.get_parameters()
    database.dispose()
    assert (used["connect_timeout"], used["application_name"], used["keepalives_idle"]) == ("17", "me", "5")


@pytest.mark.parametrize(
    ("gevent", "parameters", "timeout_ms"), [(True, "", 50), (False, "", 2_000), (True, "?timeout=3", 3_000)]
)
def test_sqlite_lock_timeout(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, gevent: bool, parameters: str, timeout_ms: int
) -> None:
    monkeypatch.setattr("app.history.database.is_module_patched", lambda _name: gevent)
    assert query(f"sqlite:///{tmp_path / 'synod.db'}{parameters}", "PRAGMA busy_timeout") == [timeout_ms]
