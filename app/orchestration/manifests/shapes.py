"""Per-kind adjustments where a stored object differs from its API representation.

Go clients assume that the API server has filled in certain fields, and crash without them.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.orchestration.objects.default_objects import DEFAULT_ACCOUNT

Document = dict[str, Any]
JOB_NAME, OLD_JOB_NAME = "batch.kubernetes.io/job-name", "job-name"
VERSION = "v1.36.0+sim"
"""The version that the API server and the kubelets report."""
NODE_LEASES = "kube-node-lease"
"""The namespace in which clients look for the Leases of nodes."""
ACCOUNT_FIELDS = ("serviceAccountName", "serviceAccount")
"""The field of a pod spec that names its ServiceAccount, and the deprecated alias."""
_SYSTEM = {
    "architecture": "amd64",
    "bootID": "",
    "containerRuntimeVersion": "simulated",
    "kernelVersion": "simulated",
    "kubeProxyVersion": VERSION,
    "kubeletVersion": VERSION,
    "machineID": "",
    "operatingSystem": "linux",
    "osImage": "Synod, simulated",
    "systemUUID": "",
}


def account_of(spec: Document) -> str:
    """Return the name of the ServiceAccount in a pod spec."""
    return str(next((spec[name] for name in ACCOUNT_FIELDS if spec.get(name)), DEFAULT_ACCOUNT))


def _pod(pod: Document) -> Document:
    status = {
        name: value
        for name, value in (pod.get("status") or {}).items()
        if name not in ("finishTime", "exitCode", "restartCount", "result")
    }
    for part in ("containerStatuses", "initContainerStatuses"):
        if part in status:
            status[part] = [
                {"ready": False, "restartCount": 0, "image": "", "imageID": "", **one} for one in status[part]
            ]
    status |= {f"{name}s": [{"ip": status[name]}] for name in ("hostIP", "podIP") if name in status}
    return {
        **pod,
        "metadata": _labelled(pod["metadata"]),
        "spec": {
            "securityContext": {},
            **pod["spec"],
            **dict.fromkeys(ACCOUNT_FIELDS, account_of(pod["spec"])),
        },
        "status": {"phase": "Pending", **status},
    }


def _labelled(metadata: Document) -> Document:
    """Add the legacy job-name label to a Job's pod."""
    labels = metadata.get("labels") or {}
    if JOB_NAME not in labels:
        return metadata
    return {**metadata, "labels": {**labels, OLD_JOB_NAME: labels[JOB_NAME]}}


def _node(node: Document) -> Document:
    status = {**(node.get("status") or {}), "nodeInfo": _SYSTEM}
    # A kubelet posts its status only on a change. Its Lease is the real heartbeat.
    status["conditions"] = [
        {"lastHeartbeatTime": one.get("lastTransitionTime"), **one} for one in status.get("conditions", ())
    ]
    return {**node, "status": status}


def _job(job: Document) -> Document:
    status = {
        name: value
        for name, value in (job.get("status") or {}).items()
        if name not in ("failureTime", "result", "failureStreak")
    }
    selector = {"matchLabels": {JOB_NAME: job["metadata"].get("name", "")}}
    return {**job, "spec": {**job["spec"], "selector": selector}, "status": status}


def _event(event: Document) -> Document:
    source = event.get("source", "")
    return {
        **event,
        "source": {"component": source},
        "reportingComponent": source,
        "reportingInstance": "",
        "eventTime": event.get("lastTimestamp", "1970-01-01T00:00:00Z").replace("Z", ".000000Z"),
    }


def _service(service: Document) -> Document:
    return {
        **service,
        "spec": {"type": "ClusterIP", **(service.get("spec") or {})},
        "status": {"loadBalancer": {}, **service.get("status", {})},
    }


def _endpoints(one: Document) -> Document:
    return {**one, "ports": [{"name": "", "protocol": "TCP", **port} for port in one.get("ports") or ()]}


def _replication(controller: Document) -> Document:
    """Render a ReplicationController's selector as a plain map."""
    spec = controller["spec"]
    return {**controller, "spec": {**spec, "selector": (spec.get("selector") or {}).get("matchLabels", {})}}


def _node_lease(lease: Document) -> Document:
    metadata = {**lease["metadata"], "namespace": NODE_LEASES}
    return {**lease, "metadata": metadata, "spec": {**lease["spec"], "leaseDurationSeconds": 40}}


def _secret(secret: Document) -> Document:
    return {**secret, "type": secret.get("type") or "Opaque"}


SHAPES: dict[str, Callable[[Document], Document]] = {
    "EndpointSlice": _endpoints,
    "Event": _event,
    "Job": _job,
    "Lease": _node_lease,
    "Node": _node,
    "Pod": _pod,
    "ReplicationController": _replication,
    "Secret": _secret,
    "Service": _service,
}


NEW_EVENT_FIELDS = {
    "involvedObject": "regarding", "message": "note", "source": "deprecatedSource", "count": "deprecatedCount",
    "firstTimestamp": "deprecatedFirstTimestamp", "lastTimestamp": "deprecatedLastTimestamp",
    "reportingComponent": "reportingController",
}  # fmt: skip
"""The fields of a `v1` Event that have another name in `events.k8s.io/v1`."""


def new_event(event: Document) -> Document:
    """Convert a `v1` Event to `events.k8s.io/v1`."""
    return {
        **{NEW_EVENT_FIELDS.get(name, name): value for name, value in event.items()},
        "apiVersion": "events.k8s.io/v1",
    }
