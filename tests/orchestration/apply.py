"""Helpers for applying manifests to the test cluster and inspecting the result."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

from app.orchestration.api.writes import write_operation
from app.orchestration.objects.pod import Pod
from app.orchestration.patching import MERGE
from app.orchestration.protocol.commands import ApiRequest
from app.orchestration.protocol.operations import PatchObject
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.replicated import Request
from tests.orchestration.harness import Cluster


def cluster_of(**more: Any) -> Cluster:
    """Create a cluster of six registered nodes with 4 CPUs each."""
    cluster = Cluster(**more)
    cluster.run(2)
    return cluster


def apply(cluster: Cluster, *manifests: dict[str, Any]) -> None:
    """Apply manifests, like `kubectl apply`."""
    cluster.submit(SubmitManifest(json.dumps(list(manifests))))


def load_manifest(shared: Path, name: str) -> list[dict[str, Any]]:
    """Load one of the small shared manifests."""
    text = (shared / "conformance/manifests/own" / f"{name}.yaml").read_text(encoding="utf-8")
    return list(yaml.safe_load_all(text))


def patch(cluster: Cluster, kind: str, name: str, **changes: Any) -> None:
    """Patch an object as another client would."""
    fields = changes.pop("fields", {})
    if fields:
        cluster.decide(Request("", 0, PatchObject(kind, f"default/{name}", cluster.now_us, fields=fields)))
    if changes:
        request = ApiRequest(
            "patch", kind, name, "default", object=json.dumps({"metadata": changes}), patch_type=MERGE
        )
        cluster.decide(Request("", 0, write_operation(request, cluster.now_us, cluster.settings)))


def pods(cluster: Cluster, *, active: bool = False) -> list[Pod]:
    """Return all pods, or with `active` only those that are neither finished nor terminating."""
    all_pods = cluster.store.pods.values()
    return [pod for pod in all_pods if not active or not (pod.finished or pod.terminating)]


def names(cluster: Cluster) -> list[str]:
    """Return the sorted names of the active pods."""
    return sorted(pod.metadata.name for pod in pods(cluster, active=True))


def at_every_write(cluster: Cluster, callback: Callable[[], None]) -> None:
    """Call `callback` after every later write to the store."""
    decide = cluster.decide

    def watched(request: Request, sender: str = "") -> None:
        decide(request, sender)
        callback()

    cluster.decide = watched  # type: ignore[method-assign]


def event_messages(cluster: Cluster, reason: str) -> list[str]:
    """Return the messages of the Events with this reason."""
    return [event.message for event in cluster.store.events.values() if event.reason == reason]
