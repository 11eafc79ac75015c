"""Evaluation of an autoscaler's metrics on the simulated cluster.

CPU and memory come from kubelet reports, in place of the metrics server. Custom metrics are `sim/metric.<name>`
annotations on each pod (Pods), on the described object (Object) or on the autoscaler itself (External).
Source: kubernetes/kubernetes, pkg/controller/podautoscaler/horizontal.go (computeStatusFor...), metrics/client.go.
"""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from app.orchestration.controllers.autoscaler import calculator
from app.orchestration.controllers.autoscaler.calculator import (
    MetricError,
    MetricPod,
    Proposal,
    Readiness,
    Sample,
    Tolerance,
)
from app.orchestration.controllers.base import ReconcileContext
from app.orchestration.objects.autoscaler import (
    CONTAINER_RESOURCE,
    EXTERNAL,
    OBJECT,
    PODS,
    RESOURCE,
    VALUE,
    HorizontalPodAutoscaler,
    MetricIdentifier,
    MetricSpec,
    MetricTarget,
    MetricValue,
    ResourceMetric,
)
from app.orchestration.objects.meta import KubeObject, condition_of, key_of
from app.orchestration.objects.pod import METRIC, POD_READY, Pod
from app.orchestration.objects.quantity import CPU, MEMORY, QuantityError, format_milli, parse_quantity


class Measurement(Struct, frozen=True):
    """The result of one metric. `name` is how Kubernetes refers to it in a rescale reason."""

    proposal: Proposal
    name: str
    status: MetricValue


class MetricUnavailableError(Exception):
    """A metric is unavailable. `reason` is for the condition and the Event; `outer` prefixes the error's context."""

    def __init__(self, reason: str, message: str, outer: str) -> None:
        super().__init__(message)
        self.reason, self.message, self.outer = reason, message, f"{outer}: {message}"


class MetricContext(Struct, frozen=True):
    """Inputs to metric evaluation. `current` is the target's spec.replicas."""

    ctx: ReconcileContext
    autoscaler: HorizontalPodAutoscaler
    current: int
    status_replicas: int
    pods: list[Pod]
    tolerance: Tolerance

    @property
    def metric_pods(self) -> list[MetricPod]:
        return [metric_pod(pod) for pod in self.pods]

    @property
    def readiness(self) -> Readiness:
        settings = self.ctx.settings
        return Readiness(
            self.ctx.now_us, settings.autoscaler_initialization_us, settings.autoscaler_readiness_us
        )


def milli(text: str) -> int:
    """Parse a quantity of any resource into milli-units."""
    return parse_quantity(text, CPU)


def metric_pod(pod: Pod) -> MetricPod:
    """Convert a pod for the calculator."""
    ready = condition_of(pod.status.conditions, POD_READY)
    return MetricPod(
        pod.metadata.name,
        pod.status.phase,
        pod.terminating,
        None if ready is None else ready.status,
        pod.status.start_time,
        None if ready is None else ready.last_transition_time,
    )


def measure(context: MetricContext, spec: MetricSpec) -> Measurement:
    """Evaluate one metric. Raises: MetricUnavailableError."""
    if spec.type == RESOURCE and spec.resource is not None:
        return _resource(context, spec.resource)
    if spec.type == CONTAINER_RESOURCE and spec.container_resource is not None:
        return _resource(context, spec.container_resource)
    if spec.type == PODS and spec.pods is not None:
        return _pods(context, spec.pods.metric, spec.pods.target)
    if spec.type == OBJECT and spec.object is not None:
        reference = spec.object.described_object
        obj = _described_object(context, reference.kind, reference.name)
        return _total(context, OBJECT, reference.kind, obj, spec.object.metric, spec.object.target)
    if spec.type == EXTERNAL and spec.external is not None:
        return _total(context, EXTERNAL, "", context.autoscaler, spec.external.metric, spec.external.target)
    raise MetricUnavailableError(
        "InvalidMetricSourceType",
        f'unknown metric source type "{spec.type}"',
        "invalid metric source",
    )


# CPU and memory


def _resource(context: MetricContext, metric: ResourceMetric) -> Measurement:
    inside = bool(metric.container)
    what = f"{metric.name} {'container ' if inside else ''}resource"
    try:
        return _evaluate_resource(context, metric, what)
    except (MetricError, QuantityError) as error:
        reason = "FailedGetContainerResourceMetric" if inside else "FailedGetResourceMetric"
        where = f" in container {metric.container}" if inside else ""
        message = f"failed to get {metric.name}{where} utilization: {error}"
        raise MetricUnavailableError(reason, message, f"failed to get {what} metric value") from None


def _evaluate_resource(context: MetricContext, metric: ResourceMetric, what: str) -> Measurement:
    samples = _samples(context, metric)
    calculator.require_metrics(samples, metric.name)
    kind = CONTAINER_RESOURCE if metric.container else RESOURCE
    pods, target = context.metric_pods, metric.target
    if target.average_value:
        average = milli(target.average_value)
        found = calculator.plain_replicas(
            context.current, average, metric.name, pods, samples, context.readiness, context.tolerance
        )
        status = MetricValue(kind, metric.name, average_value=format_milli(found.value))
        return Measurement(found, what, status)
    if target.average_utilization is None:
        raise MetricError(
            "invalid resource metric source: neither an average utilization target nor an average value"
            " (usage) target was set"
        )
    found = _of_requests(context, metric, target.average_utilization, samples)
    status = MetricValue(
        kind,
        metric.name,
        average_value=format_milli(found.value),
        average_utilization=found.utilization,
    )
    return Measurement(found, f"{what} utilization (percentage of request)", status)


def _of_requests(
    context: MetricContext, metric: ResourceMetric, percent: int, samples: Mapping[str, Sample]
) -> Proposal:
    requested = {pod.metadata.name: _base_requests(pod, metric) for pod in context.pods}
    requests = calculator.pod_requests(requested, metric.name)
    return calculator.resource_replicas(
        context.current,
        percent,
        metric.name,
        context.metric_pods,
        samples,
        requests,
        context.readiness,
        context.tolerance,
    )


def _base_requests(pod: Pod, metric: ResourceMetric) -> list[tuple[str, int | None]]:
    """Return the requests that utilization is relative to: the pod-level request if set, else the containers'."""
    own = pod.spec.resources
    if not metric.container and own is not None and metric.name in own.requests:
        return [("", milli(own.requests[metric.name]))]
    return _requests(pod, metric)


def _requests(pod: Pod, metric: ResourceMetric) -> list[tuple[str, int | None]]:
    requested: list[tuple[str, int | None]] = []
    for container in pod.spec.containers:
        if metric.container in ("", container.name):
            text = container.resources.requests.get(metric.name)
            requested.append((container.name, None if text is None else milli(text)))
    return requested


def _samples(context: MetricContext, metric: ResourceMetric) -> dict[str, Sample]:
    """Return the usage reported by kubelets. A container has the work that it served, and a share of the rest."""
    samples: dict[str, Sample] = {}
    window_us = context.ctx.settings.autoscaler_sync_us
    for pod in context.pods:
        usage = context.ctx.usage.get(pod.key)
        if usage is None or metric.name not in (CPU, MEMORY):
            continue
        value = usage.cpu_milli if metric.name == CPU else usage.memory_bytes * 1000
        served = usage.served_milli if metric.name == CPU and metric.container else 0
        value = _container_share(pod, metric, value - served)
        names = [one.name for one in (*pod.spec.init_containers, *pod.spec.containers)]
        if (usage.served_by, metric.container) in enumerate(names):
            value += served
        samples[pod.metadata.name] = Sample(value, context.ctx.now_us, window_us)
    return samples


def _container_share(pod: Pod, metric: ResourceMetric, value: int) -> int:
    if not metric.container:
        return value
    all_of = {
        name: amount or 0 for name, amount in _requests(pod, ResourceMetric(metric.name, metric.target))
    }
    total = sum(all_of.values())
    if not total:
        return value // max(1, len(all_of))
    return value * all_of.get(metric.container, 0) // total


# Custom metrics


def _pods(context: MetricContext, metric: MetricIdentifier, target: MetricTarget) -> Measurement:
    window_us = context.ctx.settings.autoscaler_sync_us
    try:
        samples = {
            pod.metadata.name: Sample(value, context.ctx.now_us, window_us)
            for pod in context.pods
            if (value := annotated_metric(pod, metric.name)) is not None
        }
        if not samples:
            raise MetricError(
                f"unable to get metric {metric.name}: no metrics returned from custom metrics API"
            )
        found = calculator.plain_replicas(
            context.current,
            milli(target.average_value),
            "",
            context.metric_pods,
            samples,
            context.readiness,
            context.tolerance,
        )
    except (MetricError, QuantityError) as error:
        raise MetricUnavailableError(
            "FailedGetPodsMetric", str(error), "failed to get pods metric value"
        ) from None
    status = MetricValue(PODS, metric.name, average_value=format_milli(found.value))
    return Measurement(found, f"pods metric {metric.name}", status)


def _total(
    context: MetricContext,
    type_: str,
    kind: str,
    obj: KubeObject | None,
    metric: MetricIdentifier,
    target: MetricTarget,
) -> Measurement:
    """Evaluate an Object or External metric, which has one value for all pods."""
    what = "object" if type_ == OBJECT else "external"
    try:
        value = None if obj is None else annotated_metric(obj, metric.name)
        if value is None:
            raise MetricError(
                f"unable to get {'external ' if what == 'external' else ''}metric {metric.name}:"
                f" no metrics returned from {'external' if what == 'external' else 'custom'} metrics API"
            )
        found, status = _evaluate_total(context, type_, metric.name, value, target)
    except (MetricError, QuantityError) as error:
        reason = f"FailedGet{type_}Metric"
        raise MetricUnavailableError(reason, str(error), f"failed to get {what} metric value") from None
    if type_ == OBJECT and target.type == VALUE:
        return Measurement(found, f"{kind} metric {metric.name}", status)
    selector: Mapping[str, str] | None = metric.selector.match_labels if metric.selector else None
    labels = "nil" if selector is None else ",".join(f"{name}={selector[name]}" for name in sorted(selector))
    return Measurement(found, f"external metric {metric.name}({labels})", status)


def _evaluate_total(
    context: MetricContext, type_: str, name: str, value: int, target: MetricTarget
) -> tuple[Proposal, MetricValue]:
    if target.average_value:
        found = calculator.per_pod_replicas(
            context.status_replicas, value, milli(target.average_value), context.tolerance
        )
        return found, MetricValue(type_, name, average_value=format_milli(found.value))
    if target.value:
        found = calculator.value_replicas(
            context.current, value, milli(target.value), context.metric_pods, context.tolerance
        )
        return found, MetricValue(type_, name, value=format_milli(found.value))
    raise MetricError(
        f"invalid {type_.lower()} metric source: neither a value target nor an average value target was set"
    )


def _described_object(context: MetricContext, kind: str, name: str) -> KubeObject | None:
    store = context.ctx.store
    table = store.objects.get(kind, {})
    found: KubeObject | None = table.get(key_of(context.autoscaler.metadata.namespace, name)) or table.get(
        name
    )
    return found


def annotated_metric(obj: KubeObject, name: str) -> int | None:
    """Return the annotated metric in milli-units, or None. Raises: QuantityError."""
    text = obj.metadata.annotations.get(METRIC + name)
    return None if text is None else milli(text)
