"""Creation Events name the lost pod that a new pod replaces. Scaling, rollouts and deletions are not losses."""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.objects.event import INSTEAD_OF
from app.orchestration.protocol.commands import DeletePod, EvictPod, ScaleObject, SetImage
from tests.orchestration.apply import apply, cluster_of, names, pods
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import workload
from tests.support.pod_manifests import node_of


def running(kind: str = "Deployment") -> Cluster:
    cluster = cluster_of()
    apply(cluster, workload(kind) if kind == "DaemonSet" else workload(kind, replicas=3))
    cluster.run(6)
    assert replaced(cluster) == {}
    return cluster


def replaced(cluster: Cluster) -> dict[str, str]:
    """Map each replacement pod to the lost pod that its Event names."""
    found = {}
    for event in cluster.store.events.values():
        lost_name = event.metadata.annotations.get(INSTEAD_OF)
        if lost_name is not None:
            assert event.reason == "SuccessfulCreate"
            name = event.message.removeprefix("create Pod ").removeprefix("Created pod: ").split()[0]
            found[name] = lost_name
    return found


def test_pods_on_a_lost_node_are_replaced() -> None:
    cluster = running()
    before = names(cluster)
    victim = node_of(cluster, before[0])
    lost = sorted(name for name in before if node_of(cluster, name) == victim)
    cluster.kill(victim)
    cluster.run(20)
    assert sorted(replaced(cluster).values()) == lost
    assert {*replaced(cluster)} == {*names(cluster)} - {*before}


def test_eviction_is_replaced_once_across_leader_changes() -> None:
    cluster = running()
    before = names(cluster)
    cluster.submit(EvictPod(before[0]))
    cluster.new_leader()
    cluster.run(5)
    cluster.new_leader()
    cluster.submit(ScaleObject("Deployment", "web", 5))
    cluster.run(5)
    assert list(replaced(cluster).values()) == [before[0]], "a loss is replaced only once"
    assert len(names(cluster)) == 5


@pytest.mark.parametrize(
    "command",
    [
        pytest.param(ScaleObject("Deployment", "web", 5), id="a scale-up"),
        pytest.param(SetImage("Deployment", "web", "web:2"), id="a rollout"),
    ],
)
def test_scaling_and_rollouts_are_not_replacements(command: Any) -> None:
    cluster = running()
    cluster.submit(command)
    cluster.run(15)
    assert replaced(cluster) == {}
    assert len(cluster.store.pods) == len(names(cluster))


def test_manual_deletion_is_not_a_loss() -> None:
    cluster = running()
    cluster.submit(DeletePod(names(cluster)[0]))
    cluster.run(5)
    assert (len(names(cluster)), replaced(cluster)) == (3, {})


def test_unreplaced_loss_is_forgotten() -> None:
    """The eviction coincides with a scale-down, so pods from a later scale-up are not replacements."""
    cluster = running()
    cluster.submit(ScaleObject("Deployment", "web", 2))
    cluster.submit(EvictPod(names(cluster)[0]))
    cluster.run(8)
    known = replaced(cluster)
    cluster.submit(ScaleObject("Deployment", "web", 4))
    cluster.run(8)
    assert replaced(cluster) == known
    assert len(names(cluster)) == 4


def test_stateful_set_pod_replaces_the_pod_of_the_same_name() -> None:
    cluster = running("StatefulSet")
    cluster.submit(EvictPod("web-1"))
    cluster.run(8)
    assert replaced(cluster) == {"web-1": "web-1"}


def test_daemon_set_pod_replaces_the_pod_on_the_same_node() -> None:
    cluster = running("DaemonSet")
    lost = next(pod for pod in pods(cluster) if pod.spec.node_name == "c3")
    cluster.submit(EvictPod(lost.metadata.name))
    cluster.run(8)
    ((new, old),) = replaced(cluster).items()
    assert (old, node_of(cluster, new)) == (lost.metadata.name, "c3")
