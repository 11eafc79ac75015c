"""The leader's incremental pod counts match a full recount after every write."""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.controllers import workload
from app.orchestration.controllers.pod_counts import PodCountIndex, count_pods
from app.orchestration.objects.replica_set import ReplicaSet
from app.orchestration.protocol.commands import DeletePod
from app.orchestration.store import ObjectStore
from tests.orchestration.apply import apply, at_every_write, cluster_of, names, patch, pods
from tests.orchestration.harness import Cluster


def deployment(image: str, replicas: int = 12, **more: Any) -> dict[str, Any]:
    template = {
        "metadata": {"labels": {"app": "web"}, "annotations": {"sim/ready-after": "1s"}},
        "spec": {"containers": [{"name": "main", "image": image}]},
    }
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": "web"}}, "template": template, **more}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}


def incremental_counts(store: ObjectStore, tallies: PodCountIndex, now_us: int) -> dict[str, list[Any]]:
    """Return the incremental counts for each ReplicaSet."""
    result = {}
    for key, owner in store.replica_sets.items():
        tally, labels = tallies.of(owner), owner.spec.template.metadata.labels
        available = [tally.available(seconds, now_us) for seconds in (0, 1, 5)]
        soon = [tally.next_available_us(seconds, now_us) for seconds in (1, 5)]
        result[key] = [
            tally.active, tally.terminating, len(tally.ready), available, soon, dict(sorted(tally.on_node.items())),
            tally.all_have(labels), tally.all_match(owner.spec.selector),
        ]  # fmt: skip
    return result


def recount(store: ObjectStore, now_us: int) -> dict[str, list[Any]]:
    """Return the same counts, recomputed from the pods."""
    result = {}
    for key, owner in store.replica_sets.items():
        owned = [pod for pod in store.pods.values() if managed(owner, pod)]
        active = [pod for pod in owned if workload.is_active(pod)]
        on_node: dict[str, int] = {}
        for pod in active:
            on_node[pod.spec.node_name] = on_node.get(pod.spec.node_name, 0) + 1
        labels = owner.spec.template.metadata.labels.items()
        result[key] = [
            len(active),
            sum(pod.terminating and not pod.finished for pod in owned),
            sum(pod.ready for pod in active),
            [sum(workload.is_available(pod, seconds, now_us) for pod in active) for seconds in (0, 1, 5)],
            [workload.next_available_us(active, seconds, now_us) for seconds in (1, 5)],
            dict(sorted(on_node.items())),
            all(labels <= pod.metadata.labels.items() for pod in owned),
            all(owner.spec.selector.matches(pod.metadata.labels) for pod in owned),
        ]
    return result


def managed(owner: ReplicaSet, pod: Any) -> bool:
    return pod.controller is not None and pod.controller.uid == owner.metadata.uid


def check_on_every_write(cluster: Cluster) -> None:
    def on_write() -> None:
        assert cluster.control.memory is not None
        found = incremental_counts(cluster.store, cluster.control.memory.pod_counts, cluster.now_us)
        assert found == recount(cluster.store, cluster.now_us)

    at_every_write(cluster, on_write)


@pytest.mark.slow
@pytest.mark.parametrize("seconds", [0, 2], ids=["available at once", "available after 2 s"])
def test_counts_match_through_rollout_crash_and_leader_change(seconds: int) -> None:
    cluster = cluster_of()
    check_on_every_write(cluster)
    apply(cluster, deployment("web:1", minReadySeconds=seconds))
    cluster.run(8)
    assert cluster.store.deployments["default/web"].status.available_replicas == 12
    apply(cluster, deployment("web:2", minReadySeconds=seconds))
    cluster.run(1.3)
    cluster.kill("c2")
    cluster.new_leader()
    cluster.submit(DeletePod(names(cluster)[0]))
    cluster.run(30)
    apply(cluster, deployment("web:2", 3, minReadySeconds=seconds))
    cluster.run(10)
    assert cluster.store.deployments["default/web"].status.available_replicas == 3
    assert len(pods(cluster, active=True)) == 3


def test_relabelled_pod_is_released_and_replaced() -> None:
    cluster = cluster_of()
    check_on_every_write(cluster)
    apply(cluster, deployment("web:1", 3))
    cluster.run(5)
    patch(cluster, "Pod", names(cluster)[0], labels={"app": "other"})
    cluster.run(5)
    assert len(pods(cluster, active=True)) == 4
    owner = next(iter(cluster.store.replica_sets.values()))
    assert (owner.status.replicas, owner.status.fully_labeled_replicas) == (3, 3)


def test_pod_with_fewer_labels_than_the_template_is_not_fully_labeled() -> None:
    cluster = cluster_of()
    manifest = deployment("web:1", 3)
    manifest["spec"]["template"]["metadata"]["labels"]["tier"] = "front"
    apply(cluster, manifest)
    cluster.run(5)
    patch(cluster, "Pod", names(cluster)[0], labels={"tier": "back"})
    cluster.run(2)
    owner = next(iter(cluster.store.replica_sets.values()))
    assert (owner.status.replicas, owner.status.fully_labeled_replicas) == (3, 2)


def test_removing_all_pods_resets_the_tally() -> None:
    cluster = cluster_of()
    apply(cluster, deployment("web:1", 2))
    cluster.run(5)
    existing = pods(cluster)
    tally = count_pods(existing)
    for pod in existing:
        tally.count(pod, -1)
    assert (tally.active, tally.ready, tally.on_node, tally.labels) == (0, [], {}, {})
