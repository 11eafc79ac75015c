"""REST API for scheduler profile comparisons: starting, polling and opening them."""

from __future__ import annotations

from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from tests.support.polling import until

API = "/api/v1"


def submit(count: int, cpu_milli: int) -> dict[str, Any]:
    params = {
        "type": "submit-tasks",
        "count": count,
        "name": "own",
        "cpu_milli": cpu_milli,
        "memory_mib": 256,
    }
    return {"at_us": 3_000_000, "command": {**params, "duration_ms": 60_000}}


def run_comparison(client: FlaskClient, **params: Any) -> Any:
    started = client.post(f"{API}/comparisons", json=params)
    assert started.status_code == 202, started.get_json()
    comparison = started.get_json()["comparison"]
    return until(
        lambda: client.get(f"{API}/comparisons/{comparison}").get_json(),
        lambda one: one["state"] != "running",
    )


@pytest.mark.slow
def test_two_profiles_on_the_same_tasks(client: FlaskClient) -> None:
    result = run_comparison(client, profiles=["default", "binpack"], commands=[submit(6, 1_000)], until_s=6)
    assert (result["state"], result["error"], result["progress_ppm"]) == ("done", "", 1_000_000)
    even, packed = result["sides"]
    assert [side["profile"] for side in result["sides"]] == ["default", "binpack"]
    assert sorted(row["pods"] for row in even["nodes"]) == [1] * 6
    assert sorted(row["pods"] for row in packed["nodes"]) == [0, 0, 0, 0, 2, 4]
    assert result["same_placement"] + result["other_placement"] == 6 == len(packed["placement"])
    assert packed["series"][-1]["at_us"] == 6_000_000
    assert "binpack" in result["sentence"]
    listed = client.get(f"{API}/comparisons").get_json()["comparisons"]
    row = next(one for one in listed if one["comparison"] == result["comparison"])
    assert "placement" not in row["sides"][0]
    assert row["sides"][0]["figures"] == even["figures"]

    opened = client.post(f"{API}/comparisons/{result['comparison']}/open", json={"side": 1})
    assert opened.status_code == 201
    run = opened.get_json()["run"]
    meta = until(lambda: client.get(f"{API}/runs/{run}").get_json(), lambda one: one["rebuilding"] is None)
    assert (meta["playing"], meta["error"], meta["now_us"]) == (False, "", 6_000_000)
    metrics = client.get(f"{API}/runs/{run}/balance").get_json()["figures"]
    assert metrics["cpu_jain_milli"] == packed["figures"]["cpu_jain_milli"]


@pytest.mark.slow
def test_custom_profile(client: FlaskClient) -> None:
    text = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
    custom = {"name": "mine", "yaml": text}
    result = run_comparison(client, profiles=["default", custom], commands=[submit(6, 1_000)], until_s=4)
    assert [side["profile"] for side in result["sides"]] == ["default", "mine"]
    assert result["sides"][0]["placement"] == result["sides"][1]["placement"]
    assert (result["same_placement"], result["other_placement"]) == (6, 0)


@pytest.mark.slow
def test_rejected_command_fails_the_comparison(client: FlaskClient) -> None:
    work = [{"at_us": 1_000, "command": {"type": "kill-node", "node": "q9"}}]
    result = run_comparison(client, profiles=["default", "binpack"], commands=work, until_s=2)
    assert result["state"] == "failed"
    assert "q9" in result["error"]


def test_comparison_interrupted_by_a_crash_keeps_its_profiles(app: Flask, client: FlaskClient) -> None:
    store = app.extensions["synod"].comparisons.store
    profiles = [{"name": name, "document": None} for name in ("default", "spread")]
    common = {"scenario": "classroom", "scenario_text": "{}", "seed": 1, "workload": "mixed", "commands": []}
    killed = store.create(**common, until_us=9_000_000, profiles=profiles, core_version="")
    store.mark_stopped()
    result = client.get(f"{API}/comparisons/{killed.comparison}").get_json()
    assert (result["state"], result["progress_ppm"]) == ("stopped", 0)
    assert [side["profile"] for side in result["sides"]] == ["default", "spread"]


def test_profiles_and_workloads_are_listed(client: FlaskClient) -> None:
    profiles = client.get(f"{API}/profiles").get_json()["profiles"]
    assert [one["name"] for one in profiles] == ["binpack", "default", "requested-to-capacity", "spread"]
    assert all(one["about"] and one["document"]["kind"] == "KubeSchedulerConfiguration" for one in profiles)
    workloads = client.get(f"{API}/workloads").get_json()["workloads"]
    result = [(one["name"], one["until_s"]) for one in workloads]
    assert result == [("mixed", 60), ("priorities", 45), ("services", 58)]
    compute = {one["name"]: one["compute"] for one in client.get(f"{API}/scenarios").get_json()["scenarios"]}
    assert (compute["classroom"], compute["single-decree"]) == (6, 0), "scheduling needs compute nodes"


BOTH = ["default", "binpack"]


@pytest.mark.parametrize(
    ("params", "expected"),
    [
        pytest.param({"profiles": ["default"]}, "profiles", id="nothing to compare with"),
        pytest.param({"profiles": ["default"] * 5}, "profiles", id="too many sides"),
        pytest.param({"profiles": ["default", "none"]}, "'none'", id="no such profile"),
        pytest.param(
            {"profiles": ["default", "../x.yaml"]},
            "Profile '../x.yaml' not found. Built-in profiles: binpack, default, requested-to-capacity, spread.",
            id="a path",
        ),
        pytest.param({"profiles": ["default", 3]}, "profiles.1", id="a number for a profile"),
        pytest.param({"profiles": ["default", {"name": "x"}]}, "document or yaml", id="empty profile"),
        pytest.param(
            {"profiles": ["default", {"name": "x", "document": {"kind": "Pod"}}]},
            "apiVersion",
            id="another kind",
        ),
        pytest.param(
            {"profiles": ["default", {"name": "x", "yaml": "[1"}]},
            "x, line 1: invalid YAML: did not find expected ',' or ']'.",
            id="invalid YAML",
        ),
        pytest.param({"profiles": ["default", {"name": "x", "yaml": "- 1"}]}, "this is a list", id="a list"),
        pytest.param(
            {"profiles": BOTH, "scenario": "../x.yaml"},
            "Scenario '../x.yaml' not found.",
            id="a path for a scenario",
        ),
        pytest.param(
            {"profiles": BOTH, "workload": "none"},
            "Workload 'none' not found. Built-in workloads: mixed, priorities, services.",
            id="no such workload",
        ),
        pytest.param(
            {"profiles": BOTH, "workload": "mixed", "commands": [submit(1, 1)]}, "either", id="two workloads"
        ),
        pytest.param(
            {"profiles": BOTH, "commands": [{"at_us": 0, "command": {"type": "x"}}]},
            "commands",
            id="no command",
        ),
        pytest.param(
            {"profiles": BOTH, "commands": [{"at_us": -1, "command": {}}]}, "at_us", id="negative time"
        ),
        pytest.param({"profiles": BOTH, "until_s": 0}, "until_s", id="zero duration"),
        pytest.param({"profiles": BOTH, "until_s": 1e9}, "until_s", id="too long"),
        pytest.param({"profiles": BOTH, "seed": True}, "seed", id="boolean seed"),
        pytest.param({"profiles": BOTH, "pods": 1}, "pods", id="an unknown field"),
        pytest.param({}, "profiles", id="empty body"),
    ],
)
def test_invalid_comparison_is_rejected(client: FlaskClient, params: dict[str, Any], expected: str) -> None:
    response = client.post(f"{API}/comparisons", json=params)
    assert response.status_code == 422
    assert expected in response.get_json()["error"]["sentence"]


@pytest.mark.parametrize(("method", "path"), [("get", "none"), ("delete", "none"), ("post", "none/open")])
def test_unknown_comparison_is_404(client: FlaskClient, method: str, path: str) -> None:
    body = {"json": {"side": 0}} if method == "post" else {}
    response = getattr(client, method)(f"{API}/comparisons/{path}", **body)
    assert response.status_code == 404
    assert "none" in response.get_json()["error"]["sentence"]
