"""REST API for scheduling explanations and placement metrics."""

from __future__ import annotations

from typing import Any

import pytest
from flask.testing import FlaskClient

from app.runs.info import Origin
from app.scenarios import load_scenario
from app.server.common.scenario_text import text_of
from tests.patience import eventually

API = "/api/v1"
SECOND = 1_000_000


def submit(at_us: int, name: str, count: int, cpu_milli: int) -> dict[str, Any]:
    params = {"type": "submit-tasks", "count": count, "name": name, "cpu_milli": cpu_milli, "memory_mib": 256}
    return {"at_us": at_us, "command": {**params, "duration_ms": 600_000}}


@pytest.fixture(scope="module")
def placed(app: Any) -> str:
    """Record a run with six small scheduled pods and one unschedulable pod."""
    synod = app.extensions["synod"]
    text = text_of(load_scenario("datacenter"))
    commands = [submit(3 * SECOND, "small", 6, 1_000), submit(4 * SECOND, "huge", 1, 9_000)]
    with app.app_context():
        meta = synod.replays.record("datacenter", text, 3, commands, 6 * SECOND, Origin("trace", {}))
    eventually(lambda: synod.runs.meta(meta["run"])["rebuilding"] is None, "the run is ready")
    return str(meta["run"])


def test_explains_a_pending_pod(client: FlaskClient, placed: str) -> None:
    explanation = client.get(f"{API}/runs/{placed}/pods/default/huge-0/why").get_json()
    assert (explanation["state"], explanation["node"], explanation["phase"]) == ("pending", "", "Pending")
    assert explanation["message"].startswith("0/6 nodes are available: 6 Insufficient cpu.")
    assert explanation["message"] in explanation["sentence"]
    rows = explanation["attempts"][-1]["rows"]
    assert {row["node"] for row in rows} == {f"c{n}" for n in range(1, 7)}
    assert all(row["refused"] == {"NodeResourcesFit": ["Insufficient cpu"]} for row in rows)
    result = {one["code"]: one for one in explanation["suggestions"]}
    assert list(result) == ["request", "add-node", "grow"]
    assert result["request"]["fields"]["amounts"] == {"cpu": "3"}
    assert result["request"]["sentence"] == "request only 3 cpu"
    assert result["grow"]["sentence"] == "add 6 cpu to c1"


def test_explains_a_bound_pod(client: FlaskClient, placed: str) -> None:
    explanation = client.get(f"{API}/runs/{placed}/pods/default/small-0/why").get_json()
    assert explanation["state"] == "bound"
    assert explanation["suggestions"] == []
    attempt = explanation["attempts"][-1]
    chosen = next(row for row in attempt["rows"] if row["node"] == explanation["node"])
    assert chosen["total"] == max(row["total"] for row in attempt["rows"])
    assert chosen["total"] == sum(weighted for _, _, weighted in chosen["scores"].values())


@pytest.mark.slow
def test_pod_is_404_before_its_creation(client: FlaskClient, placed: str) -> None:
    response = client.get(f"{API}/runs/{placed}/pods/default/huge-0/why?seq=10")
    assert response.status_code == 404
    message = response.get_json()["error"]["sentence"]
    assert message == f'Pod "huge-0" not found in run "datacenter" ({placed}) at entry 10'


def test_placement_metrics(client: FlaskClient, placed: str) -> None:
    result = client.get(f"{API}/runs/{placed}/balance").get_json()
    metrics = result["figures"]
    assert sum(row["pods"] for row in result["nodes"]) == metrics["bound"] == 6
    assert (metrics["tasks_imbalance_milli"], metrics["tasks_jain_milli"]) == (1_000, 1_000)
    assert (metrics["waiting"], metrics["unschedulable"]) == (1, 1)
    assert metrics["fragmentation_cpu_ppm"] == 1_000_000
    first = client.get(f"{API}/runs/{placed}/balance?seq=0").get_json()
    assert (first["seq"], first["nodes"], first["figures"]["tasks_jain_milli"]) == (0, [], -1)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("path", "status", "expected"),
    [
        pytest.param("runs/none/pods/default/p/why", 404, "none", id="no such run"),
        pytest.param("runs/{run}/pods/default/p/why", 404, 'Pod "p" not found', id="no such pod"),
        pytest.param("runs/{run}/pods/nowhere/huge-0/why", 404, "nowhere/huge-0", id="no such namespace"),
        pytest.param("runs/{run}/pods/default/P_/why", 422, "name", id="invalid pod name"),
        pytest.param("runs/{run}/pods/default/huge-0/why?seq=-1", 422, "seq", id="negative seq"),
        pytest.param("runs/{run}/pods/default/huge-0/why?seq=1e3", 422, "seq", id="non-integer seq"),
        pytest.param(
            "runs/{run}/pods/default/huge-0/why?seq=99999999", 404, "99,999,999", id="seq past the end"
        ),
        pytest.param("runs/{run}/pods/default/huge-0/why?when=1", 422, "when", id="an unknown field"),
        pytest.param("runs/{run}/balance?seq=nan", 422, "seq", id="metrics with invalid seq"),
        pytest.param("runs/none/balance", 404, "none", id="metrics of unknown run"),
    ],
)
def test_invalid_request_is_rejected(
    client: FlaskClient, placed: str, path: str, status: int, expected: str
) -> None:
    response = client.get(f"{API}/{path.format(run=placed)}")
    assert response.status_code == status
    assert expected in response.get_json()["error"]["sentence"]
