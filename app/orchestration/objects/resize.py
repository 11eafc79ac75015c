"""Desired and actual resources of pods that are resized in place.

Source: kubernetes.io, "Resize CPU and Memory Resources assigned to Containers"; KEP-1287.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.pod import RESIZE_PENDING, Container, Pod, PodSpec, Resources
from app.orchestration.objects.quantity import parse_quantity

DEFERRED, INFEASIBLE = "Deferred", "Infeasible"


def actual_spec(pod: Pod) -> PodSpec:
    """Return the spec with the pod's actual resources, or the spec itself if the pod was never resized."""
    status = pod.status
    by_container = {
        one.name: one.resources
        for one in (*status.init_container_statuses, *status.container_statuses)
        if one.resources is not None
    }
    return with_resources(pod.spec, by_container, status.resources) if by_container else pod.spec


def counted_specs(pod: Pod) -> tuple[PodSpec, ...]:
    """Return the specs whose maximum requests count: the actual one, and the desired one unless it is infeasible."""
    actual = actual_spec(pod)
    if actual is pod.spec:
        return (actual,)
    pending = condition_of(pod.status.conditions, RESIZE_PENDING)
    return (actual,) if pending is not None and pending.reason == INFEASIBLE else (pod.spec, actual)


def with_resources(spec: PodSpec, by_container: Mapping[str, Resources], own: Resources | None) -> PodSpec:
    """Return the spec with these container resources and, if `own` is given, these pod-level resources."""

    def each(containers: Iterable[Container]) -> tuple[Container, ...]:
        return tuple(replace(one, resources=by_container.get(one.name, one.resources)) for one in containers)

    return replace(
        spec,
        containers=each(spec.containers),
        init_containers=each(spec.init_containers),
        resources=own or spec.resources,
    )


def resources_of(spec: PodSpec) -> dict[str, Resources]:
    """Return the resources of each container, by name."""
    return {one.name: one.resources for one in (*spec.init_containers, *spec.containers)}


def same_resources(one: PodSpec, other: PodSpec) -> bool:
    """Check whether two specs have equal resources, regardless of how the quantities are formatted."""
    return _amounts(one.resources) == _amounts(other.resources) and (
        {name: _amounts(it) for name, it in resources_of(one).items()}
        == {name: _amounts(it) for name, it in resources_of(other).items()}
    )


def _amounts(resources: Resources | None) -> list[dict[str, int]]:
    parts = () if resources is None else (resources.requests, resources.limits)
    return [{name: parse_quantity(text, name) for name, text in part.items()} for part in parts]


def is_resize(old: PodSpec, new: PodSpec) -> bool:
    """Check whether the update changes the resources of the same containers, or the pod-level resources."""
    before, after = resources_of(old), resources_of(new)
    return list(before) == list(after) and (before != after or old.resources != new.resources)
