"""REST API for checks, verdicts and client operations with their linearization order."""

from __future__ import annotations

import pytest
from flask.testing import FlaskClient

from app.checking.invariants import CHECKS
from app.checking.table import TABLE
from tests.patience import eventually


def busy_run(client: FlaskClient) -> str:
    """Create a paused run with completed client operations."""
    run = str(client.post("/api/v1/runs", json={"scenario": "classroom", "seed": 3}).get_json()["run"])
    client.post(f"/api/v1/runs/{run}/pace", json={"playing": True, "speed": 100})
    ended = f"/api/v1/runs/{run}/entries?type=operation-ended&limit=20"
    eventually(lambda: len(client.get(ended).get_json()["entries"]) == 20, "client operations complete")
    client.post(f"/api/v1/runs/{run}/pace", json={"playing": False})
    return run


def test_checks_and_invariants_are_listed(client: FlaskClient) -> None:
    response = client.get("/api/v1/checks").get_json()
    assert [check["check"] for check in response["checks"]] == list(CHECKS)
    assert all(check["sentence"] and check["source"] for check in response["checks"])
    assert [(row["name"], row["state"]) for row in response["invariants"]] == [
        (row.name, row.state) for row in TABLE
    ]


@pytest.mark.slow
def test_operations_are_listed_with_a_linearization(client: FlaskClient) -> None:
    run = busy_run(client)
    response = client.get(f"/api/v1/runs/{run}/operations?from_seq=0").get_json()
    assert (response["verdict"], response["consistency"]) == ("valid", "linearizable")
    operations = {operation["index"]: operation for operation in response["operations"]}
    done = {index for index, operation in operations.items() if operation["outcome"] == "ok"}
    assert len(done) >= 10
    assert done <= set(response["order"])
    assert all(operations[index]["invoked_us"] <= operations[index]["returned_us"] for index in done)
    key = operations[min(done)]["key"]
    filtered = client.get(f"/api/v1/runs/{run}/operations?key={key}&from_seq=0").get_json()
    assert {operation["key"] for operation in filtered["operations"]} == {key}
    middle = sorted(done)[len(done) // 2]
    later = client.get(f"/api/v1/runs/{run}/operations?from_seq={middle}").get_json()
    assert (later["verdict"], later["from_seq"]) == ("valid", middle)
    pending = client.get(f"/api/v1/runs/{run}/operations?from_seq=0&to_seq={min(operations)}").get_json()
    assert (pending["verdict"], len(pending["operations"])) == ("unknown", 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "status"),
    [
        pytest.param("/api/v1/runs/nowhere/operations", 404, id="no such run"),
        pytest.param("/api/v1/runs/x/operations?from_seq=-1", 422, id="a negative seq"),
    ],
)
def test_invalid_query_is_rejected(client: FlaskClient, path: str, status: int) -> None:
    assert client.get(path).status_code == status
