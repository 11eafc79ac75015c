"""REST: which runs are attempts at a challenge."""

from __future__ import annotations

import json
from typing import Any

from flask.testing import FlaskClient

from app.challenges.challenge import shipped_challenges
from tests.challenges.test_attempts import released
from tests.patience import eventually


def attempted(client: FlaskClient, made: Any) -> str | None:
    assert made.status_code == 201, made.text
    answer = client.get(f"/api/v1/runs/{made.get_json()['run']}/challenge").get_json()
    return None if answer["challenge"] is None else str(answer["challenge"]["id"])


def test_an_attempt_is_one_wherever_it_is_opened(client: FlaskClient) -> None:
    made = client.post("/api/v1/challenges/make-room/open", json={})
    assert attempted(client, made) == "make-room"
    file = client.get(f"/api/v1/runs/{made.get_json()['run']}/file").text
    assert attempted(client, client.post("/api/v1/files", json={"file": file})) == "make-room"


def test_a_run_that_has_the_seed_of_a_challenge_by_chance_is_none(client: FlaskClient) -> None:
    for seed in sorted({challenge.seed for challenge in shipped_challenges().values()}):
        made = client.post("/api/v1/runs", json={"scenario": "classroom", "seed": seed})
        assert attempted(client, made) is None
        assert attempted(client, branch(client, made)) is None


def branch(client: FlaskClient, made: Any) -> Any:
    path = f"/api/v1/runs/{made.get_json()['run']}"
    eventually(lambda: client.get(path).get_json()["rebuilding"] is None, "the run is ready")
    return client.post(f"{path}/branch", json={"at_seq": client.get(path).get_json()["head_seq"]})


def test_saved_branch_records_its_challenge(client: FlaskClient) -> None:
    made = branch(client, client.post("/api/v1/challenges/make-room/open"))
    assert attempted(client, made) == "make-room"
    path = f"/api/v1/runs/{made.get_json()['run']}"
    score = client.get(f"{path}/challenge").get_json()["score"]
    assert score["recorded_version"] == score["scored_version"]
    assert (score["state"], "version" in score["sentence"]) == ("playing", False)
    file = json.loads(client.get(f"{path}/file").text)
    file["scenario"]["disk"]["write_us"] += 1
    edited = client.post("/api/v1/files", json={"file": json.dumps(file)})
    assert attempted(client, edited) == "make-room"
    assert (
        client.get(f"/api/v1/runs/{edited.get_json()['run']}/challenge").get_json()["score"]["state"]
        == "void"
    )


def test_score_names_the_version_of_an_older_attempt(client: FlaskClient) -> None:
    file = {**released(), "behaviour": "b4"}
    file["scenario"]["about"] = "Other words."
    made = branch(client, client.post("/api/v1/files", json={"file": json.dumps(file)}))
    path = f"/api/v1/runs/{made.get_json()['run']}"
    eventually(lambda: client.get(path).get_json()["rebuilding"] is None, "the branch is ready")
    score = client.get(f"{path}/challenge").get_json()["score"]
    assert (score["state"], score["recorded_version"]) == ("won", "b4")
    assert "recorded with simulation version b4" in score["sentence"]
