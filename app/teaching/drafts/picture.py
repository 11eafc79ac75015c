"""Read what the stage draws in a state, and choose the parts that show a subject."""

from __future__ import annotations

from collections.abc import Collection
from typing import Literal

from app.formats.talk import StepSubject
from app.teaching.script.queries import kubernetes_object
from app.vocabulary.base import ClusterState, Fields
from app.world.task_numbers import letters_of

CONSENSUS = StepSubject(["replicas", "log"])
WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")
RECENT_S, BACKLOG_PER_POD = 5, 10
"""As in `model/services.ts`: the seconds behind a Service's figures, and the queue that shows an overload."""


def role_of(state: ClusterState, node: str) -> str:
    return str(state.get("node", {}).get(node, {}).get("role", ""))


def nodes_of(state: ClusterState, role: str) -> list[str]:
    return [node for node in state.get("node", {}) if role_of(state, node) == role]


def is_up(state: ClusterState, node: str) -> bool:
    return bool(state["node"].get(node, {}).get("state") == "up")


def is_single_decree(state: ClusterState) -> bool:
    return bool(state["run"]["run"]["constants"].get("protocol") == "singledecree")


def owner_of(state: ClusterState, pod: str) -> str:
    """Return a pod's Job or workload as `Kind/namespace/name`, or else the pod itself."""
    name = f"Pod/{pod}"
    while name.startswith(("Pod/", "ReplicaSet/")):
        owners = kubernetes_object(state, name).get("metadata", {}).get("ownerReferences")
        if not owners or name.startswith(owners[0]["kind"]):
            break
        name = f"{owners[0]['kind']}/{pod.partition('/')[0]}/{owners[0]['name']}"
    return name


def letter_of(state: ClusterState, pod: str) -> str:
    numbered = state.get("task-number", {}).get(pod)
    return letters_of(numbered["number"]) if numbered else pod


def running_on(state: ClusterState, node: str) -> list[str]:
    """Return the pods whose containers run on a compute node."""
    return [row[0] for row in state.get("memory", {}).get(node, {}).get("running", ())]


def reported_running_on(state: ClusterState, nodes: Collection[str]) -> set[str]:
    """Return the pods that the control plane believes to run on these nodes."""
    return {
        key
        for key, pod in state.get("Pod", {}).items()
        if pod["spec"].get("nodeName") in nodes and pod.get("status", {}).get("phase") == "Running"
    }


def ongoing_episodes(state: ClusterState, name: str = "") -> list[Fields]:
    """Return the ongoing episodes, or only those that affect `name`."""
    ongoing = [episode for episode in state.get("episode", {}).values() if episode["to_us"] is None]
    return [episode for episode in ongoing if not name or name in episode["affected"]]


def services_of(state: ClusterState, workload: str) -> set[str]:
    backends = state.get("backends", {})
    return {f"Service/{key}" for key in backends if workload in backends[key]["workloads"]}


def service_status(state: ClusterState, key: str) -> Literal["failing", "slow", "healthy", "unclear"]:
    """Return what the figures and queues of a Service show."""
    traffic = state.get("traffic", {}).get(key, {})
    recent, endpoints = traffic.get("series", [])[-RECENT_S:], traffic.get("endpoints", [])
    workloads = state.get("backends", {}).get(key, {}).get("workloads", ())
    kinds = {
        episode["kind"]
        for name in (f"Service/{key}", *workloads)
        for episode in ongoing_episodes(state, name)
    }
    if any(failed for _, _, failed, _ in recent) or kinds & {
        "requests-failing",
        "workload-down",
        "crash-loop",
    }:
        return "failing"
    pods = [endpoint["pod"] for endpoint in endpoints]
    is_any_down = not all(is_up(state, endpoint["node"]) for endpoint in endpoints)
    if not pods or not traffic["rate"] or is_any_down or state.get("not-serving", {}).keys() & pods:
        return "unclear"
    queued = sum(traffic.get("queues", {}).get(pod, 0) for pod in pods)
    if queued >= BACKLOG_PER_POD * len(pods):
        return "slow"
    is_calm = 2 * queued < BACKLOG_PER_POD * len(pods)
    return "healthy" if is_calm and any(ok for _, ok, _, _ in recent) else "unclear"


def compute_subject(state: ClusterState, name: str = "", pod: str = "") -> StepSubject:
    """Show the compute nodes, with the figures of the Service of the object `name`, or by default of any."""
    related = {name, *services_of(state, name)}
    for key, traffic in state.get("traffic", {}).items():
        if traffic["rate"] and (not name or f"Service/{key}" in related):
            return StepSubject(["compute", "workloads"], pod=pod, service=key)
    return StepSubject(["compute"], pod=pod)


def whole_cluster(state: ClusterState) -> StepSubject:
    return StepSubject(["replicas", "compute"]) if nodes_of(state, "compute") else CONSENSUS


def subject_of_nodes(state: ClusterState, nodes: Collection[str]) -> StepSubject:
    """Return the parts that draw all of these nodes."""
    roles = {role_of(state, node) for node in nodes}
    if roles == {"compute"}:
        return compute_subject(state)
    return whole_cluster(state) if roles & {"compute", "api"} else CONSENSUS


def has_traffic(state: ClusterState) -> bool:
    return bool(state.get("background", {}).get("background", {}).get("on"))
