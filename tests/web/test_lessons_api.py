"""REST: lessons are listed, played once for everybody, and walked through by their instants."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from flask.testing import FlaskClient

from app import create_app
from app.server.lessons import Lessons
from app.vocabulary.base import Refused
from tests.lessons.test_errors import SOUND
from tests.patience import eventually
from tests.web.conftest import Browser, browser, settings

API = "/api/v1/lessons"


def opened(client: FlaskClient, lesson: str) -> dict[str, Any]:
    told: dict[str, Any] = {}

    def is_over() -> bool:
        answer = client.post(f"{API}/{lesson}/open")
        assert answer.status_code == 202, answer.get_json()
        told.update(answer.get_json())
        return bool(told["state"] != "running")

    eventually(is_over, f"the lesson {lesson} is played")
    return told


def test_a_lesson_is_played_once_for_everybody(client: FlaskClient) -> None:
    listed = client.get(API).get_json()
    assert listed["problems"] == []
    assert all(one["steps"] == [] for one in listed["lessons"])
    one = opened(client, "a-vote")
    assert one["state"] == "done", one["sentence"]
    assert len(one["steps"]) == one["length"]
    assert opened(client, "a-vote")["run"] == one["run"]
    assert client.get(f"{API}/a-vote").get_json()["steps"] == one["steps"]


def test_its_run_has_each_of_its_moments(client: FlaskClient) -> None:
    one = opened(client, "a-vote")
    run = client.get(f"/api/v1/runs/{one['run']}").get_json()
    assert run["origin"] == "Recorded for the lesson A vote"
    told = client.get(f"/api/v1/runs/{one['run']}", headers={"Accept-Language": "zh"}).get_json()
    assert told["origin"] == "为课程“一次表决”而录制"
    assert not run["playing"]
    assert run["now_us"] > one["steps"][-1]["at_us"]
    assert run["head_seq"] >= one["steps"][-1]["seq"]


def test_one_that_there_is_not(client: FlaskClient) -> None:
    answer = client.post(f"{API}/nowhere/open")
    assert answer.status_code == 404
    assert "There is no lesson nowhere; there are" in answer.get_json()["error"]["sentence"]


@pytest.fixture(scope="module")
def own(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Browser, Path]]:
    folder = tmp_path_factory.mktemp("own")
    app = create_app(settings(folder, lessons=str(folder)))
    synod = app.extensions["synod"]
    synod.start()
    yield browser(app), folder
    synod.stop()


def test_one_s_own_stand_beside_the_shipped_ones(own: tuple[Browser, Path]) -> None:
    client, folder = own
    (folder / "one.yaml").write_text(SOUND)
    (folder / "two.yaml").write_text("steps: 3")
    listed = client.get(API).get_json()
    assert listed["lessons"][-1]["id"] == "one"
    assert [sentence.partition(",")[0] for sentence in listed["problems"]] == [str(folder / "two.yaml")]
    speaks_chinese = client.get(API, headers={"Accept-Language": "zh"}).get_json()
    assert speaks_chinese["problems"][0].endswith("第 1 行：steps 是 3：应为 `array`，得到 `int`。")
    assert opened(client, "one")["state"] == "done"


def test_one_that_says_what_is_not_so_fails_until_it_is_mended(own: tuple[Browser, Path]) -> None:
    client, folder = own
    (folder / "one.yaml").write_text(SOUND.replace("{decision: blue}\n", "{decision: red}\n"))
    failed = opened(client, "one")
    assert failed["state"] == "failed"
    assert "decision red does not hold: seen was blue" in failed["sentence"]
    (folder / "one.yaml").write_text(SOUND)
    assert opened(client, "one")["state"] == "done"


def test_failed_lesson_is_played_again_only_on_retry(
    own: tuple[Browser, Path], monkeypatch: pytest.MonkeyPatch
) -> None:
    client, folder = own
    (folder / "one.yaml").write_text(f"{SOUND}\n# unplayed\n")
    with monkeypatch.context() as patch:
        patch.setattr(Lessons, "_play", Mock(side_effect=RuntimeError))
        failed = opened(client, "one")
    assert failed["state"] == "failed"
    assert "the server's log" in failed["sentence"]
    for body in (None, {}, {"retry": False}):
        assert client.post(f"{API}/one/open", json=body).get_json() == failed
    assert client.post(f"{API}/one/open", json={"retry": "yes"}).status_code == 422

    assert client.post(f"{API}/one/open", json={"retry": True}).get_json()["state"] != "failed"
    done = opened(client, "one")
    assert done["state"] == "done"
    assert client.post(f"{API}/one/open", json={"retry": True}).get_json() == done


def test_after_a_restart_it_is_read_in_the_run_that_there_is(tmp_path: Path) -> None:
    """Unless somebody has gone on with that run: then it is another one by now."""
    runs = []
    for _ in range(3):
        app = create_app(settings(tmp_path))
        synod = app.extensions["synod"]
        synod.start()
        runs.append(opened(browser(app), "a-vote")["run"])
        if len(runs) == 2:
            taken = synod.command(runs[0], "k", {"type": "kill-node", "node": "a1"})
            assert not isinstance(taken, Refused), taken
        synod.stop()
    assert runs[0] == runs[1] != runs[2]
