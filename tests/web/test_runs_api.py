"""REST API for runs, commands and playback. Invalid input returns 4xx with a message and changes nothing."""

from __future__ import annotations

import re
from itertools import pairwise
from typing import Any

import pytest
from flask.testing import FlaskClient
from sqlalchemy import update

from app.history.models import Run
from tests.patience import eventually
from tests.scenarios.kubectl_dump import dump_yaml

KILL = {"type": "kill-node", "node": "s1"}


def command(client: FlaskClient, run: str, id: str, params: Any) -> Any:
    return client.post(f"/api/v1/runs/{run}/commands", json={"id": id, "command": params})


def test_a_run_is_created_and_listed(client: FlaskClient) -> None:
    created = client.post("/api/v1/runs", json={"scenario": "classroom", "seed": 5})
    assert created.status_code == 201
    meta = created.get_json()
    assert (meta["scenario"], meta["seed"], meta["state"], meta["playing"]) == ("classroom", 5, "live", True)
    listed = client.get("/api/v1/runs").get_json()
    assert meta["run"] in [run["run"] for run in listed["runs"]]
    assert listed["default"] in [run["run"] for run in listed["runs"]]
    client.post(f"/api/v1/runs/{meta['run']}/pace", json={"playing": False})


def test_command_is_applied_at_the_current_time(client: FlaskClient, run: str) -> None:
    before = client.get(f"/api/v1/runs/{run}").get_json()
    response = command(client, run, "a", KILL)
    assert response.status_code == 201
    assert response.get_json() == {
        "seq": before["head_seq"] + 1,
        "at_us": before["now_us"],
        "run": run,
        "status": "ok",
        "sentence": f'Applied kill-node in run "classroom" ({run})',
    }


def test_rejected_command_changes_nothing_and_gives_a_reason(client: FlaskClient, run: str) -> None:
    command(client, run, "a", KILL)
    before = client.get(f"/api/v1/runs/{run}").get_json()
    response = command(client, run, "b", KILL)
    assert response.status_code == 409
    rejected = response.get_json()["refused"]
    assert (rejected["code"], rejected["fields"]["node"]) == ("already-down", "s1")
    assert rejected["sentence"] == "s1 is already down"
    assert client.get(f"/api/v1/runs/{run}").get_json()["digest"] == before["digest"]


@pytest.mark.slow
def test_command_batch_is_atomic(client: FlaskClient, run: str) -> None:
    kills = [{"type": "kill-node", "node": node} for node in ("s1", "s2", "s9")]
    rejected = command(client, run, "all", {"type": "together", "commands": kills})
    assert rejected.status_code == 409
    message = rejected.get_json()["refused"]["sentence"]
    assert message.startswith('Node "s9" not found')
    assert message.endswith("(command 3 of 3; none of them was applied)")
    accepted = command(client, run, "two", {"type": "together", "commands": kills[:2]})
    assert accepted.status_code == 201
    assert (
        command(client, run, "two", {"type": "together", "commands": kills[:2]}).get_json()
        == accepted.get_json()
    )
    assert client.post(f"/api/v1/runs/{run}/verify").get_json()["identical"]


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("path", "body", "status", "expected"),
    [
        pytest.param("/runs", {}, 422, "either scenario or scenario_yaml", id="no scenario"),
        pytest.param("/runs", {"scenario": "nope"}, 422, "classroom", id="unknown scenario"),
        pytest.param("/runs", {"scenario": "/etc/passwd"}, 422, "' not found.", id="a path is not read"),
        pytest.param("/runs", {"scenario": "./x.yaml"}, 422, "' not found.", id="nor a YAML path"),
        pytest.param("/runs", {"scenario_yaml": "a: ["}, 422, "line", id="broken YAML"),
        pytest.param("/runs", {"scenario": "classroom", "seed": -1}, 422, "seed", id="negative seed"),
        pytest.param("/runs", {"scenario": "classroom", "sed": 1}, 422, "sed", id="unknown field"),
        pytest.param("/runs", [], 422, "body", id="a list"),
        pytest.param("/runs/zzz/commands", {"id": "x", "command": KILL}, 404, "zzz", id="no such run"),
        pytest.param("/runs/{run}/commands", {"id": "", "command": KILL}, 422, "id", id="empty id"),
        pytest.param("/runs/{run}/commands", {"id": "x" * 65, "command": KILL}, 422, "id", id="long id"),
        pytest.param("/runs/{run}/commands", {"id": "x", "command": {}}, 422, "type", id="no type"),
        pytest.param(
            "/runs/{run}/commands", {"id": "x", "command": {"type": "fly"}}, 422, "fly", id="no such command"
        ),
        pytest.param(
            "/runs/{run}/commands",
            {"id": "x", "command": {"type": "kill-node", "node": 7}},
            422,
            "node",
            id="node 7",
        ),
        pytest.param(
            "/runs/{run}/commands",
            {"id": "x", "command": {"type": "kill-node", "node": "s99"}},
            409,
            "s99",
            id="no such node",
        ),
        pytest.param(
            "/runs/{run}/commands",
            {"id": "x", "command": {"type": "submit-manifest", "manifest": "kind: ["}},
            409,
            "YAML",
            id="broken manifest",
        ),
        pytest.param(
            "/runs/{run}/commands",
            {"id": "a\0b", "command": {"type": "heal-network"}},
            422,
            "id",
            id="NUL in the command's id",
        ),
        pytest.param("/runs/{run}/pace", {"speed": 1000}, 422, "speed", id="too fast"),
        pytest.param("/runs/{run}/pace", {"speed": 0}, 422, "speed", id="speed 0"),
        pytest.param("/runs/{run}/pace", {"step": "giant"}, 422, "step", id="unknown step"),
        pytest.param("/runs/zzz/pace", {"speed": 1}, 404, "zzz", id="pace of unknown run"),
        pytest.param("/runs/zzz/open", {}, 404, "zzz", id="open unknown run"),
        pytest.param("/runs/zzz/verify", {}, 404, "zzz", id="verify unknown run"),
    ],
)
def test_invalid_input_is_4xx_and_changes_nothing(
    client: FlaskClient, run: str, path: str, body: Any, status: int, expected: str
) -> None:
    before = client.get(f"/api/v1/runs/{run}").get_json()["digest"]
    response = client.post("/api/v1" + path.format(run=run), json=body)
    assert response.status_code == status, response.get_json()
    payload = response.get_json()
    message = (payload.get("error") or payload.get("refused"))["sentence"]
    assert expected in message
    assert client.get(f"/api/v1/runs/{run}").get_json()["digest"] == before


@pytest.mark.parametrize(
    ("body", "content_type", "status"),
    [
        pytest.param(b"not json", "application/json", 422, id="not JSON"),
        pytest.param(b'{"scenario": "classroom"}', "text/plain", 422, id="wrong content type"),
        pytest.param(b"\xff\xfe", "application/json", 422, id="not UTF-8"),
        pytest.param(b"[" * 100_000, "application/json", 422, id="nested too deeply"),
        pytest.param(b" " * 3_000_001, "application/json", 413, id="too large"),
    ],
)
def test_malformed_body_is_rejected(client: FlaskClient, body: bytes, content_type: str, status: int) -> None:
    response = client.post("/api/v1/runs", data=body, content_type=content_type)
    assert response.status_code == status
    message = response.get_json()["error"]["sentence"]
    assert message
    assert "None" not in message
    assert "instance of" not in message


def test_branch_continues_from_an_earlier_entry(client: FlaskClient, run: str) -> None:
    """The branch shares the history up to that point and records its origin. The parent is unchanged."""
    command(client, run, "a", KILL)
    at_branch = client.get(f"/api/v1/runs/{run}").get_json()
    client.post(f"/api/v1/runs/{run}/pace", json={"step": "landmark"})
    created = client.post(f"/api/v1/runs/{run}/branch", json={"at_seq": at_branch["head_seq"]})
    assert created.status_code == 201, created.get_json()
    branch = created.get_json()["run"]
    assert branch != run
    assert re.fullmatch(rf"Branched from {run} at \d.*", created.get_json()["origin"])
    assert created.get_json()["parent"] == run

    def is_rebuilt() -> bool:
        return client.get(f"/api/v1/runs/{branch}").get_json()["rebuilding"] is None

    eventually(is_rebuilt, "the branch is rebuilt")
    meta = client.get(f"/api/v1/runs/{branch}").get_json()
    assert (meta["playing"], meta["error"], meta["now_us"]) == (False, "", at_branch["now_us"] + 1)
    entries = [
        client.get(f"/api/v1/runs/{one}/entries?to_seq={at_branch['head_seq']}").get_json()["entries"]
        for one in (run, branch)
    ]
    assert entries[0] == entries[1]
    assert client.get(f"/api/v1/runs/{run}").get_json()["origin"] == ""


@pytest.mark.parametrize(("asked", "reached"), [(-1, 0), (0.5, 0.5), (3, 1)])
def test_branch_starts_at_a_time_between_two_entries(
    client: FlaskClient, run: str, asked: float, reached: float
) -> None:
    """The times are shares of the interval from the entry to the next one."""
    client.post(f"/api/v1/runs/{run}/pace", json={"until": "2s", "speed": 100, "wait": True})
    entries = client.get(f"/api/v1/runs/{run}/entries").get_json()["entries"]
    last, following = max(pairwise(entries), key=lambda pair: pair[1]["at_us"] - pair[0]["at_us"])
    start_us, length_us = last["at_us"], following["at_us"] - last["at_us"]
    body = {"at_seq": last["seq"], "at_us": max(0, start_us + int(asked * length_us))}
    url = f"/api/v1/runs/{client.post(f'/api/v1/runs/{run}/branch', json=body).get_json()['run']}"
    eventually(lambda: client.get(url).get_json()["rebuilding"] is None, "the branch is rebuilt")
    meta = client.get(url).get_json()
    assert meta["head_seq"] == last["seq"]
    assert meta["now_us"] == pytest.approx(start_us + reached * length_us, abs=1)


def test_branch_from_within_a_pause_has_only_the_earlier_commands(client: FlaskClient, run: str) -> None:
    kills = [KILL | {"node": node} for node in ("s1", "s2", "s3")]
    seqs = [command(client, run, kill["node"], kill).get_json()["seq"] for kill in kills]
    for count, seq in enumerate(seqs[1:], 1):
        branch = client.post(f"/api/v1/runs/{run}/branch", json={"at_seq": seq - 1}).get_json()["run"]
        url = f"/api/v1/runs/{branch}"
        eventually(lambda url=url: client.get(url).get_json()["rebuilding"] is None, "the branch is rebuilt")
        accepted = [
            command(client, branch, f"again-{kill['node']}", kill).status_code == 201 for kill in kills
        ]
        assert accepted == [False] * count + [True] * (len(kills) - count)


def test_branch_of_another_simulation_version_is_replayed(client: FlaskClient, run: str) -> None:
    command(client, run, "a", KILL)
    at_branch = client.get(f"/api/v1/runs/{run}").get_json()
    synod = client.application.extensions["synod"]
    synod.runs.flush_run(run)
    with synod.runs.database.durable.begin() as connection:
        connection.execute(update(Run).where(Run.run == run).values(core_version="2"))
    created = client.post(f"/api/v1/runs/{run}/branch", json={"at_seq": at_branch["head_seq"]})
    assert created.status_code == 201, created.get_json()
    branch = synod.runs.archive.get(created.get_json()["run"])
    assert (branch.core_version, branch.parent) == (synod.runs.engine.core_version, None), (
        "it shares no entries"
    )
    assert [one.command for one in synod.runs.archive.commands(branch.run)] == [KILL]


def test_run_can_be_renamed(client: FlaskClient, run: str) -> None:
    named = client.put(f"/api/v1/runs/{run}/name", json={"name": " without the partition "})
    assert (named.status_code, named.get_json()["name"]) == (200, "without the partition")
    listed = client.get("/api/v1/runs").get_json()["runs"]
    assert [one["name"] for one in listed if one["run"] == run] == ["without the partition"]
    assert client.put("/api/v1/runs/nosuchrn/name", json={"name": "a"}).status_code == 404
    assert client.put(f"/api/v1/runs/{run}/name", json={"name": "a\nb"}).status_code == 422


@pytest.mark.slow
def test_restarted_run_keeps_its_initial_commands(client: FlaskClient) -> None:
    created = client.post("/api/v1/clusters", json={"objects": dump_yaml()})
    assert created.status_code == 201, created.get_json()
    repeated = client.post(f"/api/v1/runs/{created.get_json()['run']}/afresh").get_json()
    assert repeated["origin"] == "Imported cluster with 3 nodes"

    def commands(run: str) -> list[dict[str, Any]]:
        result = client.get(f"/api/v1/runs/{run}/entries?type=command-taken").get_json()["entries"]
        return list(result)

    eventually(lambda: commands(repeated["run"]), "the new run has its first commands")
    assert commands(repeated["run"]) == commands(created.get_json()["run"])
    assert [one["command"]["type"] for one in commands(repeated["run"])] == ["restore-objects"]


def test_run_list_rejects_unknown_parameters(client: FlaskClient) -> None:
    assert client.get("/api/v1/runs?cache=1").status_code == 422


@pytest.mark.parametrize("path", ["", "/{run}/entries"])
def test_access_token_is_not_an_unknown_parameter(client: FlaskClient, run: str, path: str) -> None:
    assert client.get(f"/api/v1/runs{path.format(run=run)}?token=any").status_code == 200


@pytest.mark.slow
def test_verify_reports_identical(client: FlaskClient, run: str) -> None:
    command(client, run, "v", KILL)
    result = client.post(f"/api/v1/runs/{run}/verify").get_json()
    head = client.get(f"/api/v1/runs/{run}").get_json()["head_seq"]
    assert result == {
        "identical": True,
        "entries": head + 1,
        "first_difference": None,
        "sentence": f"identical, {head + 1:,} entries",
    }
