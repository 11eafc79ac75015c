"""Gang scheduling with PodGroup and Workload (scheduling.k8s.io/v1alpha2).

Messages are from kubernetes/kubernetes v1.36, pkg/scheduler/framework/plugins/gangscheduling.
"""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.kubelet import Capacity
from app.orchestration.manifests import objects_of
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.pod import POD_SCHEDULED
from app.orchestration.protocol.api_events import ObjectApplied
from app.orchestration.protocol.operations import DeleteObject
from app.vocabulary.replicated import Request
from tests.orchestration.apply import apply, cluster_of, pods
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import make_object

API_VERSION = "scheduling.k8s.io/v1alpha2"
TOO_FEW = "waiting for minCount pods from a gang to appear in scheduling queue"
NOT_YET = "waiting for minCount pods from a gang to be scheduled"
NO_GROUP = 'waiting for pods\'s pod group "team" to appear in scheduling queue'


def group(minimum: int | None = None, name: str = "team") -> dict[str, Any]:
    policy = {"basic": {}} if minimum is None else {"gang": {"minCount": minimum}}
    return make_object(API_VERSION, "PodGroup", metadata={"name": name}, spec={"schedulingPolicy": policy})


def pod(name: str, cpu: str = "1", team: str | None = "team", **spec: Any) -> dict[str, Any]:
    container = {"name": "main", "image": "x", "resources": {"requests": {"cpu": cpu}}}
    belongs = {} if team is None else {"schedulingGroup": {"podGroupName": team}}
    return make_object(
        "v1", "Pod", metadata={"name": name}, spec={"containers": [container], **belongs, **spec}
    )


def members(count: int, **more: Any) -> list[dict[str, Any]]:
    return [pod(f"p{at}", **more) for at in range(count)]


def small_cluster(*nodes: str, cpu_milli: int = 2000) -> Cluster:
    """Create a cluster, by default of two nodes with 2 CPUs each."""
    return cluster_of(nodes={name: Capacity(cpu_milli, 8192) for name in nodes or ("c1", "c2")})


def node_by_pod(cluster: Cluster) -> dict[str, str]:
    return {it.metadata.name: it.spec.node_name for it in pods(cluster) if it.spec.node_name}


def scheduling_message(cluster: Cluster, name: str) -> str:
    condition = condition_of(cluster.store.pods[f"default/{name}"].status.conditions, POD_SCHEDULED)
    assert condition is not None
    return condition.message


def group_conditions(cluster: Cluster) -> list[tuple[str, str, str]]:
    """Return the PodGroup's conditions."""
    status = cluster.store.objects["PodGroup"]["default/team"].status
    return [(it.status, it.reason, it.message) for it in status.conditions]


def test_gang_waits_for_its_group_and_min_count():
    cluster = small_cluster()
    apply(cluster, *members(2))
    cluster.run(3)
    assert (node_by_pod(cluster), scheduling_message(cluster, "p0")) == ({}, NO_GROUP)
    apply(cluster, group(3))
    cluster.run(3)
    assert (node_by_pod(cluster), scheduling_message(cluster, "p0")) == ({}, TOO_FEW)
    apply(cluster, pod("p2"))
    cluster.run(3)
    assert sorted(node_by_pod(cluster)) == ["p0", "p1", "p2"]
    assert group_conditions(cluster) == [("True", "Scheduled", "")]


def test_gang_that_does_not_fit_binds_no_pods():
    cluster = small_cluster()
    apply(cluster, group(5), *members(5))
    cluster.run(5)
    assert node_by_pod(cluster) == {}
    reasons = {scheduling_message(cluster, f"p{at}") for at in range(5)}
    assert NOT_YET in reasons
    assert any(reason.startswith("0/2 nodes are available: 2 Insufficient cpu.") for reason in reasons)
    assert group_conditions(cluster) == [("False", "Unschedulable", NOT_YET)]
    apply(cluster, pod("other", "2", team=None))
    cluster.run(2)
    assert list(node_by_pod(cluster)) == ["other"]  # The waiting gang holds no capacity.


def test_gang_starts_when_capacity_is_freed():
    cluster = small_cluster()
    apply(cluster, pod("other", team=None), group(4))
    cluster.run(2)
    apply(cluster, *members(4))
    cluster.run(3)
    assert list(node_by_pod(cluster)) == ["other"]
    cluster.decide(Request("", 0, DeleteObject("Pod", "default/other", cluster.now_us)))
    cluster.run(60)
    assert sorted(node_by_pod(cluster)) == ["p0", "p1", "p2", "p3"]


def test_pods_beyond_min_count_are_bound_if_they_fit():
    cluster = small_cluster()
    apply(cluster, group(3), *members(5))
    cluster.run(3)
    assert len(node_by_pod(cluster)) == 4


def test_basic_group_schedules_pods_independently():
    cluster = small_cluster()
    apply(cluster, group(), *members(5))
    cluster.run(3)
    assert len(node_by_pod(cluster)) == 4


@pytest.mark.parametrize(("minimum", "evicted"), [(4, 2), (5, 0)])
def test_no_preemption_for_a_gang_that_cannot_start(minimum, evicted):
    cluster = small_cluster()
    apply(cluster, pod("a", "2", team=None), pod("b", "2", team=None), group(minimum))
    cluster.run(3)
    apply(cluster, *members(minimum, priority=10))
    cluster.run(90)
    assert 2 - len({"a", "b"} & node_by_pod(cluster).keys()) == evicted
    assert sum(name.startswith("p") for name in node_by_pod(cluster)) == (minimum if evicted else 0)


def test_gang_survives_leader_change():
    cluster = small_cluster()
    apply(cluster, group(3), *members(2))
    cluster.run(3)
    cluster.new_leader()
    apply(cluster, pod("p2"))
    cluster.run(3)
    assert len(node_by_pod(cluster)) == 3


@pytest.mark.parametrize(
    ("manifest", "path", "allowed"),
    [
        (
            make_object(API_VERSION, "PodGroup", spec={"schedulingPolicy": {}}),
            "spec.schedulingPolicy",
            "either basic or gang",
        ),
        (group(0), "spec.schedulingPolicy.gang.minCount", "a whole number from 1 to 2,147,483,647"),
    ],
)
def test_invalid_pod_group_is_rejected(manifest, path, allowed):
    with pytest.raises(ManifestError) as error:
        objects_of(manifest)
    fields = error.value.refused.fields
    assert (fields["where"], fields["allowed"]) == (path, allowed)


def test_scheduling_policy_is_immutable():
    cluster = small_cluster()
    template = {"name": "workers", "schedulingPolicy": {"gang": {"minCount": 2}}}
    apply(cluster, group(3), make_object(API_VERSION, "Workload", spec={"podGroupTemplates": [template]}))
    cluster.run(2)
    assert {it.did for it in cluster.events_of(ObjectApplied)} == {"created"}
    apply(cluster, group(2))
    cluster.run(2)
    assert cluster.events_of(ObjectApplied)[-1].message == (
        'PodGroup "team" is invalid: spec.schedulingPolicy: Invalid value: {"gang":{"minCount":2}}: field is immutable'
    )


@pytest.mark.parametrize("version", ["scheduling.x-k8s.io/v1alpha1", "kueue.x-k8s.io/v1beta1"])
def test_other_groups_are_custom_resources(version):
    cluster = small_cluster()
    kind = "PodGroup" if version.startswith("scheduling") else "Workload"
    apply(cluster, make_object(version, kind, spec={"minMember": 2}))
    cluster.run(2)
    assert (
        cluster.events_of(ObjectApplied)[-1].message == f'no matches for kind "{kind}" in version "{version}"'
    )
