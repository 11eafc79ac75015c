"""Budgets, limits, quotas, priorities, pod groups, Leases and RuntimeClasses.

Source: kubernetes/kubernetes, pkg/apis/{coordination,core,node,policy,scheduling} (validation and defaults).
"""

from __future__ import annotations

from itertools import combinations

from msgspec.structs import replace

from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.errors import (
    NOT_EMPTY,
    Document,
    Errors,
    InputRule,
    Render,
    Rules,
    duplicates,
    forbidden,
    invalid,
    required,
)
from app.orchestration.objects.disruption_budget import BudgetSpec
from app.orchestration.objects.fields import INT32_MAX, bad_value, check_unique, expected, label
from app.orchestration.objects.limit_range import CONTAINER, LimitRangeItem
from app.orchestration.objects.pod_group import GroupPolicy, WorkloadSpec
from app.orchestration.objects.priority_class import PriorityClass
from app.orchestration.objects.quantity import exact_quantity, parse_quantity
from app.orchestration.objects.resource_quota import PRIORITY_CLASS, ScopeRequirement
from app.orchestration.objects.rules import TypeRules, unsupported
from app.orchestration.objects.selector import EXISTS, IN, NOT_IN

_BOUNDS = {"min": "min", "defaultRequest": "default request", "default": "default", "max": "max"}
"""The fields of a LimitRange item in ascending order, with their names in messages."""
_COMPUTE = "cpu|memory|ephemeral-storage|hugepages-.+"
_COUNTED = "pods|services|replicationcontrollers|resourcequotas|secrets|configmaps|persistentvolumeclaims"
_limited = values.resource_names(f"{_COMPUTE}|storage", "must be a standard resource type or fully qualified")
_quota = values.resource_names(
    rf"((requests|limits)\.)?({_COMPUTE})|requests\.storage|{_COUNTED}|services\.(nodeports|loadbalancers)",
    "must be a standard resource for quota",
)
_MICRO_TIME = InputRule(
    values.matching(
        r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}(Z|[+-]\d\d:\d\d)",
        "must be an RFC 3339 time with microseconds",
    ),
    nullable=True,
)


def _budget_spec(read: BudgetSpec, where: str, written: Document) -> BudgetSpec:
    if read.min_available is not None and read.max_unavailable is not None:
        raise bad_value(
            f"{where}.maxUnavailable", read.max_unavailable, expected("nothing-minavailable-given")
        )
    for name, value in (("minAvailable", read.min_available), ("maxUnavailable", read.max_unavailable)):
        if isinstance(value, str) and int(value[:-1]) > 100:
            raise bad_value(f"{where}.{name}", value, expected("at-most-100"))
    return read


def _policy(read: GroupPolicy, where: str, written: Document) -> GroupPolicy:
    if (read.basic is None) == (read.gang is None):
        raise bad_value(where, None if read.gang is None else ..., expected("either-basic-gang"))
    return read


def _templates(read: WorkloadSpec, where: str, written: Document) -> WorkloadSpec:
    check_unique([template.name for template in read.pod_group_templates], f"{where}.podGroupTemplates")
    return read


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


def _limit_range_input(spec: Document, where: str) -> Errors:
    return duplicates((item.get("type") for item in spec.get("limits", ())), f"{where}.limits", ".type")


def _limits_input(item: Document, where: str) -> Errors:
    if item.get("type") == "PersistentVolumeClaim" and "storage" not in item.get("min", {}) | item.get(
        "max", {}
    ):
        detail = "either minimum or maximum storage value is required, but neither was provided"
        yield required(f"{where}.limits", detail)
    for name in ("default", "defaultRequest") if item.get("type") == "Pod" else ():
        if item.get(name):
            yield forbidden(f"{where}.{name}", "may not be specified when `type` is 'Pod'")
    for lower, upper in combinations(_BOUNDS, 2):
        for resource, low in item.get(lower, {}).items():
            high = item.get(upper, {}).get(resource, low)
            if exact_quantity(low) > exact_quantity(high):
                detail = f"{_BOUNDS[lower]} value {low} is greater than {_BOUNDS[upper]} value {high}"
                yield invalid(f"{where}.{lower}[{resource}]", low, detail)
    for resource, ratio in item.get("maxLimitRequestRatio", {}).items():
        path = f"{where}.maxLimitRequestRatio[{resource}]"
        least, most = (exact_quantity(item.get(name, {}).get(resource, "0")) for name in ("min", "max"))
        if exact_quantity(ratio) < 1:
            yield invalid(path, ratio, f"ratio {ratio} is less than 1")
        elif most and exact_quantity(ratio) * least > most:
            yield invalid(path, ratio, f"ratio {ratio} is greater than max/min")


def _quota_spec_input(spec: Document, where: str) -> Errors:
    scopes = spec.get("scopes", ())
    if any(f"Not{scope}" in scopes for scope in scopes):
        yield invalid(f"{where}.scopes", scopes, "conflicting scopes")


def _priority_class_update(old: PriorityClass, new: PriorityClass, render: Render) -> Errors:
    if old.value != new.value:
        yield forbidden("value", "may not be changed in an update.")


RULES: Rules = {
    "V1PodDisruptionBudgetSpec": TypeRules({"unhealthyPodEvictionPolicy": NOT_EMPTY}, check=_budget_spec),
    "V1alpha2PodGroupSchedulingPolicy": TypeRules(check=_policy),
    "V1alpha2WorkloadSpec": TypeRules(check=_templates),
    "V1LimitRangeItem": TypeRules(
        dict.fromkeys((*_BOUNDS, "maxLimitRequestRatio"), InputRule(_limited)),
        check=_item,
        input_check=_limits_input,
    ),
    "V1ScopedResourceSelectorRequirement": TypeRules(check=_requirement),
    "V1PriorityClass": TypeRules({"preemptionPolicy": NOT_EMPTY}, update_check=_priority_class_update),
    "V1ResourceQuotaSpec": TypeRules({"hard": InputRule(_quota)}, input_check=_quota_spec_input),
    "V1LeaseSpec": TypeRules(
        {
            "leaseDurationSeconds": InputRule(values.between(1, INT32_MAX, "must be greater than 0")),
            "leaseTransitions": InputRule(values.non_negative),
            "acquireTime": _MICRO_TIME,
            "renewTime": _MICRO_TIME,
        }
    ),
    "V1RuntimeClass": TypeRules({"handler": InputRule(label, required=True, immutable=True)}),
    "V1LimitRangeSpec": TypeRules(input_check=_limit_range_input),
    "V1alpha2PodGroupTemplate": TypeRules(unsupported("disruptionMode resourceClaims schedulingConstraints")),
    "V1alpha2PodGroupSpec": TypeRules(unsupported("disruptionMode resourceClaims schedulingConstraints")),
}
