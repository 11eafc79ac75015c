"""Recognising attempts at challenges over REST."""

from __future__ import annotations

import json
from typing import Any

import pytest
from flask.testing import FlaskClient

from app.teaching.challenges.challenge import builtin_challenges
from tests.patience import eventually
from tests.support.released_attempts import released


def challenge_id(client: FlaskClient, created: Any) -> str | None:
    assert created.status_code == 201, created.text
    response = client.get(f"/api/v1/runs/{created.get_json()['run']}/challenge").get_json()
    return None if response["challenge"] is None else str(response["challenge"]["id"])


@pytest.mark.slow
def test_imported_attempt_is_recognised(client: FlaskClient) -> None:
    created = client.post("/api/v1/challenges/make-room/open", json={})
    assert challenge_id(client, created) == "make-room"
    file = client.get(f"/api/v1/runs/{created.get_json()['run']}/file").text
    assert challenge_id(client, client.post("/api/v1/files", json={"file": file})) == "make-room"


def test_ordinary_run_with_a_challenge_seed_is_not_an_attempt(client: FlaskClient) -> None:
    for seed in sorted({challenge.seed for challenge in builtin_challenges().values()}):
        created = client.post("/api/v1/runs", json={"scenario": "classroom", "seed": seed})
        assert challenge_id(client, created) is None
        assert challenge_id(client, branch(client, created)) is None


def branch(client: FlaskClient, created: Any) -> Any:
    path = f"/api/v1/runs/{created.get_json()['run']}"
    eventually(lambda: client.get(path).get_json()["rebuilding"] is None, "the run is ready")
    return client.post(f"{path}/branch", json={"at_seq": client.get(path).get_json()["head_seq"]})


@pytest.mark.slow
def test_saved_branch_records_its_challenge(client: FlaskClient) -> None:
    created = branch(client, client.post("/api/v1/challenges/make-room/open"))
    assert challenge_id(client, created) == "make-room"
    path = f"/api/v1/runs/{created.get_json()['run']}"
    score = client.get(f"{path}/challenge").get_json()["score"]
    assert score["recorded_version"] == score["scored_version"]
    assert (score["state"], "version" in score["sentence"]) == ("playing", False)
    file = json.loads(client.get(f"{path}/file").text)
    file["scenario"]["disk"]["write_us"] += 1
    edited = client.post("/api/v1/files", json={"file": json.dumps(file)})
    assert challenge_id(client, edited) == "make-room"
    assert (
        client.get(f"/api/v1/runs/{edited.get_json()['run']}/challenge").get_json()["score"]["state"]
        == "void"
    )


@pytest.mark.slow
def test_score_names_the_version_of_an_older_attempt(client: FlaskClient) -> None:
    file = {**released(), "behaviour": "b4"}
    file["scenario"]["about"] = "Other words."
    created = branch(client, client.post("/api/v1/files", json={"file": json.dumps(file)}))
    path = f"/api/v1/runs/{created.get_json()['run']}"
    eventually(lambda: client.get(path).get_json()["rebuilding"] is None, "the branch is ready")
    score = client.get(f"{path}/challenge").get_json()["score"]
    assert (score["state"], score["recorded_version"]) == ("won", "b4")
    assert "recorded with simulation version b4" in score["sentence"]
