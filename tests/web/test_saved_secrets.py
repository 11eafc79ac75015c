"""Secret values leave the server only when a user with the drive role asks for them."""

from __future__ import annotations

import json
import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from flask import Flask

from app.history.exports import EXPORTS
from app.history.files import file_of
from app.runs.info import Origin
from app.server.common.scenario_text import scenario_text
from tests.patience import eventually
from tests.support.older_runs import new_run, pause, stored_as_older
from tests.support.run_files import opened, saved, wait_for_import
from tests.support.saved_secrets import ENCODED, SECRET, SUBMIT, VALUE
from tests.web.conftest import TOKENS, Browser, browser, running


@pytest.fixture(scope="module")
def app(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Flask]:
    with running(tmp_path_factory.mktemp("secrets"), **TOKENS) as app:
        yield app


@pytest.fixture
def client(app: Flask) -> Browser:
    return browser(app, "drive-token")


@pytest.fixture(scope="module")
def run(app: Flask) -> str:
    client = browser(app, "drive-token")
    run = new_run(client)
    assert client.post(f"/api/v1/runs/{run}/commands", json={"id": "a", "command": SUBMIT}).status_code == 201
    other = {**SECRET, "metadata": {"name": "other"}}
    assert client.post(f"/k8s/{run}/api/v1/namespaces/default/secrets", json=other).status_code == 201
    pause(client, run)
    return run


@pytest.fixture(scope="module")
def comparison(app: Flask) -> str:
    client = browser(app, "drive-token")
    profiles = [one["name"] for one in client.get("/api/v1/profiles").get_json()["profiles"][:2]]
    body = {"profiles": profiles, "commands": [{"at_us": 0, "command": SUBMIT}], "until_s": 1}
    response = client.post("/api/v1/comparisons", json=body)
    assert response.status_code < 300, response.text
    path = f"/api/v1/comparisons/{response.get_json()['comparison']}"
    eventually(lambda: client.get(path).get_json()["state"] == "done", "the comparison is done")
    return str(response.get_json()["comparison"])


def with_secrets(client: Browser, run: str) -> dict[str, Any]:
    return dict(json.loads(client.get(f"/api/v1/runs/{run}/file?include_secrets=true").text))


def has_values(client: Browser, run: str) -> bool:
    file = with_secrets(client, run)
    return ENCODED in json.dumps(file) and "omitted_secrets" not in file


@pytest.mark.slow
@pytest.mark.inventory
def test_no_export_and_no_response_to_a_watcher_contains_a_value(
    app: Flask, run: str, comparison: str
) -> None:
    ids = {"run": run, "other": run, "comparison": comparison, "opening": run, "seq": "1"}
    rules = [rule.rule for rule in app.url_map.iter_rules() if "GET" in (rule.methods or ())]
    paths = [re.sub(r"<(?:\w+:)?(\w+)>", lambda name: ids.get(name[1], "x"), rule) for rule in rules]
    exports = [
        f"exports/{one.file_label or name}{ending}" for name, one in EXPORTS.items() for ending in one.writers
    ]
    last = app.extensions["synod"].runs.flush_run(run).head_seq
    run_paths = [
        *exports,
        "file",
        f"entries?from_seq={last - 900}",
        f"keyframe?seq={last}",
        "objects/Secret/default/login",
    ]
    paths += [f"/api/v1/runs/{run}/{path}" for path in run_paths]
    secrets = [f"/k8s/{run}/api/v1/{path}" for path in ("secrets", "namespaces/default/secrets/login")]
    successful = set()
    for role, checked in (("watch", [*paths, *secrets]), ("drive", paths)):
        for path in checked:
            response = browser(app, f"{role}-token").get(path)
            assert VALUE.encode() not in response.data, path
            assert ENCODED.encode() not in response.data, path
            successful |= {path} if response.status_code == 200 else set()
    assert {
        f"/api/v1/runs/{run}/{path}"
        for path in ("file", "exports/entries.csv", "exports/run.sqlite", "entries")
    } <= successful


def test_watcher_cannot_ask_for_values(app: Flask, run: str) -> None:
    assert browser(app, "watch-token").get(f"/api/v1/runs/{run}/file?include_secrets=true").status_code == 403


def test_saving_and_opening_name_the_omitted_secrets(client: Browser, run: str) -> None:
    file = saved(client, run)
    imported = opened(client, file).get_json()
    assert file["omitted_secrets"] == imported["omitted_secrets"] == ["default/login", "default/other"]
    assert re.fullmatch(r"identical, [\d,]+ entries; values are missing for 2 Secrets", imported["sentence"])
    assert with_secrets(client, imported["run"])["omitted_secrets"] == file["omitted_secrets"]


@pytest.mark.slow
def test_file_with_values_opens_with_them(client: Browser, run: str) -> None:
    imported = opened(client, with_secrets(client, run)).get_json()
    assert (imported["recorded"], imported["warnings"]) == (True, [])
    assert has_values(client, imported["run"])


@pytest.mark.parametrize("value", ["not base64!", "abc", 5])
def test_malformed_value_in_a_file_is_rejected(client: Browser, run: str, value: Any) -> None:
    file = saved(client, run)
    file["commands"][0]["secrets"] = {"1": value}
    assert opened(client, file).status_code == 422


@pytest.mark.slow
def test_branches_keep_values(client: Browser, run: str) -> None:
    for source in (run, stored_as_older(client, with_secrets(client, run))):
        head_seq = client.get(f"/api/v1/runs/{source}").get_json()["head_seq"]
        assert has_values(
            client, client.post(f"/api/v1/runs/{source}/branch", json={"at_seq": head_seq}).get_json()["run"]
        )


@pytest.mark.slow
def test_what_if_run_keeps_values(app: Flask, client: Browser, run: str) -> None:
    synod = app.extensions["synod"]
    fan = synod.what_if.begin(run, None, 1, 1_000_000)["futures"]
    eventually(lambda: synod.what_if.report(fan)["state"] == "done", "the what-if run is done")
    assert has_values(client, synod.what_if.open(fan, 0)["run"])


@pytest.mark.slow
def test_side_of_a_comparison_keeps_values(app: Flask, client: Browser, comparison: str) -> None:
    assert has_values(client, app.extensions["synod"].comparisons.open(comparison, 0)["run"])


def test_restart_keeps_the_values_of_the_first_commands(app: Flask, client: Browser) -> None:
    source = ("classroom", scenario_text("classroom"), 1, [{"at_us": 0, "command": SUBMIT}], 1)
    run = app.extensions["synod"].replays.record(*source, Origin("cluster", {"nodes": 1}))["run"]
    assert has_values(client, client.post(f"/api/v1/runs/{run}/afresh").get_json()["run"])


@pytest.mark.slow
def test_database_keeps_values_and_names(app: Flask, client: Browser, run: str, tmp_path: Path) -> None:
    client.put(f"/api/v1/runs/{run}/name", json={"name": "with a login"})
    run_paths, copy = file_of(app.extensions["synod"].runs.database.url), tmp_path / "copy.sqlite"
    saved(client, run)
    with closing(sqlite3.connect(str(run_paths))) as source, closing(sqlite3.connect(copy)) as target:
        source.backup(target)
        target.execute("PRAGMA journal_mode = DELETE")
        target.execute("DELETE FROM run WHERE run != ?", (run,))
        target.commit()
    final = wait_for_import(client, client.post("/api/v1/openings/database", data=copy.read_bytes()))
    assert has_values(client, final["run"])
    assert client.get(f"/api/v1/runs/{final['run']}").get_json()["name"] == "with a login"
