"""Migration 0019 stores the default run and the start of each talk."""

from __future__ import annotations

import json

import pytest
from sqlalchemy import column, insert, table

from app.history.archive import Archive
from app.history.database import Database
from tests.support.migrations import RUN_ROW

RUNS = [
    ("older", "", {}, {"first_seq": 70}),
    ("shared", "reset", {"replaces": "retired"}, {}),
    ("retired", "", {}, {}),
    ("failed", "", {}, {"state": "failed"}),
    ("sandbox", "", {}, {"owner": "ana"}),
    ("talk", "talk", {}, {"first_seq": 50}),
    ("detour", "detour", {}, {"first_seq": 50, "parent": "talk"}),
    ("nested", "detour", {}, {"first_seq": 50, "parent": "detour"}),
    ("trimmed", "detour", {}, {"first_seq": 90, "parent": "talk"}),
]
"""In the order in which they were opened."""


@pytest.mark.parametrize("database", ["0018"], indirect=True)
def test_older_database_gets_its_default_run_and_its_talks_starts(
    database: Database, archive: Archive
) -> None:
    with database.writing() as connection:
        for number, (run, code, fields, values) in enumerate(RUNS):
            origin = code and json.dumps({"code": code, "fields": fields}, separators=(",", ":"))
            row = RUN_ROW | {"run": run, "origin": origin, "opened_at": str(number)} | values
            connection.execute(insert(table("run", *map(column, row))), row)
    database.upgrade()
    assert archive.default_run().run == "shared"
    assert {one.run: one.missing_reason for one in archive.runs() if one.first_seq} == {
        "older": "retention",
        "talk": "talk",
        "detour": "talk",
        "nested": "talk",
        "trimmed": "retention",
    }


def test_successor_follows_resets_until_the_run_is_deleted(archive: Archive) -> None:
    for run in "abc":
        archive.create(run, "classroom", "{}", 1, "core")
        archive.set_default_run(run)
    archive.record_reset("a", "b")
    archive.record_reset("b", "c")
    assert [archive.successor(run) for run in "abc"] == [archive.get("c"), archive.get("c"), None]
    assert archive.default_run().run == "c"
    archive.delete("c")
    assert (archive.successor("b"), archive.default_run()) == (None, None)
