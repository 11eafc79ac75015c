"""The `scale` subresource (autoscaling/v1 Scale) of a workload's document."""

from __future__ import annotations

from typing import Any

from app.orchestration.objects.api_status import ApiError

Document = dict[str, Any]


def scale_of(workload: Document) -> Document:
    """Return the Scale of a workload."""
    names = ("name", "namespace", "uid", "resourceVersion", "creationTimestamp")
    chosen = workload["spec"].get("selector") or {}
    labels = chosen.get("matchLabels") or chosen
    selector = ",".join(f"{key}={value}" for key, value in labels.items() if isinstance(value, str))
    return {
        "kind": "Scale",
        "apiVersion": "autoscaling/v1",
        "metadata": {name: workload["metadata"][name] for name in names if name in workload["metadata"]},
        "spec": {"replicas": workload["spec"].get("replicas", 0)},
        "status": {"replicas": (workload.get("status") or {}).get("replicas", 0), "selector": selector},
    }


def with_scale(workload: Document, scale: Document) -> Document:
    """Return the workload with the replica count of a Scale. Raises ApiError."""
    spec = scale.get("spec") or {}
    count = spec.get("replicas", 0) if isinstance(spec, dict) else spec
    if type(count) is not int or count < 0:
        raise ApiError("Invalid", f"spec.replicas: Invalid value: {count!r}: must be a whole number from 0")
    return {**workload, "spec": {**workload["spec"], "replicas": count}}
