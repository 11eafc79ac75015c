"""A server with room for one run beside the default: unloaded runs resume on demand, and lessons need no room."""

import pytest

from tests.patience import eventually
from tests.web.conftest import TOKENS, browser, running

DRIVE, WATCH = TOKENS.values()
KILL = {"id": "kill", "command": {"type": "kill-node", "node": "s1"}}
CONFIG_MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "late"}}


@pytest.fixture(scope="module")
def app(tmp_path_factory):
    with running(tmp_path_factory.mktemp("unloading"), runs_max=2, **TOKENS) as app:
        yield app


def create(client):
    return client.post("/api/v1/runs", json={"scenario": "classroom"}).get_json()["run"]


def meta(client, run):
    return client.get(f"/api/v1/runs/{run}").get_json()


def unloaded_run(client):
    run = create(client)
    eventually(lambda: meta(client, run)["now_us"] > 0, "the run has advanced")
    create(client)
    assert meta(client, run)["state"] == "stored"
    return run


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("/api/v1/runs/{}/commands", KILL),
        ("/api/v1/runs/{}/pace", {"speed": 2}),
        ("/k8s/{}/api/v1/namespaces/default/configmaps", CONFIG_MAP),
    ],
    ids=["command", "playback", "kubectl"],
)
def test_write_resumes_an_unloaded_run(app, path, body):
    client = browser(app, DRIVE)
    run = unloaded_run(client)
    response = client.post(path.format(run), json=body)
    assert response.status_code < 300, response.get_json()
    assert (meta(client, run)["state"], meta(client, run)["playing"]) == ("live", True)


@pytest.mark.slow
def test_read_only_client_reads_an_unloaded_run_without_resuming_it(app):
    run, watcher = unloaded_run(browser(app, DRIVE)), browser(app, WATCH)
    assert watcher.get(f"/k8s/{run}/api/v1/nodes").status_code == 200
    assert watcher.post(f"/api/v1/runs/{run}/commands", json=KILL).status_code == 403
    assert meta(watcher, run)["state"] == "stored"


@pytest.mark.slow
def test_lesson_opens_on_a_full_server(app, monkeypatch):
    client, synod = browser(app, DRIVE), app.extensions["synod"]
    waiting = unloaded_run(client)
    watched = set(synod.runs.registry.live)
    monkeypatch.setattr(synod.runs.hub, "watched", lambda run: int(run in watched))
    full = client.post(f"/api/v1/runs/{waiting}/commands", json=KILL)
    assert (full.status_code, full.get_json()["error"]["code"]) == (409, "too-many-runs")
    eventually(
        lambda: client.post("/api/v1/lessons/a-vote/open", json={}).get_json()["state"] != "running",
        "the lesson is recorded",
    )
    lesson = client.get("/api/v1/lessons/a-vote").get_json()
    assert lesson["state"] == "done"
    assert meta(client, lesson["run"])["head_seq"] >= lesson["steps"][-1]["seq"]
    assert set(synod.runs.registry.live) == watched


@pytest.mark.slow
def test_unloaded_run_resumes_after_a_restart(tmp_path):
    with running(tmp_path, runs_max=2) as app:
        run = unloaded_run(browser(app))
    with running(tmp_path, runs_max=2) as app:
        assert browser(app).post(f"/api/v1/runs/{run}/commands", json=KILL).status_code < 300
