"""The columns that `kubectl get` prints for each kind.

Source: kubernetes/kubernetes, pkg/printers/internalversion/printers.go.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any, NamedTuple

from app.kubeapi.clock import age

Document = dict[str, Any]
NONE, UNKNOWN, UNSET = "<none>", "<unknown>", "<unset>"


class Column(NamedTuple):
    """A table column.

    Attributes:
        kind: Its type, such as integer, string or date.
        priority: 1 shows it only with `-o wide`.
    """

    name: str
    cell: Callable[[Document], Any]
    kind: str = "string"
    priority: int = 0


def at(path: str, missing: Any = NONE) -> Callable[[Document], Any]:
    """Return a function that reads the value at a path such as "spec.nodeName"."""
    names = path.split(".")

    def cell(document: Document) -> Any:
        value: Any = document
        for name in names:
            value = value.get(name) if isinstance(value, dict) else None
        return missing if value in (None, "", [], {}) else value

    return cell


def since(text: Any) -> str:
    """Format the age of a timestamp."""
    if not isinstance(text, str) or not text:
        return UNKNOWN
    then = datetime.fromisoformat(text.replace("Z", "+00:00"))
    return age(int((datetime.now(UTC) - then).total_seconds()))


def _count(path: str) -> Callable[[Document], Any]:
    return at(path, 0)


def age_cell(path: str = "metadata.creationTimestamp") -> Callable[[Document], str]:
    find = at(path, "")
    return lambda document: since(find(document))


def _ratio(first: str, second: str) -> Callable[[Document], str]:
    item, other = _count(first), _count(second)
    return lambda document: f"{item(document)}/{other(document)}"


def labels_cell(path: str) -> Callable[[Document], str]:
    find = at(path, {})
    return lambda document: ",".join(f"{key}={value}" for key, value in find(document).items()) or NONE


def selector_cell(path: str) -> Callable[[Document], str]:
    """Format a label selector as `kubectl get -l` takes it."""
    forms = {"In": "{} in ({})", "NotIn": "{} notin ({})", "Exists": "{}", "DoesNotExist": "!{}"}
    find = at(path, {})

    def cell(document: Document) -> str:
        selector = find(document)
        parts = [(key, f"{key}={value}") for key, value in (selector.get("matchLabels") or {}).items()]
        for one in selector.get("matchExpressions") or ():
            if not one or not one.get("key") or one.get("operator") not in forms:
                return "<error>"
            values = ",".join(sorted(value or "" for value in one.get("values") or ()))
            parts.append((one["key"], forms[one["operator"]].format(one["key"], values)))
        return ",".join(text for _, text in sorted(parts)) or NONE

    return cell


def _containers(field: str, spec: str = "spec") -> Callable[[Document], str]:
    find = at(f"{spec}.template.spec.containers", [])
    return lambda document: ",".join(str(container.get(field, "")) for container in find(document))


def _pod_status(pod: Document) -> str:
    """Return a pod's Status column: its most specific reason, as kubectl shows it."""
    status, spec = pod.get("status") or {}, pod.get("spec") or {}
    reason = status.get("reason") or status.get("phase", "")
    gated = [item for item in status.get("conditions", ()) if item.get("reason") == "SchedulingGated"]
    reason = "SchedulingGated" if gated and not spec.get("nodeName") else reason
    reason = _init_reason(pod) or _container_reason(pod, reason)
    if pod["metadata"].get("deletionTimestamp") and status.get("reason") == "NodeLost":
        return "Unknown"
    finished = status.get("phase") in ("Succeeded", "Failed")
    return "Terminating" if pod["metadata"].get("deletionTimestamp") and not finished else reason


def _init_reason(pod: Document) -> str:
    """Describe the first unfinished init container. Once the pod is initialised, its containers take precedence."""
    if _has_condition(pod, "Initialized") and _container_reason(pod, ""):
        return ""
    statuses = at("status.initContainerStatuses", ())(pod)
    for number, item in enumerate(statuses):
        ended = item.get("state", {}).get("terminated")
        is_up = item.get("started") and item["name"] in _sidecars(pod)
        if not is_up and (ended is None or ended.get("exitCode")):
            reason = _state_reason(item)
            return f"Init:{number}/{len(statuses)}" if reason in ("", "PodInitializing") else f"Init:{reason}"
    return ""


def _container_reason(pod: Document, default: str) -> str:
    statuses = at("status.containerStatuses", ())(pod)
    reason = next(filter(None, map(_state_reason, statuses)), default)
    if reason == "Completed" and any(one.get("ready") and "running" in one["state"] for one in statuses):
        return "Running" if _has_condition(pod, "Ready") else "NotReady"
    return reason


def _state_reason(status: Document) -> str:
    state = status.get("state", {})
    if (ended := state.get("terminated")) is not None:
        return str(ended.get("reason") or f"ExitCode:{ended.get('exitCode', 0)}")
    return str(state.get("waiting", {}).get("reason", ""))


def _has_condition(pod: Document, name: str) -> bool:
    return any((one["type"], one["status"]) == (name, "True") for one in at("status.conditions", ())(pod))


def _long_running(pod: Document) -> list[Document]:
    """Return the statuses of a pod's containers and sidecars."""
    status, sidecars = pod.get("status") or {}, _sidecars(pod)
    init = [item for item in status.get("initContainerStatuses", ()) if item["name"] in sidecars]
    return [*init, *status.get("containerStatuses", ())]


def _sidecars(pod: Document) -> list[str]:
    return [
        one["name"] for one in pod["spec"].get("initContainers", ()) if one.get("restartPolicy") == "Always"
    ]


def _ready(pod: Document) -> str:
    total = len(pod["spec"].get("containers", ())) + len(_sidecars(pod))
    return f"{sum(1 for item in _long_running(pod) if item.get('ready'))}/{total}"


def _restarts(pod: Document) -> str:
    initializing = _init_reason(pod) and not _has_condition(pod, "Initialized")
    statuses = pod["status"]["initContainerStatuses"] if initializing else _long_running(pod)
    ends = [item.get("lastState", {}).get("terminated", {}).get("finishedAt", "") for item in statuses]
    count = sum(int(item.get("restartCount", 0)) for item in statuses)
    return f"{count} ({since(max(ends))} ago)" if count and max(ends, default="") else str(count)


def _node_status(node: Document) -> str:
    ready = [item for item in node["status"].get("conditions", ()) if item["type"] == "Ready"]
    state = "Unknown" if not ready else "Ready" if ready[0]["status"] == "True" else "NotReady"
    return f"{state},SchedulingDisabled" if node.get("spec", {}).get("unschedulable") else state


def _address(kind: str) -> Callable[[Document], str]:
    addresses = at("status.addresses", ())
    return lambda node: next((one["address"] for one in addresses(node) if one["type"] == kind), NONE)


def _roles(node: Document) -> str:
    prefix = "node-role.kubernetes.io/"
    labels = node["metadata"].get("labels") or {}
    return ",".join(sorted(name.removeprefix(prefix) for name in labels if name.startswith(prefix))) or NONE


def _job_status(job: Document) -> str:
    conditions = (job.get("status") or {}).get("conditions", ())
    states = [condition["type"] for condition in conditions if condition["status"] == "True"]
    states += ["Terminating"] if job["metadata"].get("deletionTimestamp") else []
    by_precedence = ("Complete", "Failed", "Terminating", "Suspended", "FailureTarget", "SuccessCriteriaMet")
    return next((state for state in by_precedence if state in states), "Running")


def _completions(job: Document) -> str:
    done, spec = _count("status.succeeded")(job), job["spec"]
    if spec.get("completions") is not None:
        return f"{done}/{spec['completions']}"
    return f"{done}/1 of {spec['parallelism']}" if spec.get("parallelism", 1) > 1 else f"{done}/1"


def _duration(job: Document) -> str:
    started, ended = at("status.startTime", "")(job), at("status.completionTime", "")(job)
    if not started:
        return ""
    if not ended:
        return since(started)
    first, last = (datetime.fromisoformat(text.replace("Z", "+00:00")) for text in (started, ended))
    return age(int((last - first).total_seconds()))


def _last_schedule(job: Document) -> str:
    when = at("status.lastScheduleTime", "")(job)
    return since(when) if when else NONE


def _flag(path: str) -> Callable[[Document], str]:
    find = at(path, False)
    return lambda document: str(bool(find(document))).lower()


def _object(event: Document) -> str:
    reference = event["involvedObject"]
    return f"{reference['kind'].lower()}/{reference['name']}"


def _modes(path: str) -> Callable[[Document], str]:
    short = {
        "ReadWriteOnce": "RWO",
        "ReadOnlyMany": "ROX",
        "ReadWriteMany": "RWX",
        "ReadWriteOncePod": "RWOP",
    }
    find = at(path, [])
    return lambda document: ",".join(short.get(mode, mode) for mode in find(document))


def _targets(scaler: Document) -> str:
    targets = []
    current = (scaler.get("status") or {}).get("currentMetrics") or []
    for number, metric in enumerate(scaler["spec"].get("metrics", ())):
        kind = metric["type"][:1].lower() + metric["type"][1:]
        source = metric.get(kind, {})
        current_value = current[number].get(kind, {}).get("current", {}) if number < len(current) else {}
        target = source.get("target", {})
        name = source.get("name") or source.get("metric", {}).get("name", "")
        if "averageUtilization" in target:
            utilization = (
                f"{current_value['averageUtilization']}%"
                if "averageUtilization" in current_value
                else UNKNOWN
            )
            targets.append(f"{name}: {utilization}/{target['averageUtilization']}%")
        else:
            target_value = target.get("averageValue") or target.get("value", "")
            targets.append(
                f"{name}: {current_value.get('averageValue') or current_value.get('value') or UNKNOWN}/{target_value}"
            )
    return ", ".join(targets) or NONE


def _claim(volume: Document) -> str:
    reference = volume["spec"].get("claimRef")
    return f"{reference.get('namespace', '')}/{reference['name']}" if reference else ""


def _claim_state(claim: Document) -> str:
    """Return a ResourceClaim's State column."""
    if not at("status.allocation", None)(claim):
        return "pending"
    return "allocated,reserved" if at("status.reservedFor", [])(claim) else "allocated"


def _owner(document: Document) -> str:
    owner = next(iter(document["metadata"].get("ownerReferences") or ()), None)
    return f"{owner['kind'].lower()}/{owner['name']}" if owner else NONE


AGE = Column("Age", age_cell())
_WORKLOAD = (
    Column("Containers", _containers("name"), priority=1),
    Column("Images", _containers("image"), priority=1),
)
_SELECTOR = Column("Selector", selector_cell("spec.selector"), priority=1)
_REPLICAS = (
    Column("Desired", _count("spec.replicas"), "integer"),
    Column("Current", _count("status.replicas"), "integer"),
    Column("Ready", _count("status.readyReplicas"), "integer"),
    AGE, *_WORKLOAD, _SELECTOR,
)  # fmt: skip
_ATTRIBUTES = Column("VolumeAttributesClass", at("spec.volumeAttributesClassName", UNSET))
_VOLUME_MODE = Column("VolumeMode", at("spec.volumeMode", UNSET), priority=1)
_DATA = Column(
    "Data",
    lambda document: len(document.get("data") or {}) + len(document.get("binaryData") or {}),
    "integer",
)

COLUMNS: dict[str, tuple[Column, ...]] = {
    "ConfigMap": (_DATA, AGE),
    "ControllerRevision": (
        Column("Controller", _owner), Column("Revision", at("revision"), "integer"), AGE,
    ),
    "CSINode": (Column("Drivers", lambda node: len(at("spec.drivers", [])(node)), "integer"), AGE),
    "CronJob": (
        Column("Schedule", at("spec.schedule")), Column("Timezone", at("spec.timeZone")),
        Column("Suspend", lambda job: str(bool(job["spec"].get("suspend"))), "boolean"),
        Column("Active", lambda job: len(at("status.active", [])(job)), "integer"),
        Column("Last Schedule", _last_schedule), AGE,
        Column("Containers", _containers("name", "spec.jobTemplate.spec"), priority=1),
        Column("Images", _containers("image", "spec.jobTemplate.spec"), priority=1),
        Column("Selector", selector_cell("spec.jobTemplate.spec.selector"), priority=1),
    ),
    "DaemonSet": (
        Column("Desired", _count("status.desiredNumberScheduled"), "integer"),
        Column("Current", _count("status.currentNumberScheduled"), "integer"),
        Column("Ready", _count("status.numberReady"), "integer"),
        Column("Up-to-date", _count("status.updatedNumberScheduled"), "integer"),
        Column("Available", _count("status.numberAvailable"), "integer"),
        Column("Node Selector", labels_cell("spec.template.spec.nodeSelector")), AGE, *_WORKLOAD, _SELECTOR,
    ),
    "Deployment": (
        Column("Ready", _ratio("status.readyReplicas", "spec.replicas")),
        Column("Up-to-date", _count("status.updatedReplicas"), "integer"),
        Column("Available", _count("status.availableReplicas"), "integer"), AGE, *_WORKLOAD, _SELECTOR,
    ),
    "Event": (
        Column("Type", at("type")), Column("Reason", at("reason")), Column("Object", _object),
        Column("Source", at("source.component", ""), priority=1), Column("Message", at("message", "")),
        Column("First Seen", age_cell("firstTimestamp"), priority=1), Column("Count", _count("count"), "integer", 1),
    ),
    "HorizontalPodAutoscaler": (
        Column("Reference", lambda document: "{kind}/{name}".format(**document["spec"]["scaleTargetRef"])),
        Column("Targets", _targets), Column("MinPods", at("spec.minReplicas", 1)),
        Column("MaxPods", _count("spec.maxReplicas"), "integer"),
        Column("Replicas", _count("status.currentReplicas"), "integer"), AGE,
    ),
    "Job": (
        Column("Status", _job_status), Column("Completions", _completions), Column("Duration", _duration), AGE,
        *_WORKLOAD, _SELECTOR,
    ),
    "Lease": (Column("Holder", at("spec.holderIdentity", "")), AGE),
    "Namespace": (Column("Status", at("status.phase")), AGE),
    "Node": (
        Column("Status", _node_status), Column("Roles", _roles), AGE,
        Column("Version", at("status.nodeInfo.kubeletVersion")),
        Column("Internal-IP", _address("InternalIP"), priority=1), Column("External-IP", _address("ExternalIP"), priority=1),
        Column("OS-Image", at("status.nodeInfo.osImage"), priority=1),
        Column("Kernel-Version", at("status.nodeInfo.kernelVersion"), priority=1),
        Column("Container-Runtime", at("status.nodeInfo.containerRuntimeVersion"), priority=1),
    ),
    "PersistentVolume": (
        Column("Capacity", at("spec.capacity.storage", "")), Column("Access Modes", _modes("spec.accessModes")),
        Column("Reclaim Policy", at("spec.persistentVolumeReclaimPolicy", "")), Column("Status", at("status.phase", "")),
        Column("Claim", _claim), Column("StorageClass", at("spec.storageClassName", "")), _ATTRIBUTES,
        Column("Reason", at("status.reason", "")), AGE, _VOLUME_MODE,
    ),
    "PersistentVolumeClaim": (
        Column("Status", at("status.phase", "")), Column("Volume", at("spec.volumeName", "")),
        Column("Capacity", at("status.capacity.storage", "")), Column("Access Modes", _modes("status.accessModes")),
        Column("StorageClass", at("spec.storageClassName", "")), _ATTRIBUTES, AGE, _VOLUME_MODE,
    ),
    "Pod": (
        Column("Ready", _ready), Column("Status", _pod_status), Column("Restarts", _restarts), AGE,
        Column("IP", at("status.podIP"), priority=1), Column("Node", at("spec.nodeName"), priority=1),
        Column("Nominated Node", at("status.nominatedNodeName"), priority=1),
        Column("Readiness Gates", lambda pod: NONE, priority=1),
    ),
    "PodDisruptionBudget": (
        Column("Min Available", at("spec.minAvailable", "N/A")), Column("Max Unavailable", at("spec.maxUnavailable", "N/A")),
        Column("Allowed Disruptions", _count("status.disruptionsAllowed"), "integer"), AGE,
    ),
    "PriorityClass": (
        Column("Value", _count("value"), "integer"), Column("Global-Default", _flag("globalDefault"), "boolean"),
        AGE, Column("PreemptionPolicy", at("preemptionPolicy")),
    ),
    "ReplicaSet": _REPLICAS,
    "ReplicationController": (*_REPLICAS[:-1], Column("Selector", labels_cell("spec.selector"), priority=1)),
    "ResourceClaim": (Column("State", _claim_state), AGE),
    "ResourceSlice": (
        Column("Node", at("spec.nodeName")), Column("Driver", at("spec.driver")), Column("Pool", at("spec.pool.name")), AGE,
    ),
    "RuntimeClass": (Column("Handler", at("handler")), AGE),
    "Secret": (Column("Type", at("type", "Opaque")), _DATA, AGE),
    "ServiceAccount": (AGE,),
    "StatefulSet": (Column("Ready", _ratio("status.readyReplicas", "spec.replicas")), AGE, *_WORKLOAD),
    "StorageClass": (
        Column("Provisioner", at("provisioner")), Column("ReclaimPolicy", at("reclaimPolicy")),
        Column("VolumeBindingMode", at("volumeBindingMode")),
        Column("AllowVolumeExpansion", _flag("allowVolumeExpansion")), AGE,
    ),
}  # fmt: skip
"""The columns after the name, by kind. `columns_network` and `columns_rules` add more; other kinds show only Age."""
