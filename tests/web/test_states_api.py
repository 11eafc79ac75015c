"""Checking an initial state over HTTP."""

from __future__ import annotations

from flask.testing import FlaskClient

STATES = "/api/v1/states"


def test_report_has_the_broken_rule_its_cells_and_the_completed_state(client: FlaskClient) -> None:
    body = {"scenario": "textbook-raft", "replicas": 6, "initial": {"s6": {"log": [2, 1]}}}
    report = client.post(STATES, json=body, headers={"Accept-Language": "zh"}).get_json()
    [problem] = report["problems"]
    assert (problem["rule"], problem["cells"]) == ("raft-terms-decrease", [["s6", 1], ["s6", 2]])
    assert "任期不会递减" in problem["sentence"]
    assert report["replicas"]["s6"]["log"]["1"]["value"] == "b1"


def test_malformed_state_is_an_error(client: FlaskClient) -> None:
    for replica in ({"log": [1] * 31}, {"term": -1}, {"terms": 1}, "one two"):
        assert client.post(STATES, json={"scenario": "raft", "initial": {"s1": replica}}).status_code == 422


def test_text_is_read_into_a_state_that_gets_a_history(client: FlaskClient) -> None:
    reading = client.post(f"{STATES}/text", json={"protocol": "raft", "text": "1 2\n\n[1]"}).get_json()
    body = {"scenario": "textbook-raft", "replicas": 2, "initial": reading["initial"]}
    found = client.post(STATES, json=body).get_json()["reachability"]
    assert found["verdict"] == "possible"
    assert found["history"][-1].startswith("Term 2: s1 is elected by s1")
