"""Selectors, autoscalers, budgets, limits, quotas, Leases and RuntimeClasses.

Source: kubernetes/kubernetes, pkg/apis/{autoscaling,coordination,core,node}/validation/validation.go.
"""

from __future__ import annotations

from itertools import combinations

from app.orchestration.manifests.validation import values
from app.orchestration.manifests.validation.errors import (
    NOT_EMPTY,
    Check,
    Document,
    Errors,
    Rules,
    duplicates,
    forbidden,
    invalid,
    required,
)
from app.orchestration.objects.fields import INT32_MAX, label, label_value, labels, one_of, qualified_name
from app.orchestration.objects.quantity import exact_quantity
from app.orchestration.objects.rules import Rule

_BOUNDS = {"min": "min", "defaultRequest": "default request", "default": "default", "max": "max"}
"""The fields of a LimitRange item in ascending order, with their names in messages."""
_COMPUTE = "cpu|memory|ephemeral-storage|hugepages-.+"
_COUNTED = "pods|services|replicationcontrollers|resourcequotas|secrets|configmaps|persistentvolumeclaims"
_limited = values.resource_names(f"{_COMPUTE}|storage", "must be a standard resource type or fully qualified")
_quota = values.resource_names(
    rf"((requests|limits)\.)?({_COMPUTE})|requests\.storage|{_COUNTED}|services\.(nodeports|loadbalancers)",
    "must be a standard resource for quota",
)
_MICRO_TIME = Rule(
    values.matching(
        r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}(Z|[+-]\d\d:\d\d)",
        "must be an RFC 3339 time with microseconds",
    ),
    nullable=True,
)

RULES: Rules = {
    "V1LabelSelector": {"matchLabels": Rule(labels)},
    "V1LabelSelectorRequirement": {
        "key": Rule(qualified_name, required=True),
        "operator": Rule(one_of("In", "NotIn", "Exists", "DoesNotExist"), required=True),
        "values": Rule(label_value),
    },
    "V2MetricIdentifier": {"name": Rule(values.path_segment, required=True)},
    "V2HPAScalingRules": {"selectPolicy": NOT_EMPTY, "tolerance": NOT_EMPTY},
    "V2MetricTarget": {"value": NOT_EMPTY},
    "V1PodDisruptionBudgetSpec": {"unhealthyPodEvictionPolicy": NOT_EMPTY},
    "V1PriorityClass": {"preemptionPolicy": NOT_EMPTY},
    "V1LimitRangeItem": dict.fromkeys((*_BOUNDS, "maxLimitRequestRatio"), Rule(_limited)),
    "V1ResourceQuotaSpec": {"hard": Rule(_quota)},
    "V1LeaseSpec": {
        "leaseDurationSeconds": Rule(values.between(1, INT32_MAX, "must be greater than 0")),
        "leaseTransitions": Rule(values.non_negative),
        "acquireTime": _MICRO_TIME,
        "renewTime": _MICRO_TIME,
    },
    "V1RuntimeClass": {"handler": Rule(label, required=True)},
}


def _requirement(requirement: Document, where: str) -> Errors:
    operator, given = requirement.get("operator"), requirement.get("values")
    if operator in ("In", "NotIn") and not given:
        yield required(f"{where}.values", "must be specified when `operator` is 'In' or 'NotIn'")
    elif operator in ("Exists", "DoesNotExist") and given:
        yield forbidden(
            f"{where}.values", "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
        )


def _autoscaler(spec: Document, where: str) -> Errors:
    target = spec.get("scaleTargetRef", {})
    if target.get("kind") != "ReplicationController" and "/" not in (version := target.get("apiVersion", "")):
        yield invalid(f"{where}.scaleTargetRef.apiVersion", version, "apiVersion must specify API group")


def _scaling_rules(rules: Document, where: str) -> Errors:
    if rules.get("policies") == []:
        yield required(f"{where}.policies", "must specify at least one Policy")


def _limit_range(spec: Document, where: str) -> Errors:
    return duplicates((item.get("type") for item in spec.get("limits", ())), f"{where}.limits", ".type")


def _limits(item: Document, where: str) -> Errors:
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


def _quota_spec(spec: Document, where: str) -> Errors:
    scopes = spec.get("scopes", ())
    if any(f"Not{scope}" in scopes for scope in scopes):
        yield invalid(f"{where}.scopes", scopes, "conflicting scopes")


CHECKS: dict[str, Check] = {
    "V1LabelSelectorRequirement": _requirement,
    "V2HorizontalPodAutoscalerSpec": _autoscaler,
    "V2HPAScalingRules": _scaling_rules,
    "V1LimitRangeSpec": _limit_range,
    "V1LimitRangeItem": _limits,
    "V1ResourceQuotaSpec": _quota_spec,
}
