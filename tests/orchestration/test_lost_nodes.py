"""A second action on a lost or tainted node has the same result as in Kubernetes."""

from __future__ import annotations

import pytest

from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.node import OUT_OF_SERVICE
from app.orchestration.protocol.commands import (
    ApiRequest,
    DeletePod,
    Drain,
    RemoveNode,
    RemoveObject,
    SetNodePool,
    TaintNode,
)
from app.orchestration.protocol.events import ContainerKilled, ContainerStarted, JobFinished, PodEvicted
from app.orchestration.settings import DATACENTER
from app.scenarios import load_scenario
from app.scenarios.loader import shipped
from app.vocabulary.commands import SubmitComputation
from tests.orchestration.apply import apply, cluster_of, pods

TOLERATION = {"key": "maintenance", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 20}


def template(**spec):
    containers = [{"name": "main", "image": "nginx", "resources": {"requests": {"cpu": "100m"}}}]
    metadata = {"labels": {"app": "a"}, "annotations": {"sim/duration": "1h"}}
    return {"metadata": metadata, "spec": {"containers": containers, **spec}}


def bare_pod(name, **spec):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": template(**spec)["spec"]}


def workload(kind, **pod_spec):
    spec = {"selector": {"matchLabels": {"app": "a"}}, "template": template(**pod_spec)}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "a"}, "spec": spec}


def job(pod_spec=None, **spec):
    spec = {"backoffLimit": 0, "template": template(restartPolicy="Never", **pod_spec or {}), **spec}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "a"}, "spec": spec}


def running(*manifests):
    """Return a cluster and its only pod."""
    cluster = cluster_of()
    apply(cluster, *manifests)
    cluster.run(3)
    (pod,) = pods(cluster)
    return cluster, pod


ACTIONS = {
    "nothing": lambda cluster, pod: None,
    "drain": lambda cluster, pod: cluster.submit(Drain(pod.spec.node_name)),
    "delete": lambda cluster, pod: cluster.submit(DeletePod(pod.metadata.name)),
    "taint": lambda cluster, pod: cluster.submit(TaintNode(pod.spec.node_name, "maintenance", "NoExecute")),
    "force": lambda cluster, pod: cluster.submit(ApiRequest("delete", "Pod", pod.metadata.name, "default", force=True)),
    "no-grace": lambda cluster, pod: cluster.submit(
        ApiRequest("delete", "Pod", pod.metadata.name, "default", grace_seconds=0)
    ),
    "out-of-service": lambda cluster, pod: cluster.submit(TaintNode(pod.spec.node_name, OUT_OF_SERVICE, "NoExecute")),
    "remove": lambda cluster, pod: cluster.submit(RemoveNode(pod.spec.node_name)),
    "restart": lambda cluster, pod: cluster.boot(pod.spec.node_name),
}  # fmt: skip
RELEASING = ("force", "no-grace", "out-of-service", "remove", "restart")


@pytest.mark.parametrize("action", ACTIONS)
def test_stateful_pod_is_replaced_only_once_its_end_is_confirmed(action):
    cluster, pod = running(workload("StatefulSet"))
    cluster.kill(pod.spec.node_name)
    cluster.run(20)
    ACTIONS[action](cluster, pod)
    cluster.run(150 if action == "nothing" else 15)
    (now,) = pods(cluster)
    assert (now.ready, now.terminating) == (action in RELEASING, action not in RELEASING)
    assert len(cluster.events_of(ContainerStarted)) == 1 + (action in RELEASING)


@pytest.mark.parametrize("action", ["nothing", "drain", "delete", "taint"])
def test_pod_without_a_grace_period_is_replaced_without_confirmation(action):
    cluster, pod = running(workload("StatefulSet", terminationGracePeriodSeconds=0))
    cluster.kill(pod.spec.node_name)
    cluster.run(9)
    ACTIONS[action](cluster, pod)
    cluster.run(10)
    (now,) = pods(cluster)
    assert now.ready
    assert now.spec.node_name != pod.spec.node_name


@pytest.mark.parametrize("kind", ["Job", "Deployment"])
def test_eviction_without_a_grace_period_is_recorded_once(kind):
    spec = {"terminationGracePeriodSeconds": 0}
    cluster, pod = running(job(spec) if kind == "Job" else workload(kind, **spec))
    ACTIONS["taint"](cluster, pod)
    cluster.run(3)
    assert [one.count for one in cluster.store.events.values() if one.reason == "TaintManagerEviction"] == [1]
    assert len(cluster.events_of(PodEvicted)) == len(cluster.events_of(ContainerKilled)) == 1
    assert [one.failed for one in cluster.events_of(JobFinished)] == [1] * (kind == "Job")
    assert pod.key not in cluster.store.pods


@pytest.mark.parametrize("verb", ["delete", "evict"])
@pytest.mark.parametrize(
    ("requested", "expected"),
    [
        ([20], 20),
        ([-5], 1),
        ([None, 20], 20),
        ([None, -5], 1),
        ([None, 3], 1),  # It has passed since the first deletion.
        ([20, 30], 20),
        ([20, None], 20),
    ],
)
def test_later_deletion_can_only_shorten_the_grace_period(verb, requested, expected):
    slow = bare_pod("a", terminationGracePeriodSeconds=600)
    slow["metadata"]["annotations"] = {"sim/stop": "500s"}
    cluster, pod = running(slow)
    for number, seconds in enumerate(requested):
        cluster.run(5 * number)
        cluster.submit(ApiRequest(verb, "Pod", "a", "default", grace_seconds=seconds))
    cluster.run(0.5)
    assert cluster.store.pods[pod.key].metadata.deletion_grace_period_seconds == expected
    cluster.run(expected)
    assert pods(cluster) == []


@pytest.mark.parametrize("name", shipped())
def test_no_scenario_deletes_pods_by_timer(name):
    assert load_scenario(name).kube.pod_gc_us is None


def test_default_grace_period_is_that_of_kubernetes():
    assert load_scenario("datacenter").kube.grace_us == DATACENTER.grace_us == 50_000_000


@pytest.mark.parametrize("after_s", [1, 9], ids=["unnoticed", "unreachable"])
@pytest.mark.parametrize("action", ACTIONS)
def test_result_arrives_however_the_pod_was_deleted(action, after_s):
    cluster = cluster_of()
    cluster.submit(SubmitComputation("primes", 1, 100, duration_ms=3_000))
    cluster.run(1)
    (pod,) = pods(cluster)
    cluster.kill(pod.spec.node_name)
    cluster.run(after_s)
    ACTIONS[action](cluster, pod)
    cluster.run(20)
    (done,) = cluster.store.jobs.values()
    assert (done.finished, done.status.result) == (True, {"primes": 25, "upto": 100})
    assert done.status.failed == (action in ("delete", "force", "no-grace"))


def test_job_past_its_deadline_fails_once_its_node_is_unreachable():
    cluster, pod = running(job(activeDeadlineSeconds=4))
    cluster.kill(pod.spec.node_name)
    cluster.run(10)
    assert [event.reason for event in cluster.events_of(JobFinished)] == ["DeadlineExceeded"]


@pytest.mark.parametrize("action", ACTIONS)
def test_job_counts_its_pod_however_it_ends(action):
    cluster, pod = running(job())
    cluster.kill(pod.spec.node_name)
    ACTIONS[action](cluster, pod)
    cluster.run(20)
    assert [(one.reason, one.failed) for one in cluster.events_of(JobFinished)] == [
        ("BackoffLimitExceeded", 1)
    ]
    assert len(cluster.events_of(ContainerStarted)) == 1
    status = cluster.store.jobs["default/a"].status
    assert (status.active, status.ready, status.terminating) == (0, 0, 0), "Kubernetes rejects any other"
    assert [one.terminating for one in pods(cluster)] == {"restart": [False]}.get(
        action, [] if action in RELEASING else [True]
    )


def test_job_counts_a_pod_that_is_deleted_before_it_is_scheduled():
    cluster, pod = running(job({"nodeSelector": {"disk": "none"}}))
    ACTIONS["delete"](cluster, pod)
    cluster.run(1)
    assert [one.failed for one in cluster.events_of(JobFinished)] == [1]
    assert pods(cluster) == []


def test_kubelet_learns_at_once_of_a_forced_deletion():
    cluster, pod = running(job())
    ACTIONS["force"](cluster, pod)
    cluster.run(0.1)
    assert len(cluster.events_of(ContainerKilled)) == 1


@pytest.mark.parametrize("propagation", ["Background", "Foreground", "Orphan"])
def test_uncounted_pod_goes_with_its_job(propagation):
    cluster, pod = running(job())
    ACTIONS["force"](cluster, pod)
    cluster.submit(RemoveObject("Job", "a", propagation=propagation))
    cluster.run(3)
    assert (pods(cluster), cluster.store.jobs) == ([], {})


def test_each_pod_gets_its_whole_toleration():
    cluster, pod = running(bare_pod("early", nodeName="c1", tolerations=[TOLERATION]))
    cluster.run(30)
    ACTIONS["taint"](cluster, pod)
    cluster.run(10)
    apply(cluster, bare_pod("late", nodeName="c1", tolerations=[TOLERATION]))
    evicted = []
    for seconds in (9.5, 1, 9, 1):
        cluster.run(seconds)
        evicted.append(len(cluster.events_of(PodEvicted)))
    assert evicted == [0, 1, 1, 2]


@pytest.mark.parametrize("policy", ["Never", "Always"])
def test_status_after_a_reboot_shows_the_lost_container(policy):
    cluster, before = running(bare_pod("a", restartPolicy=policy))
    cluster.kill(before.spec.node_name)
    ACTIONS["restart"](cluster, before)
    cluster.run(6)
    status, restarts = pods(cluster)[0].status, policy == "Always"
    (container,) = status.container_statuses
    ended = (container.last_state if restarts else container.state).terminated
    assert (ended.exit_code, ended.reason) == (137, "ContainerStatusUnknown")
    assert (status.start_time, container.ready) == (before.status.start_time, restarts)
    assert {condition_of(status.conditions, name).status for name in ("Ready", "ContainersReady")} == {
        str(restarts)
    }


def test_quota_admits_the_replacement_once_the_grace_period_has_passed():
    quota = {
        "apiVersion": "v1",
        "kind": "ResourceQuota",
        "metadata": {"name": "q"},
        "spec": {"hard": {"pods": "1"}},
    }
    cluster, pod = running(quota, workload("Deployment", terminationGracePeriodSeconds=10))
    cluster.kill(pod.spec.node_name)
    cluster.run(18)
    assert [one.terminating for one in pods(cluster)] == [True]
    cluster.run(25)
    assert [one.ready for one in pods(cluster)] == [False, True]


def test_cluster_autoscaler_removes_a_lost_node_with_terminating_pods():
    cluster = cluster_of(nodes={})
    cluster.submit(SetNodePool("pool", cpu_milli=1_000, memory_mib=1_024, max=2))
    apply(cluster, workload("Deployment"))
    cluster.run(15)
    (pod,) = pods(cluster)
    cluster.kill(pod.spec.node_name)
    cluster.submit(RemoveObject("Deployment", "a"))
    cluster.run(90)
    assert (cluster.store.nodes, pods(cluster)) == ({}, [])


def test_cluster_autoscaler_replaces_a_lost_node_that_terminating_pods_fill():
    cluster = cluster_of()
    cluster.submit(SetNodePool("pool", cpu_milli=150, memory_mib=1_024, max=1, labels={"disk": "ssd"}))
    apply(cluster, workload("StatefulSet", terminationGracePeriodSeconds=5, nodeSelector={"disk": "ssd"}))
    cluster.run(15)
    (pod,) = pods(cluster)
    cluster.kill(pod.spec.node_name)
    cluster.run(120)
    assert [(one.ready, one.spec.node_name) for one in pods(cluster)] == [(True, "pool-2")]


def test_running_kubelet_does_not_register_a_deleted_node_again():
    cluster = cluster_of()
    apply(cluster, bare_pod("a", nodeName="c1"))  # Its image changes the node's status.
    cluster.submit(ApiRequest("delete", "Node", "c1"))
    cluster.run(15)
    assert "c1" not in cluster.store.nodes
