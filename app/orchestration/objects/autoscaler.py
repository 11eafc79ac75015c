"""HorizontalPodAutoscaler (`autoscaling/v2`)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.fields import INT32_MAX, integer, label, one_of
from app.orchestration.objects.meta import Condition, KubeObject, KubeStruct, ObjectReference
from app.orchestration.objects.quantity import quantity
from app.orchestration.objects.replica_set import REPLICAS_MAX
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import LabelSelector

UTILIZATION, VALUE, AVERAGE_VALUE = "Utilization", "Value", "AverageValue"
RESOURCE, PODS, OBJECT, EXTERNAL = "Resource", "Pods", "Object", "External"
CONTAINER_RESOURCE = "ContainerResource"
METRIC_SOURCES = {
    RESOURCE: "resource",
    PODS: "pods",
    OBJECT: "object",
    EXTERNAL: "external",
    CONTAINER_RESOURCE: "containerResource",
}
"""The field that describes each type of metric."""
SELECT_MAX, SELECT_MIN, SELECT_DISABLED = "Max", "Min", "Disabled"
ABLE_TO_SCALE, SCALING_ACTIVE, SCALING_LIMITED = "AbleToScale", "ScalingActive", "ScalingLimited"
SCALABLE = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet")


class MetricTarget(KubeStruct, frozen=True):
    """A target of type Utilization (percent of the request), Value or AverageValue (quantities)."""

    type: Annotated[str, Rule(one_of(UTILIZATION, VALUE, AVERAGE_VALUE))]
    value: Annotated[str, Rule(quantity())] = ""
    average_value: Annotated[str, Rule(quantity())] = ""
    average_utilization: Annotated[int | None, Rule(integer(1, INT32_MAX))] = None


class MetricIdentifier(KubeStruct, frozen=True):
    name: str
    selector: LabelSelector | None = None


class ResourceMetric(KubeStruct, frozen=True):
    """A resource metric. `container` is set only for ContainerResource."""

    name: Annotated[str, Rule(one_of("cpu", "memory"))]
    target: MetricTarget
    container: Annotated[str, Rule(label, required=True)] = ""


class PodsMetric(KubeStruct, frozen=True):
    metric: MetricIdentifier
    target: MetricTarget


class ObjectMetric(KubeStruct, frozen=True):
    described_object: ObjectReference
    metric: MetricIdentifier
    target: MetricTarget


class MetricSpec(KubeStruct, frozen=True):
    """A metric whose `type` selects its source. Pods, Object and External metrics are read from annotations."""

    type: Annotated[str, Rule(one_of(RESOURCE, PODS, OBJECT, EXTERNAL, CONTAINER_RESOURCE))]
    resource: ResourceMetric | None = None
    pods: PodsMetric | None = None
    object: ObjectMetric | None = None
    external: PodsMetric | None = None
    container_resource: ResourceMetric | None = None


class ScalingPolicy(KubeStruct, frozen=True):
    """The change allowed per period, in "Pods" or "Percent"."""

    type: Annotated[str, Rule(one_of("Pods", "Percent"))]
    value: Annotated[int, Rule(integer(1, INT32_MAX))]
    period_seconds: Annotated[int, Rule(integer(1, 1_800))]


class ScalingRules(KubeStruct, frozen=True):
    """Rules for one direction. Empty `policies` and `tolerance` (such as "0.05") use the Kubernetes defaults."""

    stabilization_window_seconds: Annotated[int | None, Rule(integer(0, 3_600))] = None
    select_policy: Annotated[str, Rule(one_of(SELECT_MAX, SELECT_MIN, SELECT_DISABLED))] = SELECT_MAX
    policies: tuple[ScalingPolicy, ...] = ()
    tolerance: Annotated[str, Rule(quantity())] = ""


SCALE_UP = ScalingRules(0, SELECT_MAX, (ScalingPolicy("Pods", 4, 15), ScalingPolicy("Percent", 100, 15)))
SCALE_DOWN = ScalingRules(None, SELECT_MAX, (ScalingPolicy("Percent", 100, 15),))
"""Defaults from pkg/apis/autoscaling/v2/defaults.go. An unset window uses the controller's default of 300 s."""


class AutoscalerBehavior(KubeStruct, frozen=True):
    scale_up: ScalingRules = SCALE_UP
    scale_down: ScalingRules = SCALE_DOWN


class AutoscalerSpec(KubeStruct, frozen=True):
    """The target is a scalable workload in the same namespace. An unset `behavior` uses the defaults."""

    scale_target_ref: Annotated[ObjectReference, Rule(fields={"kind": Rule(one_of(*SCALABLE))})]
    max_replicas: Annotated[int, Rule(integer(1, REPLICAS_MAX))]
    min_replicas: Annotated[int, Rule(integer(1, REPLICAS_MAX))] = 1
    metrics: tuple[MetricSpec, ...] = ()
    behavior: AutoscalerBehavior | None = None


class MetricValue(KubeStruct, frozen=True):
    """The current value of the named metric."""

    type: str
    name: str
    value: str = ""
    average_value: str = ""
    average_utilization: int | None = None


class AutoscalerStatus(KubeStruct, frozen=True):
    observed_generation: int = 0
    last_scale_time: int | None = None
    current_replicas: int = 0
    desired_replicas: int = 0
    current_metrics: tuple[MetricValue, ...] = ()
    conditions: tuple[Condition, ...] = ()


class HorizontalPodAutoscaler(KubeObject, frozen=True):
    KIND: ClassVar[str] = "HorizontalPodAutoscaler"
    API_VERSION: ClassVar[str] = "autoscaling/v2"

    spec: AutoscalerSpec
    status: AutoscalerStatus = AutoscalerStatus()
