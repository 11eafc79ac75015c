"""The PodDisruptionBudget controller, which computes how many disruptions are allowed.

Source: kubernetes/kubernetes, pkg/controller/disruption/disruption.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.controllers.base import NOTHING, WARNING, Note, Plan, ReconcileContext
from app.orchestration.controllers.deployment.bounds import scaled_value
from app.orchestration.controllers.workload import with_status
from app.orchestration.objects import KINDS
from app.orchestration.objects.deployment import Deployment
from app.orchestration.objects.disruption_budget import BudgetSpec, BudgetStatus, PodDisruptionBudget
from app.orchestration.objects.meta import Condition, KubeObject, with_condition
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.replica_set import ReplicaSet, ReplicationController
from app.orchestration.objects.selector import LabelSelector, selects
from app.orchestration.objects.stateful_set import StatefulSet
from app.orchestration.protocol.operations import UpdateStatus
from app.orchestration.store import ObjectStore
from app.orchestration.store.responses import resource
from app.vocabulary.ids import SECOND

SOURCE = "controllermanager"
DISRUPTION_TIMEOUT_US = 120 * SECOND
"""A granted eviction that does not happen within this time is forgotten (DeletionTimeout)."""
DISRUPTION_ALLOWED = "DisruptionAllowed"
UNMANAGED = (
    "Pods selected by this PodDisruptionBudget (selector: {}) were found to be unmanaged. As a result, the status of the"
    " PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set"
    ' ".spec.minAvailable" field of the PDB to an integer value.'
)
SCALABLE = (Deployment, ReplicaSet, ReplicationController, StatefulSet)


class Expected(Struct, frozen=True):
    """The expected number of pods, and how many must stay healthy."""

    expected: int
    desired: int


class BudgetController:
    """Reconciles PodDisruptionBudgets."""

    name = "disruption"
    watches: tuple[str, ...] = (
        PodDisruptionBudget.KIND,
        Pod.KIND,
        *(kind.KIND for kind in SCALABLE),
    )

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the budget's own key, or the budgets that select a pod or a workload's pods."""
        if type(obj) is PodDisruptionBudget:
            return (obj.key,)
        if not store.budgets:
            return ()
        if type(obj) is Pod:
            labels = obj.metadata.labels
        elif isinstance(obj, Deployment | ReplicaSet | StatefulSet):
            labels = obj.spec.template.metadata.labels
        else:
            return ()
        namespace = obj.metadata.namespace
        return [
            key
            for key, budget in store.budgets.items()
            if budget.metadata.namespace == namespace and selects(budget.spec.selector, labels)
        ]

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Update the status."""
        budget = ctx.store.budgets.get(key)
        if budget is None or budget.terminating:
            return NOTHING
        selector = budget.spec.selector
        pods = [
            pod
            for pod in ctx.store.pods_that_may_have(selector.match_labels if selector else {})
            if pod.metadata.namespace == budget.metadata.namespace and selects(selector, pod.metadata.labels)
        ]
        counted = [pod for pod in pods if not pod.finished]
        scale, unmanaged = _scale(ctx.store, counted)
        try:
            wanted = expected(budget.spec, len(counted), scale)
        except ScaleUnknownError as problem:
            return _fail_safe(ctx, budget, str(problem))
        waiting, expiry_us = _pending_evictions(budget, pods, ctx.now_us)
        healthy = sum(
            pod.ready and not pod.terminating and pod.metadata.name not in waiting for pod in counted
        )
        status = status_of(budget, wanted, healthy, waiting, ctx.now_us)
        writes = with_status(ctx, budget, status, [])
        if unmanaged and _by_scale(budget.spec):
            note = _note(budget, "UnmanagedPods", UNMANAGED.format(_text(budget.spec.selector)))
            writes = [replace(write, notes=(note,)) for write in writes]
        return Plan(tuple(writes), expiry_us, len(pods))


class ScaleUnknownError(Exception):
    """The expected number of pods is unknown, so the budget cannot be resolved."""


def expected(spec: BudgetSpec, pods: int, scale: int | str) -> Expected:
    """Return the expected and the desired healthy number of pods. Percentages always round up.

    pods: the current number of pods.
    scale: the total replicas of their workloads, or the reason why it is unknown.
    Raises: ScaleUnknownError.
    """
    if spec.max_unavailable is not None:
        total = _require_scale(scale)
        return Expected(total, max(0, total - scaled_value(spec.max_unavailable, total, round_up=True)))
    minimum = 1 if spec.min_available is None else spec.min_available
    if isinstance(minimum, int):
        return Expected(pods, minimum)
    total = _require_scale(scale)
    return Expected(total, scaled_value(minimum, total, round_up=True))


def _require_scale(scale: int | str) -> int:
    if isinstance(scale, str):
        raise ScaleUnknownError(scale)
    return scale


def _by_scale(spec: BudgetSpec) -> bool:
    """Check whether the budget depends on the scale of the workloads."""
    return spec.max_unavailable is not None or isinstance(spec.min_available, str)


def _scale(store: ObjectStore, pods: list[Pod]) -> tuple[int | str, bool]:
    """Return (total replicas of the pods' workloads, or why it is unknown; whether any pod is unmanaged).

    Source: getExpectedScale.
    """
    wanted: dict[str, int] = {}
    unmanaged = False
    for pod in pods:
        controller = pod.controller
        if controller is None:
            unmanaged = True
            continue
        workload = store.owner(pod, controller)
        if type(workload) is ReplicaSet and workload.controller and workload.controller.kind == "Deployment":
            workload = store.owner(workload, workload.controller) or workload
        if isinstance(workload, SCALABLE):
            wanted[workload.metadata.uid] = workload.spec.replicas
        elif controller.kind in (kind.KIND for kind in SCALABLE):
            return f'found no controllers for pod "{pod.metadata.name}"', unmanaged
        else:
            named = resource(controller.kind) if controller.kind in KINDS else controller.kind
            return f"{named} does not implement the scale subresource", unmanaged
    return sum(wanted.values()), unmanaged


def _text(selector: LabelSelector | None) -> str:
    """Format a selector as Go does, omitting its expressions."""
    labels = selector.match_labels if selector is not None else {}
    pairs = "".join(f"{key}: {value}," for key, value in sorted(labels.items()))
    return f"&LabelSelector{{MatchLabels:map[string]string{{{pairs}}},MatchExpressions:[]LabelSelectorRequirement{{}},}}"


def _pending_evictions(
    budget: PodDisruptionBudget, pods: list[Pod], now_us: int
) -> tuple[dict[str, int], int | None]:
    """Return the granted evictions that have not been observed yet, and when the first one expires."""
    by_name = {pod.metadata.name: pod for pod in pods}
    waiting = {
        name: at_us
        for name, at_us in budget.status.disrupted_pods.items()
        if name in by_name and not by_name[name].terminating and at_us + DISRUPTION_TIMEOUT_US > now_us
    }
    return waiting, min((at_us + DISRUPTION_TIMEOUT_US for at_us in waiting.values()), default=None)


def status_of(
    budget: PodDisruptionBudget, wanted: Expected, healthy: int, waiting: dict[str, int], now_us: int
) -> BudgetStatus:
    """Build the status. No disruptions are allowed if no pods are expected."""
    allowed = max(0, healthy - wanted.desired) if wanted.expected > 0 else 0
    condition = (
        Condition(DISRUPTION_ALLOWED, "True", "SufficientPods", "", now_us)
        if allowed
        else Condition(DISRUPTION_ALLOWED, "False", "InsufficientPods", "", now_us)
    )
    return replace(
        budget.status,
        observed_generation=budget.metadata.generation,
        disruptions_allowed=allowed,
        current_healthy=healthy,
        desired_healthy=wanted.desired,
        expected_pods=wanted.expected,
        disrupted_pods=waiting,
        conditions=with_condition(budget.status.conditions, condition),
    )


def _fail_safe(ctx: ReconcileContext, budget: PodDisruptionBudget, why: str) -> Plan:
    """Allow no disruptions while the expected number of pods is unknown (failSafe)."""
    message = f"Failed to calculate the number of expected pods: {why}"
    condition = Condition(DISRUPTION_ALLOWED, "False", "SyncFailed", why, ctx.now_us)
    status = replace(
        budget.status,
        disruptions_allowed=0,
        observed_generation=budget.metadata.generation,
        conditions=with_condition(budget.status.conditions, condition),
    )
    if status == budget.status:
        return NOTHING
    note = _note(budget, "CalculateExpectedPodCountFailed", message)
    version = budget.metadata.resource_version
    kind = PodDisruptionBudget.KIND
    return Plan((UpdateStatus(kind, budget.key, version, status, ctx.now_us, (note,)),))


def _note(budget: PodDisruptionBudget, reason: str, message: str) -> Note:
    return Note(PodDisruptionBudget.KIND, budget.key, WARNING, reason, message, SOURCE)
