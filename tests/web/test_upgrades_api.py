"""Continuing a run that another simulation version recorded, through REST."""

from __future__ import annotations

import json
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from tests.patience import eventually
from tests.support.older_runs import new_run, pause, play, stored_as_older
from tests.support.run_files import opened, saved
from tests.web.conftest import browser

MAPS = "api/v1/namespaces/default/configmaps"


@pytest.fixture(scope="module")
def original(app: Flask) -> str:
    """A run whose ConfigMap was updated twice, after which a stale update failed."""
    client = browser(app)
    run = new_run(client)
    path = f"/k8s/{run}/{MAPS}"
    stale = current = client.post(
        path, json={"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}}
    ).get_json()
    for value in ("one", "two"):
        current = client.put(f"{path}/c", json=current | {"data": {"v": value}}).get_json()
    assert client.put(f"{path}/c", json=stale | {"data": {"v": "stale"}}).status_code == 409
    answered_us = client.get(f"/api/v1/runs/{run}").get_json()["now_us"]
    eventually(
        lambda: client.get(f"/api/v1/runs/{run}").get_json()["now_us"] > answered_us + 5_000_000,
        "time passes",
    )
    pause(client, run)
    return run


def shifted(file: dict[str, Any]) -> dict[str, Any]:
    """Make a file look like one of another version, in which an extra write shifts all resource versions and UIDs."""
    extra = {"at_us": 10_000_000, "command": {"type": "submit-tasks", "count": 1, "name": "extra"}}
    return file | {"behaviour": "b0", "commands": [extra, *file["commands"]]}


def value_in(client: FlaskClient, run: str) -> str:
    fetched = client.get(f"{play(client, run)}/{MAPS}/c").get_json()
    pause(client, run)
    return str(fetched["data"]["v"])


@pytest.mark.slow
@pytest.mark.parametrize("with_outcomes", [True, False])
def test_file_keeps_successful_writes_and_failed_ones_stay_failed(
    client: FlaskClient, original: str, with_outcomes: bool
) -> None:
    file = saved(client, original)
    assert [one["outcome"] for one in file["commands"] if "outcome" in one] == ["ok", "ok", "ok", "failed"]
    if not with_outcomes:
        file["commands"] = [{"at_us": one["at_us"], "command": one["command"]} for one in file["commands"]]
    replayed = opened(client, shifted(file)).get_json()
    assert (replayed["identical"], replayed["not_reapplied"]) == (False, [])
    assert len(saved(client, replayed["run"])["commands"]) == len(file["commands"]) + 1
    assert value_in(client, replayed["run"]) == "two"


def test_commands_that_cannot_be_reapplied_are_listed_with_the_run(
    client: FlaskClient, original: str
) -> None:
    file = shifted(saved(client, original))
    commands = [one for one in file["commands"] if one["command"].get("verb") not in ("create", "read")]
    commands[:0] = [
        {"at_us": 0, "command": {"type": "removed"}},
        {"at_us": 0, "command": {"type": "kill-node", "node": "x9"}},
    ]
    replayed = opened(client, file | {"commands": commands}).get_json()
    assert [(one["number"], one["command"], one["code"]) for one in replayed["not_reapplied"]] == [
        (1, "removed", "rejected"),
        (2, "kill-node x9", "rejected"),
        (4, "update ConfigMap default/c", "failed"),
        (5, "update ConfigMap default/c", "failed"),
    ]
    assert replayed["sentence"].endswith("; 4 commands could not be reapplied")
    assert client.get(f"/api/v1/runs/{replayed['run']}").get_json()["replay_warnings"] == 4
    report = client.get(f"/api/v1/runs/{replayed['run']}/replay").get_json()
    assert report == {name: replayed[name] for name in report}
    chinese = client.get(
        f"/api/v1/runs/{replayed['run']}/replay", headers={"Accept-Language": "zh"}
    ).get_json()
    assert chinese["sentence"].endswith("；4 条命令未能重新应用")


@pytest.mark.slow
def test_identical_stored_run_resumes_with_its_commands_unchanged(client: FlaskClient, original: str) -> None:
    file = saved(client, original)
    run = stored_as_older(client, file)
    meta = client.post(f"/api/v1/runs/{run}/open").get_json()
    assert (meta["run"], meta["state"], meta["current_version"]) == (run, "live", file["behaviour"])
    assert saved(client, run)["commands"] == file["commands"]


@pytest.mark.slow
def test_diverging_stored_run_continues_in_a_branch(client: FlaskClient, original: str) -> None:
    run = stored_as_older(client, saved(client, original), seed=8)
    before = client.get(f"/api/v1/runs/{run}").get_json()
    assert client.post(f"/api/v1/runs/{run}/open").get_json()["error"]["code"] == "run-read-only"
    replayed = client.post(f"/api/v1/runs/{run}/branch", json={"at_seq": before["head_seq"]}).get_json()
    assert (replayed["not_reapplied"], value_in(client, replayed["run"])) == ([], "two")
    assert not before["outdated"], "until it has been replayed, it may be identical"
    assert client.get(f"/api/v1/runs/{run}").get_json() == before | {"outdated": True}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "before_end", "identical"),
    [
        ({}, 0, True),
        ({}, 3, True),
        ({"seed": 8}, 0, False),
        ({"seed": 8}, 3, False),
        ({"first_seq": 1}, 3, None),
    ],
)
def test_branch_says_whether_its_past_differs(
    client: FlaskClient, original: str, changes: dict[str, int], before_end: int, identical: bool | None
) -> None:
    path = f"/api/v1/runs/{stored_as_older(client, saved(client, original), **changes)}"
    body = {"at_seq": client.get(path).get_json()["head_seq"] - before_end, "detour": bool(before_end)}
    branch = client.post(f"{path}/branch", json=body).get_json()
    assert branch["identical"] is identical
    assert branch["sentence"].startswith("different") == (identical is False)
    assert branch["replay_warnings"] == len(branch["warnings"]) == (identical is False)


@pytest.mark.slow
def test_old_file_reports_empty_secrets_and_truncated_objects(client: FlaskClient, run: str) -> None:
    documents = [
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "data": {"word": ""}},
        {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {"name": "c", "annotations": {"sim/whole": "1"}},
        },
    ]
    command = {"at_us": 0, "command": {"type": "submit-manifest", "manifest": json.dumps(documents)}}
    replayed = opened(client, saved(client, run) | {"behaviour": "b0", "commands": [command]}).get_json()
    assert (replayed["omitted_secrets"], replayed["truncated_objects"]) == (["default/s"], ["ConfigMap c"])


@pytest.mark.slow
def test_conditional_patches_and_deletions_keep_their_outcome(client: FlaskClient) -> None:
    run = new_run(client)
    path = f"/k8s/{run}/{MAPS}"
    created = client.post(path, json={"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}})
    seen = {name: created.get_json()["metadata"][name] for name in ("resourceVersion", "uid")}
    for value, status in (("patched", 200), ("stale", 409)):
        body = json.dumps({"metadata": seen, "data": {"v": value}})
        assert (
            client.patch(f"{path}/c", data=body, content_type="application/merge-patch+json").status_code
            == status
        )
    assert client.delete(f"{path}/c", json={"preconditions": seen}).status_code == 409
    pause(client, run)
    replayed = opened(client, shifted(saved(client, run))).get_json()
    assert (replayed["not_reapplied"], value_in(client, replayed["run"])) == ([], "patched")
