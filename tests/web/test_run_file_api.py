"""A run as a small file: saved by one Synod, opened by another."""

from __future__ import annotations

import gzip
import json
import random
import sqlite3
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from app import create_app
from app.history.files import file_of
from app.server.errors import RefusedError
from tests.patience import eventually
from tests.web.conftest import browser, settings


def saved(client: FlaskClient, run: str) -> dict[str, Any]:
    answer = client.get(f"/api/v1/runs/{run}/file")
    assert answer.headers["Content-Disposition"] == f'attachment; filename="{run}.synod"'
    return dict(json.loads(answer.text))


def opened(client: FlaskClient, file: Any) -> Any:
    text = file if isinstance(file, str) else json.dumps(file)
    return client.post("/api/v1/files", json={"file": text})


def test_a_saved_run_goes_the_same_where_it_is_opened(client: FlaskClient, run: str) -> None:
    file = saved(client, run)
    answer = opened(client, file)
    assert answer.status_code == 201, answer.text
    found = answer.get_json()
    was = client.get(f"/api/v1/runs/{run}").get_json()
    assert (found["identical"], found["sentence"]) == (True, f"identical, {was['head_seq'] + 1:,} entries")
    assert (found["run"] != run, found["playing"]) == (True, False)
    assert found["origin"] == f"Saved elsewhere as run {run}"
    again = saved(client, found["run"])
    assert {**again, "run": run} == file, "it can be handed on"


def test_a_branch_is_saved_whole_however_soon(client: FlaskClient, run: str) -> None:
    def grown() -> dict[str, Any] | None:
        meta: dict[str, Any] = client.get(f"/api/v1/runs/{run}").get_json()
        return meta if meta["head_seq"] > 4_000 else None

    client.post(f"/api/v1/runs/{run}/pace", json={"playing": True, "speed": 100})
    eventually(grown, "entries fill some chunks")
    was = client.post(f"/api/v1/runs/{run}/pace", json={"playing": False}).get_json()
    made = client.post(f"/api/v1/runs/{run}/branch", json={"at_seq": was["head_seq"] - 5}).get_json()
    file = saved(client, made["run"])
    assert max(map(int, file["digests"])) >= was["head_seq"] - 5


def test_one_that_goes_another_way_says_from_where_on(client: FlaskClient, run: str) -> None:
    file = saved(client, run)
    first = min(file["digests"], key=int)
    found = opened(client, {**file, "digests": {**file["digests"], first: "0" * 32}}).get_json()
    assert not found["identical"]
    assert found["sentence"] == f"different: between entries 0 and {int(first):,} it goes another way here"
    older = opened(client, {**file, "behaviour": "b0", "seed": file["seed"] + 1}).get_json()
    assert older["sentence"].endswith("; it was saved by a Synod whose worlds behaved otherwise")


@pytest.mark.parametrize(
    ("change", "sentence"),
    [
        ({"synod": 2}, "This file was saved by a newer Synod (format 2; this one reads up to 1)."),
        ({"seed": -1}, "This is no run that Synod saved: Expected `int` >= 0 - at `$.seed`."),
        (
            {"until_us": 10**17},
            "This is no run that Synod saved: Expected `int` <= 315360000000000 - at `$.until_us`.",
        ),
        (
            {"digests": {}},
            "This is no run that Synod saved: Expected `object` of length >= 1 - at `$.digests`.",
        ),
        (
            {"commands": [{"at_us": 2**40, "command": {}}]},
            "its commands are not in the order of their times.",
        ),
        (
            {"commands": [{"at_us": 0, "command": {"type": "conjure"}}]},
            "Command 1 of this file cannot be given here: ",
        ),
        ({"scenario": {}}, "The scenario cannot be used: "),
    ],
    ids=lambda it: next(iter(it)) if isinstance(it, dict) else "",
)
def test_what_is_no_saved_run_changes_nothing(
    client: FlaskClient, run: str, change: dict[str, Any], sentence: str
) -> None:
    before = client.get("/api/v1/runs").get_json()["runs"]
    answer = opened(client, saved(client, run) | change)
    assert answer.status_code == 422
    assert sentence in answer.get_json()["error"]["sentence"]
    assert len(client.get("/api/v1/runs").get_json()["runs"]) == len(before)


def test_it_may_carry_where_its_maker_looked(client: FlaskClient, run: str) -> None:
    path = f"/api/v1/runs/{run}/file"
    file = json.loads(client.get(f"{path}?cursor_us=1500000").text)
    assert file.pop("cursor_us") == 1_500_000
    assert file == saved(client, run), "and else it is the same file, with the same number of its format"
    assert opened(client, file | {"cursor_us": 1_500_000}).get_json()["cursor_us"] == 1_500_000
    assert client.get(f"{path}?cursor_us=-1").status_code == 422


def test_run_keeps_its_name(client: FlaskClient, run: str) -> None:
    client.put(f"/api/v1/runs/{run}/name", json={"name": "第 3 讲"})
    file = saved(client, run)
    assert (file["synod"], file["name"], file["run_name"]) == (1, "classroom", "第 3 讲")
    assert opened(client, file).get_json()["name"] == "第 3 讲"


@pytest.mark.parametrize("path", ["files", "openings"])
def test_large_file_with_a_long_scenario_name_opens(client: FlaskClient, run: str, path: str) -> None:
    text = json.dumps(saved(client, run) | {"name": "x" * 300, "padding": "x" * 10_000_000})
    answer = client.post(f"/api/v1/{path}", json={"file": text})
    assert (answer.get_json() if path == "files" else followed(client, answer))["identical"]


def test_oversized_request_is_rejected_before_it_is_read(client: FlaskClient) -> None:
    length = {"CONTENT_LENGTH": "500000000"}
    answer = client.post("/api/v1/files", json={"file": ""}, environ_overrides=length)
    assert answer.status_code == 413
    assert answer.get_json()["error"]["sentence"] == "This file is too large: at most 200 MB are taken."


def test_run_that_could_not_be_opened_is_not_saved(
    client: FlaskClient, run: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("app.history.run_file.FILE_BYTES_MAX", 100)
    answer = client.get(f"/api/v1/runs/{run}/file")
    assert (answer.status_code, answer.get_json()["error"]["code"]) == (409, "run-not-saved")


def test_opening_continues_after_a_restart(client: FlaskClient, run: str, tmp_path: Path) -> None:
    file = saved(client, run) | {"until_us": 300_000_000}
    for first in (True, False):
        app = create_app(settings(tmp_path))
        synod, own = app.extensions["synod"], browser(app)
        synod.start()
        try:
            if first:
                opening = own.post("/api/v1/openings", json={"file": json.dumps(file)}).get_json()["opening"]
                state = partial(own.get, f"/api/v1/openings/{opening}")
                eventually(lambda state=state: state().get_json()["reached_ppm"], "it makes progress")
            else:
                assert own.get(f"/api/v1/openings/{opening}").get_json()["state"] == "running"
                over = followed(own, own.get(f"/api/v1/openings/{opening}"), 200)
                assert (over["state"], over["run"], over["identical"]) == ("done", opening, True)
        finally:
            synod.stop()


def followed(client: FlaskClient, answer: Any, status: int = 202) -> dict[str, Any]:
    """The opening at its end; it never goes backwards."""
    assert answer.status_code == status, answer.text
    told = [answer.get_json()]

    def is_over() -> bool:
        told.append(client.get(f"/api/v1/openings/{told[0]['opening']}").get_json())
        return bool(told[-1]["state"] != "running")

    eventually(is_over, "the file is opened")
    shares = [one["reached_ppm"] for one in told]
    assert shares == sorted(shares)
    return dict(told[-1])


def test_whoever_opens_it_may_watch_how_far_it_is(client: FlaskClient, run: str) -> None:
    file = saved(client, run)
    over = followed(client, client.post("/api/v1/openings", json={"file": json.dumps(file)}))
    sentence = f"identical, {max(map(int, file['digests'])) + 1:,} entries"
    assert (over["state"], over["reached_ppm"], over["sentence"]) == ("done", 1_000_000, sentence)
    assert saved(client, over["run"])["digests"] == file["digests"]


def test_a_server_that_is_too_busy_for_a_moment_loses_no_run(
    app: Flask, client: FlaskClient, run: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    file, synod, asked = saved(client, run), app.extensions["synod"], []
    answers = synod.meta

    def busy_at_first(name: str) -> Any:
        asked.append(name)
        if len(asked) == 1:
            raise RefusedError("answer-overdue", 504, seconds=30)
        return answers(name)

    monkeypatch.setattr(synod, "meta", busy_at_first)
    over = followed(client, client.post("/api/v1/openings", json={"file": json.dumps(file)}))
    assert (over["state"], [over["run"]]) == ("done", asked[:1])


def test_one_that_is_stopped_makes_no_run(client: FlaskClient, run: str) -> None:
    before = len(client.get("/api/v1/runs").get_json()["runs"])
    long = saved(client, run) | {"until_us": 3_600_000_000}
    opening = client.post("/api/v1/openings", json={"file": json.dumps(long)}).get_json()["opening"]
    eventually(
        lambda: client.get(f"/api/v1/openings/{opening}").get_json()["reached_ppm"], "it makes progress"
    )
    other = followed(client, client.post("/api/v1/openings", json={"file": json.dumps(saved(client, run))}))
    assert other["state"] == "done", "a short file does not wait for a long one"
    assert client.delete(f"/api/v1/openings/{opening}").get_json()["state"] == "stopped"
    eventually(lambda: client.get(f"/api/v1/runs/{opening}").status_code == 404, "its run is deleted")
    assert len(client.get("/api/v1/runs").get_json()["runs"]) == before + 1
    assert client.get("/api/v1/openings/nothing").status_code == 404


@pytest.mark.parametrize("pack", [bytes, gzip.compress], ids=["plain", "gzipped"])
def test_all_runs_of_a_database_are_opened(client: FlaskClient, run: str, pack: Any, tmp_path: Path) -> None:
    file = saved(client, run)
    own = file_of(client.application.extensions["synod"].database.url)
    assert own is not None
    with sqlite3.connect(own) as here, sqlite3.connect(tmp_path / "copy.sqlite") as copy:
        here.backup(copy)
    over = followed(
        client, client.post("/api/v1/openings/database", data=pack((tmp_path / "copy.sqlite").read_bytes()))
    )
    assert (over["state"], over["opened"], over["identical"]) == ("done", over["runs"], True)
    assert file["digests"] == saved(client, over["run"])["digests"]


def changed(copy: Path, *statements: str) -> bytes:
    with closing(sqlite3.connect(copy)) as there:
        for statement in ("PRAGMA journal_mode = DELETE", *statements):
            there.execute(statement)
        there.commit()
    return copy.read_bytes()


def test_a_run_that_cannot_be_executed_here_keeps_no_other_from_being_opened(
    client: FlaskClient, run: str, tmp_path: Path
) -> None:
    own, copy = file_of(client.application.extensions["synod"].database.url), tmp_path / "copy.sqlite"
    assert own is not None
    saved(client, run)
    with closing(sqlite3.connect(own)) as here, closing(sqlite3.connect(copy)) as there:
        here.backup(there)
        query = "SELECT run FROM run WHERE head_seq >= 0 AND bytes < 1000000 ORDER BY created_at LIMIT 2"
        older, newer = (name for (name,) in there.execute(query))
    only = f"DELETE FROM run WHERE run NOT IN ('{older}', '{newer}')"
    data = changed(copy, only, f"UPDATE run SET scenario_text = '{{}}' WHERE run = '{older}'")
    over = followed(client, client.post("/api/v1/openings/database", data=data))
    assert (over["state"], over["opened"], list(over["left_out"])) == ("done", 1, [older])
    assert over["left_out"][older].startswith("The scenario cannot be used: ")
    data = changed(copy, "UPDATE run SET scenario_text = '{}'")
    over = followed(client, client.post("/api/v1/openings/database", data=data))
    assert (over["state"], over["opened"], set(over["left_out"])) == ("failed", 0, {older, newer})
    assert over["sentence"] == over["left_out"][older]


def test_whoever_speaks_chinese_is_told_in_chinese_how_it_went(client: FlaskClient, run: str) -> None:
    file, speaks = saved(client, run), {"Accept-Language": "zh"}
    told = client.post("/api/v1/files", json={"file": json.dumps(file)}, headers=speaks).get_json()
    assert told["origin"] == f"在别处保存为运行 {run}"
    assert client.get(f"/api/v1/runs/{told['run']}", headers=speaks).get_json()["origin"] == told["origin"]
    assert told["sentence"] == f"完全相同，{max(map(int, file['digests'])) + 1:,} 个条目"


@pytest.mark.parametrize(
    ("data", "sentence"),
    [
        (b"", "This file is no SQLite database."),
        (b"SQLite format 3\0", "This file is no database that Synod can read."),
        (b"SQLite format 3\0" + bytes(5_000), "This file is no database that Synod can read."),
        (
            gzip.compress(b"SQLite format 3\0" + random.Random(1).randbytes(90_000))[:-60_000],
            "This file is packed, and damaged.",
        ),
        (
            gzip.compress(b"SQLite format 3\0" + bytes(201_000_000)),
            "This file is too large: at most 200 MB are taken.",
        ),
    ],
    ids=["nothing", "cut off", "damaged", "cut off when it was packed", "huge when unpacked"],
)
def test_what_is_no_database_of_runs_is_refused_in_a_sentence(
    client: FlaskClient, data: bytes, sentence: str
) -> None:
    answer = client.post("/api/v1/openings/database", data=data)
    assert (answer.status_code, answer.get_json()["error"]["sentence"]) == (422, sentence)


@pytest.mark.parametrize("text", ["", "no JSON", "[" * 100_000, "[]", '{"synod": "1"}'])
def test_any_other_text_is_refused_in_a_sentence(client: FlaskClient, text: str) -> None:
    answer = opened(client, text)
    assert answer.status_code == 422
    assert answer.get_json()["error"]["sentence"].startswith("This is no run that Synod saved: ")
