"""The ReplicaSet controller, which maintains the desired number of pods.

Source: kubernetes/kubernetes, pkg/controller/replicaset/replica_set.go, replica_set_utils.go.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from app.orchestration.controllers import workload
from app.orchestration.controllers.base import NOTHING, Plan, ReconcileContext
from app.orchestration.controllers.pod_counts import PodCounts, count_pods
from app.orchestration.controllers.replica_set.order import deletion_order
from app.orchestration.objects.meta import Condition, KubeObject, condition_of, with_condition
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.replica_set import ReplicaSet, ReplicaSetStatus
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation
from app.vocabulary.rules import rule

BURST = 500
"""Maximum pods created or deleted per reconcile (burstReplicas)."""
SOURCE = "replicaset-controller"
REPLICA_FAILURE = "ReplicaFailure"


class ReplicaSetController:
    """Reconciles ReplicaSets, or ReplicationControllers, which behave the same."""

    def __init__(self, kind: type[ReplicaSet] = ReplicaSet) -> None:
        self.kind = kind.KIND
        self.name = kind.KIND.lower()
        self.watches: tuple[str, ...] = (kind.KIND, Pod.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the ReplicaSet's own key, a pod's owner, or every ReplicaSet that could adopt an orphan."""
        if self.kind == obj.KIND:
            return (obj.key,)
        if obj.controller is None:
            return workload.adopters(store.objects[self.kind], obj)
        key = workload.owner_key(obj, self.kind)
        return (key,) if key else ()

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Create missing pods or delete surplus ones, and update the status."""
        owner = ctx.store.objects[self.kind].get(key)
        if owner is None:
            workload.forget(ctx, key)
            return NOTHING
        adoptions = workload.adoptions(ctx, owner, owner.spec.selector)
        if adoptions:
            return Plan(tuple(adoptions))
        pod_counts, writes = _claim_pods(ctx, owner)
        wake_us = None
        if not owner.terminating:
            changes, wake_us = _manage(ctx, owner, pod_counts)
            writes += changes
        writes = workload.with_status(ctx, owner, _status(ctx, owner, pod_counts), writes)
        soon = pod_counts.next_available_us(owner.spec.min_ready_seconds, ctx.now_us)
        return Plan(tuple(writes), workload.earliest(wake_us, soon))


def _claim_pods(ctx: ReconcileContext, owner: ReplicaSet) -> tuple[PodCounts, list[Operation]]:
    """Return the tally of the owner's pods, and writes that release those its selector no longer matches."""
    pod_counts, selector = ctx.pod_counts.of(owner), owner.spec.selector
    if owner.terminating or pod_counts.all_match(selector):
        return pod_counts, []
    owned, writes = workload.claim_pods(ctx, owner, selector)
    return count_pods(owned), writes


@rule(
    "replica-set",
    1,
    "replicaset, manageReplicas",
    holds="missing != 0",
    owner="owner.metadata.uid",
    active="pod_counts.active",
    wanted="owner.spec.replicas",
    change="result[0] and ('created' if count else 'deleted')",
)
def _manage(
    ctx: ReconcileContext, owner: ReplicaSet, pod_counts: PodCounts
) -> tuple[list[Operation], int | None]:
    missing = owner.spec.replicas - pod_counts.active
    count, wake_us = workload.slow_start(ctx, owner.key, min(missing, BURST))
    if count:
        writes = workload.create_pods(ctx, owner, owner.spec.template, count, SOURCE)
        workload.record_batch(ctx, owner.key, writes)
        return writes, wake_us
    if missing <= 0:
        ctx.lost_pods.forget(owner)
    surplus = min(-missing, BURST)
    if surplus <= 0:
        return [], wake_us
    pods, selector = ctx.store.pods_of(owner), owner.spec.selector
    active = [pod for pod in pods if workload.is_active(pod) and selector.matches(pod.metadata.labels)]
    order = deletion_order(active, _related_counts(ctx, owner, pod_counts), ctx.now_us, surplus)
    return [workload.delete_pod(ctx, owner, pod, SOURCE) for pod in order], wake_us


def _related_counts(ctx: ReconcileContext, owner: ReplicaSet, pod_counts: PodCounts) -> Mapping[str, int]:
    """Count active pods by node across all ReplicaSets with the same controller, to rank pods for deletion."""
    controller = owner.controller
    parent = None if controller is None else ctx.store.owner(owner, controller)
    if parent is None:
        return pod_counts.on_node
    counts: Counter[str] = Counter()
    for it in ctx.store.dependents(parent):
        if type(it) is ReplicaSet:
            counts.update(ctx.pod_counts.of(it).on_node)
    return counts


def _status(ctx: ReconcileContext, owner: ReplicaSet, pod_counts: PodCounts) -> ReplicaSetStatus:
    labels = owner.spec.template.metadata.labels
    return replace(
        owner.status,
        replicas=pod_counts.active,
        fully_labeled_replicas=pod_counts.active
        if pod_counts.all_have(labels)
        else _count_fully_labeled(ctx, owner),
        ready_replicas=len(pod_counts.ready),
        available_replicas=pod_counts.available(owner.spec.min_ready_seconds, ctx.now_us),
        terminating_replicas=pod_counts.terminating,
        observed_generation=owner.metadata.generation,
        conditions=_conditions(ctx, owner),
    )


def _count_fully_labeled(ctx: ReconcileContext, owner: ReplicaSet) -> int:
    """Count the active pods that have all of the template's labels."""
    labels, selector = owner.spec.template.metadata.labels.items(), owner.spec.selector
    active = [pod for pod in ctx.store.pods_of(owner) if workload.is_active(pod)]
    owned = [pod for pod in active if owner.terminating or selector.matches(pod.metadata.labels)]
    return sum(labels <= pod.metadata.labels.items() for pod in owned)


def _conditions(ctx: ReconcileContext, owner: ReplicaSet) -> tuple[Condition, ...]:
    """Set ReplicaFailure while the store rejects pod creations, and clear it afterwards."""
    conditions = owner.status.conditions
    failing = condition_of(conditions, REPLICA_FAILURE) is not None
    if workload.batch_failed(ctx, owner.key) == failing:
        return conditions
    if failing:
        return tuple(condition for condition in conditions if condition.type != REPLICA_FAILURE)
    message = last_create_error(ctx.store, owner)
    return with_condition(conditions, Condition(REPLICA_FAILURE, "True", "FailedCreate", message, ctx.now_us))


def last_create_error(store: ObjectStore, owner: KubeObject) -> str:
    """Return the error of the owner's latest FailedCreate Event."""
    for event in reversed(list(store.events.values())):
        if event.reason == "FailedCreate" and event.involved_object.uid == owner.metadata.uid:
            return event.message.removeprefix("Error creating: ")
    return ""
