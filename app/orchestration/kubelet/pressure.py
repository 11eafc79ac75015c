"""Node memory pressure: eviction order, conditions and Events.

Source: kubernetes/kubernetes, pkg/kubelet/eviction/helpers.go (rankMemoryPressure, evictionMessage).
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.kubelet.usage import pod_request, request_of
from app.orchestration.objects.event import NORMAL, WARNING, Note
from app.orchestration.objects.meta import Condition
from app.orchestration.objects.node import DISK_PRESSURE, MEMORY_PRESSURE, PID_PRESSURE, Node
from app.orchestration.objects.pod import DISRUPTION_TARGET, Pod, PodStatus
from app.orchestration.objects.quantity import MEMORY
from app.vocabulary.ids import NodeId

EVICTED, SOURCE = "Evicted", "kubelet"


class Consumer(Struct, frozen=True, gc=False):
    """A pod and its memory usage in bytes."""

    pod: Pod
    memory: int


def eviction_victim(consumers: Iterable[Consumer]) -> Consumer | None:
    """Pick the pod to evict: those above their request first, then lowest priority, then largest excess."""
    return min(consumers, key=_rank, default=None)


def eviction_order(consumers: Iterable[Consumer]) -> list[Consumer]:
    """Sort the pods in eviction order."""
    return sorted(consumers, key=_rank)


def _rank(consumer: Consumer) -> tuple[bool, int, int, str]:
    over = consumer.memory - pod_request(consumer.pod.spec, MEMORY)
    return (over <= 0, consumer.pod.spec.priority, -over, consumer.pod.key)


def eviction_message(consumer: Consumer, threshold: int, available: int) -> str:
    """Format the eviction message."""
    message = "The node was low on resource: memory. "
    message += f"Threshold quantity: {format_binary(threshold)}, available: {format_binary(available)}. "
    containers = consumer.pod.spec.containers
    for container in containers:
        request = request_of(container, MEMORY)
        used = consumer.memory // len(containers)
        if used > request:
            message += (
                f"Container {container.name} was using {format_binary(used)}, request is {format_binary(request)},"
                " has larger consumption of memory. "
            )
    return message


def with_eviction_condition(status: PodStatus, message: str, at_us: int) -> PodStatus:
    """Add the DisruptionTarget condition to an evicted pod's status."""
    target = Condition(DISRUPTION_TARGET, "True", "TerminationByKubelet", message, at_us)
    return replace(status, conditions=(*status.conditions, target))


def notes_of(node: NodeId, under_pressure: bool) -> tuple[Note, ...]:
    """Build the Events for a node that enters or leaves memory pressure."""
    is_now = f"Node {node} status is now: "
    if not under_pressure:
        enough = "NodeHasSufficientMemory"
        return (Note(Node.KIND, node, NORMAL, enough, is_now + enough, SOURCE),)
    short = "NodeHasInsufficientMemory"
    return (
        Note(Node.KIND, node, WARNING, "EvictionThresholdMet", "Attempting to reclaim memory", SOURCE),
        Note(Node.KIND, node, NORMAL, short, is_now + short, SOURCE),
    )


def conditions(under_pressure: bool, at_us: int, imported: tuple[str, ...] = ()) -> tuple[Condition, ...]:
    """Build the node's pressure conditions. Disk and PID pressure are not simulated.

    imported: conditions that are true because they were in a dump of a real cluster.
    """
    memory = (
        Condition(
            MEMORY_PRESSURE,
            "True",
            "KubeletHasInsufficientMemory",
            "kubelet has insufficient memory available",
            at_us,
        )
        if under_pressure
        else Condition(
            MEMORY_PRESSURE,
            "False",
            "KubeletHasSufficientMemory",
            "kubelet has sufficient memory available",
            at_us,
        )
    )
    measured = (
        memory,
        Condition(DISK_PRESSURE, "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure", at_us),
        Condition(
            PID_PRESSURE, "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available", at_us
        ),
    )
    return tuple(Condition(it.type, "True", "", "", at_us) if it.type in imported else it for it in measured)


def format_binary(amount: int) -> str:
    """Format bytes as Kubernetes does, in the largest binary unit that divides them."""
    if amount and amount % (1 << 30) == 0:
        return f"{amount >> 30}Gi"
    if amount and amount % (1 << 20) == 0:
        return f"{amount >> 20}Mi"
    return f"{amount >> 10}Ki" if amount else "0"
