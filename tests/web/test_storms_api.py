"""REST API for running the same random fault schedule on every protocol."""

from __future__ import annotations

import pytest
from flask.testing import FlaskClient

from tests.patience import eventually


@pytest.mark.slow
def test_runs_differ_only_in_protocol(client: FlaskClient) -> None:
    created = client.post("/api/v1/storms", json={"scenario": "search", "seed": 7, "seconds": 2})
    assert created.status_code == 201, created.get_json()
    one, other = created.get_json()["runs"]
    metas = [client.get(f"/api/v1/runs/{run}").get_json() for run in (one, other)]
    assert [meta["origin"] for meta in metas] == [
        "Random faults with seed 7 on Multi-Paxos", "Random faults with seed 7 on Raft",
    ]  # fmt: skip

    def both_finished() -> bool:
        return all(
            client.get(f"/api/v1/runs/{run}").get_json()["now_us"] >= 2_000_000 for run in (one, other)
        )

    eventually(both_finished, "both runs finish")
    difference = client.get(f"/api/v1/runs/{one}/difference/{other}").get_json()
    assert difference["at_us"] == 0
    assert f"{one} uses Multi-Paxos and {other} uses Raft" in difference["sentence"]
    assert all(side["messages"] > 100 for side in difference["sides"])


@pytest.mark.parametrize(
    ("params", "expected"),
    [
        ({"scenario": "/etc/hosts.yaml"}, "Scenario '/etc/hosts.yaml' not found."),
        ({"scenario": "single-decree"}, "cannot replace singledecree"),
        ({"seconds": 0}, "seconds"),
    ],
)
def test_invalid_request_is_rejected(client: FlaskClient, params: dict[str, object], expected: str) -> None:
    response = client.post("/api/v1/storms", json=params)
    assert response.status_code in (400, 422)
    assert expected in response.get_json()["error"]["sentence"]
