"""Draining a node within the limits of disruption budgets."""

from __future__ import annotations

from app.orchestration.kubelet import Capacity
from app.orchestration.objects.disruption_budget import PodDisruptionBudget
from app.orchestration.protocol.commands import Drain, Uncordon
from tests.orchestration.harness import Cluster
from tests.support.cluster_autoscaler import create, deploy


def drained(min_available: int) -> Cluster:
    """Start three pods on c1, add c2, and begin draining c1."""
    cluster = Cluster({"c1": Capacity(4_000, 8_192)})
    cluster.run(2)
    selector = {"matchLabels": {"app": "web"}}
    create(cluster, PodDisruptionBudget, "keep", {"minAvailable": min_available, "selector": selector})
    deploy(cluster, 3, "500m")
    cluster.run(4)
    cluster.capacities["c2"] = Capacity(4_000, 8_192)
    cluster.boot("c2")
    cluster.run(2)
    cluster.submit(Drain("c1"))
    return cluster


def ready(cluster: Cluster) -> int:
    return sum(pod.ready and not pod.terminating for pod in cluster.store.pods.values())


def test_drain_never_violates_the_budget():
    cluster = drained(2)
    min_ready = 3
    for _ in range(4_000):
        cluster.run(0.002)
        min_ready = min(min_ready, ready(cluster))
    assert min_ready == 2
    cluster.run(20)
    assert {pod.spec.node_name for pod in cluster.store.pods.values()} == {"c2"}
    node = cluster.store.nodes["c1"]
    assert node.spec.unschedulable
    assert node.metadata.annotations == {"sim/drain": "drained"}
    messages = [
        event.message for event in cluster.store.events.values() if event.reason in ("Draining", "Drained")
    ]
    assert messages[0].startswith("node/c1 3 left")
    assert messages[-1] == "node/c1 drained"


def test_exhausted_budget_blocks_drain_until_uncordon():
    cluster = drained(3)
    cluster.run(40)
    assert [pod.spec.node_name for pod in cluster.store.pods.values()] == ["c1"] * 3
    assert cluster.store.nodes["c1"].metadata.annotations == {"sim/drain": "3 left, 0 of them stopping"}
    cluster.submit(Uncordon("c1"))
    cluster.run(20)
    assert cluster.store.nodes["c1"].metadata.annotations == {}
    assert not cluster.store.nodes["c1"].spec.taints
    assert ready(cluster) == 3
