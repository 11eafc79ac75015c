"""Create a run paused, and advance it with requests that respond on arrival."""

from __future__ import annotations

from pathlib import Path

from flask.testing import FlaskClient

from tests.web.conftest import browser, running

RUNS = "/api/v1/runs"
PAUSED = {"scenario": "classroom", "playing": False}


def test_paused_run_stays_at_its_start_and_has_a_state_to_show(client: FlaskClient) -> None:
    run = client.post(RUNS, json=PAUSED).get_json()["run"]
    meta = client.post(f"{RUNS}/{run}/pace", json={"wait": True}).get_json()
    assert (meta["playing"], meta["now_us"]) == (False, 0)
    assert meta["head_seq"] >= 0


def test_advancing_responds_on_arrival(client: FlaskClient, run: str) -> None:
    meta = client.post(f"{RUNS}/{run}/pace", json={"until": "9s", "speed": 100, "wait": True}).get_json()
    assert (meta["playing"], meta["now_us"]) == (False, 9_000_000)
    stepped = client.post(f"{RUNS}/{run}/pace", json={"step": "message", "wait": True}).get_json()
    assert stepped["head_seq"] > meta["head_seq"]


def test_wait_ends_at_the_api_timeout(tmp_path: Path) -> None:
    with running(tmp_path, api_timeout_s=1) as app:
        run = app.extensions["synod"].runs.registry.default
        response = browser(app).post(f"{RUNS}/{run}/pace", json={"until": "3600s", "wait": True})
    assert (response.status_code, response.get_json()["error"]["code"]) == (504, "answer-overdue")
