"""A server keeps the stored summaries current although nobody requests them."""

import threading
from unittest.mock import Mock, patch

import pytest

from app import create_app
from app.history.database import DatabaseUnavailableError
from app.server import service
from app.server.runs import summary_updates
from tests.patience import eventually
from tests.web.conftest import browser, settings


def run_rounds(runs, count):
    """Run the loop of a server that stops after `count` rounds."""
    states = iter([True] * count + [False])
    with patch.object(summary_updates, "time") as clock:
        clock.sleep = lambda _: setattr(runs, "ready", next(states))
        summary_updates.update_summaries_forever(runs)


@pytest.mark.slow
def test_server_stores_summaries_until_it_stops(tmp_path, monkeypatch):
    app = create_app(settings(tmp_path))
    synod, client = app.extensions["synod"], browser(app)
    monkeypatch.setattr(summary_updates, "INTERVAL_S", 0.01)
    monkeypatch.setattr(summary_updates, "POLL_S", 0.01)
    monkeypatch.setattr(service, "manage_garbage_collection", Mock())
    monkeypatch.setattr(synod.stalls, "start", Mock())
    monkeypatch.setattr(synod.lessons, "warm_up", Mock())
    synod.start()
    try:
        synod.watch_process()
        run = client.post("/api/v1/runs", json={"scenario": "classroom", "playing": False}).json["run"]
        body = {"id": "kill", "command": {"type": "kill-node", "node": "s2"}}
        assert client.post(f"/api/v1/runs/{run}/commands", json=body).status_code == 201
        synod.runs.flush_run(run)
        eventually(lambda: synod.runs.summaries.lines(run, ("action",), 1), "the command is summarised")
    finally:
        synod.stop()
    eventually(lambda: all(one.name != "summaries" for one in threading.enumerate()), "the updates end")


@pytest.mark.parametrize(("error", "logged"), [(DatabaseUnavailableError("locked"), 0), (KeyError("bug"), 1)])
def test_updates_continue_after_an_error(error, logged, caplog):
    runs = Mock()
    runs.summaries.update_all.side_effect = [error, 0]
    run_rounds(runs, 2)
    assert runs.summaries.update_all.call_count == 2
    assert caplog.text.count("summaries of runs could not be updated") == logged


def test_server_that_has_lost_its_database_writes_nothing():
    runs = Mock()
    runs.database.check_ownership.side_effect = DatabaseUnavailableError("another server owns it")
    run_rounds(runs, 2)
    runs.summaries.update_all.assert_not_called()


@pytest.mark.parametrize(("behind", "is_waiting", "updates"), [(0, False, 1), (1, False, 3), (0, True, 32)])
def test_updates_hurry_while_they_are_behind_or_retention_waits(behind, is_waiting, updates):
    runs = Mock()
    runs.archive.retention = retention = Mock(is_waiting=is_waiting, is_due=False)
    runs.summaries.update_all.return_value = behind
    run_rounds(runs, 32)
    assert (runs.summaries.update_all.call_count, retention.enforce.called) == (updates, is_waiting)
