"""A server removes deleted runs in the background."""

from __future__ import annotations

import urllib.request
from pathlib import Path

import pytest

from app.history.archive import Archive
from app.history.database import Database
from app.runs.info import Origin
from app.runs.report import ReplayPlan
from app.server.common.scenario_text import scenario_text
from app.server.common.scripts import Script
from tests.patience import eventually
from tests.support.large_run import store_large_run
from tests.support.migrations import migrated
from tests.support.server import ServerProcess
from tests.web.conftest import running

pytestmark = pytest.mark.slow


def test_removal_survives_a_kill(tmp_path: Path) -> None:
    database = Database(migrated(f"sqlite:///{tmp_path / 'large.sqlite'}"))
    archive = Archive(database, 1 << 40)
    store_large_run(archive, "large", 20)
    server = ServerProcess(tmp_path, {"SYNOD_DATABASE_URL": database.url})
    server.start()
    try:
        server.pause_all()
        urllib.request.urlopen(
            urllib.request.Request(f"{server.url}/api/v1/runs/large", method="DELETE")
        ).close()
        server.kill()
        assert archive.get("large") is None
        server.start()
        eventually(lambda: not archive.cleanup.holds("large"), "the rows are gone")
        eventually(
            lambda: sum(one.stat().st_size for one in tmp_path.glob("*.sqlite*")) < 7e6, "the files shrink"
        )
    finally:
        server.kill()
        database.dispose()


def test_replay_reuses_a_deleted_id_unless_a_branch_needs_it(tmp_path: Path) -> None:
    script = Script(
        "classroom", scenario_text("classroom"), 1, [], 15_000_000, Origin("trace", {}), plan=ReplayPlan()
    )
    with running(tmp_path) as app:
        synod = app.extensions["synod"]
        store_large_run(synod.runs.archive, "same", 3)
        synod.classroom.delete_run("same")
        meta = synod.replays.execute(script, "same")
        assert meta["run"] == "same"
        synod.replays.branch("same", meta["head_seq"])
        synod.classroom.delete_run("same")
        again = synod.replays.execute(script, "same")
        assert (again["run"] != "same", again["digest"]) == (True, meta["digest"])
