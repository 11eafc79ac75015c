"""Reset replaces a run with a clean one."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest

from app.runs.rebuild import Rebuild
from tests.web.conftest import browser, running

RUNS = "/api/v1/runs"
SLOW = 0.05
"""A new run inherits this speed, at which it stays new for longer than a test takes."""


@contextmanager
def serve(folder):
    with running(folder) as app:
        yield browser(app), app.extensions["synod"].runs


def reset(client, run):
    return client.post(f"{RUNS}/{run}/afresh?replace=true").json["run"]


@pytest.mark.slow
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


@pytest.mark.slow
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


def test_other_runs_never_become_the_default(tmp_path):
    with serve(tmp_path) as (client, runs):
        shared = reset(client, runs.registry.default)
        other = client.post(RUNS, json={"scenario": "raft", "playing": False}).json["run"]
    with serve(tmp_path) as (client, runs):
        assert runs.registry.default == shared
        client.delete(f"{RUNS}/{shared}")
        assert runs.archive.default_run().run == runs.registry.default not in (shared, other)


def test_second_reset_returns_the_result_of_the_first(tmp_path):
    with serve(tmp_path) as (client, runs), ThreadPoolExecutor() as pool:
        old = runs.registry.default
        client.post(f"{RUNS}/{old}/pace", json={"speed": SLOW})
        (new,) = set(pool.map(reset, [browser(client.application) for _ in range(3)], [old] * 3))
        assert (runs.registry.default, len(runs.archive.runs())) == (new, 2)
    with serve(tmp_path) as (client, runs):
        client.post(f"{RUNS}/{old}/open")
        assert reset(client, old) == new
        command = {"id": "a", "command": {"type": "kill-node", "node": "s1"}}
        assert client.post(f"{RUNS}/{old}/commands", json=command).status_code == 201
        assert reset(client, old) != new == runs.registry.default


@pytest.mark.sweep
@pytest.mark.parametrize(
    "requests",
    [
        [("POST", "commands", {"id": "a", "command": {"type": "kill-node", "node": "s1"}})],
        [("POST", "pace", {"playing": False})],
        [("POST", "pace", {"speed": 20})],
        [
            ("POST", "pace", {"until": "11s", "speed": 100, "wait": True}),
            ("POST", "pace", {"playing": True, "speed": 1}),
        ],
        [("PUT", "name", {"name": "Mine"})],
    ],
    ids=["command", "paused", "hurried", "old", "named"],
)
def test_reset_never_returns_a_run_that_has_been_used(tmp_path, requests):
    with serve(tmp_path) as (client, runs):
        old = runs.registry.default
        client.post(f"{RUNS}/{old}/pace", json={"speed": SLOW})
        used = reset(client, old)
        for method, route, body in requests:
            assert client.open(f"{RUNS}/{used}/{route}", method=method, json=body).status_code < 300
        assert reset(client, old) == reset(client, old) != used
