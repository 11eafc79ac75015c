"""Resources of a pod as a whole (`spec.resources`): cpu and memory that its containers share.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (validatePodResources), pkg/apis/core/v1/defaults.go
(defaultPodRequests).
"""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.fields import bad_value
from app.orchestration.manifests.reader import Document
from app.orchestration.objects.pod import PodSpec, Resources
from app.orchestration.objects.quantity import LIMIT, format_quantity
from app.orchestration.scheduler.requests import OF_PODS, REQUESTS, beyond_pod, of_containers


def _as_written(read: Resources, where: str, written: Document) -> Resources:
    """`spec.resources` as it is written: what is limited alone is not requested yet."""
    if read.claims:
        raise bad_value(f"{where}.claims", read.claims[0].name, "claims in the resources of containers")
    for part in ("requests", "limits"):
        for resource in getattr(read, part):
            if resource not in OF_PODS:
                raise bad_value(f"{where}.{part}", resource, " and ".join(OF_PODS))
    requested = written.get("requests") or {}
    return replace(read, requests={name: text for name, text in read.requests.items() if name in requested})


def with_pod_requests(read: PodSpec, where: str, written: Document) -> PodSpec:
    """The spec with what the pod asks for where only limits are given; refused where its containers go beyond."""
    if read.resources is None:
        return read
    own = _as_written(read.resources, f"{where}.resources", written["resources"])
    read = replace(read, resources=own)
    if own.limits:
        asked = of_containers(read, REQUESTS)
        given = {name: format_quantity(asked[name], name) for name in OF_PODS if name in asked}
        for name, total in given.items():
            if asked[name] > LIMIT and name not in own.requests:
                allowed = f"at most {format_quantity(LIMIT, name)}"
                raise bad_value(f"{where}.resources.requests[{name}]", total, allowed)
        read = replace(read, resources=replace(own, requests={**own.limits, **given, **own.requests}))
    beyond = beyond_pod(read)
    if beyond is not None:
        allowed = "at least what its containers ask for" if beyond.least else "at most the limit of the pod"
        raise bad_value(f"{where}.{beyond.path}", beyond.value, f"{allowed}, {beyond.bound}")
    return read
