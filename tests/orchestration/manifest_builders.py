"""Builders for minimal manifests."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

TEMPLATE: dict[str, Any] = {
    "metadata": {"labels": {"app": "web"}},
    "spec": {"containers": [{"name": "main", "image": "x"}]},
}


def workload(kind: str, image: str = "x", **spec: Any) -> dict[str, Any]:
    """Build a Deployment, ReplicaSet, StatefulSet or DaemonSet."""
    template = deepcopy(TEMPLATE)
    template["spec"]["containers"][0]["image"] = image
    return {
        "apiVersion": "apps/v1",
        "kind": kind,
        "metadata": {"name": "web"},
        "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": template, **spec},
    }


def make_object(version: str, kind: str, **fields: Any) -> dict[str, Any]:
    """Build an object of any kind."""
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "it"}, **fields}


def autoscaler(**spec: Any) -> dict[str, Any]:
    """Build a HorizontalPodAutoscaler."""
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    return make_object(
        "autoscaling/v2", "HorizontalPodAutoscaler", spec={"scaleTargetRef": target, "maxReplicas": 5, **spec}
    )


def pod(**spec: Any) -> dict[str, Any]:
    """Build a Pod."""
    return make_object("v1", "Pod", spec={"containers": [{"name": "main", "image": "x"}], **spec})
