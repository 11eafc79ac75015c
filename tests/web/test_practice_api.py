"""Practice questions over REST."""

import json

import pytest

from app.teaching.practice import KINDS


@pytest.mark.parametrize("kind", KINDS)
def test_question_can_be_played(client, kind):
    question = client.get(f"/api/v1/practice/{kind}/7").json
    assert any(choice["correct"] for choice in question["choices"])
    scenario = json.dumps(question["situation"] | {"question": question["text"]})
    run = client.post("/api/v1/runs", json={"scenario_yaml": scenario}).json["run"]
    entered = client.get(f"/api/v1/runs/{run}/practice").json
    assert (entered["questions"][0]["choices"] == question["choices"]) == (kind == "election")
    assert client.post("/api/v1/runs", json={"scenario_yaml": entered["scenario_yaml"]}).status_code < 300
    assert len(question["opening"]) == kind.startswith("propos")
    for command in question["opening"]:
        assert f"{command['round']}.p1" in question["text"]
        body = {"id": "opening", "command": command}
        assert client.post(f"/api/v1/runs/{run}/commands", json=body).status_code < 300


@pytest.mark.parametrize("path", ["riddle/7", "election/-1", "election/seven", "election/1000000000"])
def test_unknown_question_is_rejected(client, path):
    assert client.get(f"/api/v1/practice/{path}").status_code in (400, 422)
