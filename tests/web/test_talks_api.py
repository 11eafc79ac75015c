"""Demos made from runs, and the user's demo files."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from flask.testing import FlaskClient

from app import create_app
from app.cli.lesson import lesson
from app.formats.talk import CAPTION_MAX
from tests.patience import eventually
from tests.web.conftest import browser, settings

API = "/api/v1"
WATCH = {"Authorization": "Bearer watch-token"}
STEP = {"at_us": 0, "caption": "<b>领导者</b> \0", "notes": "private"}
TALK = {"title": "Mine", "steps": [STEP]}
DEMO = """
id: mine
title: Mine
about: A leader.
scenario: cluster.yaml
steps:
  - until: {leader: true}
  - let: {first: $leader}
    say: "{first} leads."
    notes: "private {first}"
    look: {machine: $first, panel: map}
    claim: {leader: $first}
"""


@contextmanager
def serving(folder: Path) -> Iterator[FlaskClient]:
    app = create_app(
        settings(folder, demos=str(folder), token_drive="drive-token", token_watch="watch-token")
    )
    synod = app.extensions["synod"]
    try:
        synod.start()
        client = browser(app)
        client.environ_base["HTTP_AUTHORIZATION"] = "Bearer drive-token"
        yield client
    finally:
        synod.stop()


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "mine.yaml").write_text(DEMO)
    (tmp_path / "cluster.yaml").write_text("extends: intro:raft\nname: small\n")
    return tmp_path


def save(client: FlaskClient, run: str, talk: Any, revision: int = 0) -> Any:
    return client.put(f"{API}/runs/{run}/talk", json={"revision": revision, "talk": talk})


def recorded(client: FlaskClient) -> Any:
    path = f"{API}/lessons/demo:mine"
    eventually(lambda: client.get(path, headers=WATCH).get_json()["state"] != "running", "the recording")
    return client.get(path).get_json()


def test_stale_edit_is_refused_and_a_retry_is_not(client: FlaskClient, run: str) -> None:
    assert [save(client, run, TALK).get_json()["revision"] for _ in range(2)] == [1, 1]
    assert save(client, run, TALK | {"title": "Other"}).status_code == 409
    assert save(client, run, None, 1).get_json() == {"revision": 2, "talk": None}
    assert save(client, run, TALK, 1).status_code == 409


@pytest.mark.parametrize(
    "change",
    [
        {"at_us": -1},
        {"at_us": 10**15},
        {"caption": "x" * (CAPTION_MAX + 1)},
        {"notes": "\ud800"},
        {"emphasis": "x"},
    ],
)
def test_invalid_step_is_refused(client: FlaskClient, run: str, change: dict[str, Any]) -> None:
    assert save(client, run, TALK | {"steps": [STEP | change]}).status_code == 422
    assert client.get(f"{API}/runs/{run}/talk").get_json()["talk"] is None


def test_demos_survive_a_restart_and_only_speakers_get_their_notes(folder: Path) -> None:
    with serving(folder) as client:
        run = client.post(f"{API}/runs", json={"scenario": "intro", "playing": False}).get_json()["run"]
        assert save(client, run, TALK).status_code == 200
        demo = recorded(client)
        step = demo["talk"]["steps"][1]
        assert (step["caption"]["en"], step["emphasis"]) == (f"{step['highlight'][0]} leads.", "both")
        assert client.get(f"{API}/demos").get_json()["problems"] == []
        assert save(client, demo["run"], TALK, 1).status_code == 409
    with serving(folder) as client:
        assert recorded(client)["run"] == demo["run"]
        assert client.get(f"{API}/talks").get_json()["talks"] == [{"run": run, "title": "Mine", "length": 1}]
        for one in (run, demo["run"]):
            assert "private" in client.get(f"{API}/runs/{one}/talk?notes=true").text
            assert client.get(f"{API}/runs/{one}/talk?notes=true", headers=WATCH).status_code == 403
            for path in (f"runs/{one}/talk", f"runs/{one}", "demos", "talks", "lessons/demo:mine"):
                response = client.get(f"{API}/{path}", headers=WATCH)
                assert response.status_code == 200
                assert "private" not in response.text
        client.post(f"{API}/runs", json={"scenario": "intro", "playing": False})
        assert client.delete(f"{API}/runs/{demo['run']}").status_code < 300
        assert recorded(client)["run"] not in ("", demo["run"])


@pytest.mark.parametrize(
    ("old", "new", "code", "message"),
    [
        ("", "", 0, "2 steps, all true"),
        ("claim: {leader:", "claim: {down:", 1, "12"),
        ("cluster.yaml", "missing.yaml", 1, "missing.yaml"),
        ("panel: map", "slot: 1", 2, "supports only"),
    ],
)
def test_lesson_check_plays_a_demo_file(folder: Path, old: str, new: str, code: int, message: str) -> None:
    (folder / "mine.yaml").write_text(DEMO.replace(old, new))
    result = CliRunner().invoke(lesson, ["check", str(folder / "mine.yaml")])
    assert result.exit_code == code, result.output
    assert message in result.output
