"""Containers, their ports, resources and probes."""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.fields import bad_value, check_unique, expected
from app.orchestration.objects.pod import (
    Container,
    Resources,
)
from app.orchestration.objects.quantity import CPU, QuantityError, is_extended, parse_quantity


def _resources(read: Resources, where: str, written: Document) -> Resources:
    requests, limits = read.requests, read.limits
    for part, amounts in (("requests", requests), ("limits", limits)):
        for resource, amount in amounts.items():
            if is_extended(resource) and not _is_whole(amount):
                raise bad_value(f"{where}.{part}[{resource}]", amount, expected("whole-number"))
    for resource, limit in limits.items():
        request = requests.get(resource)
        if request is None:
            continue
        if parse_quantity(request, resource) > parse_quantity(limit, resource):
            raise bad_value(
                f"{where}.requests[{resource}]", request, expected("at-most-its-limit", limit=limit)
            )
        if is_extended(resource) and parse_quantity(request, resource) != parse_quantity(limit, resource):
            raise bad_value(
                f"{where}.requests[{resource}]", request, expected("equal-its-limit", limit=limit)
            )
    for resource, request in requests.items():
        if is_extended(resource) and resource not in limits:
            raise bad_value(f"{where}.limits[{resource}]", None, expected("same-requested", request=request))
    # As in Kubernetes, a missing request defaults to the limit.
    return replace(read, requests={**limits, **requests})


def _is_whole(amount: str) -> bool:
    try:
        return parse_quantity(amount, CPU) % 1_000 == 0
    except QuantityError:  # Too large to count in thousandths.
        return False


def _container(read: Container, where: str, written: Document) -> Container:
    check_unique([port.name for port in read.ports], f"{where}.ports")
    resized = [policy.resource_name for policy in read.resize_policy]
    for at, name in enumerate(resized):
        if name in resized[:at]:
            raise bad_value(f"{where}.resizePolicy[{at}].resourceName", name, expected("each-resource-once"))
    return read


CHECKS: Checks = {Resources: _resources, Container: _container}
