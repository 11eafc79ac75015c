"""Simulated pod resource usage.

- `sim/usage: 200m,64Mi` on the pod sets a constant usage.
- `sim/load: 1500m` on its workload is split among the ready pods by the leader, and sent with the pod list.
- A computation uses its full CPU request. Other pods use half of their CPU request and three quarters of their
  memory request, or a small idle amount if they request nothing.

CPU usage is capped at the limit, and only running containers use resources.
"""

from __future__ import annotations

from app.orchestration.containers.behaviour import annotated_usage
from app.orchestration.objects.pod import COMPUTATION, Container, Pod, PodSpec
from app.orchestration.objects.quantity import CPU, MEMORY, parse_quantity

IDLE_CPU_MILLI = 10
IDLE_MEMORY_BYTES = 16 << 20


def usage_of(pod: Pod, load_milli: int | None) -> tuple[int, int]:
    """Return the running pod's (millicores, bytes). `load_milli` is its share of a load, if any."""
    cpu, memory = annotated_usage(pod)
    cpu_request, memory_request = pod_request(pod.spec, CPU), pod_request(pod.spec, MEMORY)
    if load_milli is not None:
        cpu = load_milli
    elif cpu is None and COMPUTATION in pod.metadata.annotations:
        cpu = cpu_request
    elif cpu is None:
        cpu = cpu_request // 2 or IDLE_CPU_MILLI
    if memory is None:
        memory = memory_request * 3 // 4 or IDLE_MEMORY_BYTES
    limit = cpu_limit(pod.spec)
    return (cpu if limit is None else min(cpu, limit)), memory


def memory_of(pod: Pod, container: Container) -> tuple[int, int]:
    """Return a main container's (memory usage, limit or 0). A pod-level limit is split among the containers."""
    spec = pod.spec
    count = max(1, len(spec.containers))
    limit = parse_quantity(container.resources.limits.get(MEMORY, ""), MEMORY)
    pod_limit = parse_quantity(spec.resources.limits.get(MEMORY, ""), MEMORY) if spec.resources else 0
    if pod_limit:
        limit = min(limit or pod_limit, pod_limit // count)
    share = usage_of(pod, None)[1] // count
    # An equal share of the default usage may exceed the limit of a small sidecar.
    fits = not limit or annotated_usage(pod)[1] is not None
    return share if fits else min(share, limit), limit


def pod_request(spec: PodSpec, resource: str) -> int:
    """Return the pod-level request, or else the sum of the main containers' requests."""
    if spec.resources is not None and resource in spec.resources.requests:
        return parse_quantity(spec.resources.requests[resource], resource)
    return sum(request_of(container, resource) for container in spec.containers)


def request_of(container: Container, resource: str) -> int:
    """Return the container's request, which defaults to its limit."""
    resources = container.resources
    return parse_quantity(resources.requests.get(resource, resources.limits.get(resource, "")), resource)


def cpu_limit(spec: PodSpec) -> int | None:
    """Return the pod-level CPU limit or the sum of the containers' limits. None means unlimited."""
    if spec.resources is not None and CPU in spec.resources.limits:
        return parse_quantity(spec.resources.limits[CPU], CPU)
    limits = [parse_quantity(container.resources.limits.get(CPU, ""), CPU) for container in spec.containers]
    return sum(limits) if all(limits) else None
