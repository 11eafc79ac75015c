"""Clusters with a web service, for tests of user requests."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

KEY = "default/web"
LABELS = {"app": "web"}
PROBE = {"readinessProbe": {"httpGet": {"port": 80}, "periodSeconds": 1}}


def service(**spec: Any) -> dict[str, Any]:
    spec = {"selector": LABELS, "ports": [{"port": 80}], **spec}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": spec}


def deployment(
    replicas: int = 3, annotations: dict[str, str] | None = None, grace_s: int = 30, **container: Any
) -> dict[str, Any]:
    container = {"name": "web", "image": "nginx:1.27", "resources": {"requests": {"cpu": "1"}}, **container}
    template = {
        "metadata": {"labels": LABELS, "annotations": annotations or {}},
        "spec": {"containers": [container], "terminationGracePeriodSeconds": grace_s},
    }
    spec = {"replicas": replicas, "selector": {"matchLabels": LABELS}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}


def pods(cores: Sequence[float]) -> list[dict[str, Any]]:
    """Return a pod for each CPU limit."""
    templates = [deployment(resources={"limits": {"cpu": str(limit)}})["spec"]["template"] for limit in cores]
    return [
        {**template, "apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"web-{n}", "labels": LABELS}}
        for n, template in enumerate(templates)
    ]


def manifest(*documents: dict[str, Any]) -> str:
    return "\n---\n".join(map(json.dumps, documents))
