"""Listing, recording and reading lessons over REST."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest.mock import DEFAULT, Mock

import pytest
from flask.testing import FlaskClient

from app.history import archive
from app.history.database import DatabaseUnavailableError
from app.server.course.lessons import LessonService
from app.vocabulary.base import Refused
from tests.patience import eventually
from tests.support.valid_lesson import VALID_LESSON
from tests.web.conftest import Browser, browser, running

API = "/api/v1/lessons"


def open_lesson(client: FlaskClient, lesson: str) -> dict[str, Any]:
    result: dict[str, Any] = {}

    def is_finished() -> bool:
        response = client.post(f"{API}/{lesson}/open")
        assert response.status_code == 202, response.get_json()
        result.update(response.get_json())
        return bool(result["state"] != "running")

    eventually(is_finished, f"the lesson {lesson} is played")
    return result


@pytest.mark.slow
def test_lesson_is_recorded_once_for_all_readers(client: FlaskClient) -> None:
    listed = client.get(API).get_json()
    assert listed["problems"] == []
    assert all(lesson["steps"] == [] for lesson in listed["lessons"])
    lesson = open_lesson(client, "a-vote")
    assert lesson["state"] == "done", lesson["sentence"]
    assert len(lesson["steps"]) == lesson["length"]
    assert open_lesson(client, "a-vote")["run"] == lesson["run"]
    assert client.get(f"{API}/a-vote").get_json()["steps"] == lesson["steps"]


@pytest.mark.slow
def test_recorded_run_contains_every_step(client: FlaskClient) -> None:
    lesson = open_lesson(client, "a-vote")
    run = client.get(f"/api/v1/runs/{lesson['run']}").get_json()
    assert run["origin"] == "Recorded for the lesson Paxos in five steps"
    result = client.get(f"/api/v1/runs/{lesson['run']}", headers={"Accept-Language": "zh"}).get_json()
    assert result["origin"] == "为课程“Paxos 的五个步骤”而录制"
    assert not run["playing"]
    assert run["now_us"] > lesson["steps"][-1]["at_us"]
    assert run["head_seq"] >= lesson["steps"][-1]["seq"]


def test_unknown_lesson_is_not_found(client: FlaskClient) -> None:
    response = client.post(f"{API}/nowhere/open")
    assert response.status_code == 404
    assert (
        "Lesson nowhere not found. Available lessons: parts, a-vote, why-a-majority, highest-ballot,"
        in response.get_json()["error"]["sentence"]
    )


@pytest.fixture(scope="module")
def custom(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Browser, Path]]:
    folder = tmp_path_factory.mktemp("own")
    with running(folder, lessons=str(folder)) as app:
        yield browser(app), folder


def test_custom_lessons_are_listed_after_the_builtin_ones(custom: tuple[Browser, Path]) -> None:
    client, folder = custom
    (folder / "one.yaml").write_text(VALID_LESSON)
    (folder / "two.yaml").write_text("steps: 3")
    listed = client.get(API).get_json()
    assert listed["lessons"][-1]["id"] == "one"
    assert [message.partition(",")[0] for message in listed["problems"]] == [str(folder / "two.yaml")]
    chinese = client.get(API, headers={"Accept-Language": "zh"}).get_json()
    assert chinese["problems"][0].endswith("第 1 行：steps 为 3：类型应为 `array`，实际为 `int`。")
    opened = open_lesson(client, "one")
    assert opened["state"] == "done", opened["sentence"]


def test_lesson_with_a_false_claim_fails_until_it_is_fixed(custom: tuple[Browser, Path]) -> None:
    client, folder = custom
    (folder / "one.yaml").write_text(VALID_LESSON.replace("{decision: blue}\n", "{decision: red}\n"))
    failed = open_lesson(client, "one")
    assert failed["state"] == "failed"
    assert 'Expected "decision: red", but observed blue' in failed["sentence"]
    assert client.get(f"/api/v1/runs/{failed['failed_run']}").get_json()["head_seq"] > 0
    assert "断言" in client.get(f"{API}/one", headers={"Accept-Language": "zh"}).get_json()["sentence"]
    (folder / "one.yaml").write_text(VALID_LESSON)
    opened = open_lesson(client, "one")
    assert opened["state"] == "done", opened["sentence"]


@pytest.mark.slow
def test_recording_waits_for_a_locked_database(
    custom: tuple[Browser, Path], monkeypatch: pytest.MonkeyPatch
) -> None:
    client, folder = custom
    (folder / "one.yaml").write_text(VALID_LESSON.replace("about:", "seed: 5\nabout:"))
    locked, store_log = DatabaseUnavailableError("database is locked"), Mock(wraps=archive.store_log)
    locked.transient = True
    store_log.side_effect = [locked, DEFAULT]
    monkeypatch.setattr(archive, "store_log", store_log)
    opened = open_lesson(client, "one")
    assert (opened["state"], store_log.call_count) == ("done", 2)
    assert client.get(f"/api/v1/runs/{opened['run']}").get_json()["head_seq"] >= opened["steps"][-1]["seq"]


@pytest.mark.slow
def test_failed_lesson_is_played_again_only_on_retry(
    custom: tuple[Browser, Path], monkeypatch: pytest.MonkeyPatch
) -> None:
    client, folder = custom
    (folder / "one.yaml").write_text(f"{VALID_LESSON}\n# unplayed\n")
    with monkeypatch.context() as patch:
        patch.setattr(LessonService, "_record", Mock(side_effect=RuntimeError))
        failed = open_lesson(client, "one")
    assert failed["state"] == "failed"
    assert "the server log" in failed["sentence"]
    for body in (None, {}, {"retry": False}):
        assert client.post(f"{API}/one/open", json=body).get_json() == failed
    assert client.post(f"{API}/one/open", json={"retry": "yes"}).status_code == 422

    assert client.post(f"{API}/one/open", json={"retry": True}).get_json()["state"] != "failed"
    done = open_lesson(client, "one")
    assert done["state"] == "done"
    assert client.post(f"{API}/one/open", json={"retry": True}).get_json() == done


@pytest.mark.slow
def test_recorded_run_is_reused_after_a_restart(tmp_path: Path) -> None:
    """A run that has received further commands is not reused."""
    runs = []
    for _ in range(3):
        with running(tmp_path) as app:
            runs.append(open_lesson(browser(app), "a-vote")["run"])
            if len(runs) == 2:
                accepted = app.extensions["synod"].runs.command(
                    runs[0], "k", {"type": "kill-node", "node": "a1"}
                )
                assert not isinstance(accepted, Refused), accepted
    assert runs[0] == runs[1] != runs[2]
