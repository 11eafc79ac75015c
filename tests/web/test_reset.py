"""Reset replaces a run with a clean one."""

from contextlib import contextmanager

import pytest

from app import create_app
from app.runs.rebuild import Rebuild
from tests.web.conftest import browser, settings

RUNS = "/api/v1/runs"
pytestmark = pytest.mark.slow


@contextmanager
def serve(folder):
    app = create_app(settings(folder))
    app.extensions["synod"].start()
    try:
        yield browser(app), app.extensions["synod"].runs
    finally:
        app.extensions["synod"].stop()


def reset(client, run):
    return client.post(f"{RUNS}/{run}/afresh?replace=true").json["run"]


def test_new_run_takes_the_viewers_and_stays_the_default(tmp_path, monkeypatch):
    with serve(tmp_path) as (client, runs):
        old, sent = runs.registry.default, []
        reset(client, client.post(f"{RUNS}/{old}/afresh").json["run"])
        assert runs.registry.default == old
        monkeypatch.setattr(runs.hub.transport, "send", lambda *packet: sent.append(packet))
        runs.hub.connected("viewer", False).run = old
        new = reset(client, old)
        assert [(event, data["to"], sid) for event, data, sid in sent] == [("moved", new, "viewer")]
        assert client.get(RUNS).json["default"] == new
        assert client.post(f"{RUNS}/{old}/open").json["playing"] is False
    with serve(tmp_path) as (client, _):
        assert client.get(RUNS).json["default"] == new


def test_reset_does_not_wait_for_a_rebuild(tmp_path, monkeypatch):
    with serve(tmp_path) as (client, runs):
        old = runs.registry.default
        before = client.post(f"{RUNS}/{old}/pace", json={"until": "2s", "speed": 100, "wait": True}).json
    with monkeypatch.context() as patch:
        patch.setattr(Rebuild, "slice", lambda *_: False)
        with serve(tmp_path) as (client, runs):
            assert runs.registry.live[old].rebuilding
            assert reset(client, old) == runs.registry.default
            assert client.get(f"{RUNS}/{old}").json["digest"] == before["digest"]
