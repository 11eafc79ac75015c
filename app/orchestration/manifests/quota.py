"""LimitRange and ResourceQuota (v1).

Source: kubernetes/kubernetes, pkg/apis/core/v1/defaults.go (SetDefaults_LimitRangeItem), pkg/apis/core/validation.
"""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.fields import bad_value, expected
from app.orchestration.objects.limit_range import (
    CONTAINER,
    LimitRangeItem,
)
from app.orchestration.objects.quantity import parse_quantity
from app.orchestration.objects.resource_quota import (
    PRIORITY_CLASS,
    ScopeRequirement,
)
from app.orchestration.objects.selector import EXISTS, IN, NOT_IN


def _item(read: LimitRangeItem, where: str, written: Document) -> LimitRangeItem:
    for resource, minimum in read.min.items():
        maximum = read.max.get(resource)
        if maximum is not None and parse_quantity(minimum, resource) > parse_quantity(maximum, resource):
            raise bad_value(f"{where}.min[{resource}]", minimum, expected("at-most-its-max", limit=maximum))
    if read.type != CONTAINER:
        return read
    default = {**read.max, **read.default}
    return replace(read, default=default, default_request={**read.min, **default, **read.default_request})


def _requirement(read: ScopeRequirement, where: str, written: Document) -> ScopeRequirement:
    if read.scope_name != PRIORITY_CLASS and read.operator != EXISTS:
        raise bad_value(
            f"{where}.operator", read.operator, expected("scope", operator=EXISTS, scope=read.scope_name)
        )
    if bool(read.values) != (read.operator in (IN, NOT_IN)):
        raise bad_value(
            f"{where}.values", list(read.values), expected("what-goes-operator", operator=read.operator)
        )
    return read


CHECKS: Checks = {LimitRangeItem: _item, ScopeRequirement: _requirement}
