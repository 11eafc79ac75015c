"""REST API for comparing two runs."""

from __future__ import annotations

from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from app.world.registry import decode_command
from app.world.services.protocol import SetRequests
from tests.history.conftest import Recording
from tests.support.web_service import deployment, manifest, service


def difference(client: FlaskClient, one: str, other: str) -> Any:
    return client.get(f"/api/v1/runs/{one}/difference/{other}").get_json()


@pytest.mark.slow
def test_two_runs_are_compared(client: FlaskClient, app: Flask) -> None:
    leader = ""
    for name in ("calm", "same", "killed"):
        recording = Recording(app.extensions["synod"].runs.archive, name)
        recording.advance(8_000_000)
        if name == "killed":
            memory = recording.world.view()["memory"]
            leader = next(name for name, node_memory in memory.items() if node_memory.get("leading"))
            recording.kill(leader)
        recording.advance(16_000_000)

    equal = difference(client, "calm", "same")
    assert (equal["same"], equal["digest"], equal["sides"]) == (True, recording_digest(client, "calm"), [])
    assert equal["sentence"].startswith("The runs are identical")

    result = difference(client, "calm", "killed")
    calm, killed = result["sides"]
    assert (result["same"], result["at_us"]) == (False, 8_000_000)
    assert killed["first"] == f"command: kill {leader}"
    assert calm["leaderless_us"] == 0 < killed["leaderless_us"] < 8_000_000
    assert killed["answered"] < calm["answered"]
    # The message describes a consequence, not the command's direct effect, and does not depend on argument order.
    cause = f"This does not happen in calm, because only killed received the command to kill {leader}, at 8.000 s."
    assert result["sentence"].endswith(cause)
    assert "was killed" not in result["sentence"]
    assert difference(client, "killed", "calm")["sentence"] == result["sentence"]

    client.put("/api/v1/runs/killed/name", json={"name": "Without a leader"})
    assert (
        f"only Without a leader received the command to kill {leader}"
        in difference(client, "calm", "killed")["sentence"]
    )


def recording_digest(client: FlaskClient, run: str) -> str:
    return str(client.get(f"/api/v1/runs/{run}").get_json()["digest"])


@pytest.mark.slow
def test_unknown_run_is_404(client: FlaskClient, run: str) -> None:
    response = client.get(f"/api/v1/runs/{run}/difference/none")
    assert (response.status_code, response.get_json()["error"]["code"]) == (404, "run-unknown")


def test_new_branch_is_identical_to_its_parent(client: FlaskClient, run: str) -> None:
    branch = client.post(f"/api/v1/runs/{run}/branch", json={"at_seq": 3}).get_json()
    assert difference(client, run, branch["run"])["same"]


@pytest.mark.slow
def test_failed_requests_are_a_difference(app: Flask, client: FlaskClient) -> None:
    for name, rate in (("light", 10), ("busy", 100)):
        recording = Recording(app.extensions["synod"].runs.archive, name)
        text = manifest(service(), deployment(resources={"limits": {"cpu": "1"}}))
        submit = decode_command({"type": "submit-manifest", "manifest": text})
        recording.add(recording.world.take(submit))
        recording.advance(20_000_000)
        recording.add(recording.world.take(SetRequests("web", rate)))
        recording.advance(30_000_000)
    result = difference(client, "light", "busy")
    first = result["changed"][0]
    assert (first["name"], first["values"][0]) == ("failed_requests", 0)
    assert first["values"][1] > 400
    assert (
        f"different commands at 20.000 s. In light and busy: failed requests 0 and {first['values'][1]};"
        in result["sentence"]
    )
