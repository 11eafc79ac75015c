"""Fake kubelets: a bound pod becomes ready at once, and a deleted one stops at once."""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Collection
from contextlib import suppress
from typing import Any

from urllib3.exceptions import HTTPError

from tests.differential.control_plane import ControlPlane

Document = dict[str, Any]
LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
RENEW_S = 20


def start_kubelets(plane: ControlPlane, down: Collection[str] = ()) -> None:
    """Sync the pods in a thread, which ends with the control plane. Nodes may be added to `down` later."""

    def watch() -> None:
        with suppress(HTTPError):
            while True:
                path = "/api/v1/pods?watch=1&resourceVersion=0&fieldSelector=spec.nodeName%21%3D"
                for line in plane.request("GET", path, preload_content=False):
                    event = json.loads(line)
                    if (
                        event["type"] in ("ADDED", "MODIFIED")
                        and event["object"]["spec"]["nodeName"] not in down
                    ):
                        _sync(plane, event["object"])

    threading.Thread(target=watch, daemon=True).start()


def start_heartbeats(plane: ControlPlane, nodes: Collection[str], down: Collection[str]) -> None:
    """Renew the leases of the nodes that are not down, in a thread that ends with the control plane."""

    def renew() -> None:
        headers = {"Content-Type": "application/apply-patch+yaml"}
        with suppress(HTTPError):
            while True:
                spec = {"renewTime": time.strftime("%Y-%m-%dT%H:%M:%S.000000Z", time.gmtime())}
                lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "spec": spec}
                for node in nodes:
                    if node not in down:
                        named = {**lease, "metadata": {"name": node}}
                        plane.request("PATCH", f"{LEASES}/{node}?fieldManager=kubelet", named, headers)
                time.sleep(RENEW_S)

    threading.Thread(target=renew, daemon=True).start()


def report(plane: ControlPlane, pod: Document, phase: str, ready: bool) -> None:
    """Write a pod's status."""
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    ended = {"terminated": {"exitCode": 143, "finishedAt": now}}
    state = {"running": {"startedAt": now}} if phase == "Running" else ended
    status = {
        "phase": phase,
        "startTime": pod["status"].get("startTime", now),
        "conditions": [{"type": "Ready", "status": str(ready), "lastTransitionTime": now}],
        "containerStatuses": [
            {"name": one["name"], "image": one["image"], "ready": ready, "state": state}
            for one in pod["spec"]["containers"]
        ],
    }
    plane.request(
        "PATCH", f"{_path(pod)}/status", {"metadata": {"uid": pod["metadata"]["uid"]}, "status": status}
    )


def _sync(plane: ControlPlane, pod: Document) -> None:
    metadata, phase = pod["metadata"], pod["status"]["phase"]
    if "deletionTimestamp" not in metadata:
        if phase == "Pending":
            report(plane, pod, "Running", ready=True)
    elif phase in ("Pending", "Running"):
        report(plane, pod, "Failed", ready=False)
    elif metadata.get("deletionGracePeriodSeconds"):
        plane.request(
            "DELETE", _path(pod), {"gracePeriodSeconds": 0, "preconditions": {"uid": metadata["uid"]}}
        )


def _path(pod: Document) -> str:
    return "/api/v1/namespaces/{namespace}/pods/{name}".format(**pod["metadata"])
