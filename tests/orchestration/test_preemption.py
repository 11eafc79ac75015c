"""Preemption in a cluster: victims are evicted for a higher-priority pod, and their controllers replace them."""

from __future__ import annotations

from collections import Counter
from typing import Any

import pytest

from app.orchestration.kubelet import Capacity
from app.orchestration.objects.hashing import uuid_of
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.events import PodBound
from app.orchestration.protocol.operations import DeleteObject
from app.vocabulary.commands import SubmitTasks
from app.vocabulary.replicated import Request
from tests.orchestration.apply import apply
from tests.orchestration.harness import Cluster


def manifest(name: str, cpu: str, priority: int, **spec: Any) -> dict[str, Any]:
    container = {"name": "main", "image": "x", "resources": {"requests": {"cpu": cpu}}}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "annotations": {"sim/duration": "6s"}},
        "spec": {"restartPolicy": "Never", "priority": priority, "containers": [container], **spec},
    }


def pod(cluster: Cluster, name: str) -> Pod:
    return cluster.store.pods[f"default/{name}"]


def events_for(cluster: Cluster, reason: str) -> list[Any]:
    return [event for event in cluster.store.objects["Event"].values() if event.reason == reason]


@pytest.fixture
def cluster() -> Cluster:
    """Create two nodes with 2 CPUs each, filled by a Job's priority-0 pods."""
    cluster = Cluster({"c1": Capacity(2000, 8192), "c2": Capacity(2000, 8192)})
    cluster.run(1)
    cluster.submit(SubmitTasks(count=4, name="words", duration_ms=8_000, cpu_milli=1_000))
    cluster.run(3)
    assert Counter(one.spec.node_name for one in cluster.store.pods.values()) == {"c1": 2, "c2": 2}
    return cluster


def test_high_priority_pod_preempts_and_job_replaces_the_victims(cluster: Cluster) -> None:
    apply(cluster, manifest("vip", "2", 100))
    cluster.run(2)
    vip = pod(cluster, "vip")
    node_name = vip.spec.node_name
    assert node_name, "it is bound once its victims are gone"
    assert vip.status.nominated_node_name == "", "a bound pod is nominated no more"
    assert {one.spec.node_name for key, one in cluster.store.pods.items() if "words" in key} == {
        "",
        *({"c1", "c2"} - {node_name}),
    }
    cluster.run(40)
    job = cluster.store.jobs["default/words"]
    assert (job.status.succeeded, job.status.completed_indexes, job.status.failed) == (4, "0-3", 0)
    assert pod(cluster, "vip").status.phase == "Succeeded"


def test_attempt_records_victims_and_reasons(cluster: Cluster) -> None:
    apply(cluster, manifest("vip", "1500m", 100))
    cluster.run(2)
    first, *_, last = cluster.store.attempts["default/vip"]
    assert first.message == "0/2 nodes are available: 2 Insufficient cpu."
    assert first.nominated in ("c1", "c2")
    below = "priority 0 is below 100"
    explanation = f"{below}; {first.nominated} of 2 nodes, as "
    assert {(node, priority) for _, node, priority, _ in first.victims} == {(first.nominated, 0)}
    assert first.victims[0][3].startswith(explanation), "the first victim carries the node choice"
    assert [reason for *_, reason in first.victims[1:]] == [below]
    assert len(first.victims) == 2, "one cpu is not enough"
    assert last.node == first.nominated
    events = events_for(cluster, "Preempted")
    assert {event.message for event in events} == {
        f"Preempted by pod {uuid_of(pod(cluster, 'vip').metadata.uid)} on node {last.node}"
    }
    assert {event.type for event in events} == {"Normal"}


def test_only_necessary_victims_are_evicted(cluster: Cluster) -> None:
    apply(cluster, manifest("vip", "1", 100))
    cluster.run(2)
    assert pod(cluster, "vip").spec.node_name
    assert len(cluster.store.attempts["default/vip"][0].victims) == 1
    assert len(events_for(cluster, "Preempted")) == 1


def test_node_stays_nominated_while_victims_terminate(cluster: Cluster) -> None:
    # Partition the kubelets so that the victims cannot terminate.
    cluster.cut.update(("c1", "c2"))
    apply(cluster, manifest("vip", "2", 100))
    cluster.run(1)
    node_name = pod(cluster, "vip").status.nominated_node_name
    assert node_name in ("c1", "c2")
    terminating = [one for one in cluster.store.pods.values() if one.terminating]
    assert [one.spec.node_name for one in terminating] == [node_name, node_name]
    for one in terminating:
        condition = next(
            condition for condition in one.status.conditions if condition.type == "DisruptionTarget"
        )
        assert (condition.status, condition.reason) == ("True", "PreemptionByScheduler")
        assert condition.message == "default-scheduler: preempting to accommodate a higher priority pod"
    apply(cluster, manifest("late", "2", 50))
    cluster.run(1)
    late = pod(cluster, "late")
    assert not late.spec.node_name
    assert late.status.nominated_node_name == ({"c1", "c2"} - {node_name}).pop(), (
        "a node nominated for another pod is not reused"
    )
    cluster.cut.clear()
    cluster.run(6)
    # The first victim's exit requeues the pod while the second still terminates. It waits instead of preempting
    # again.
    assert [
        attempt.message.rpartition("preemption: ")[2] for attempt in cluster.store.attempts["default/vip"][1:]
    ] == [
        "not eligible due to a terminating pod on the nominated node.",
        "",
    ]
    assert pod(cluster, "vip").spec.node_name == node_name
    assert pod(cluster, "late").spec.node_name == late.status.nominated_node_name


def test_terminating_pod_is_not_preempted_again() -> None:
    cluster = Cluster({"c1": Capacity(2000, 8192)})
    cluster.run(1)
    cluster.submit(SubmitTasks(count=2, name="words", duration_ms=8_000, cpu_milli=1_000))
    cluster.run(3)
    cluster.cut.add("c1")  # The kubelet is partitioned, so no victim terminates.
    apply(cluster, manifest("vip", "2", 100))
    cluster.run(1)
    messages = {event.message for event in events_for(cluster, "Preempted")}
    apply(cluster, manifest("king", "2", 200))
    cluster.run(2)
    assert [pod(cluster, name).status.nominated_node_name for name in ("vip", "king")] == ["", "c1"]
    assert len(cluster.store.attempts["default/king"][0].victims) == 2
    assert {event.message for event in events_for(cluster, "Preempted")} == messages
    assert [event.count for event in events_for(cluster, "Preempted")] == [1, 1]
    cluster.cut.clear()
    cluster.run(6)
    assert pod(cluster, "king").spec.node_name == "c1"


def test_a_pod_that_never_preempts_waits(cluster: Cluster) -> None:
    apply(cluster, manifest("patient", "2", 100, preemptionPolicy="Never"))
    cluster.run(2)
    (attempt, *_) = cluster.store.attempts["default/patient"]
    assert attempt.message == (
        "0/2 nodes are available: 2 Insufficient cpu. preemption: not eligible due to preemptionPolicy=Never."
    )
    assert (attempt.victims, attempt.nominated) == ((), "")
    assert not events_for(cluster, "Preempted")
    cluster.run(20)
    assert "default/patient" in {event.pod for event in cluster.events_of(PodBound)}, "it uses freed capacity"


def test_highest_priority_preemptor_wins(cluster: Cluster) -> None:
    apply(cluster, manifest("vip1", "2", 50), manifest("vip2", "2", 50), manifest("king", "2", 100))
    cluster.run(4)
    assert pod(cluster, "king").spec.node_name
    bound = [name for name in ("vip1", "vip2") if pod(cluster, name).spec.node_name]
    assert len(bound) == 1
    cluster.run(60)
    assert cluster.store.jobs["default/words"].status.succeeded == 4


def test_folded_events_equal_the_state_during_preemption(cluster: Cluster) -> None:
    apply(cluster, manifest("vip", "2", 100), manifest("next", "1", 50))
    for _ in range(40):
        cluster.run(0.25)
        state = cluster.fold()
        for kind, table in cluster.store.view().items():
            assert state.get(kind, {}) == table, kind
    assert cluster.replicas_agree()


def replica_set(name: str, replicas: int, cpu: str) -> dict[str, Any]:
    container = {"name": "main", "image": "x", "resources": {"requests": {"cpu": cpu}}}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": name}, "spec": spec}


def budget(name: str, app: str, min_available: int) -> dict[str, Any]:
    spec = {"minAvailable": min_available, "selector": {"matchLabels": {"app": app}}}
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name},
        "spec": spec,
    }


@pytest.fixture
def replicated() -> Cluster:
    """Create two nodes, each nearly filled by one ReplicaSet pod."""
    cluster = Cluster({"c1": Capacity(2000, 8192), "c2": Capacity(2000, 8192)})
    cluster.run(1)
    apply(cluster, replica_set("web", 1, "1500m"), replica_set("db", 1, "1500m"))
    cluster.run(4)
    assert sorted(one.spec.node_name for one in cluster.store.pods.values()) == ["c1", "c2"]
    return cluster


def pods_of(cluster: Cluster, app: str) -> list[Pod]:
    return [one for one in cluster.store.pods.values() if one.metadata.labels.get("app") == app]


def test_replica_set_replaces_a_victim(replicated: Cluster) -> None:
    before = {one.key for one in replicated.store.pods.values()}
    apply(replicated, manifest("vip", "1", 100))
    replicated.run(4)
    (victim, *_) = replicated.store.attempts["default/vip"][0].victims
    assert victim[0] in before
    assert victim[0] not in replicated.store.pods
    (fresh,) = [one for key, one in replicated.store.pods.items() if key not in before | {"default/vip"}]
    assert (fresh.spec.node_name, fresh.status.phase) == ("", "Pending"), "it does not fit yet"
    replicated.run(25)
    assert pod(replicated, "vip").status.phase == "Succeeded"
    assert fresh.key in {event.pod for event in replicated.events_of(PodBound)}
    assert {one.status.phase for app in ("web", "db") for one in pods_of(replicated, app)} == {"Running"}


@pytest.mark.parametrize(("protected", "preempted"), [("web", "db"), ("db", "web")])
def test_disruption_budget_steers_preemption_to_another_node(
    replicated: Cluster, protected: str, preempted: str
) -> None:
    apply(replicated, budget("b", protected, 1))
    replicated.run(2)
    apply(replicated, manifest("vip", "1", 100))
    replicated.run(4)
    (victim,) = replicated.store.attempts["default/vip"][0].victims
    assert victim[0].startswith(f"default/{preempted}-")
    explanation = f"{victim[1]} of 2 nodes, as it breaks no PodDisruptionBudget"
    assert victim[3] == f"priority 0 is below 100; {explanation}"


def test_unavoidable_budget_violation_is_reported(replicated: Cluster) -> None:
    apply(replicated, budget("b1", "web", 1), budget("b2", "db", 1))
    replicated.run(2)
    apply(replicated, manifest("vip", "1", 100))
    replicated.run(4)
    (victim,) = replicated.store.attempts["default/vip"][0].victims
    names = {"web": "b1", "db": "b2"}
    app = victim[0].removeprefix("default/").partition("-")[0]
    broken = f"priority 0 is below 100; violates PodDisruptionBudget {names[app]}; "
    assert victim[3].startswith(f"{broken}{victim[1]} of 2 nodes, as ")
    assert pod(replicated, "vip").spec.node_name


def test_node_deletion_requeues_pod_blocked_by_topology_spread() -> None:
    """With maxSkew 1, a node too small for the pod holds the minimum at 0. Deleting it unblocks the second pod."""
    cluster = Cluster({"c1": Capacity(4000, 8192), "c2": Capacity(1000, 8192)})
    cluster.run(1)
    constraint = {
        "maxSkew": 1,
        "topologyKey": "kubernetes.io/hostname",
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "a"}},
    }
    manifests = [manifest(name, "2", 0, topologySpreadConstraints=[constraint]) for name in ("one", "two")]
    for one in manifests:
        one["metadata"]["labels"] = {"app": "a"}
    apply(cluster, *manifests)
    cluster.run(3)
    assert [pod(cluster, name).spec.node_name for name in ("one", "two")] == ["c1", ""]
    assert (
        "1 node(s) didn't match pod topology spread constraints"
        in cluster.store.attempts["default/two"][0].message
    )
    cluster.kill("c2")
    cluster.decide(Request("", 0, DeleteObject("Node", "c2", cluster.now_us)))
    cluster.run(4)
    assert pod(cluster, "two").spec.node_name == "c1"
    assert cluster.store.attempts["default/two"][-1].woke == ("NodeDelete: PodTopologySpread",)
