"""LimitRange and ResourceQuota admission.

Messages are from kubernetes.io, "Configure Minimum and Maximum Memory Constraints" and "Resource Quotas".
"""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.protocol.api_events import ObjectApplied
from app.orchestration.protocol.operations import DeleteObject
from app.vocabulary.replicated import Request
from tests.orchestration.apply import apply, cluster_of, event_messages, pods
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import make_object

Amounts = dict[str, str]


def pod(
    name: str, requests: Amounts | None = None, limits: Amounts | None = None, **spec: Any
) -> dict[str, Any]:
    resources = {"requests": requests or {}, "limits": limits or {}}
    container = {"name": "main", "image": "nginx", "resources": resources}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name},
        "spec": {"containers": [container], **spec},
    }


def cluster_with(*policies: dict[str, Any]) -> Cluster:
    """Create a cluster with these limit ranges and quotas."""
    cluster = cluster_of()
    apply(cluster, *policies)
    cluster.run(1)
    return cluster


def apply_error(cluster: Cluster, manifest: dict[str, Any]) -> str:
    """Apply a pod and return the API's error message, or ""."""
    apply(cluster, manifest)
    cluster.run(1)
    return str(cluster.events_of(ObjectApplied)[-1].message)


def limits(**item: Any) -> dict[str, Any]:
    return make_object("v1", "LimitRange", spec={"limits": [{"type": "Container", **item}]})


def quota(**spec: Any) -> dict[str, Any]:
    return make_object("v1", "ResourceQuota", spec=spec)


@pytest.mark.parametrize(
    ("item", "requests", "limit", "expected"),
    [
        ({"max": {"cpu": "500m"}, "min": {"cpu": "100m"}}, {}, {}, ({"cpu": "500m"}, {"cpu": "500m"})),
        (
            {"default": {"memory": "512Mi"}, "defaultRequest": {"memory": "256Mi"}},
            {},
            {},
            ({"memory": "256Mi"}, {"memory": "512Mi"}),
        ),
        ({"default": {"memory": "512Mi"}}, {}, {"memory": "1Gi"}, ({"memory": "1Gi"}, {"memory": "1Gi"})),
        (
            {"default": {"memory": "512Mi"}, "defaultRequest": {"memory": "256Mi"}},
            {"memory": "128Mi"},
            {},
            ({"memory": "128Mi"}, {"memory": "512Mi"}),
        ),
    ],
)
def test_limit_range_fills_in_defaults(item, requests, limit, expected):
    cluster = cluster_with(limits(**item))
    apply(cluster, pod("p", requests, limit))
    cluster.run(2)
    resources = cluster.store.pods["default/p"].spec.containers[0].resources
    assert (resources.requests, resources.limits) == expected


@pytest.mark.parametrize(
    ("item", "requests", "limit", "reason"),
    [
        (
            {"max": {"memory": "1Gi"}},
            {"memory": "800Mi"},
            {"memory": "1500Mi"},
            "maximum memory usage per Container is 1Gi, but limit is 1500Mi",
        ),
        (
            {"min": {"memory": "500Mi"}},
            {"memory": "100Mi"},
            {"memory": "800Mi"},
            "minimum memory usage per Container is 500Mi, but request is 100Mi",
        ),
        (
            {"maxLimitRequestRatio": {"cpu": "2"}},
            {"cpu": "100m"},
            {"cpu": "500m"},
            "cpu max limit to request ratio per Container is 2, but provided ratio is 5.000000",
        ),
        (
            {"type": "Pod", "max": {"cpu": "1"}},
            {"cpu": "500m"},
            {},
            "maximum cpu usage per Pod is 1.  No limit is specified",
        ),
    ],
)
def test_limit_range_rejects_out_of_range_resources(item, requests, limit, reason):
    assert (
        apply_error(cluster_with(limits(**item)), pod("p", requests, limit))
        == f'pods "p" is forbidden: {reason}'
    )


def test_quota_usage_tracks_creation_and_deletion():
    cluster = cluster_with(quota(hard={"requests.cpu": "1", "pods": "5", "limits.memory": "3Gi"}))
    fitting = pod("a", {"cpu": "600m"}, {"cpu": "1", "memory": "1Gi"})
    assert apply_error(cluster, fitting) == ""
    again = {**fitting, "metadata": {"name": "b"}}
    assert apply_error(cluster, again) == (
        'pods "b" is forbidden: exceeded quota: it, requested: requests.cpu=600m, used: requests.cpu=600m,'
        " limited: requests.cpu=1"
    )
    used = cluster.store.objects["ResourceQuota"]["default/it"].status.used
    assert used == {"requests.cpu": "600m", "pods": "1", "limits.memory": "1Gi"}
    cluster.decide(Request("", 0, DeleteObject("Pod", "default/a", cluster.now_us)))
    cluster.run(40)
    assert cluster.store.objects["ResourceQuota"]["default/it"].status.used["requests.cpu"] == "0"


def test_cpu_quota_requires_explicit_limits():
    error = apply_error(
        cluster_with(quota(hard={"limits.cpu": "2", "requests.cpu": "1"})), pod("p", {"cpu": "100m"})
    )
    assert error == 'pods "p" is forbidden: failed quota: it: must specify limits.cpu for: main'


@pytest.mark.parametrize(
    ("spec", "manifest", "admitted"),
    [
        ({"hard": {"pods": "0"}, "scopes": ["BestEffort"]}, pod("p", {"cpu": "1"}), True),
        ({"hard": {"pods": "0"}, "scopes": ["BestEffort"]}, pod("p"), False),
        ({"hard": {"pods": "0"}, "scopes": ["Terminating"]}, pod("p"), True),
        ({"hard": {"pods": "0"}, "scopes": ["Terminating"]}, pod("p", activeDeadlineSeconds=5), False),
        ({"hard": {"count/deployments.apps": "0"}}, pod("p"), True),
    ],
)
def test_quota_scopes(spec, manifest, admitted):
    assert (apply_error(cluster_with(quota(**spec)), manifest) == "") == admitted


def test_exceeded_quota_is_reported_as_failed_create():
    template = {"metadata": {"labels": {"app": "x"}}, "spec": pod("x")["spec"]}
    cluster = cluster_with(quota(hard={"pods": "1"}))
    selector = {"matchLabels": {"app": "x"}}
    apply(
        cluster,
        make_object(
            "apps/v1", "ReplicaSet", spec={"replicas": 3, "selector": selector, "template": template}
        ),
    )
    cluster.run(5)
    assert len(pods(cluster)) == 1
    assert any(
        "exceeded quota: it, requested: pods=1, used: pods=1, limited: pods=1" in one
        for one in event_messages(cluster, "FailedCreate")
    )
