"""Demos over REST, played on live runs."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from app.teaching.demos.library import known_demos
from tests.patience import eventually
from tests.teaching.harness import demo_of

API = "/api/v1"
Status = dict[str, Any]


def start(client: FlaskClient, run: str, demo: str) -> str:
    response = client.post(f"{API}/runs/{run}/demo", json={"demo": demo})
    assert response.status_code == 201, response.get_json()
    return str(response.get_json()["run"])


def control(client: FlaskClient, run: str, action: str) -> Any:
    return client.post(f"{API}/runs/{run}/demo/control", json={"action": action}).get_json()["demo"]


def status(client: FlaskClient, run: str) -> Any:
    return client.get(f"{API}/runs/{run}/demo").get_json()["demo"]


def is_playing(client: FlaskClient, run: str) -> bool:
    return bool(client.get(f"{API}/runs/{run}").get_json()["playing"])


@pytest.fixture
def install(monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """Return a function that registers the demo "d"."""
    return lambda *steps: monkeypatch.setitem(known_demos(), "d", demo_of(*steps))


@pytest.fixture
def held(client: FlaskClient, run: str, install: Callable[..., None]) -> str:
    """A run that is held for the first caption of a demo in manual mode."""
    install(*[{"say": {"en": "x" * 600, "zh": "字幕"}}] * 20)
    start(client, run, "d")
    control(client, run, "manual")
    eventually(lambda: not is_playing(client, run), "the run is held")
    return run


@pytest.mark.parametrize(("language", "title"), [("en", "Kill the leader"), ("zh", "使领导者宕机")])
def test_list_has_plain_texts_in_the_requested_language(
    client: FlaskClient, language: str, title: str
) -> None:
    demos = client.get(f"{API}/demos", headers={"Accept-Language": language}).get_json()["demos"]
    assert title in [demo["title"] for demo in demos]
    assert {type(step.get("say", demo["about"])) for demo in demos for step in demo["steps"]} == {str}


def test_demo_that_needs_another_scenario_plays_on_a_new_run_at_any_speed(
    client: FlaskClient, run: str
) -> None:
    new = start(client, run, "duelling-proposers")
    meta = client.get(f"{API}/runs/{new}").get_json()
    assert (meta["scenario"], meta["seed"], meta["speed"]) == ("single-decree", 7, 0.25)
    assert "Duelling proposers" in meta["origin"]
    assert status(client, run) is None
    client.post(f"{API}/runs/{new}/pace", json={"speed": 100})
    last: list[Status] = []

    def ended() -> bool:
        last.append(control(client, new, "next"))
        return last[-1]["state"] != "playing"

    eventually(ended, "the demo ends")
    assert (last[-1]["state"], last[-1]["error"], last[-1]["progress"]) == ("done", None, 1)


@pytest.mark.slow
def test_demo_of_a_planted_bug_is_not_paused_by_its_violations(client: FlaskClient, run: str) -> None:
    demo = "raft-figure-8-bug"
    new = start(client, run, demo)
    assert client.get(f"{API}/runs/{new}").get_json()["scenario"] == f"demo-{demo}"
    client.post(f"{API}/runs/{new}/pace", json={"speed": 100})
    eventually(lambda: control(client, new, "next")["state"] != "playing", "the demo ends")
    ended = status(client, new)
    # The server is shared, and a run at this speed would starve the following tests.
    client.post(f"{API}/runs/{new}/pace", json={"playing": False})
    assert (ended["state"], ended["error"]) == ("done", None)


@pytest.mark.slow
def test_faults_are_healed_first(client: FlaskClient, run: str, install: Callable[..., None]) -> None:
    killed = client.post(
        f"{API}/runs/{run}/commands", json={"id": "k", "command": {"type": "kill-node", "node": "s1"}}
    )
    assert killed.status_code == 201
    install({"say": "x" * 600, "claim": {"all_up": True}})
    assert start(client, run, "d") == run
    eventually(lambda: status(client, run)["state"] != "playing", "the demo ends")
    assert status(client, run)["state"] == "done"


def test_failure_is_reported_until_it_is_dismissed(
    client: FlaskClient, run: str, install: Callable[..., None]
) -> None:
    install({"wait": {"empty": "c99"}})
    start(client, run, "d")
    eventually(lambda: status(client, run)["state"] == "failed", "the demo fails")
    assert 'Node "c99" not found' in status(client, run)["error"]["en"]
    assert control(client, run, "stop") is None
    assert control(client, run, "next") is None


def test_caption_is_available_to_phones_in_every_language(app: Flask, held: str) -> None:
    assert app.extensions["synod"].hub.caption(held)["by_language"]["text"]["zh"] == "字幕"


def test_stop_resumes_a_held_run(app: Flask, client: FlaskClient, held: str) -> None:
    assert control(client, held, "stop") is None
    assert is_playing(client, held)
    assert app.extensions["synod"].hub.caption(held) is None


def test_closing_the_run_stops_its_demo(app: Flask, held: str) -> None:
    synod = app.extensions["synod"]
    synod.call_in_loop(lambda: synod.registry.close(held))
    assert synod.hub.caption(held) is None
    assert synod.archive.get(held).playing


def test_manual_mode_ends_when_the_last_presenter_leaves(app: Flask, client: FlaskClient, held: str) -> None:
    synod = app.extensions["synod"]

    def join(sid: str, driver: bool) -> None:
        synod.hub.join_with_keyframe(
            synod.hub.connected(sid, driver), synod.touch_live(held).frames.keyframe(), {}
        )

    synod.call_in_loop(
        lambda: (join("watcher", False), join("presenter", True), synod.registry.live[held].turn(0))
    )
    assert not status(client, held)["auto"]
    synod.call_in_loop(lambda: synod.hub.disconnected("presenter"))
    eventually(lambda: status(client, held)["auto"], "automatic mode")
    synod.call_in_loop(lambda: synod.hub.disconnected("watcher"))


def test_bad_requests_are_rejected(client: FlaskClient, run: str) -> None:
    assert client.post(f"{API}/runs/{run}/demo", json={"demo": "nothing"}).status_code == 422
    assert client.post(f"{API}/runs/{run}/demo/control", json={"action": "skip"}).status_code == 422
    assert client.post(f"{API}/runs/nowhere2/demo", json={"demo": "rebalance"}).status_code == 404
