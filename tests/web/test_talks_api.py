"""Demos made from runs, and the user's demo files."""

from __future__ import annotations

import base64
import gzip
import io
import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import msgpack
import pytest
from click.testing import CliRunner
from flask.testing import FlaskClient

from app.cli.lesson import lesson
from app.formats.talk import CAPTION_MAX, parse_talk
from app.history.retention import Retention
from app.history.talks import Talks
from app.server.runs.replays import Replays
from tests.patience import eventually
from tests.web.conftest import TOKENS, browser, running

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
    with running(folder, demos=str(folder), **TOKENS) as app:
        yield browser(app, "drive-token")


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


@pytest.mark.slow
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
        ("panel: map", "plain: true", 2, "supports only"),
    ],
)
def test_lesson_check_plays_a_demo_file(folder: Path, old: str, new: str, code: int, message: str) -> None:
    (folder / "mine.yaml").write_text(DEMO.replace(old, new))
    result = CliRunner().invoke(lesson, ["check", str(folder / "mine.yaml")])
    assert result.exit_code == code, result.output
    assert message in result.output


def opened(client: FlaskClient, file: dict[str, Any]) -> Any:
    run = client.post(f"{API}/files", json={"file": json.dumps(file)}).get_json()["run"]
    return run, client.get(f"{API}/runs/{run}/talk?notes=true").get_json()["talk"]


def enclosed_talk(page: str, run: str, field: str = "talk") -> Any:
    packed = page.partition('id="enclosed-run">')[2].partition("<")[0]
    metadata = next(iter(msgpack.Unpacker(io.BytesIO(gzip.decompress(base64.b64decode(packed))))))
    return metadata["answers"][f"/runs/{run}/talk"][field]


@pytest.fixture
def demo(folder: Path) -> Iterator[tuple[FlaskClient, str]]:
    """Yield a run with two steps, of which the second is later than its last entry."""
    with serving(folder) as client:
        run = client.post(f"{API}/runs", json={"scenario": "intro", "playing": False}).get_json()["run"]
        client.post(f"{API}/runs/{run}/pace", json={"until": "2s", "speed": 100, "wait": True})
        assert save(client, run, TALK | {"steps": [STEP, STEP | {"at_us": 1_999_999}]}).status_code == 200
        yield client, run


@pytest.mark.usefixtures("built_page")
@pytest.mark.parametrize(("query", "notes"), [("", ""), ("?include_notes=true", "private")])
def test_file_and_page_have_the_captions_and_notes_only_on_request(demo, query, notes) -> None:
    client, run = demo
    file, page = (f"{API}/runs/{run}/{path}{query}" for path in ("file", "exports/replay.html"))
    for talk in (opened(client, client.get(file).get_json())[1], enclosed_talk(client.get(page).text, run)):
        assert [(step["caption"], step["notes"]) for step in talk["steps"]] == [(STEP["caption"], notes)] * 2
        assert not talk["outdated"]
    assert {client.get(path, headers=WATCH).status_code for path in (file, page)} == {403 if notes else 200}


@pytest.mark.usefixtures("built_page")
@pytest.mark.parametrize(("query", "times"), [("from_us=5", [1_999_999]), ("from_us=5&to_us=9", [])])
def test_page_of_a_time_range_has_only_its_steps(demo, query, times) -> None:
    client, run = demo
    talk = enclosed_talk(client.get(f"{API}/runs/{run}/exports/replay.html?{query}").text, run)
    assert [step["at_us"] for step in (talk["steps"] if talk else [])] == times


@pytest.mark.usefixtures("built_page")
def test_talk_about_trimmed_events_is_rebuilt(client: FlaskClient) -> None:
    run = client.post(f"{API}/runs", json={"scenario": "classroom", "playing": False}).get_json()["run"]
    client.post(f"{API}/runs/{run}/pace", json={"until": "40s", "speed": 100, "wait": True})
    runs = client.application.extensions["synod"].runs
    runs.flush_run(run)
    Retention(runs.database, 100, "").enforce()
    saved = save(client, run, TALK).get_json()
    assert ("trimmed" in saved, saved["talk"]["outdated"]) == (False, False)
    page = client.get(f"{API}/runs/{run}/exports/replay.html").text
    assert not enclosed_talk(page, saved["recording"], "trimmed")


def test_edit_during_the_import_is_kept(demo, monkeypatch) -> None:
    client, run = demo
    follow = Replays.follow

    def follow_and_edit(replays, imported, *arguments):
        meta = yield from follow(replays, imported, *arguments)
        assert Talks(replays._runs.database).put(imported, parse_talk(TALK | {"title": "Edited"}, 0), 1)
        return meta

    monkeypatch.setattr(Replays, "follow", follow_and_edit)
    file = client.get(f"{API}/runs/{run}/file?include_recording=false").get_json()
    assert opened(client, file)[1]["title"] == "Edited"


def test_file_with_an_invalid_demo_is_rejected(demo) -> None:
    client, run = demo
    file = client.get(f"{API}/runs/{run}/file").get_json() | {"talk": TALK | {"steps": []}}
    response = client.post(f"{API}/files", json={"file": json.dumps(file)})
    assert (response.status_code, "The talk in this file" in response.text) == (422, True)


@pytest.mark.slow
def test_only_speakers_see_the_errors_of_demo_files(tmp_path: Path) -> None:
    (tmp_path / "broken.yaml").write_text("steps: 3\n")
    with serving(tmp_path) as client:
        listed = client.get(f"{API}/demos").get_json()
        [problem] = listed["problems"]
        assert "broken.yaml" in problem
        assert client.get(f"{API}/demos", headers=WATCH).get_json() == listed | {"problems": []}
