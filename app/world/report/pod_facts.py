"""Read a stored pod, and find the action that stopped it or keeps it from starting."""

from __future__ import annotations

import re
from collections.abc import Iterable
from itertools import islice

from app.checking.health.effects_gen import EFFECTS
from app.orchestration.objects.hashing import uuid_of
from app.orchestration.objects.quantity import parse_quantity
from app.vocabulary.base import Fields
from app.vocabulary.fault_effects import DEGRADING_LINKS
from app.world.report.causes import latest
from app.world.report.context import Context
from app.world.report.inventory import KUBELET_EVICTION, Pod
from app.world.report.model import Action, Problem

PREEMPTORS_MAX = 200
"""Only this many of the newest pods are searched for a preemptor."""
CONFIGURATION_KINDS = {"configmap": "ConfigMap", "secret": "Secret"}
_NOT_FOUND = re.compile(r'(configmap|secret) "([^"]+)" not found')
_WAITING = {
    "CrashLoopBackOff": "crashing",
    "ErrImagePull": "image",
    "ImagePullBackOff": "image",
    "ErrImageNeverPull": "image",
    "InvalidImageName": "image",
    "CreateContainerConfigError": "config",
}


def condition(status: Fields, name: str) -> Fields:
    """Return an object's condition of this type, or an empty mapping."""
    conditions: list[Fields] = status.get("conditions") or []
    for one in conditions:
        if one.get("type") == name:
            return one
    return {}


def are_containers_ready(status: Fields) -> bool:
    containers = status.get("containerStatuses", ())
    return bool(containers) and all(container.get("ready") for container in containers)


def requested(spec: Fields, resource: str) -> int:
    """Return what a pod's containers request: thousandths of a CPU, or bytes."""
    requests = ((one.get("resources") or {}).get("requests") or {} for one in spec.get("containers", ()))
    return sum(parse_quantity(str(one.get(resource, "0")), resource) for one in requests)


def problem_of(pod: Pod, status: Fields) -> str:
    """Return the `Pod.problem` of a pod that is not ready. It counts as crashing until it is ready."""
    if not pod.node:
        return "no-room" if condition(status, "PodScheduled").get("reason") == "Unschedulable" else ""
    for container in (*status.get("initContainerStatuses", ()), *status.get("containerStatuses", ())):
        if problem := _WAITING.get(((container.get("state") or {}).get("waiting") or {}).get("reason", "")):
            return problem
    return pod.problem if pod.problem == "crashing" else ""


def missing_object_of(pod: Pod, status: Fields) -> str:
    """Return the ConfigMap or Secret that a pod's status reports as missing, or ""."""
    if match := _NOT_FOUND.search(str(status)):
        return f"{CONFIGURATION_KINDS[match[1]]}/{pod.key.partition('/')[0]}/{match[2]}"
    return ""


def start_cause(context: Context, pod: Pod) -> Action | None:
    """Return the action that keeps a pod from becoming ready."""
    for key, fault in context.cluster.get("fault", {}).items() if pod.problem == "image" else ():
        if EFFECTS.get(fault["fault"]) == "blocks-images":
            return context.causes.active.get(f"fault/{key}")
    if pod.crash and (loop := context.ongoing("crash-loop", pod.owner)):
        return loop.cause
    if cause := context.inventory.removed.get(pod.missing_object):
        return cause
    if pod.node and not pod.problem and (cause := context.separation(pod.node, context.leader)):
        return cause
    if pod.problem == "no-room" and (cause := _last_node_lost(context)) and cause.at_us <= pod.problem_us:
        return cause
    return pod.created_by if pod.problem == "no-room" or not pod.owner else pod.revised_by


def _last_node_lost(context: Context) -> Action | None:
    """If no compute node takes pods, return the action that took the last one away."""
    causes = []
    for node, fields in context.cluster["node"].items() if context.faults else ():
        if fields.get("role") == "compute":
            faults = (context.faults.get(f"{kind}/{node}") for kind in ("node", "Node"))
            found = [context.separation(node, context.leader), *(one.cause for one in faults if one)]
            if not any(found):
                return None
            causes.append(min(filter(None, found), key=lambda action: action.seq))
    return latest(*causes)


def lossy_link(context: Context, node: str) -> Action | None:
    """Return the latest fault that has lost or delayed messages of a node while its lease ran out."""
    faults = list(filter(degrades_links, context.faults.values()))
    ended = context.causes.ended_loss
    if ended and context.now_us - ended[1] <= context.constants.get("grace_us", 0):
        faults.append(ended[0])
    return latest(*(one.cause for one in faults if node in one.affected or not one.affected))


def degrades_links(fault: Problem) -> bool:
    return EFFECTS.get(fault.details.get("fault", "")) in DEGRADING_LINKS


def preemption_cause(context: Context, message: str) -> Action | None:
    """Return the action that created the pod whose UID a `Preempted` Event names."""
    for pod in islice(reversed(context.inventory.pods.values()), PREEMPTORS_MAX):
        if not pod.node and uuid_of(pod.uid) in message:
            owner = context.inventory.subjects.get(pod.owner)
            return latest(owner.changed_by, owner.reduced_by) if owner else pod.created_by
    return None


def pressure_cause(context: Context, large_pods: Iterable[str]) -> Action | None:
    """Return the action that left a node short of memory: the last one that brought it a large pod."""
    pods = filter(None, map(context.inventory.pods.get, large_pods))
    return latest(*(pod.created_by for pod in pods))


def stop_cause(context: Context, pod: Pod) -> Action | None:
    """Return the action that has made a pod stop, or stop being ready."""
    active = context.causes.active
    if cause := pod.stopped_by or active.get(f"node/{pod.node}"):
        return cause
    if not context.node(pod.node) and (cause := context.inventory.removed.get(f"Machine/{pod.node}")):
        return cause
    if pod.disruption in ("PreemptionByScheduler", KUBELET_EVICTION):
        return None
    if pod.disruption == "EvictionByEvictionAPI":
        return active.get(f"Node/{pod.node}")
    if pod.disruption:
        fault = context.separation(pod.node, context.leader)
        return fault or latest(active.get(f"Node/{pod.node}"), pod.unreachable_by)
    if pod.terminating:
        if (owner := context.inventory.subjects.get(pod.owner)) is None:
            return None
        return (
            owner.revised_by if owner.wants_pods and pod.created_us < owner.revised_us else owner.changed_by
        )
    if pod.container == "stopped" or pod.problem:
        return start_cause(context, pod)  # Its own program has ended.
    cause = context.separation(pod.node, context.leader) or (start_cause(context, pod) if pod.crash else None)
    return cause or (pod.unreachable_by if pod.containers_ready and not pod.ready else None)
