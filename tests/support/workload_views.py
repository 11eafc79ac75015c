"""A Deployment with an autoscaler, and locators for the views that show it."""

from __future__ import annotations

import json
import re
import uuid
from typing import Any

from tests.support.server import ServerProcess

WEB: list[dict[str, Any]] = [
    {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web"},
        "spec": {
            "replicas": 2,
            "selector": {"matchLabels": {"app": "web"}},
            "template": {
                "metadata": {"labels": {"app": "web"}},
                "spec": {
                    "containers": [
                        {"name": "web", "image": "web:1", "resources": {"requests": {"cpu": "400m"}}}
                    ]
                },
            },
        },
    },
    {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "web"},
        "spec": {
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
            "minReplicas": 2,
            "maxReplicas": 6,
            "metrics": [
                {
                    "type": "Resource",
                    "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}},
                }
            ],
        },
    },
]


def web_manifest(_run: object) -> str:
    """Return `WEB` as text, for `SimulatedRun.call` in static/checks/simulator.testing.ts."""
    return json.dumps(WEB)


def send_command(server: ServerProcess, run: str, **command: Any) -> None:
    """Send a command over REST, for tests that only check how the dashboard shows its effect."""
    server.request("POST", f"/api/v1/runs/{run}/commands", {"id": str(uuid.uuid4()), "command": command})


def web_is_ready(replicas: int) -> re.Pattern[str]:
    """Match the summary of the `web` Deployment once all its replicas are ready."""
    return re.compile(rf"^Deployment web\D+{replicas}\D+{replicas} ")
