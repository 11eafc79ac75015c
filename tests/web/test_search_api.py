"""REST API for planted bugs, searches, findings, traces and what-if runs."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import msgspec
import pytest
from flask.testing import FlaskClient

from app.scenarios import load_scenario, to_plain
from tests.support.polling import until
from tests.web.conftest import browser, running

API = "/api/v1"


def test_planted_bugs_are_listed_with_their_sources(client: FlaskClient) -> None:
    switches = client.get(f"{API}/switches").get_json()["switches"]
    assert len(switches) >= 25
    assert all(one["id"] and one["sentence"] and one["source"] for one in switches)


@pytest.mark.parametrize(
    ("params", "expected"),
    [
        pytest.param({"switch": "nonsense"}, "nonsense", id="unknown planted bug"),
        pytest.param(
            {"scenario": "../classroom.yaml"}, "Scenario '../classroom.yaml' not found.", id="a path"
        ),
        pytest.param({"seeds": 0}, "Invalid seeds: it must be at least 1 (got 0).", id="no seeds"),
        pytest.param(
            {"seeds": 10**9},
            "Invalid seeds: it must be at most 1000000 (got 1000000000).",
            id="too many seeds",
        ),
        pytest.param({"seeds": "many"}, "seeds", id="seeds as text"),
        pytest.param({"switch": "../etc"}, "switch", id="a path for a planted bug"),
        pytest.param({"speed": 1}, "speed", id="an unknown field"),
        pytest.param({"workers": 0}, "Invalid workers: it must be at least 1 (got 0).", id="no workers"),
        pytest.param(
            {"workers": 65},
            "Invalid workers: it must be at most 64 (got 65).",
            id="more workers than any server has",
        ),
        pytest.param(
            {"workers": "2"}, "Invalid workers: expected an integer (got '2').", id="workers as text"
        ),
        pytest.param(
            {"workers": True}, "Invalid workers: expected an integer (got True).", id="workers as a boolean"
        ),
    ],
)
def test_invalid_search_is_rejected(client: FlaskClient, params: dict[str, Any], expected: str) -> None:
    response = client.post(f"{API}/searches", json=params)
    assert response.status_code == 422
    assert expected in response.get_json()["error"]["sentence"]


@pytest.mark.parametrize(
    ("method", "path"),
    [
        ("get", "searches/none"),
        ("delete", "searches/none"),
        ("get", "findings/none"),
        ("post", "findings/none/open"),
        ("post", "traces/none/open"),
        ("get", "futures/none"),
    ],
)
def test_unknown_id_is_404(client: FlaskClient, method: str, path: str) -> None:
    response = getattr(client, method)(f"{API}/{path}")
    assert response.status_code == 404
    assert "none" in response.get_json()["error"]["sentence"]


@pytest.mark.slow
def test_finding_opens_at_the_violation(client: FlaskClient) -> None:
    params = {"switch": "prepare-quorum-too-small", "seeds": 200, "until_found": True}
    started = client.post(f"{API}/searches", json=params)
    assert started.status_code == 202
    search = started.get_json()["search"]

    def fetch() -> Any:
        return client.get(f"{API}/searches/{search}").get_json()

    def result(report: Any) -> bool:
        return report["state"] == "done" and report["findings"][0]["shrunk"] is not None

    report = until(fetch, result)
    assert report["violations"] >= 1
    assert report in client.get(f"{API}/searches").get_json()["searches"]
    row = report["findings"][0]
    finding = client.get(f"{API}/findings/{row['finding']}").get_json()
    assert len(finding["steps"]) == len(finding["commands"]) == row["shrunk"] <= row["steps"]
    # The list describes the shrunk run, which is the one that opens.
    assert finding["sentence"] == row["story"]
    assert finding["command_line"].endswith(f"--bug prepare-quorum-too-small --seed {row['seed']}")
    opened = client.post(f"{API}/findings/{row['finding']}/open")
    assert opened.status_code == 201
    assert opened.get_json()["origin"] == f"Counterexample: {row['story']}"
    run = opened.get_json()["run"]
    meta = until(lambda: client.get(f"{API}/runs/{run}").get_json(), lambda one: one["rebuilding"] is None)
    assert (meta["playing"], meta["error"], meta["now_us"]) == (False, "", finding["until_us"])
    assert meta["violations"] >= 1
    assert client.post(f"{API}/runs/{run}/verify").get_json()["identical"] is True


@pytest.mark.slow
def test_search_worker_count_is_limited(client: FlaskClient) -> None:
    processes = client.application.extensions["synod"].processes
    listed = client.get(f"{API}/searches").get_json()
    assert (listed["workers"], listed["workers_max"]) == (processes.workers, processes.workers_max)
    maximum = listed["workers_max"]
    started = client.post(f"{API}/searches", json={"seeds": 2, "until_found": False, "workers": maximum})
    assert started.status_code == 202
    search = started.get_json()["search"]
    until(lambda: client.get(f"{API}/searches/{search}").get_json(), lambda one: one.get("seeds_done") == 2)
    if maximum < 64:
        rejected = client.post(f"{API}/searches", json={"workers": maximum + 1})
        message = rejected.get_json()["error"]["sentence"]
        assert (rejected.status_code, message) == (
            422,
            f"workers must be between 1 and {maximum} (got {maximum + 1})",
        )


def test_builtin_trace_opens_at_its_violation(client: FlaskClient) -> None:
    trace = client.get(f"{API}/traces").get_json()["traces"][0]
    run = client.post(f"{API}/traces/{trace['switch']}/open").get_json()["run"]
    meta = until(lambda: client.get(f"{API}/runs/{run}").get_json(), lambda one: one["rebuilding"] is None)
    assert (meta["playing"], meta["error"], meta["now_us"]) == (False, "", trace["until_us"])
    assert meta["violations"] >= 1


@pytest.mark.slow
def test_trace_opens_while_all_workers_are_busy(tmp_path: Path) -> None:
    """It has its own server, whose end stops the jobs."""
    with running(tmp_path) as app:
        synod, client = app.extensions["synod"], browser(app)
        pool = synod.processes.share(synod.processes.workers_max)
        text = msgspec.json.encode(to_plain(load_scenario("search"))).decode()
        job = {"scenario": text, "name": "search", "switch": "", "until_found": False, "keep": 0}
        busy = [pool.submit("trials", **job, first=0, count=10_000) for _ in range(pool.size)]
        trace = client.get(f"{API}/traces").get_json()["traces"][0]
        assert client.post(f"{API}/traces/{trace['switch']}/open").status_code == 201
        assert not any(one.done() for one in busy), "it waited for a search"


@pytest.mark.slow
@pytest.mark.parametrize("recorded", [False, True], ids=["from now", "from a recorded entry"])
def test_what_if_runs(client: FlaskClient, run: str, recorded: bool) -> None:
    at_seq = client.get(f"{API}/runs/{run}").get_json()["head_seq"] // 2 if recorded else None
    params = {"at_seq": at_seq, "count": 6, "horizon_s": 8}
    started = client.post(f"{API}/runs/{run}/futures", json=params)
    assert started.status_code == 202, started.get_json()
    assert started.get_json()["sentence"] == "0 of 6 trials finished"
    name = started.get_json()["futures"]
    result = until(
        lambda: client.get(f"{API}/futures/{name}").get_json(), lambda one: one["state"] != "running"
    )
    assert (result["state"], result["of"], result["done"], result["unsafe"]) == ("done", 6, 6, 0)
    assert result["sentence"].startswith("6 runs: 0 unsafe, ")
    assert f"worst is trial {result['worst_seed']}" in result["sentence"]
    opened = client.post(f"{API}/futures/{name}/open", json={"seed": result["worst_seed"]}).get_json()
    assert opened["origin"].startswith(f"Trial {result['worst_seed']} of 6, from ")
    opened = opened["run"]
    meta = until(lambda: client.get(f"{API}/runs/{opened}").get_json(), lambda one: one["rebuilding"] is None)
    assert (meta["playing"], meta["error"], meta["now_us"]) == (False, "", result["at_us"] + 8_000_000)
    assert client.post(f"{API}/futures/{name}/open", json={"seed": 6}).status_code == 404


@pytest.mark.sweep
@pytest.mark.parametrize(
    "params",
    [
        pytest.param({"count": 0}, id="none"),
        pytest.param({"count": 10_000}, id="too many"),
        pytest.param({"horizon_s": 0}, id="zero horizon"),
        pytest.param({"horizon_s": "long"}, id="horizon as text"),
        pytest.param({"at_seq": -1}, id="negative seq"),
    ],
)
def test_invalid_what_if_request_is_rejected(client: FlaskClient, run: str, params: dict[str, Any]) -> None:
    assert client.post(f"{API}/runs/{run}/futures", json=params).status_code == 422


@pytest.mark.slow
def test_what_if_faults_are_described_in_the_language_of_the_request(client: FlaskClient, run: str) -> None:
    params, headers = {"count": 2, "horizon_s": 4}, {"Accept-Language": "zh"}
    name = client.post(f"{API}/runs/{run}/futures", json=params, headers=headers).get_json()["futures"]
    result = until(lambda: client.get(f"{API}/futures/{name}").get_json(), lambda one: one["done"] == 2)
    assert [outcome["mishap"].isascii() for outcome in result["outcomes"]] == [False, False]


def test_what_if_from_a_missing_entry_is_404(client: FlaskClient, run: str) -> None:
    response = client.post(f"{API}/runs/{run}/futures", json={"at_seq": 10**9})
    assert response.status_code == 404
    assert "its stored entries are 0 to" in response.get_json()["error"]["sentence"]
