"""Restore pods in the state that the dump shows, and the priority classes that they use."""

from __future__ import annotations

from app.i18n import translate
from app.orchestration.controllers.node_lifecycle import READY_TAINTS, eviction_delay_us, status_of
from app.orchestration.objects.addresses import is_ip
from app.orchestration.objects.meta import plain
from app.orchestration.objects.node import NO_EXECUTE, Node, Taint
from app.orchestration.objects.pod import (
    CONTAINERS_READY,
    DEFAULT_SCHEDULER,
    INITIALIZED,
    MIRROR,
    PENDING,
    POD_READY,
    POD_SCHEDULED,
    RUNNING,
    Container,
    Pod,
)
from app.orchestration.objects.priority_class import SYSTEM_CLASSES
from app.orchestration.objects.requests import is_sidecar
from app.orchestration.scheduler.plugins.taint_toleration import tolerates
from app.orchestration.settings import DATACENTER
from app.scenarios.cluster_import.dump import Document, conditions_of, count_in, mapping_at, mappings_in
from app.scenarios.cluster_import.objects import Inventory, Item, owner_of


def drop_terminating_pods(inventory: Inventory) -> tuple[Pod, ...]:
    """Leave out the pods that are being deleted, and return them. On a node that is down, they stay."""
    dropped = []
    for pod in inventory.all(Pod.KIND):
        if not pod.dumped["metadata"].get("deletionTimestamp"):
            continue
        node = inventory.get(Node.KIND, pod.obj.spec.node_name)
        if node is not None and conditions_of(node.dumped).get("Ready", {}).get("status") == "Unknown":
            pod.manifest["metadata"]["deletionTimestamp"] = 0
        else:
            inventory.remove(pod, translate("import-skipped-terminating"))
            dropped.append(pod.obj)
    return tuple(dropped)


def restore_pods(inventory: Inventory) -> None:
    """Give each pod its status. Start times keep their order, by which the scheduler chooses preemption victims."""
    pods = sorted(inventory.all(Pod.KIND), key=lambda pod: str(pod.status.get("startTime") or ""))
    for start_us, pod in enumerate(pods):
        spec, key = pod.obj.spec, pod.obj.key
        node = inventory.get(Node.KIND, spec.node_name)
        if node is None:
            inventory.report.assume("pending", key)
        else:
            pod.manifest["status"] = _status(inventory, pod, start_us)
        _add_tolerations(inventory, pod, None if node is None else node.obj)
        if owner_of(pod.dumped).get("kind") == Node.KIND:
            pod.manifest["metadata"]["annotations"].setdefault(MIRROR, "")
        if spec.scheduler_name != DEFAULT_SCHEDULER:
            inventory.report.assume("scheduler", spec.scheduler_name)
            inventory.report.lack("scheduler", spec.scheduler_name, pod.subject)
        if spec.resource_claims:
            inventory.report.assume("devices", key)
            inventory.report.lack("devices", key, pod.subject)


def restore_priorities(inventory: Inventory) -> None:
    """Add the PriorityClasses that the dump lacks, with the values that admission copied into their pods."""
    values = {one.key: one.value for one in SYSTEM_CLASSES}
    values |= {item.obj.key: item.obj.value for item in inventory.all("PriorityClass")}
    for pod in sorted(inventory.all(Pod.KIND), key=lambda pod: "priority" not in pod.dumped["spec"]):
        spec = pod.obj.spec
        name = spec.priority_class_name
        if name and name not in values:
            values[name] = spec.priority
            fields = {
                "preemptionPolicy": spec.preemption_policy,
                "globalDefault": _is_defaulted(inventory, pod),
            }
            _add_class(inventory, name, value=spec.priority, **fields)
            if "priority" not in pod.dumped["spec"]:
                inventory.report.lack("missing-object", f"PriorityClass/{name}")
        if name and pod.manifest["spec"].get("priority") is None:
            pod.manifest["spec"] = {**pod.manifest["spec"], "priority": values[name]}
    for item in list(inventory):
        template = getattr(getattr(item.obj, "spec", None), "template", None)
        name = "" if template is None else template.spec.priority_class_name
        if name and name not in values:
            values[name] = 0
            _add_class(inventory, name, value=0)
            inventory.report.lack("missing-object", f"PriorityClass/{name}", item.subject)


def _add_class(inventory: Inventory, name: str, **fields: object) -> None:
    header = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}}
    inventory.add(header | fields)
    inventory.report.assume("priority-class", name)


def _is_defaulted(inventory: Inventory, pod: Item) -> bool:
    """Check whether the pod has a class that its template does not name, which must be the global default."""
    reference = owner_of(pod.dumped)
    owner = inventory.get(reference.get("kind", ""), f"{pod.obj.metadata.namespace}/{reference.get('name')}")
    template = None if owner is None else getattr(getattr(owner.obj, "spec", None), "template", None)
    return template is not None and not template.spec.priority_class_name


def _status(inventory: Inventory, pod: Item, start_us: int) -> Document:
    spec, phase = pod.obj.spec, PENDING if pod.status.get("phase") == PENDING else RUNNING
    condition = conditions_of(pod.dumped).get(POD_READY)
    containers = mappings_in(pod.status, "containerStatuses")
    ready = condition["status"] == "True" if condition else all(one.get("ready") for one in containers)
    ready = ready and phase == RUNNING
    if not ready:
        inventory.report.assume("unready", pod.obj.key)
    elif condition is None and not containers:
        inventory.report.assume("pod-ready", pod.obj.key)
    holds = {POD_SCHEDULED: True, INITIALIZED: phase == RUNNING, CONTAINERS_READY: ready, POD_READY: ready}
    dumped = {
        str(one.get("name")): one for one in (*containers, *mappings_in(pod.status, "initContainerStatuses"))
    }
    mains = [_container(one, dumped.get(one.name, {}), phase, ready) for one in spec.containers]
    inits = [_container(one, dumped.get(one.name, {}), phase, ready, True) for one in spec.init_containers]
    return {
        "phase": phase,
        "startTime": start_us,
        "conditions": [{"type": name, "status": str(value)} for name, value in holds.items()],
        "restartCount": sum(one["restartCount"] for one in (*mains, *inits)),
        "containerStatuses": mains,
        "initContainerStatuses": inits,
        **{name: pod.status[name] for name in ("hostIP", "podIP") if is_ip(pod.status.get(name))},
    }


def _container(spec: Container, dumped: Document, phase: str, ready: bool, is_init: bool = False) -> Document:
    waiting = mapping_at(dumped, "state", "waiting")
    state: Document = {"running": {"startedAt": 0}}
    if waiting or phase == PENDING:
        state = {"waiting": {"reason": str(waiting.get("reason") or "ContainerCreating")}}
    elif is_init and not is_sidecar(spec):
        state = {"terminated": {"exitCode": 0, "reason": "Completed"}}
    return {
        "name": spec.name,
        "image": spec.image,
        "ready": bool(dumped.get("ready", ready)),
        "started": "running" in state,
        "restartCount": count_in(dumped, "restartCount"),
        "state": state,
    }


def _add_tolerations(inventory: Inventory, pod: Item, node: Node | None) -> None:
    """Add the default toleration. A pod that its node's present taints would evict tolerates them without limit."""
    tolerations = DATACENTER.with_default_toleration(pod.obj.spec).tolerations
    taints = [] if node is None else [one for one in node.spec.taints if one.effect == NO_EXECUTE]
    if node is not None and not node.ready:
        taints.append(Taint(READY_TAINTS[status_of(node)], NO_EXECUTE))
    added: list[Document] = []
    if taints and eviction_delay_us(tolerations, taints) is not None:
        inventory.report.assume("not-evicted", pod.obj.key)
        tolerations = tuple(
            one
            for one in tolerations
            if one.toleration_seconds is None or not any(tolerates(one, taint) for taint in taints)
        )
        keys = dict.fromkeys(taint.key for taint in taints)
        added = [{"key": key, "operator": "Exists", "effect": NO_EXECUTE} for key in keys]
    pod.manifest["spec"] = {**pod.manifest["spec"], "tolerations": [*plain(tolerations), *added]}
