"""`synod pod explain` with a local simulation. tests/web/test_placement_api.py covers runs on a server."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from click.testing import CliRunner

from app.cli.explain import explain

WORK = """
{"at_us": 3000000, "command": {"type": "submit-tasks", "count": 6, "name": "six", "cpu_milli": 2500, "memory_mib": 256}}
{"at_us": 4000000, "command": {"type": "submit-tasks", "count": 1, "name": "late", "cpu_milli": 2000, "memory_mib": 256}}
"""


@pytest.fixture
def local(tmp_path: Path) -> list[str]:
    work = tmp_path / "work.jsonl"
    work.write_text(WORK)
    return ["--scenario", "datacenter", "--commands", str(work), "--until", "5s"]


def test_pending_pod(local: list[str]) -> None:
    result = CliRunner().invoke(explain, ["late-0", *local])
    assert result.exit_code == 0, result.output
    assert "late-0 is waiting for a node: 0/6 nodes are available: 6 Insufficient cpu." in result.output
    assert "  c1                        -  NodeResourcesFit: Insufficient cpu" in result.output
    assert "it would help to free 500m cpu on c" in result.output


def test_bound_pod(local: list[str]) -> None:
    explanation = json.loads(CliRunner().invoke(explain, ["default/six-0", "--json", *local]).output)
    assert explanation["state"] == "bound"
    assert explanation["attempts"][0]["node"] == explanation["node"]
    packed = CliRunner().invoke(explain, ["six-0", "--profile", "binpack", *local])
    assert f"six-0 is on {explanation['node']}" in packed.output
    assert "NodeResourcesBalancedAllocation" not in packed.output


def test_prints_ties_and_scores(local: list[str]) -> None:
    output = CliRunner().invoke(explain, ["six-0", *local]).output
    assert "Of the nodes that passed the filters, the highest total wins." in output
    assert "6 of 6 nodes fit. Profile default-scheduler." in output
    assert "Tied nodes (6): c1, c3, c5, c2, c4, c6." in output
    assert (
        " *c1                      436  TaintToleration 300 (0, 100), NodeResourcesFit 66 (66, 66)" in output
    )
    assert "Normal Scheduled: Successfully assigned default/six-0 to c1" in output


def test_prints_preemption_victims(local: list[str], tmp_path: Path) -> None:
    vip = {
        "type": "submit-tasks",
        "count": 1,
        "name": "vip",
        "cpu_milli": 3_500,
        "memory_mib": 256,
        "priority": 5,
    }
    (tmp_path / "work.jsonl").write_text(WORK + json.dumps({"at_us": 4_500_000, "command": vip}))
    local = [*local[:-1], "8s"]
    first = CliRunner().invoke(explain, ["vip-0", "--attempt", "1", *local]).output
    node = first.split(" is reserved for it")[0].splitlines()[-1]
    assert "preempted: default/six-" in first
    assert f"on {node}, priority 0: priority 0 is below 5" in first
    last = CliRunner().invoke(explain, ["vip-0", *local]).output
    assert f"vip-0 is on {node}." in last
    assert "This node was nominated for the pod by preemption" in last
    assert "Retried because of AssignedPodDelete: NodeResourcesFit." in last
    explanation = json.loads(CliRunner().invoke(explain, ["vip-0", "--json", *local]).output)
    assert [attempt["woke"] for attempt in explanation["attempts"]] == [
        [],
        ["AssignedPodDelete: NodeResourcesFit"],
    ]
    assert [event["reason"] for event in explanation["events"]][:2] == ["FailedScheduling", "Scheduled"]


@pytest.mark.parametrize(
    ("args", "message"),
    [
        pytest.param(
            ["six-0", "--attempt", "7"],
            "Attempt 7 of six-0 is not recorded. Recorded attempts: 1.",
            id="attempt",
        ),
        pytest.param(["none-0"], 'Pod "default/none-0" not found in datacenter', id="no such pod"),
        pytest.param(["late-0", "--run", "abc"], "--scenario simulates locally", id="both"),
        pytest.param(["late-0", "--seq", "3"], "--scenario simulates locally", id="seq without a run"),
        pytest.param(["late-0", "--profile", "none"], "Profile 'none' not found.", id="no such profile"),
        pytest.param(["late-0", "--commands", "none.jsonl"], "cannot be read", id="no such file"),
    ],
)
def test_invalid_input_with_a_scenario(local: list[str], args: list[str], message: str) -> None:
    result = CliRunner().invoke(explain, [*local, *args])
    assert result.exit_code == 2
    assert message in result.output
