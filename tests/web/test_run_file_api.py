"""REST API for saving a run as a file and importing it."""

from __future__ import annotations

import gzip
import json
import random
from pathlib import Path
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from app.server.common.errors import RefusedError
from tests.patience import eventually
from tests.scenarios.small_clusters import as_text, deployment, node
from tests.support.run_files import opened, saved, wait_for_import
from tests.web.conftest import browser, running


def test_imported_run_is_identical(client: FlaskClient, run: str) -> None:
    file = saved(client, run)
    response = opened(client, file)
    assert response.status_code == 201, response.text
    imported = response.get_json()
    original = client.get(f"/api/v1/runs/{run}").get_json()
    assert (imported["identical"], imported["sentence"]) == (
        True,
        f"identical, {original['head_seq'] + 1:,} entries",
    )
    assert (imported["run"] != run, imported["playing"]) == (True, False)
    assert imported["origin"] == f"Imported from run {run}"
    resaved = saved(client, imported["run"])
    assert {**resaved, "run": run} == file, "saving again gives the same file"


@pytest.mark.slow
def test_new_branch_is_saved_completely(client: FlaskClient, run: str) -> None:
    def grown() -> dict[str, Any] | None:
        meta: dict[str, Any] = client.get(f"/api/v1/runs/{run}").get_json()
        return meta if meta["head_seq"] > 4_000 else None

    client.post(f"/api/v1/runs/{run}/pace", json={"playing": True, "speed": 100})
    eventually(grown, "entries fill some chunks")
    original = client.post(f"/api/v1/runs/{run}/pace", json={"playing": False}).get_json()
    created = client.post(f"/api/v1/runs/{run}/branch", json={"at_seq": original["head_seq"] - 5}).get_json()
    file = saved(client, created["run"])
    assert max(map(int, file["digests"])) >= original["head_seq"] - 5


def test_diverging_import_reports_the_range(client: FlaskClient, run: str) -> None:
    file = saved(client, run)
    first = min(file["digests"], key=int)
    imported = opened(client, {**file, "digests": {**file["digests"], first: "0" * 32}}).get_json()
    assert not imported["identical"]
    assert imported["sentence"] == (
        f"different: the replay diverges between entries 0 and {int(first):,}; it was recorded by another build of this"
        " simulation version or with another plugin, or it was edited"
    )
    older = opened(client, {**file, "behaviour": "b0", "seed": file["seed"] + 1}).get_json()
    assert older["sentence"].endswith("; it was recorded with a different simulation version")


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"synod": 5}, "This file was saved by a newer Synod (format 5; this release reads up to 4)."),
        ({"seed": -1}, "This is not a Synod run file: The value of seed must be at least 0."),
        (
            {"until_us": 10**17},
            "This is not a Synod run file: The value of until_us must be at most 315,360,000,000,000.",
        ),
        (
            {"digests": {}},
            "This is not a Synod run file: The number of items in digests must be at least 1.",
        ),
        (
            {"commands": [{"at_us": 2**40, "command": {}}]},
            "This is not a Synod run file: its commands are not in time order.",
        ),
        (
            {"commands": [{"at_us": 0, "command": {"type": "conjure"}}]},
            "Command 1 of this file cannot be run here: Unknown command 'conjure'.",
        ),
        ({"scenario": {}}, "Invalid scenario: Object missing required field `name`."),
    ],
    ids=lambda it: next(iter(it)) if isinstance(it, dict) else "",
)
def test_invalid_run_file_is_rejected_without_creating_a_run(
    client: FlaskClient, run: str, change: dict[str, Any], message: str
) -> None:
    before = client.get("/api/v1/runs").get_json()["runs"]
    response = opened(client, saved(client, run) | change)
    assert response.status_code == 422
    assert message in response.get_json()["error"]["sentence"]
    assert len(client.get("/api/v1/runs").get_json()["runs"]) == len(before)


def test_file_can_include_the_cursor_position(client: FlaskClient, run: str) -> None:
    path = f"/api/v1/runs/{run}/file"
    file = json.loads(client.get(f"{path}?cursor_us=1500000&include_recording=false").text)
    assert file.pop("cursor_us") == 1_500_000
    assert file == saved(client, run), "everything else is unchanged"
    assert opened(client, file | {"cursor_us": 1_500_000}).get_json()["cursor_us"] == 1_500_000
    assert client.get(f"{path}?cursor_us=-1").status_code == 422


def test_run_keeps_its_name(client: FlaskClient, run: str) -> None:
    client.put(f"/api/v1/runs/{run}/name", json={"name": "第 3 讲"})
    file = saved(client, run)
    assert (file["synod"], file["name"], file["run_name"]) == (1, "classroom", "第 3 讲")
    assert opened(client, file).get_json()["name"] == "第 3 讲"


@pytest.mark.slow
@pytest.mark.parametrize("path", ["files", "openings"])
def test_large_file_with_a_long_scenario_name_opens(client: FlaskClient, run: str, path: str) -> None:
    text = json.dumps(saved(client, run) | {"name": "x" * 300, "padding": "x" * 10_000_000})
    response = client.post(f"/api/v1/{path}", json={"file": text})
    assert (response.get_json() if path == "files" else wait_for_import(client, response))["identical"]


def test_oversized_request_is_rejected_before_it_is_read(client: FlaskClient) -> None:
    length = {"CONTENT_LENGTH": "500000000"}
    response = client.post("/api/v1/files", json={"file": ""}, environ_overrides=length)
    assert response.status_code == 413
    assert response.get_json()["error"]["sentence"] == "This file is larger than the limit of 200 MB."


def test_run_that_could_not_be_opened_is_not_saved(
    client: FlaskClient, run: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("app.history.run_file.FILE_BYTES_MAX", 100)
    response = client.get(f"/api/v1/runs/{run}/file")
    assert (response.status_code, response.get_json()["error"]["code"]) == (409, "run-not-saved")


@pytest.mark.slow
def test_opening_continues_after_a_restart(client: FlaskClient, run: str, tmp_path: Path) -> None:
    file = saved(client, run) | {"until_us": 300_000_000}
    with running(tmp_path) as app:
        opening = browser(app).post("/api/v1/openings", json={"file": json.dumps(file)}).get_json()["opening"]
        path = f"/api/v1/openings/{opening}"
        eventually(lambda: browser(app).get(path).get_json()["reached_ppm"], "it makes progress")
    with running(tmp_path) as app:
        resumed = browser(app).get(path)
        assert resumed.get_json()["state"] == "running"
        final = wait_for_import(browser(app), resumed, 200)
    assert (final["state"], final["run"], final["identical"]) == ("done", opening, True)


@pytest.mark.slow
def test_cluster_dump_is_imported_in_the_background(client: FlaskClient) -> None:
    items = [node("n1"), *deployment("web", "n1 n9")]
    padded = as_text(items) + " " * 4_000_000
    final = wait_for_import(client, client.post("/api/v1/openings/cluster", json={"objects": padded}))
    assert (final["state"], final["reached_ppm"], final["cluster"]["run"]) == (
        "done",
        1_000_000,
        final["run"],
    )
    assert final["cluster"]["counts"]["Pod"] == 2
    assert any("n9" in line for line in final["cluster"]["assumed"])
    failed = wait_for_import(
        client, client.post("/api/v1/openings/cluster", json={"objects": as_text(items[1:])})
    )
    assert (failed["state"], failed["cluster"], "Node" in failed["sentence"]) == ("failed", None, True)


def test_import_reports_progress(client: FlaskClient, run: str) -> None:
    file = saved(client, run)
    final = wait_for_import(client, client.post("/api/v1/openings", json={"file": json.dumps(file)}))
    message = f"identical, {max(map(int, file['digests'])) + 1:,} entries"
    assert (final["state"], final["reached_ppm"], final["sentence"]) == ("done", 1_000_000, message)
    assert saved(client, final["run"])["digests"] == file["digests"]


def test_import_survives_a_temporary_timeout(
    app: Flask, client: FlaskClient, run: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    file, synod, calls = saved(client, run), app.extensions["synod"], []
    real_meta = synod.runs.meta

    def busy_at_first(name: str) -> Any:
        calls.append(name)
        if len(calls) == 1:
            raise RefusedError("answer-overdue", 504, seconds=30)
        return real_meta(name)

    monkeypatch.setattr(synod.runs, "meta", busy_at_first)
    final = wait_for_import(client, client.post("/api/v1/openings", json={"file": json.dumps(file)}))
    assert (final["state"], [final["run"]]) == ("done", calls[:1])


@pytest.mark.slow
def test_cancelled_import_leaves_no_run(client: FlaskClient, run: str) -> None:
    before = len(client.get("/api/v1/runs").get_json()["runs"])
    long = saved(client, run) | {"until_us": 3_600_000_000}
    opening = client.post("/api/v1/openings", json={"file": json.dumps(long)}).get_json()["opening"]
    eventually(
        lambda: client.get(f"/api/v1/openings/{opening}").get_json()["reached_ppm"], "it makes progress"
    )
    other = wait_for_import(
        client, client.post("/api/v1/openings", json={"file": json.dumps(saved(client, run))})
    )
    assert other["state"] == "done", "a short file does not wait for a long one"
    assert client.delete(f"/api/v1/openings/{opening}").get_json()["state"] == "stopped"
    eventually(lambda: client.get(f"/api/v1/runs/{opening}").status_code == 404, "its run is deleted")
    assert len(client.get("/api/v1/runs").get_json()["runs"]) == before + 1
    assert client.get("/api/v1/openings/nothing").status_code == 404


def test_import_result_is_translated(client: FlaskClient, run: str) -> None:
    file, headers = saved(client, run), {"Accept-Language": "zh"}
    result = client.post("/api/v1/files", json={"file": json.dumps(file)}, headers=headers).get_json()
    assert result["origin"] == f"导入自运行 {run}"
    assert (
        client.get(f"/api/v1/runs/{result['run']}", headers=headers).get_json()["origin"] == result["origin"]
    )
    assert result["sentence"] == f"一致，共 {max(map(int, file['digests'])) + 1:,} 条记录"


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b"", "This file is not an SQLite database."),
        (b"SQLite format 3\0", "This file is not a database that Synod can read."),
        (b"SQLite format 3\0" + bytes(5_000), "This file is not a database that Synod can read."),
        (
            gzip.compress(b"SQLite format 3\0" + random.Random(1).randbytes(90_000))[:-60_000],
            "This file is a damaged archive.",
        ),
        (
            gzip.compress(b"SQLite format 3\0") + gzip.compress(bytes(1_000_000)) * 201,
            "This file is larger than the limit of 200 MB.",
        ),
    ],
    ids=["nothing", "truncated", "damaged", "truncated archive", "too large when decompressed"],
)
def test_invalid_database_file_is_rejected(
    client: FlaskClient, data: bytes, message: str, monkeypatch
) -> None:
    monkeypatch.setattr("app.server.files.database_import.RETENTION_FACTOR", 0)
    response = client.post("/api/v1/openings/database", data=data)
    assert (response.status_code, response.get_json()["error"]["sentence"]) == (422, message)


@pytest.mark.parametrize("text", ["", "no JSON", "[" * 100_000, "[]", '{"synod": "1"}'])
def test_arbitrary_text_is_rejected(client: FlaskClient, text: str) -> None:
    response = opened(client, text)
    assert response.status_code == 422
    assert response.get_json()["error"]["sentence"].startswith("This is not a Synod run file: ")
