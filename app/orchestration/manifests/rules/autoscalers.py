"""HorizontalPodAutoscalers.

Source: kubernetes/kubernetes, pkg/apis/autoscaling (validation and defaults).
"""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.errors import (
    NOT_EMPTY,
    Document,
    Errors,
    InputRule,
    Rules,
    invalid,
    required,
)
from app.orchestration.objects.autoscaler import (
    AVERAGE_VALUE,
    METRIC_SOURCES,
    RESOURCE,
    SCALE_DOWN,
    SCALE_UP,
    UTILIZATION,
    VALUE,
    AutoscalerBehavior,
    AutoscalerSpec,
    MetricSpec,
    MetricTarget,
    ResourceMetric,
    ScalingRules,
)
from app.orchestration.objects.fields import ManifestError, bad_value, expected
from app.orchestration.objects.rules import TypeRules

DEFAULT_UTILIZATION = 80
_ALLOWED = {
    "resource": (UTILIZATION, AVERAGE_VALUE),
    "containerResource": (UTILIZATION, AVERAGE_VALUE),
    "pods": (AVERAGE_VALUE,),
    "object": (VALUE, AVERAGE_VALUE),
    "external": (VALUE, AVERAGE_VALUE),
}
_GIVEN = {UTILIZATION: "averageUtilization", VALUE: "value", AVERAGE_VALUE: "averageValue"}


def _target(read: MetricTarget, where: str, written: Document) -> MetricTarget:
    given = {
        "averageUtilization": read.average_utilization,
        "value": read.value,
        "averageValue": read.average_value,
    }
    if not given[_GIVEN[read.type]]:
        raise ManifestError("manifest-missing", f"{where}.{_GIVEN[read.type]}")
    return read


def _metric(read: MetricSpec, where: str, written: Document) -> MetricSpec:
    name = METRIC_SOURCES[read.type]
    sources = {
        "resource": read.resource,
        "pods": read.pods,
        "object": read.object,
        "external": read.external,
        "containerResource": read.container_resource,
    }
    source = sources[name]
    if source is None:
        raise ManifestError("manifest-missing", f"{where}.{name}")
    for other, found in sources.items():
        if found is not None and other != name:
            raise bad_value(f"{where}.{other}", ..., expected("nothing-type", type=read.type))
    if source.target.type not in _ALLOWED[name]:
        raise bad_value(f"{where}.{name}.target.type", source.target.type, " or ".join(_ALLOWED[name]))
    if name == "containerResource" and not read.container_resource.container:  # type: ignore[union-attr]
        raise ManifestError("manifest-missing", f"{where}.{name}.container")
    return read


def _spec(read: AutoscalerSpec, where: str, written: Document) -> AutoscalerSpec:
    if read.max_replicas < read.min_replicas:
        allowed = expected("min-replicas", is_logged=False, given=read.min_replicas)
        raise bad_value(f"{where}.maxReplicas", read.max_replicas, allowed)
    if read.metrics:
        return read
    target = MetricTarget(UTILIZATION, average_utilization=DEFAULT_UTILIZATION)
    return replace(read, metrics=(MetricSpec(RESOURCE, ResourceMetric("cpu", target)),))


def _behavior(read: AutoscalerBehavior, where: str, written: Document) -> AutoscalerBehavior:
    return AutoscalerBehavior(_defaulted(read.scale_up, SCALE_UP), _defaulted(read.scale_down, SCALE_DOWN))


def _defaulted(rules: ScalingRules, defaults: ScalingRules) -> ScalingRules:
    if rules.stabilization_window_seconds is None:
        rules = replace(rules, stabilization_window_seconds=defaults.stabilization_window_seconds)
    return replace(rules, policies=rules.policies or defaults.policies)


def _autoscaler_input(spec: Document, where: str) -> Errors:
    target = spec.get("scaleTargetRef", {})
    if target.get("kind") != "ReplicationController" and "/" not in (version := target.get("apiVersion", "")):
        yield invalid(f"{where}.scaleTargetRef.apiVersion", version, "apiVersion must specify API group")


def _scaling_rules_input(rules: Document, where: str) -> Errors:
    if rules.get("policies") == []:
        yield required(f"{where}.policies", "must specify at least one Policy")


RULES: Rules = {
    "V2MetricTarget": TypeRules({"value": NOT_EMPTY}, check=_target),
    "V2MetricSpec": TypeRules(check=_metric),
    "V2HorizontalPodAutoscalerSpec": TypeRules(check=_spec, input_check=_autoscaler_input),
    "V2HorizontalPodAutoscalerBehavior": TypeRules(check=_behavior),
    "V2MetricIdentifier": TypeRules({"name": InputRule(values.path_segment, required=True)}),
    "V2HPAScalingRules": TypeRules(
        {"selectPolicy": NOT_EMPTY, "tolerance": NOT_EMPTY}, input_check=_scaling_rules_input
    ),
}
