"""The `intro` scenario starts quietly, with readable values and running tasks."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from app.scenarios import ScenarioError, load_scenario, scenario_from, to_plain
from app.scripting import Run


def running_pods(run: Run) -> list[str]:
    """Return the node of each running pod that is not being deleted."""
    return [
        pod["spec"]["nodeName"]
        for pod in run.picture["Pod"].values()
        if pod["status"]["phase"] == "Running" and not pod["metadata"].get("deletionTimestamp")
    ]


def test_intro_differs_from_classroom_only_in_its_workload():
    intro, classroom = load_scenario("intro"), load_scenario("classroom")
    assert (
        replace(intro, name="classroom", about=classroom.about, clients=classroom.clients, objects=())
        == classroom
    )


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["intro", "intro:raft"])
def test_tasks_start_without_a_command_and_are_replaced_when_their_node_dies(scenario):
    run = Run(scenario)
    run.advance("20s")
    assert not run.entries_of("command-taken")
    nodes = running_pods(run)
    assert len(nodes) == 8
    run.do("kill-node", node=nodes[0])
    run.advance("30s")
    assert len(running_pods(run)) == 8
    assert nodes[0] not in running_pods(run)


@pytest.mark.slow
def test_sixteen_more_tasks_fit():
    run = Run("intro")
    run.advance("20s")
    run.do("submit-tasks", count=17, cpu_milli=1000, duration_ms=60_000)
    run.advance("20s")
    assert len(running_pods(run)) == 24


@pytest.mark.slow
def test_traffic_is_light_readable_and_linearizable():
    run = Run("intro")
    run.advance("60s")
    run.do("kill-node", node=run.picture["tally"]["leadership"]["leader"])
    run.advance("60s")
    operations = [entry.event.op for entry in run.entries_of("operation-invoked")]
    writes = [op for op in operations if op[0] == "put"]
    assert 30 <= len(operations) <= 40
    assert len(operations) / 2 < len(writes) < len(operations)
    assert {op[1] for op in operations} == {"x", "y", "z"}
    assert {op[2] for op in writes} <= set("123456789")
    assert not run.verdicts


def test_unused_settings_are_not_stored_or_logged():
    scenario = load_scenario("datacenter")
    plain = to_plain(scenario)
    assert not {"objects", "key_names", "value_max"} & {*plain, *plain["clients"], *scenario.constants()}


@pytest.mark.parametrize(
    ("change", "message"),
    [
        (
            {"objects": [{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}}]},
            "Nodes or Secrets",
        ),
        ({"objects": [{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "a"}}]}, "spec"),
        ({"machines": [{"node": "s1", "role": "storage"}]}, "API server"),
        ({"clients": {"value_max": 0}}, "value_max"),
        ({"clients": {"key_names": [""]}}, "key_names"),
    ],
)
def test_invalid_workload_is_rejected(change, message):
    with pytest.raises(ScenarioError, match=message):
        scenario_from(to_plain(load_scenario("intro")) | change)
