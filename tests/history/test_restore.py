"""The manual's PostgreSQL commands restore a backup over a database that a later release has migrated."""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest
from sqlalchemy import column, insert, inspect, make_url, table

from app import ROOT
from app.environment.config import Settings
from app.history.archive import Archive
from app.history.database import Database
from tests.postgres.rig import binaries
from tests.support.migrations import RUN_ROW, migrate


def run_documented(row: str, url: str, folder: Path) -> int:
    """Run a command of the manual's table on the test's server and database, and return its exit status."""
    page, target = (ROOT / "docs/guides/deploy.md").read_text("utf-8"), make_url(url)
    (line,) = re.findall(rf"^\| {row} \|.*\| `(.*)` \|$", page, re.MULTILINE)
    line = line.replace("sudo -u postgres ", "").replace("--owner synod", "--owner postgres")
    environment = {"PGHOST": target.host, "PGPORT": str(target.port), "PGUSER": "postgres"}
    environment["PATH"] = f"{binaries()}:{os.defpath}"
    line = line.replace("synod", target.database)
    return subprocess.run(["sh", "-c", line], cwd=folder, env=environment).returncode


@pytest.mark.postgres
def test_restore_across_a_migration(postgres_url: str, tmp_path: Path) -> None:
    database = Database(Settings(database_url=postgres_url).database)
    archive = Archive(database, 1 << 40)
    migrate(database, "0015")
    row = RUN_ROW | {"run": "before", "opened_at": ""}
    with database.durable.begin() as connection:
        connection.execute(insert(table("run", *map(column, row))), row)
    database.dispose()
    assert run_documented("Restore", postgres_url, tmp_path) != 0, "without a dump, nothing is dropped"
    assert run_documented("Back up", postgres_url, tmp_path) == 0
    database.upgrade()
    archive.create("after", "classroom", "{}", 1, "core")
    database.dispose()

    assert run_documented("Restore", postgres_url, tmp_path) == 0
    assert not inspect(database.durable).has_table("summary")
    database.upgrade()
    assert [stored.run for stored in archive.runs()] == ["before"]
    database.dispose()
