"""A labelled cluster and pods for placement tests."""

from __future__ import annotations

from typing import Any

from app.orchestration.kubelet import Capacity
from app.orchestration.objects.meta import condition_of
from tests.orchestration.apply import cluster_of, patch
from tests.orchestration.harness import Cluster

ZONE = "topology.kubernetes.io/zone"


def labelled_cluster(**nodes: dict[str, str]) -> Cluster:
    """Create a cluster of these nodes with these labels."""
    cluster = cluster_of(nodes={name: Capacity(4000, 8192) for name in nodes})
    for name, labels in nodes.items():
        patch(cluster, "Node", name, labels=dict(labels))
    return cluster


def simple_pod(name: str, node: str = "", **labels: str) -> dict[str, Any]:
    spec: dict[str, Any] = {"containers": [{"name": "main", "image": "pause:1"}]}
    if node:
        spec["nodeName"] = node
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": labels}, "spec": spec}


def node_of(cluster: Cluster, name: str) -> str:
    return cluster.store.pods[f"default/{name}"].spec.node_name


def unschedulable_message(cluster: Cluster, name: str) -> str:
    condition = condition_of(cluster.store.pods[f"default/{name}"].status.conditions, "PodScheduled")
    assert condition is not None
    assert condition.status == "False"
    return condition.message
