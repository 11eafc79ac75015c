"""Pod-level resources (KEP-2837), which take precedence over container resources.

Cases are from kubernetes.io, "Assign Pod-level CPU and memory resources".
"""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.kubelet import Capacity
from app.orchestration.kubelet.usage import usage_of
from app.orchestration.manifests import objects_of
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.requests import limits_of, qos_class, requests_of, scoring_requests
from app.orchestration.protocol.api_events import ObjectApplied
from tests.orchestration.apply import apply, cluster_of
from tests.orchestration.manifest_builders import make_object

Amounts = dict[str, str]
MIB = 1 << 20


def amounts(requests: Amounts | None = None, limits: Amounts | None = None) -> dict[str, Any]:
    return {"requests": requests or {}, "limits": limits or {}}


def pod(pod_level: dict[str, Any] | None, *containers: dict[str, Any], **spec: Any) -> dict[str, Any]:
    """Build a pod with pod-level resources and one container per further argument."""
    each = [{"name": f"c{at}", "image": "x", "resources": it} for at, it in enumerate(containers or ({},))]
    return make_object(
        "v1",
        "Pod",
        spec={"containers": each, **({} if pod_level is None else {"resources": pod_level}), **spec},
    )


def read(manifest: dict[str, Any]) -> Pod:
    (found,) = objects_of(manifest)
    assert type(found) is Pod
    return found


@pytest.mark.parametrize(
    ("manifest", "requests", "limits"),
    [
        (pod(amounts({"cpu": "1"}), amounts({"cpu": "200m"}), {}), {"cpu": 1000}, {}),
        (
            pod(amounts({"cpu": "1"}), amounts({"cpu": "200m", "memory": "1Mi"})),
            {"cpu": 1000, "memory": MIB},
            {},
        ),
        # A missing request defaults to the containers' total, or else to the limit.
        (pod(amounts(limits={"cpu": "1"}), amounts({"cpu": "200m"})), {"cpu": 200}, {"cpu": 1000}),
        (pod(amounts(limits={"cpu": "1"}), {}), {"cpu": 1000}, {"cpu": 1000}),
        (pod(amounts(limits={"cpu": "1"}), amounts({"memory": "1Mi"})), {"cpu": 1000, "memory": MIB}, {"cpu": 1000}),
        (
            pod(amounts({"cpu": "1"}, {"cpu": "2"}), {}, overhead={"cpu": "100m"}),
            {"cpu": 1100},
            {"cpu": 2100},
        ),
        (pod(amounts(), amounts({"cpu": "200m"}, {"cpu": "300m"})), {"cpu": 200}, {"cpu": 300}),
    ],
)  # fmt: skip
def test_effective_requests_and_limits(manifest, requests, limits):
    spec = read(manifest).spec
    assert (requests_of(spec), limits_of(spec)) == (requests, limits)


@pytest.mark.parametrize(
    ("manifest", "scored"),
    [
        (pod(amounts({"cpu": "1"}), {}, {}), {"cpu": 1000, "memory": 400 * MIB}),
        (pod(amounts({"cpu": "1"}), amounts({"memory": "1Mi"}), {}), {"cpu": 1000, "memory": MIB}),
        (pod(None, {}, {}), {"cpu": 200, "memory": 400 * MIB}),
    ],
)
def test_requests_used_for_scoring(manifest, scored):
    assert scoring_requests(read(manifest).spec) == scored


QUOTA_EXCEEDED = (
    'pods "it" is forbidden: exceeded quota: it, requested: requests.cpu=2, used: requests.cpu=0,'
    " limited: requests.cpu=1"
)
BELOW_CONTAINERS = (
    'Pod "it" is invalid: spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to'
    " aggregate container requests of 2"
)
BOTH = {"cpu": "1", "memory": "1Gi"}


@pytest.mark.parametrize(
    ("manifest", "quality"),
    [
        (pod(amounts(BOTH, BOTH), {}), "Guaranteed"),
        (pod(amounts(limits=BOTH), {}), "Guaranteed"),
        (pod(amounts(limits=BOTH), amounts({"cpu": "100m"})), "Burstable"),
        (pod(amounts({"cpu": "1"}), amounts(BOTH, BOTH) | {"requests": {"cpu": "1"}}), "Burstable"),
        (pod(None, {}), "BestEffort"),
    ],
)
def test_qos_class_uses_pod_level_resources(manifest, quality):
    assert qos_class(read(manifest).spec) == quality


@pytest.mark.parametrize(
    ("manifest", "path", "allowed"),
    [
        (
            pod(amounts({"cpu": "500m"}), amounts({"cpu": "300m"}), amounts({"cpu": "500m"})),
            "spec.resources.requests[cpu]",
            "at least what its containers ask for, 800m",
        ),
        (
            pod(amounts(limits={"memory": "1Gi"}), amounts({"memory": "1Mi"}, {"memory": "2Gi"})),
            "spec.containers[0].resources.limits[memory]",
            "at most the limit of the pod, 1Gi",
        ),
        (pod(amounts({"cpu": "2"}, {"cpu": "1"})), "spec.resources.requests[cpu]", "at most its limit, 1"),
        (pod(amounts({"ephemeral-storage": "1Gi"})), "spec.resources.requests", "cpu and memory"),
    ],
)
def test_inconsistent_resources_are_rejected(manifest, path, allowed):
    with pytest.raises(ManifestError) as error:
        read(manifest)
    fields = error.value.refused.fields
    assert (fields["where"], fields["allowed"]) == (path, allowed)


def test_scheduler_and_kubelet_use_pod_level_requests():
    cluster = cluster_of(nodes={"c1": Capacity(4000, 8192)})
    requested = pod(amounts({"cpu": "3"}), amounts({"cpu": "100m"}))
    apply(cluster, requested, requested | {"metadata": {"name": "second"}})
    cluster.run(5)
    first, second = cluster.store.pods["default/it"], cluster.store.pods["default/second"]
    assert (first.status.phase, second.status.phase) == ("Running", "Pending")
    assert second.status.conditions[0].message.startswith("0/1 nodes are available: 1 Insufficient cpu.")
    assert cluster.processes["c1"].admitted.used["cpu"] == 3000


@pytest.mark.parametrize(
    ("manifest", "usage"),
    [
        (pod(amounts({"cpu": "1", "memory": "1Gi"}), {}, {}), (500, 768 * MIB)),
        (pod(amounts({"cpu": "1"}, {"cpu": "1"}), metadata={}), (500, 16 * MIB)),
    ],
)
def test_default_usage_derives_from_requests(manifest, usage):
    manifest["spec"].pop("metadata", None)
    assert usage_of(read(manifest), None) == usage


def test_containers_share_the_pod_memory_limit():
    cluster = cluster_of(nodes={"c1": Capacity(4000, 8192)})
    apply(
        cluster,
        pod(amounts(limits={"memory": "100Mi"}), {}, {})
        | {"metadata": {"name": "it", "annotations": {"sim/usage": "10m,150Mi"}}},
    )
    cluster.run(20)
    statuses = cluster.store.pods["default/it"].status.container_statuses
    ends = [one.last_state.terminated or one.state.terminated for one in statuses]
    assert [end and end.reason for end in ends] == ["OOMKilled", "OOMKilled"]


@pytest.mark.parametrize(
    ("policy", "requested", "message"),
    [
        (
            make_object("v1", "ResourceQuota", spec={"hard": {"requests.cpu": "1"}}),
            pod(amounts({"cpu": "2"}), {}),
            QUOTA_EXCEEDED,
        ),
        (
            make_object("v1", "ResourceQuota", spec={"hard": {"requests.cpu": "1"}}),
            pod(None, {}),
            'pods "it" is forbidden: failed quota: it: must specify requests.cpu for: c0',
        ),
        (
            make_object("v1", "ResourceQuota", spec={"hard": {"requests.cpu": "1", "limits.cpu": "1"}}),
            pod(amounts({"cpu": "1"}), {}),
            "",
        ),
        (
            make_object("v1", "LimitRange", spec={"limits": [{"type": "Pod", "max": {"cpu": "1"}}]}),
            pod(amounts(limits={"cpu": "2"}), {}),
            'pods "it" is forbidden: maximum cpu usage per Pod is 1, but limit is 2',
        ),
        (
            make_object("v1", "LimitRange", spec={"limits": [{"type": "Container", "default": {"cpu": "2"}}]}),
            pod(amounts({"cpu": "1"}), {}),
            BELOW_CONTAINERS,
        ),
    ],
)  # fmt: skip
def test_quotas_and_limit_ranges_use_pod_level_resources(policy, requested, message):
    cluster = cluster_of()
    apply(cluster, policy)
    cluster.run(1)
    apply(cluster, requested)
    cluster.run(1)
    assert cluster.events_of(ObjectApplied)[-1].message == message
