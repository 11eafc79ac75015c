"""A pod's effective requests and limits, as the scheduler, the kubelet and quotas count them.

Source: staging/src/k8s.io/component-helpers/resource/helpers.go, PodRequests and PodLimits (sidecars: KEP-753;
pod-level resources: KEP-2837).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from app.orchestration.objects.pod import BEST_EFFORT, BURSTABLE, GUARANTEED, Container, Pod, PodSpec
from app.orchestration.objects.quantity import CPU, EPHEMERAL_STORAGE, MEMORY, format_quantity, parse_quantity
from app.orchestration.objects.resize import counted_specs

NATIVE = (CPU, MEMORY, EPHEMERAL_STORAGE)
"""Resources that every node has. The others are scalar resources, which count only if requested."""

POD_LEVEL_RESOURCES = (CPU, MEMORY)
"""Resources that can be set at pod level."""

NON_ZERO = {CPU: 100, MEMORY: 200 << 20}
"""Default requests used for scoring (100m, 200Mi), so that pods without requests are spread too.

Source: pkg/scheduler/util/pod_resources.go.
"""

REQUESTS, LIMITS = "requests", "limits"

Amounts = dict[str, int]


def requests_of(spec: PodSpec, missing: Mapping[str, int] | None = None) -> Amounts:
    """Return the pod's non-zero requests including overhead: native resources first, then by name.

    missing: defaults for containers that omit a resource. An explicit 0 is not replaced.
    """
    total = pod_or_container_amounts(spec, REQUESTS, missing)
    _add(total, _amounts(spec.overhead))
    return _sorted(total)


def effective_requests(pod: Pod) -> tuple[Amounts, Amounts]:
    """Return the pod's (requests, requests for scoring). During a resize, use the larger of desired and actual."""
    spec, *others = counted_specs(pod)
    requests, scored = requests_of(spec), scoring_requests(spec)
    for other in others:
        _raise_to_max(requests, requests_of(other))
        _raise_to_max(scored, scoring_requests(other))
    return (_sorted(requests), _sorted(scored)) if others else (requests, scored)


def limits_of(spec: PodSpec) -> Amounts:
    """Return the pod's limits including overhead. Unlimited resources are omitted."""
    limits = pod_or_container_amounts(spec, LIMITS)
    overhead = _amounts(spec.overhead)
    return {resource: amount + overhead.get(resource, 0) for resource, amount in limits.items() if amount}


def pod_or_container_amounts(spec: PodSpec, part: str, missing: Mapping[str, int] | None = None) -> Amounts:
    """Return the pod-level REQUESTS or LIMITS, falling back to the containers' for each resource."""
    total = container_totals(spec, part, missing)
    if spec.resources is not None:
        total |= _amounts(getattr(spec.resources, part))
    return total


def container_totals(spec: PodSpec, part: str, missing: Mapping[str, int] | None = None) -> Amounts:
    """Aggregate the containers' REQUESTS or LIMITS.

    The result is the larger of the sum over main containers and sidecars, and any one init container plus the
    sidecars started before it.
    """
    total: Amounts = {}
    for container in spec.containers:
        _add(total, _of(container, part, missing))
    sidecars: Amounts = {}
    largest: Amounts = {}
    for container in spec.init_containers:
        amounts = _of(container, part, missing)
        if is_sidecar(container):
            _add(total, amounts)
            _add(sidecars, amounts)
            amounts = sidecars
        else:
            _add(amounts, sidecars)
        _raise_to_max(largest, amounts)
    _raise_to_max(total, largest)
    return total


class BoundViolation(NamedTuple):
    """A value at `path` in the spec that violates `bound`, which is a minimum if `is_minimum` and otherwise a maximum."""

    path: str
    value: str
    is_minimum: bool
    bound: str


def pod_level_violation(spec: PodSpec) -> BoundViolation | None:
    """Find container requests that exceed the pod-level request, or a container limit above the pod-level limit."""
    own = spec.resources
    if own is None:
        return None
    requested = container_totals(spec, REQUESTS)
    for name, text in own.requests.items():
        if requested.get(name, 0) > parse_quantity(text, name):
            return BoundViolation(
                f"resources.requests[{name}]", text, True, format_quantity(requested[name], name)
            )
    for at, container in enumerate(spec.containers):
        for name, text in container.resources.limits.items():
            maximum = own.limits.get(name)
            if maximum is not None and parse_quantity(text, name) > parse_quantity(maximum, name):
                return BoundViolation(f"containers[{at}].resources.limits[{name}]", text, False, maximum)
    return None


def is_sidecar(container: Container) -> bool:
    """Check whether an init container is a sidecar (`restartPolicy: Always`)."""
    return container.restart_policy == "Always"


def scoring_requests(spec: PodSpec) -> Amounts:
    """Return the requests for scoring, with `NON_ZERO` for the CPU and memory that a container omits.

    With pod-level requests, defaults apply only to resources that neither the pod nor any container requests.
    """
    if spec.resources is None or not spec.resources.requests:
        return requests_of(spec, NON_ZERO)
    claimed = requests_of(spec)
    return requests_of(spec, {name: amount for name, amount in NON_ZERO.items() if name not in claimed})


def _sorted(total: Amounts) -> Amounts:
    return {resource: total[resource] for resource in sorted(total, key=_order) if total[resource]}


def _order(resource: str) -> tuple[int, str]:
    return (NATIVE.index(resource), "") if resource in NATIVE else (len(NATIVE), resource)


def _of(container: Container, part: str, missing: Mapping[str, int] | None) -> Amounts:
    amounts = _amounts(getattr(container.resources, part))
    for resource, amount in (missing or {}).items():
        amounts.setdefault(resource, amount)
    return amounts


def _amounts(quantities: Mapping[str, str]) -> Amounts:
    return {resource: parse_quantity(text, resource) for resource, text in quantities.items()}


def _add(total: Amounts, amounts: Mapping[str, int]) -> None:
    for resource, amount in amounts.items():
        total[resource] = total.get(resource, 0) + amount


def _raise_to_max(total: Amounts, amounts: Mapping[str, int]) -> None:
    for resource, amount in amounts.items():
        total[resource] = max(total.get(resource, 0), amount)


def qos_class(spec: PodSpec) -> str:
    """Compute the QoS class from the pod-level resources if present, else from the containers.

    Guaranteed: CPU and memory requests equal their limits everywhere. BestEffort: neither is requested or limited.
    """
    guaranteed, specified = True, False
    containers = [one.resources for one in (*spec.init_containers, *spec.containers)]
    for resources in containers if spec.resources is None else [spec.resources]:
        requests, limits = resources.requests, resources.limits
        for name in (CPU, MEMORY):
            request = parse_quantity(requests.get(name, ""), name)
            limit = parse_quantity(limits.get(name, ""), name)
            specified = specified or request > 0 or limit > 0
            guaranteed = guaranteed and limit > 0 and request == limit
    if not specified:
        return BEST_EFFORT
    return GUARANTEED if guaranteed else BURSTABLE
