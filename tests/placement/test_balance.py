"""Placement metrics: worked examples, and agreement between the folded log and the cluster state."""

from __future__ import annotations

from typing import Any

import pytest

from app.experiments.execute import execute
from app.experiments.placement.balance import Balance
from app.scenarios import load_scenario
from app.vocabulary.load_balance import NONE, imbalance_milli, jain_milli
from app.world.registry import decode_command
from app.world.runner import Timed
from app.world.world import World

SECOND = 1_000_000


@pytest.mark.parametrize(
    ("values", "imbalance", "jain"),
    [
        pytest.param([3, 3, 3], 1000, 1000, id="even"),
        pytest.param([4, 0, 0, 0], 4000, 250, id="all on one of four: 4 and 1/4"),
        pytest.param([1, 2, 3], 1500, 857, id="3/2, and 36/(3*14)"),
        pytest.param([0, 0], NONE, NONE, id="nothing anywhere"),
        pytest.param([], NONE, NONE, id="no nodes"),
    ],
)
def test_evenness(values: list[int], imbalance: int, jain: int) -> None:
    assert (imbalance_milli(values), jain_milli(values)) == (imbalance, jain)


def node(name: str, cpu: str) -> tuple[str, Any]:
    allocatable = {"cpu": cpu, "memory": "8Gi", "pods": "10"}
    return name, {"metadata": {"name": name}, "spec": {}, "status": {"allocatable": allocatable}}


def pod(name: str, cpu: str, on: str = "", phase: str = "Pending") -> tuple[str, Any]:
    spec: dict[str, Any] = {
        "containers": [{"name": "main", "image": "i", "resources": {"requests": {"cpu": cpu}}}]
    }
    if on:
        spec["nodeName"] = on
    metadata = {"name": name, "namespace": "default", "creationTimestamp": 0}
    return f"default/{name}", {"metadata": metadata, "spec": spec, "status": {"phase": phase}}


@pytest.mark.parametrize(
    ("pods", "expected_ppm"),
    [
        pytest.param([pod("a", "3", "x")], NONE, id="no pending pods"),
        pytest.param(
            [pod("a", "3", "x"), pod("b", "2")], 1_000_000 * 1 // 5, id="1 of 5 free is too little for 2"
        ),
        pytest.param([pod("a", "3", "x"), pod("b", "5")], 1_000_000, id="5 fits nowhere"),
        pytest.param(
            [pod("a", "3", "x"), pod("b", "2"), pod("c", "5")],
            600_000,
            id="the mean of both: (1/5 + 5/5) / 2",
        ),
        pytest.param([pod("a", "3", "x", "Succeeded"), pod("b", "2")], 0, id="finished pods request nothing"),
    ],
)
def test_fragmentation_is_free_capacity_unusable_by_pending_pods(pods: Any, expected_ppm: int) -> None:
    balance = Balance.from_state({"Node": dict([node("x", "4"), node("y", "4")]), "Pod": dict(pods)}, SECOND)
    assert balance.metrics()["fragmentation_cpu_ppm"] == expected_ppm


def test_node_at_its_pod_limit_is_fully_fragmented() -> None:
    name, fields = node("x", "4")
    fields["status"]["allocatable"]["pods"] = "1"
    balance = Balance.from_state(
        {"Node": {name: fields}, "Pod": dict([pod("a", "1", "x"), pod("b", "1")])}, SECOND
    )
    assert balance.metrics()["fragmentation_cpu_ppm"] == 1_000_000


def with_gpus(entry: tuple[str, Any], amount: str, card: str = "") -> tuple[str, Any]:
    key, fields = entry
    fields["spec"]["containers"][0]["resources"]["requests"]["nvidia.com/gpu"] = amount
    if card:
        fields["metadata"]["annotations"] = {"alibabacloud.com/gpu-index": card}
    return key, fields


@pytest.mark.parametrize(
    ("amount", "expected_ppm"),
    [
        pytest.param("1", 1_000_000 * 11 // 21, id="fits; a whole one has no use for 400 and 700 of 2,100"),
        pytest.param("500m", 1_000_000 * 4 // 21, id="a half has no use for 400"),
        pytest.param("300m", 0, id="fits on each card"),
        pytest.param("2", 1_000_000, id="two cards are not empty, though so much is free"),
    ],
)
def test_gpu_fragmentation_is_measured_per_card(amount: str, expected_ppm: int) -> None:
    name, fields = node("x", "4")
    fields["status"]["allocatable"]["nvidia.com/gpu"] = "3"
    existing = [with_gpus(pod("a", "1", "x"), "600m", "0"), with_gpus(pod("b", "1", "x"), "300m", "2")]
    waiting = with_gpus(pod("c", "1"), amount)
    balance = Balance.from_state({"Node": {name: fields}, "Pod": dict([*existing, waiting])}, SECOND)
    assert balance.metrics()["fragmentation_gpu_ppm"] == expected_ppm


@pytest.mark.parametrize("state", ["down", "paused"])
def test_stopped_node_is_excluded_from_balance_metrics(state: str) -> None:
    """The five live nodes have two tasks each, so the load is even regardless of the stopped node."""
    names = [f"c{n}" for n in range(1, 7)]
    two = [["default/a", ""], ["default/b", ""]]
    cluster_state = {
        "Node": dict(node(name, "4") for name in names),
        "memory": {name: {"running": two} for name in names},
        "node": {name: {"state": state if name == "c6" else "up"} for name in names},
    }
    balance = Balance.from_state(cluster_state, SECOND)
    metrics = balance.metrics()
    assert (metrics["tasks"], metrics["tasks_imbalance_milli"], metrics["tasks_jain_milli"]) == (
        10,
        1000,
        1000,
    )
    assert [row["tasks"] for row in balance.rows()] == [2, 2, 2, 2, 2, 0]


def submit(at_s: int, name: str, count: int, cpu_milli: int, duration_ms: int) -> Timed:
    params = {"type": "submit-tasks", "count": count, "name": name, "cpu_milli": cpu_milli, "memory_mib": 256}
    return Timed(at_s * SECOND, decode_command({**params, "duration_ms": duration_ms}))


def test_metrics_from_the_log_match_metrics_from_the_state() -> None:
    commands = [
        submit(3, "many", 20, 700, 60_000),
        submit(4, "big", 2, 3_000, 60_000),
        submit(5, "huge", 1, 9_000, 1),
        Timed(7 * SECOND, decode_command({"type": "kill-node", "node": "c2"})),
        Timed(7 * SECOND, decode_command({"type": "pause-node", "node": "c3"})),
        Timed(7 * SECOND, decode_command({"type": "kill-node", "node": "c4"})),
        Timed(8 * SECOND, decode_command({"type": "restart-node", "node": "c4"})),
    ]
    world, folded = World(load_scenario("datacenter"), 7), Balance()
    for batch in execute(world, commands, 9 * SECOND):
        for entry in batch:
            folded.on_entry(entry)
    from_state = Balance.from_state(world.view(), world.now_us)
    waits = (
        "waited_p50_us",
        "waited_p95_us",
        "waited_max_us",
    )  # Wait times differ: the log uses entry times and the state uses the leader's clock.
    one, other = folded.metrics(), from_state.metrics()
    assert {name: one[name] for name in one if name not in waits} == {
        name: other[name] for name in other if name not in waits
    }
    assert folded.rows() == from_state.rows()
    assert folded.placement == from_state.placement
    assert one["bound"] == sum(1 for node_name in folded.placement.values() if node_name) >= 20
    assert one["unschedulable"] >= 1
    assert 0 < one["waited_p50_us"] <= one["waited_p95_us"] <= one["waited_max_us"]
    assert sum(row["tasks"] for row in folded.rows()) == one["tasks"] > 0
