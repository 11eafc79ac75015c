"""Helpers that create workloads for the autoscaler, descheduler and drain tests."""

from __future__ import annotations

from typing import Any

import msgspec

from app.orchestration.objects.deployment import Deployment
from app.orchestration.objects.meta import KubeObject
from app.orchestration.protocol.operations import CreateObject
from app.vocabulary.replicated import Request
from tests.orchestration.harness import Cluster


def create(cluster: Cluster, kind: type[KubeObject], name: str, spec: Any, **metadata: Any) -> None:
    raw = {"metadata": {"name": name, "namespace": "default", "uid": name, **metadata}, "spec": spec}
    cluster.decide(Request("", 0, CreateObject(msgspec.convert(raw, kind), cluster.now_us)))


def deploy(cluster: Cluster, replicas: int, cpu: str = "900m", name: str = "web", **pod: Any) -> None:
    labels = {"app": name}
    container = {"name": "main", "resources": {"requests": {"cpu": cpu, "memory": "64Mi"}}}
    template = {"metadata": {"name": "", "labels": labels}, "spec": {"containers": [container], **pod}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
    create(cluster, Deployment, name, spec)
