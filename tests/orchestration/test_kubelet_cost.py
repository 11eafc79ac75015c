"""The per-node pod caches of the kubelet and the leader are correct and are updated incrementally."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Any

import pytest
from msgspec.structs import replace

from app.orchestration.kubelet import Capacity
from app.orchestration.objects.requests import requests_of
from app.orchestration.protocol.commands import DeletePod, SetLoad
from app.orchestration.settings import CLASSROOM
from tests.orchestration.apply import apply, at_every_write, cluster_of, names
from tests.orchestration.harness import Cluster

COUNTED = ("/orchestration/kubelet/", "/orchestration/notices.py", "/orchestration/load.py")


def web(replicas: int, image: str = "web:1", **annotations: str) -> dict[str, Any]:
    resources = {"requests": {"cpu": "20m", "memory": "8Mi"}}
    template = {
        "metadata": {"labels": {"app": "web"}, "annotations": annotations},
        "spec": {"containers": [{"name": "main", "image": image, "resources": resources}]},
    }
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": "web"}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}


def faulty_job(completions: int) -> dict[str, Any]:
    template = {
        "metadata": {"annotations": {"sim/fail-times": "1", "sim/duration": "1s"}},
        "spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "job:1"}]},
    }
    spec = {
        "completions": completions,
        "parallelism": completions,
        "completionMode": "Indexed",
        "template": template,
    }
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "tries"}, "spec": spec}


@contextmanager
def counting() -> Iterator[list[int]]:
    """Count Python function calls in the `COUNTED` files, as a machine-independent measure of cost."""
    calls = [0]

    def on_call(frame: FrameType, event: str, arg: Any) -> None:
        if event == "call" and any(part in frame.f_code.co_filename for part in COUNTED):
            calls[0] += 1

    before = sys.getprofile()
    sys.setprofile(on_call)
    try:
        yield calls
    finally:
        sys.setprofile(before)


def startup_cost(pods: int) -> int:
    cluster = Cluster({"c1": Capacity(64_000, 64_000)}, replace(CLASSROOM, pods_per_node=500))
    cluster.run(2)
    with counting() as calls:
        apply(cluster, web(pods))
        cluster.run(3)
    assert sum(pod.ready for pod in cluster.store.pods.values()) == pods
    return calls[0]


def rollout_cost(pods: int) -> int:
    cluster = Cluster({"c1": Capacity(64_000, 64_000)}, replace(CLASSROOM, pods_per_node=500))
    cluster.run(2)
    apply(cluster, web(pods))
    cluster.run(4)
    with counting() as calls:
        apply(cluster, web(pods, "web:2"))
        cluster.run(8)
    assert cluster.store.deployments["default/web"].status.updated_replicas == pods
    return calls[0]


@pytest.mark.slow
@pytest.mark.parametrize("work", [startup_cost, rollout_cost])
def test_cost_is_linear_in_pods_per_node(work: Any) -> None:
    few, many = work(20), work(80)
    assert many <= 4 * few * 12 // 10, f"{few} calls for 20 pods, {many} for 80"


def check_caches(cluster: Cluster) -> None:
    """Assert that the caches match values recomputed from all pods."""
    store, memory = cluster.store, cluster.control.memory
    assert memory is not None
    for node in cluster.capacities:
        result, _ = memory.notifications.bound_pods.on_node(node)
        assert list(result) == [pod for pod in store.pods_on(node) if not pod.finished]
        kubelet = cluster.processes.get(node)
        if kubelet is None:
            continue
        runs = list(kubelet.running.values())
        begun = [run for run in runs if any(one.created for one in run.runs)]
        assert kubelet.admitted.rows() == tuple(run.row() for run in begun)
        used: dict[str, int] = {}
        for run in runs:
            for resource, amount in requests_of(run.pod.spec).items():
                used[resource] = used.get(resource, 0) + amount
        assert {name: amount for name, amount in kubelet.admitted.used.items() if amount} == used
        listed = kubelet.assigned.listed
        assert list(kubelet.assigned.out_of_sync) == [
            key for key in kubelet.assigned.out_of_sync if kubelet.running[key].ready != listed[key].ready
        ]
        assert all(
            run.key in kubelet.assigned.out_of_sync or listed[run.key].ready == run.ready for run in runs
        )


def test_caches_stay_consistent_under_faults() -> None:
    """Covers a rollout with slow stops, failing Job pods, load, a crash, a partition and a leader change."""
    cluster = cluster_of()
    at_every_write(cluster, lambda: check_caches(cluster))
    slow = {"sim/stop": "2s", "sim/ready-after": "1s"}
    apply(cluster, web(12, **slow), faulty_job(6))
    cluster.run(6)
    cluster.submit(SetLoad("Deployment", "web", 1_001))
    cluster.run(1)
    apply(cluster, web(12, "web:2", **slow))
    cluster.run(1.3)
    cluster.kill("c2")
    cluster.cut.add("c3")
    cluster.submit(DeletePod(names(cluster)[0]))
    cluster.new_leader()
    cluster.run(20)
    cluster.boot("c2")
    cluster.cut.clear()
    cluster.run(30)
    assert cluster.store.deployments["default/web"].status.available_replicas == 12
    loads = [run.load_milli for kubelet in processes(cluster) for run in kubelet.running.values()]
    assert sorted(loads) == [83] * 7 + [84] * 5, "1,001 of 12 pods, and every milli-cpu of it"


def processes(cluster: Cluster) -> list[Any]:
    return [cluster.processes[node] for node in cluster.capacities]
