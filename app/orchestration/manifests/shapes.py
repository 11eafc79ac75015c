"""Per-kind adjustments where a stored object differs from its API representation.

Go clients assume that the API server has filled in certain fields, and crash without them.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.orchestration.manifests.job_fields import pod_labels, with_generated_selector, with_index_variable
from app.orchestration.objects.autoscaler import METRIC_SOURCES
from app.orchestration.objects.default_objects import DEFAULT_ACCOUNT
from app.orchestration.objects.hashing import hex_digest, uuid_of

Document = dict[str, Any]
VERSION = "v1.36.0+sim"
"""The version that the API server and the kubelets report."""
NODE_LEASES = "kube-node-lease"
"""The namespace in which clients look for the Leases of nodes."""
ACCOUNT_FIELDS = ("serviceAccountName", "serviceAccount")
"""The field of a pod spec that names its ServiceAccount, and the deprecated alias."""
_SYSTEM = {
    "architecture": "amd64",
    "containerRuntimeVersion": "simulated",
    "kernelVersion": "simulated",
    "kubeProxyVersion": VERSION,
    "kubeletVersion": VERSION,
    "operatingSystem": "linux",
    "osImage": "Synod, simulated",
}


def account_of(spec: Document) -> str:
    """Return the name of the ServiceAccount in a pod spec."""
    return str(next((spec[name] for name in ACCOUNT_FIELDS if spec.get(name)), DEFAULT_ACCOUNT))


def _pod(pod: Document) -> Document:
    status = dict(pod.get("status", {}))
    for part in ("containerStatuses", "initContainerStatuses"):
        if part in status:
            status[part] = [_container_status(pod["metadata"].get("uid", ""), one) for one in status[part]]
    status |= {f"{name}s": [{"ip": status[name]}] for name in ("hostIP", "podIP") if name in status}
    return {
        **pod,
        "metadata": _labelled(pod["metadata"]),
        "spec": {
            "securityContext": {},
            "enableServiceLinks": True,
            "priority": 0,
            **with_index_variable(pod),
            **dict.fromkeys(ACCOUNT_FIELDS, account_of(pod["spec"])),
        },
        "status": {"phase": "Pending", **status},
    }


def _container_status(pod_uid: str, status: Document) -> Document:
    """Add the IDs that a runtime assigns once it has created the container. Each restart creates a new one."""
    status = {"ready": False, "restartCount": 0, "image": "", "imageID": "", **status}
    attempt = status["restartCount"]
    for field in ("state", "lastState"):
        state = status.get(field, {})
        if "running" in state or "terminated" in state:
            container_id = "containerd://" + hex_digest(f"{pod_uid}/{status['name']}/{attempt}")
            attempt -= 1
            status.setdefault("containerID", container_id)
            status["imageID"] = _image_id(status["image"])
            if "terminated" in state:
                status[field] = {"terminated": {**state["terminated"], "containerID": container_id}}
    return status


def _image_id(image: str) -> str:
    name, _, digest = image.partition("@")
    path, slash, last = name.rpartition("/")
    return f"{path}{slash}{last.partition(':')[0]}@{digest or 'sha256:' + hex_digest(image)}"


def _labelled(metadata: Document) -> Document:
    """Add the generated labels to a Job's pod."""
    generated = pod_labels(metadata)
    return {**metadata, "labels": metadata["labels"] | generated} if generated else metadata


def _node(node: Document) -> Document:
    name = node["metadata"]["name"]
    ids = {field: uuid_of(f"{field}/{name}") for field in ("bootID", "systemUUID")}
    status = {
        **(node.get("status") or {}),
        "nodeInfo": {**_SYSTEM, **ids, "machineID": hex_digest(name)[:32]},
    }
    # A kubelet posts its status only on a change. Its Lease is the real heartbeat.
    status["conditions"] = [
        {"lastHeartbeatTime": one.get("lastTransitionTime"), **one} for one in status.get("conditions", ())
    ]
    return {**node, "status": status}


def _job(job: Document) -> Document:
    return {**job, "spec": with_generated_selector(job), "status": job.get("status", {})}


def _autoscaler(autoscaler: Document) -> Document:
    """Give each metric of the spec its status, at the same position. That of a failed metric is empty."""
    values = autoscaler["status"].get("currentMetrics")
    if not values:
        return autoscaler
    metrics = autoscaler["spec"].get("metrics", ())
    keys, statuses = [_metric_key(metric) for metric in metrics], []
    for at, (metric, key) in enumerate(zip(metrics, keys, strict=True)):
        # Stored values have only a type and a name. If metrics share both and one failed, none can be attributed.
        found = [value for value in values if (value["type"], value.get("name")) == key]
        is_known = len(found) == keys.count(key)
        statuses.append(_metric_status(metric, found[keys[:at].count(key)]) if is_known else {"type": ""})
    return {**autoscaler, "status": {**autoscaler["status"], "currentMetrics": statuses}}


def _metric_key(metric: Document) -> tuple[str, str]:
    source = metric[METRIC_SOURCES[metric["type"]]]
    return metric["type"], source.get("metric", source)["name"]


def _metric_status(metric: Document, value: Document) -> Document:
    field = METRIC_SOURCES[metric["type"]]
    source = {name: item for name, item in metric[field].items() if name != "target"}
    current = {name: item for name, item in value.items() if name not in ("type", "name")}
    return {"type": metric["type"], field: {**source, "current": current}}


def _revision(revision: Document) -> Document:
    """Render the template as a patch of its owner, which `kubectl rollout undo` sends unchanged."""
    return {**revision, "data": {"spec": {"template": {**revision["data"], "$patch": "replace"}}}}


def _event(event: Document) -> Document:
    source, about = event.get("source", ""), event["involvedObject"]
    return {
        **event,
        # The store qualifies an unmodelled kind with its group.
        "involvedObject": {**about, "kind": about.get("kind", "").partition(".")[0]},
        "source": {"component": source},
        "reportingComponent": source,
        "reportingInstance": "",
        "eventTime": event.get("firstTimestamp", "1970-01-01T00:00:00Z").replace("Z", ".000000Z"),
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
    "ControllerRevision": _revision,
    "EndpointSlice": _endpoints,
    "Event": _event,
    "HorizontalPodAutoscaler": _autoscaler,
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
