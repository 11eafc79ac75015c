"""Kubelet admission of the pods bound to its node.

Source: kubernetes/kubernetes, pkg/kubelet/lifecycle/predicate.go (generalFilter),
pkg/kubelet/eviction/eviction_manager.go (Admit).
"""

from __future__ import annotations

from collections.abc import Mapping

from app.orchestration.kubelet.pressure import EVICTED
from app.orchestration.kubelet.running_pods import RunningPods
from app.orchestration.objects.node import MEMORY_PRESSURE_TAINT, NO_SCHEDULE, Taint
from app.orchestration.objects.pod import BEST_EFFORT, OUT_OF, Pod
from app.orchestration.objects.quantity import PODS
from app.orchestration.protocol.messages import PodsAssigned
from app.orchestration.scheduler.node_info import ANY_IP, host_ports, requests_of
from app.orchestration.scheduler.plugins.taint_toleration import tolerates, untolerated


def refusal_of(
    pod: Pod,
    assignment: PodsAssigned,
    running: RunningPods,
    allocatable: Mapping[str, int],
    under_pressure: bool,
) -> tuple[str, str] | None:
    """Return (reason, message) if the node cannot admit the pod in addition to those it holds.

    assignment: the leader's message, with the node's labels and taints.
    under_pressure: the node is under memory pressure.
    """
    tolerations = pod.spec.tolerations
    if under_pressure and pod.status.qos_class == BEST_EFFORT:
        pressure = Taint(MEMORY_PRESSURE_TAINT, NO_SCHEDULE)
        if not any(tolerates(toleration, pressure) for toleration in tolerations):
            return EVICTED, "The node had condition: [MemoryPressure]. "
    if len(running.runs) >= allocatable[PODS]:
        return OUT_OF + PODS, _insufficient(PODS, 1, len(running.runs), allocatable[PODS])
    for resource, amount in requests_of(pod.spec).items():
        offered = allocatable.get(resource, 0)
        taken = running.taken(resource, offered)
        if taken + amount > offered:
            return OUT_OF + resource, _insufficient(resource, amount, taken, offered)
    if not _matches_node(pod, assignment):
        return _failed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector")
    if _port_taken(pod, running):
        return _failed("NodePorts", "node(s) didn't have free ports for the requested pod ports")
    if untolerated(assignment.taints, tolerations):
        return _failed("TaintToleration", "node(s) had taints that the pod didn't tolerate")
    return None


def _matches_node(pod: Pod, assignment: PodsAssigned) -> bool:
    """Check whether the node matches the pod's node selector and required affinity."""
    affinity = pod.spec.affinity
    if any(assignment.labels.get(key) != value for key, value in pod.spec.node_selector.items()):
        return False
    required = affinity.node_affinity.required if affinity and affinity.node_affinity else None
    return required is None or any(
        term.matches(assignment.node, assignment.labels) for term in required.node_selector_terms
    )


def _port_taken(pod: Pod, running: RunningPods) -> bool:
    """Check whether a pod on this node already uses one of the pod's host ports."""
    wanted = host_ports(pod.spec)
    taken = [port for run in running.runs.values() for port in host_ports(run.pod.spec)] if wanted else []
    return any(
        (protocol, port) == (other_protocol, other_port) and (ip == other_ip or ANY_IP in (ip, other_ip))
        for ip, protocol, port in wanted
        for other_ip, other_protocol, other_port in taken
    )


def _failed(predicate: str, why: str) -> tuple[str, str]:
    return predicate, f"Predicate {predicate} failed: {why}"


def _insufficient(resource: str, requested: int, used: int, capacity: int) -> str:
    return (
        f"Node didn't have enough resource: {resource}, "
        f"requested: {requested}, used: {used}, capacity: {capacity}"
    )
