"""Pod operations: binding, scheduling failures, kubelet reports, release and eviction.

Source of the Eviction API: kubernetes/kubernetes, pkg/registry/core/pod/storage/eviction.go.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects.disruption_budget import ALWAYS_ALLOW, PodDisruptionBudget
from app.orchestration.objects.event import NORMAL, WARNING, Note
from app.orchestration.objects.meta import JOB_TRACKING, Condition, with_condition, with_conditions
from app.orchestration.objects.pod import PENDING, POD_SCHEDULED, RESIZE_IN_PROGRESS, RESIZE_PENDING, Pod
from app.orchestration.objects.selector import selects
from app.orchestration.protocol.events import ATTEMPTS_MAX, PodBound, PodUnschedulable, ReportIgnored
from app.orchestration.protocol.operations import (
    Attempt,
    BindPod,
    DeleteObject,
    EvictPod,
    MarkUnschedulable,
    ReleasePod,
    ReportPod,
)
from app.orchestration.store.addresses import with_pod_ips
from app.orchestration.store.collection import (
    API_EVICTION,
    client_finalizers,
    has_active_job,
    remove_object,
    remove_pod,
    start_deletion,
)
from app.orchestration.store.events import record
from app.orchestration.store.generated_secrets import note_secret_creator
from app.orchestration.store.responses import conflict, failed, not_found
from app.orchestration.store.tables import Tables
from app.vocabulary.base import Event, Fields
from app.vocabulary.replicated import Outcome
from app.vocabulary.rules import rule

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

SCHEDULER = "default-scheduler"
DISRUPTED_MAX = 2_000
RESIZES = (RESIZE_PENDING, RESIZE_IN_PROGRESS)
"""Conditions that are removed when they stop being true."""
_BUDGET_EXHAUSTED = "Cannot evict pod as it would violate the pod's disruption budget."


def bind(store: ObjectStore, slot: int, op: BindPod) -> Outcome:
    """Bind the pod to a node, unless it was modified in the meantime."""
    pod = store.pods.get(op.key)
    if pod is None or pod.metadata.resource_version != op.resource_version:
        return conflict(Pod.KIND, op.key)
    if pod.spec.node_name or pod.finished or pod.terminating or op.node not in store.nodes:
        return conflict(Pod.KIND, op.key)
    scheduled = Condition(POD_SCHEDULED, "True", "", "", op.at_us)
    status = replace(
        pod.status, conditions=with_condition(pod.status.conditions, scheduled), nominated_node_name=""
    )
    metadata = pod.metadata
    if op.annotations:
        metadata = replace(metadata, annotations={**metadata.annotations, **op.annotations})
    stored = store.put(
        replace(pod, metadata=metadata, spec=replace(pod.spec, node_name=op.node), status=status)
    )
    # An external scheduler, which has no ballot, records its own Event.
    if op.ballot is not None:
        message = f"Successfully assigned {op.key} to {op.node}"
        record(store, Note(Pod.KIND, op.key, NORMAL, "Scheduled", message, SCHEDULER), op.at_us)
    return Outcome(
        "ok", None, (stored, PodBound(op.key, op.node, slot, _record_attempt(store, op.key, op.attempt)))
    )


def mark_unschedulable(store: ObjectStore, slot: int, op: MarkUnschedulable) -> Outcome:
    """Record that the pod fits no node."""
    pod = store.pods.get(op.key)
    if pod is None or pod.metadata.resource_version != op.resource_version or pod.spec.node_name:
        return conflict(Pod.KIND, op.key)
    condition = Condition(POD_SCHEDULED, "False", op.reason, op.message, op.at_us)
    status = replace(pod.status, conditions=with_condition(pod.status.conditions, condition))
    if op.nominated is not None:
        status = replace(status, nominated_node_name=op.nominated)
    stored = store.put(replace(pod, status=status))
    if op.reason == "Unschedulable":
        record(store, Note(Pod.KIND, op.key, WARNING, "FailedScheduling", op.message, SCHEDULER), op.at_us)
    tried = None if op.attempt is None else _record_attempt(store, op.key, op.attempt)
    return Outcome("ok", None, (stored, PodUnschedulable(op.key, op.message, tried)))


def _record_attempt(store: ObjectStore, key: str, attempt: Attempt) -> Fields:
    """Append a scheduling attempt, keeping the latest ten."""
    store.mutate(Tables.set_attempts, key, (*store.attempts.get(key, ()), attempt)[-ATTEMPTS_MAX:])
    return attempt.fields() if store.detailed else {}


def report(store: ObjectStore, slot: int, op: ReportPod) -> Outcome:
    """Store a kubelet's pod status."""
    pod = store.pods.get(op.key)
    why = ""
    if pod is None or pod.metadata.uid != op.uid:
        why = "gone"
    elif pod.spec.node_name != op.node:
        why = "elsewhere"
    elif pod.finished:
        why = "finished"
    if why:
        ignored = ReportIgnored(op.key, op.node, op.status.phase, why)
        return Outcome("failed", {"why": why}, (ignored,))
    assert pod is not None
    metadata = pod.metadata
    if JOB_TRACKING in metadata.finalizers and not has_active_job(store, pod):
        metadata = replace(metadata, finalizers=client_finalizers(pod))  # no Job is left to count it
    conditions = pod.status.conditions
    if any(it.type in RESIZES for it in conditions):
        reported = {it.type for it in op.status.conditions}
        conditions = tuple(it for it in conditions if it.type in reported or it.type not in RESIZES)
    conditions = with_conditions(conditions, op.status.conditions)
    status = replace(op.status, conditions=conditions, qos_class=pod.status.qos_class)
    stored = store.put(replace(pod, metadata=metadata, status=with_pod_ips(store, pod, status)))
    kept = store.pods[op.key]
    if kept.terminating and kept.finished and not kept.metadata.finalizers:
        for note in op.notes:
            record(store, note, op.at_us)
        return Outcome("ok", None, (stored, *remove_object(store, kept, "Released", op.at_us)))
    return Outcome("ok", None, (stored, *note_secret_creator(store, kept), *trim(store, op.at_us)))


def trim(store: ObjectStore, at_us: int) -> list[Event]:
    """Remove the finished pods beyond the limit."""
    events: list[Event] = []
    for pod in store.surplus_finished():
        if pod.key in store.pods:  # A cascade may have removed it.
            events += remove_object(store, pod, "Limit", at_us)
    return events


def release(store: ObjectStore, slot: int, op: ReleasePod) -> Outcome:
    """Remove a terminating pod that its kubelet has stopped."""
    pod = store.pods.get(op.key)
    if pod is None or pod.metadata.uid != op.uid or pod.spec.node_name != op.node or not pod.terminating:
        return conflict(Pod.KIND, op.key)
    if pod.finished:
        return Outcome("ok")
    for note in op.notes:
        record(store, note, op.at_us)  # while the pod still exists
    return Outcome("ok", None, tuple(remove_pod(store, pod, "Released", op.at_us)))


def evict(store: ObjectStore, slot: int, op: EvictPod, grace_seconds: int | None = None) -> Outcome:
    """Delete the pod if its PodDisruptionBudget allows it."""
    pod = store.pods.get(op.key)
    if pod is None or (op.uid and pod.metadata.uid != op.uid):
        return not_found(Pod.KIND, op.key)
    follow = DeleteObject(Pod.KIND, op.key, op.at_us, op.reason or API_EVICTION, grace_seconds=grace_seconds)
    if pod.finished or pod.status.phase == PENDING or pod.terminating:
        return Outcome("ok", None, tuple(start_deletion(store, pod, follow)))
    budgets = [
        it
        for it in store.budgets.values()
        if it.metadata.namespace == pod.metadata.namespace and selects(it.spec.selector, pod.metadata.labels)
    ]
    if len(budgets) > 1:
        why = (
            "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
        )
        return failed("InternalError", why)
    events: list[Event] = []
    if budgets and not _is_exempt(pod, budgets[0]):
        spent = _check_and_decrement(budgets[0], pod, op.at_us)
        if type(spent) is Outcome:
            return spent
        assert type(spent) is PodDisruptionBudget
        events.append(store.put(spent))
    return Outcome("ok", None, (*events, *start_deletion(store, pod, follow)))


def _is_exempt(pod: Pod, budget: PodDisruptionBudget) -> bool:
    """Check whether an unready pod may be evicted without using the budget."""
    if pod.ready:
        return False
    status = budget.status
    healthy = status.current_healthy >= status.desired_healthy > 0
    return budget.spec.unhealthy_pod_eviction_policy == ALWAYS_ALLOW or healthy


@rule(
    "disruption-budget",
    1,
    "eviction, checkAndDecrement",
    holds="type(result) is not Outcome",
    pod="pod.key",
    allowed="status.disruptions_allowed",
    healthy="status.current_healthy",
    needed="status.desired_healthy",
)
def _check_and_decrement(budget: PodDisruptionBudget, pod: Pod, at_us: int) -> PodDisruptionBudget | Outcome:
    """Decrement the allowed disruptions, or return an error if none are left (checkAndDecrement)."""
    name, status = budget.metadata.name, budget.status
    if status.observed_generation < budget.metadata.generation:
        return failed(
            "TooManyRequests",
            f"{_BUDGET_EXHAUSTED} The disruption budget {name} is still being processed by the server.",
        )
    if len(status.disrupted_pods) > DISRUPTED_MAX:
        return failed(
            "Forbidden", "DisruptedPods map too big - too many evictions not confirmed by PDB controller"
        )
    if status.disruptions_allowed <= 0:
        needs = (
            f"The disruption budget {name} needs {status.desired_healthy} healthy pods and has"
            f" {status.current_healthy} currently"
        )
        return failed("TooManyRequests", f"{_BUDGET_EXHAUSTED} {needs}")
    disrupted = {**status.disrupted_pods, pod.metadata.name: at_us}
    left = replace(status, disruptions_allowed=status.disruptions_allowed - 1, disrupted_pods=disrupted)
    return replace(budget, status=left)
