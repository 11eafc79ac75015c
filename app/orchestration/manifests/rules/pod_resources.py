"""Pod-level resources (`spec.resources`): CPU and memory that a pod's containers share.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (validatePodResources),
pkg/apis/core/v1/defaults.go (defaultPodRequests).
"""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.manifests.rules.errors import Document
from app.orchestration.objects.fields import bad_value, expected
from app.orchestration.objects.pod import PodSpec, Resources
from app.orchestration.objects.quantity import LIMIT, format_quantity
from app.orchestration.objects.requests import (
    POD_LEVEL_RESOURCES,
    REQUESTS,
    container_totals,
    pod_level_violation,
)


def _as_written(read: Resources, where: str, written: Document) -> Resources:
    """Validate `spec.resources`, dropping the requests that were defaulted from limits."""
    if read.claims:
        raise bad_value(f"{where}.claims", read.claims[0].name, expected("claims-in-resources-containers"))
    for part in ("requests", "limits"):
        for resource in getattr(read, part):
            if resource not in POD_LEVEL_RESOURCES:
                raise bad_value(f"{where}.{part}", resource, " and ".join(POD_LEVEL_RESOURCES))
    requested = written.get("requests") or {}
    return replace(read, requests={name: text for name, text in read.requests.items() if name in requested})


def with_pod_requests(read: PodSpec, where: str, written: Document) -> PodSpec:
    """Default the pod-level requests if limits are set, and reject containers that exceed the pod-level values."""
    if read.resources is None:
        return read
    own = _as_written(read.resources, f"{where}.resources", written["resources"])
    read = replace(read, resources=own)
    if own.limits:
        totals = container_totals(read, REQUESTS)
        given = {name: format_quantity(totals[name], name) for name in POD_LEVEL_RESOURCES if name in totals}
        for name, total in given.items():
            if totals[name] > LIMIT and name not in own.requests:
                allowed = expected("at-most", limit=format_quantity(LIMIT, name))
                raise bad_value(f"{where}.resources.requests[{name}]", total, allowed)
        read = replace(read, resources=replace(own, requests={**own.limits, **given, **own.requests}))
    beyond = pod_level_violation(read)
    if beyond is not None:
        bound = (
            "at least what its containers ask for" if beyond.is_minimum else "at most the limit of the pod"
        )
        raise bad_value(f"{where}.{beyond.path}", beyond.value, f"{bound}, {beyond.bound}")
    return read
