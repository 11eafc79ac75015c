"""The HorizontalPodAutoscaler controller, which scales a workload from its metrics every 15 s.

Source: kubernetes/kubernetes, pkg/controller/podautoscaler/horizontal.go (v1.36). One difference: without
`behavior`, the documented defaults apply (4 pods or 100% per 15 s) instead of the legacy limit of max(2 * current,
4).
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.controllers.autoscaler import behaviour
from app.orchestration.controllers.autoscaler.behaviour import Bounds, TimestampedReplicas
from app.orchestration.controllers.autoscaler.calculator import TOLERANCE, Tolerance
from app.orchestration.controllers.autoscaler.metrics import (
    Measurement,
    MetricContext,
    MetricUnavailableError,
    measure,
    milli,
)
from app.orchestration.controllers.base import NORMAL, NOTHING, WARNING, Note, Plan, ReconcileContext
from app.orchestration.objects.autoscaler import (
    ABLE_TO_SCALE,
    SCALE_DOWN,
    SCALE_UP,
    SCALING_ACTIVE,
    SCALING_LIMITED,
    AutoscalerBehavior,
    HorizontalPodAutoscaler,
    MetricSpec,
    MetricValue,
    ScalingRules,
)
from app.orchestration.objects.meta import Condition, KubeObject, key_of, with_condition
from app.orchestration.protocol.operations import PatchObject, UpdateStatus
from app.orchestration.store import ObjectStore
from app.orchestration.store.responses import not_found
from app.vocabulary.base import Operation
from app.vocabulary.ids import SECOND
from app.vocabulary.rules import rule

SOURCE = "horizontal-pod-autoscaler"
SCALABLE = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet")


class AutoscalerHistory(Struct):
    """One autoscaler's past recommendations and scale events. `due_us` is its next sync, on the monotonic clock."""

    uid: str
    generation: int
    due_us: int
    recommendations: list[TimestampedReplicas] = []
    added: list[TimestampedReplicas] = []
    removed: list[TimestampedReplicas] = []


class Sync(Struct):
    """The conditions and Events collected during one reconcile."""

    ctx: ReconcileContext
    autoscaler: HorizontalPodAutoscaler
    record: AutoscalerHistory
    conditions: tuple[Condition, ...]
    notes: list[Note]

    def set_condition(self, type_: str, status: str, reason: str, message: str) -> None:
        """Set a condition."""
        new = Condition(type_, status, reason, message, self.ctx.now_us)
        self.conditions = with_condition(self.conditions, new)

    def record_event(self, type_: str, reason: str, message: str) -> None:
        """Record an Event."""
        self.notes.append(
            Note(HorizontalPodAutoscaler.KIND, self.autoscaler.key, type_, reason, message, SOURCE)
        )


class AutoscalerController:
    """Reconciles HorizontalPodAutoscalers."""

    name = "horizontalpodautoscaling"
    watches: tuple[str, ...] = (HorizontalPodAutoscaler.KIND,)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the autoscaler's own key. Other changes are picked up by the periodic sync."""
        return (obj.key,)

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Evaluate the metrics if the sync period has elapsed."""
        autoscaler: HorizontalPodAutoscaler | None = ctx.store.get(HorizontalPodAutoscaler.KIND, key)
        if autoscaler is None or autoscaler.terminating:
            ctx.memory.pop(key, None)
            return NOTHING
        record = _record(ctx, autoscaler)
        if record.due_us > ctx.mono_us:
            return Plan(wake_us=ctx.now_us + record.due_us - ctx.mono_us)
        record.due_us = ctx.mono_us + ctx.settings.autoscaler_sync_us
        sync = Sync(ctx, autoscaler, record, autoscaler.status.conditions, [])
        writes = _sync(sync)
        return Plan(tuple(writes), ctx.now_us + ctx.settings.autoscaler_sync_us)


def _record(ctx: ReconcileContext, autoscaler: HorizontalPodAutoscaler) -> AutoscalerHistory:
    metadata = autoscaler.metadata
    record = ctx.memory.get(autoscaler.key)
    if not isinstance(record, AutoscalerHistory) or record.uid != metadata.uid:
        record = ctx.memory[autoscaler.key] = AutoscalerHistory(
            metadata.uid, metadata.generation, ctx.mono_us
        )
    if record.generation != metadata.generation:
        record.generation, record.due_us = metadata.generation, ctx.mono_us
    return record


def _sync(sync: Sync) -> list[Operation]:
    autoscaler, store = sync.autoscaler, sync.ctx.store
    reference = autoscaler.spec.scale_target_ref
    key = key_of(autoscaler.metadata.namespace, reference.name)
    target: Any = store.get(reference.kind, key) if reference.kind in SCALABLE else None
    if target is None:
        why = (
            not_found(reference.kind, key).result["message"]
            if reference.kind in SCALABLE
            else (f'no matches for kind "{reference.kind}" in group "apps"')
        )
        sync.record_event(WARNING, "FailedGetScale", why)
        message = f"the HPA controller was unable to get the target's current scale: {why}"
        sync.set_condition(ABLE_TO_SCALE, "False", "FailedGetScale", message)
        return _status(sync, autoscaler.status.current_replicas, None, (), False)
    message = "the HPA controller was able to get the target's current scale"
    sync.set_condition(ABLE_TO_SCALE, "True", "SucceededGetScale", message)
    current = target.spec.replicas
    if not sync.record.recommendations:
        sync.record.recommendations.append(TimestampedReplicas(current, sync.ctx.mono_us))
    decided = _decide(sync, target, current)
    if decided is None:
        return _status(sync, current, None, autoscaler.status.current_metrics, False)
    desired, reason, metrics = decided
    if desired == current:
        return _status(sync, current, desired, metrics, False)
    sync.set_condition(
        ABLE_TO_SCALE,
        "True",
        "SucceededRescale",
        f"the HPA controller was able to update the target scale to {desired}",
    )
    changes = sync.record.added if desired > current else sync.record.removed
    changes.append(TimestampedReplicas(abs(desired - current), sync.ctx.mono_us))
    message = f"New size: {desired}; reason: {reason}{_format_metrics(autoscaler.spec.metrics, metrics)}"
    note = Note(HorizontalPodAutoscaler.KIND, autoscaler.key, NORMAL, "SuccessfulRescale", message, SOURCE)
    patch = PatchObject(reference.kind, key, sync.ctx.now_us, fields={"replicas": desired}, notes=(note,))
    return [patch, *_status(sync, current, desired, metrics, True)]


def _format_metrics(wanted: tuple[MetricSpec, ...], found: tuple[MetricValue, ...]) -> str:
    """Format the metric values, as in ` (cpu at 280%, target 50%)`. Kubernetes shows them only in the status."""
    targets = {
        (source.metric.name if hasattr(source, "metric") else source.name): source.target
        for metric in wanted
        for source in (
            metric.resource,
            metric.container_resource,
            metric.pods,
            metric.object,
            metric.external,
        )
        if source is not None
    }
    parts = []
    for one in found:
        target = targets.get(one.name)
        if target is None:
            continue
        if one.average_utilization is not None and target.average_utilization is not None:
            parts.append(f"{one.name} at {one.average_utilization}%, target {target.average_utilization}%")
        elif target.average_value:
            parts.append(f"{one.name} at {one.average_value} a pod, target {target.average_value}")
        else:
            parts.append(f"{one.name} at {one.value}, target {target.value}")
    return f" ({'; '.join(parts)})" if parts else ""


@rule(
    "autoscaler",
    1,
    "podautoscaler, reconcileAutoscaler",
    workload="target.key",
    pods="best.proposal.pods",
    usage="best.proposal.ratio.value",
    target="best.proposal.ratio.target",
    proposed="best.proposal.replicas",
    wanted="result[0]",
)
def _decide(sync: Sync, target: Any, current: int) -> tuple[int, str, tuple[MetricValue, ...]] | None:
    """Return (desired replicas, reason, metric statuses), or None if the metrics are unavailable."""
    spec = sync.autoscaler.spec
    if current == 0 and spec.min_replicas != 0:
        message = "scaling is disabled since the replica count of the target is zero"
        sync.set_condition(SCALING_ACTIVE, "False", "ScalingDisabled", message)
        return 0, "", ()
    if current > spec.max_replicas:
        return spec.max_replicas, "Current number of replicas above Spec.MaxReplicas", ()
    if current < spec.min_replicas:
        return spec.min_replicas, "Current number of replicas below Spec.MinReplicas", ()
    measured = _measure_all(sync, _metric_context(sync, target, current), current)
    if measured is None:
        return None
    best, statuses = measured
    return _normalise(sync, current, best.proposal.replicas), reason_of(best, current), statuses


def reason_of(best: Measurement, current: int) -> str:
    """Return the reason for a rescale.

    Just after a rescale, the number of measured pods can differ from the scale. Kubernetes then reports "above
    target" or "below target" even if it measured the opposite. This function reports the mismatch instead.
    """
    desired, pods, ratio = best.proposal.replicas, best.proposal.pods, best.proposal.ratio
    measured = f"the load is on {pods} {'pod' if pods == 1 else 'pods'}, though the size was {current}"
    if desired > current:
        return measured if ratio.down else f"{best.name} above target"
    if desired < current:
        return measured if ratio.up else "All metrics below target"
    return ""


def _metric_context(sync: Sync, target: Any, current: int) -> MetricContext:
    selector = target.spec.selector
    namespace = sync.autoscaler.metadata.namespace
    pods = [
        pod
        for pod in sync.ctx.store.pods.values()
        if pod.metadata.namespace == namespace and selector.matches(pod.metadata.labels)
    ]
    tolerance = tolerance_of(sync.autoscaler.spec.behavior)
    return MetricContext(sync.ctx, sync.autoscaler, current, target.status.replicas, pods, tolerance)


def tolerance_of(behavior: AutoscalerBehavior | None) -> Tolerance:
    """Return the autoscaler's tolerances, falling back to the defaults."""

    def share(rules: ScalingRules, default: tuple[int, int]) -> tuple[int, int]:
        return (milli(rules.tolerance), 1000) if rules.tolerance else default

    if behavior is None:
        return TOLERANCE
    return Tolerance(share(behavior.scale_up, TOLERANCE.up), share(behavior.scale_down, TOLERANCE.down))


def _measure_all(
    sync: Sync, context: MetricContext, current: int
) -> tuple[Measurement, tuple[MetricValue, ...]] | None:
    """Return the metric that proposes the most replicas, and all statuses.

    Return None if every metric failed, or if one failed and the rest would scale down.
    """
    specs = sync.autoscaler.spec.metrics
    found: list[Measurement] = []
    failed: list[MetricUnavailableError] = []
    for spec in specs:
        try:
            found.append(measure(context, spec))
        except MetricUnavailableError as error:
            sync.record_event(WARNING, error.reason, error.message)
            failed.append(error)
    best = max(found, key=lambda it: it.proposal.replicas, default=None)
    if best is None or (failed and best.proposal.replicas < current):
        _report_failure(sync, failed, len(specs))
        return None
    message = f"the HPA was able to successfully calculate a replica count from {best.name}"
    sync.set_condition(SCALING_ACTIVE, "True", "ValidMetricFound", message)
    return best, tuple(it.status for it in found)


def _report_failure(sync: Sync, failed: list[MetricUnavailableError], count: int) -> None:
    if not failed:
        return
    first = failed[0]
    message = f"the HPA was unable to compute the replica count: {first.message}"
    sync.set_condition(SCALING_ACTIVE, "False", first.reason, message)
    message = f"invalid metrics ({len(failed)} invalid out of {count}), first error is: {first.outer}"
    sync.record_event(WARNING, "FailedComputeMetricsReplicas", message)


def rules_of(behavior: AutoscalerBehavior | None) -> tuple[ScalingRules, ScalingRules]:
    """Return the (scale-up, scale-down) rules with the Kubernetes defaults filled in."""
    up, down = (behavior.scale_up, behavior.scale_down) if behavior else (SCALE_UP, SCALE_DOWN)
    return (
        up if up.policies else replace(up, policies=SCALE_UP.policies),
        down if down.policies else replace(down, policies=SCALE_DOWN.policies),
    )


def _normalise(sync: Sync, current: int, desired: int) -> int:
    """Apply stabilisation, policies and bounds to the desired count."""
    spec, record, now_us = sync.autoscaler.spec, sync.record, sync.ctx.mono_us
    up, down = rules_of(spec.behavior)
    up_us = (up.stabilization_window_seconds or 0) * SECOND
    down_us = sync.ctx.settings.autoscaler_downscale_us
    if down.stabilization_window_seconds is not None:
        down_us = down.stabilization_window_seconds * SECOND
    stable = behaviour.stabilize(current, desired, record.recommendations, up_us, down_us, now_us)
    record.recommendations = [it for it in record.recommendations if it.at_us > now_us - max(up_us, down_us)]
    record.recommendations.append(TimestampedReplicas(desired, now_us))
    if stable == desired:
        sync.set_condition(ABLE_TO_SCALE, "True", "ReadyForNewScale", "recommended size matches current size")
    else:
        why = behaviour.UP_STABILIZED if desired >= current else behaviour.DOWN_STABILIZED
        sync.set_condition(ABLE_TO_SCALE, "True", *why)
    bounds = Bounds(spec.min_replicas, spec.max_replicas)
    longest_us = max(policy.period_seconds for policy in (*up.policies, *down.policies)) * SECOND
    record.added = [it for it in record.added if it.at_us > now_us - longest_us]
    record.removed = [it for it in record.removed if it.at_us > now_us - longest_us]
    size, why = behaviour.apply_limits(
        current, stable, bounds, up, down, record.added, record.removed, now_us
    )
    sync.set_condition(SCALING_LIMITED, "False" if size == stable else "True", *why)
    return size


def _status(
    sync: Sync, current: int, desired: int | None, metrics: tuple[MetricValue, ...], rescaled: bool
) -> list[Operation]:
    """Return the status update with its Events. If `desired` is None, the previous value is kept."""
    autoscaler = sync.autoscaler
    old = autoscaler.status
    status = replace(
        old,
        observed_generation=autoscaler.metadata.generation,
        last_scale_time=sync.ctx.now_us if rescaled else old.last_scale_time,
        current_replicas=current,
        desired_replicas=old.desired_replicas if desired is None else desired,
        current_metrics=metrics,
        conditions=sync.conditions,
    )
    if status == old and not sync.notes:
        return []
    version = autoscaler.metadata.resource_version
    kind, notes = HorizontalPodAutoscaler.KIND, tuple(sync.notes)
    return [UpdateStatus(kind, autoscaler.key, version, status, sync.ctx.now_us, notes)]
