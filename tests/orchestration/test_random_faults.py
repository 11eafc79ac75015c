"""After random faults and recovery, every Job completes each index once, and no node is ever overcommitted."""

from __future__ import annotations

import random

import pytest

from app.orchestration.objects.quantity import parse_quantity
from app.orchestration.protocol.api_events import ResultReturned
from app.orchestration.protocol.events import ContainerFinished, JobFinished
from app.orchestration.scheduler.node_info import requests_of
from app.vocabulary.commands import SubmitComputation, SubmitTasks
from tests.orchestration.harness import Cluster


def overcommitted(cluster: Cluster) -> list[str]:
    """Return the nodes whose bound pods request more CPU than is allocatable."""
    requested: dict[str, int] = {}
    for pod in cluster.store.pods.values():
        if pod.spec.node_name and not pod.finished:
            cpu = requests_of(pod.spec).get("cpu", 0)
            requested[pod.spec.node_name] = requested.get(pod.spec.node_name, 0) + cpu
    return [
        node
        for node, cpu in requested.items()
        if cpu > parse_quantity(cluster.store.nodes[node].status.allocatable["cpu"], "cpu")
    ]


def inject_fault(cluster: Cluster, rng: random.Random) -> None:
    node = rng.choice([*cluster.capacities, "api1"])
    action = rng.randrange(6)
    if action == 0 and node in cluster.processes:
        cluster.kill(node)
    elif action == 1 and node not in cluster.processes:
        cluster.boot(node)
    elif action == 2:
        cluster.cut.add(node)
    elif action == 3:
        cluster.cut.discard(node)
    elif action == 4:
        cluster.new_leader()
    else:
        cluster.has_quorum = not cluster.has_quorum


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(12))
def test_jobs_complete_after_random_faults(seed):
    rng = random.Random(seed)
    cluster = Cluster()
    cluster.run(1)
    cluster.submit(SubmitTasks(count=12, name="j", cpu_milli=1_500, duration_ms=4_000))
    cluster.submit(SubmitComputation(what="primes", size=50_000, pieces=6, name="k"))
    cluster.run(0.5)
    for _ in range(25):
        inject_fault(cluster, rng)
        cluster.run(rng.randrange(1, 3_000) / 1_000)
        assert not overcommitted(cluster)
        assert cluster.replicas_agree()
    cluster.cut.clear()
    cluster.has_quorum = True
    for name in ["api1", *cluster.capacities]:
        if name not in cluster.processes:
            cluster.boot(name)
    cluster.run(90)
    assert sorted((event.job, event.condition) for event in cluster.events_of(JobFinished)) == [
        ("default/j", "Complete"),
        ("default/k", "Complete"),
    ]
    assert cluster.store.jobs["default/j"].status.completed_indexes == "0-11"
    assert len(cluster.events_of(ContainerFinished)) >= 18
    assert [event.answer for event in cluster.events_of(ResultReturned)] == [
        {"primes": 5_133, "upto": 50_000}
    ]
    state = cluster.fold()
    assert all(state.get(kind, {}) == table for kind, table in cluster.store.view().items())
