"""The StatefulSet controller, which manages pods with stable names in order.

Source: kubernetes/kubernetes, pkg/controller/statefulset/stateful_set.go, stateful_set_control.go,
stateful_set_utils.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from app.orchestration.controllers import workload
from app.orchestration.controllers.base import WARNING, Note, Plan, ReconcileContext
from app.orchestration.controllers.revisions import History, OwnerState, load_owner, prune_history
from app.orchestration.controllers.stateful_set.claims import (
    apply_retention,
    missing_claims,
    sets_for_claim,
    with_claims,
)
from app.orchestration.controllers.stateful_set.steps import Member, Steps, next_steps
from app.orchestration.objects.deployment import ROLLING_UPDATE
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.objects.pod import FAILED, PENDING, Pod, PodTemplate
from app.orchestration.objects.stateful_set import (
    POD_INDEX_LABEL,
    POD_NAME_LABEL,
    REVISION_HASH,
    ControllerRevision,
    StatefulSet,
    StatefulSetStatus,
)
from app.orchestration.protocol.operations import DeleteObject
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation

SOURCE = "statefulset-controller"


class StatefulSetController:
    """Reconciles StatefulSets."""

    name = "statefulset"
    watches: tuple[str, ...] = (
        StatefulSet.KIND,
        Pod.KIND,
        ControllerRevision.KIND,
        PersistentVolumeClaim.KIND,
    )

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the affected StatefulSets: an owner, an orphan's possible adopters, or those that need a deleted
        claim.
        """
        if type(obj) is StatefulSet:
            return (obj.key,)
        if type(obj) is PersistentVolumeClaim:
            return [] if store.get(kind, obj.key) else sets_for_claim(store.objects[StatefulSet.KIND], obj)
        if obj.controller is None and type(obj) is Pod:
            return workload.adopters(store.objects[StatefulSet.KIND], obj)
        key = workload.owner_key(obj, StatefulSet.KIND)
        return (key,) if key else ()

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Take one step towards the desired state and update the status."""
        found = load_owner(ctx, StatefulSet.KIND, key)
        if type(found) is Plan:
            return found
        assert type(found) is OwnerState
        owner, writes, revisions = found.owner, found.writes, found.revisions
        owned = [pod for pod in found.owned if ordinal_of(owner, pod) is not None]
        update = revisions.current.metadata.name
        current = _current(owner, revisions)
        members = [_member(ctx, owner, pod) for pod in owned]
        if not owner.terminating:
            steps = next_steps(owner.spec, members, current, update)
            writes += _writes(ctx, owner, owned, steps, revisions)
            live = dict.fromkeys([current, update, *(member.revision for member in members)])
            writes += prune_history(owner, revisions, live, ctx.now_us)
        writes = workload.with_status(ctx, owner, _status(owner, members, current, update), writes)
        soon = workload.next_available_us(owned, owner.spec.min_ready_seconds, ctx.now_us)
        return Plan(tuple(writes), soon, len(owned))


def ordinal_of(owner: StatefulSet, pod: Pod) -> int | None:
    """Return the pod's ordinal, or None if its name does not belong to the set."""
    parent, _, number = pod.metadata.name.rpartition("-")
    if parent != owner.metadata.name or not (number.isascii() and number.isdigit()):
        return None
    return int(number)


def _current(owner: StatefulSet, revisions: History) -> str:
    """Return the status's currentRevision if it still exists, else the revision of the current template."""
    name = owner.status.current_revision
    known = (it.metadata.name for it in revisions.all_revisions)
    return name if name in known else revisions.current.metadata.name


def _member(ctx: ReconcileContext, owner: StatefulSet, pod: Pod) -> Member:
    ordinal = ordinal_of(owner, pod)
    assert ordinal is not None
    return Member(
        ordinal,
        pod.metadata.labels.get(REVISION_HASH, ""),
        pod.status.phase,
        pod.ready,
        workload.is_available(pod, owner.spec.min_ready_seconds, ctx.now_us),
        pod.terminating,
    )


def _writes(
    ctx: ReconcileContext, owner: StatefulSet, owned: list[Pod], steps: Steps, revisions: History
) -> list[Operation]:
    """Convert the steps into writes."""
    by_ordinal = {ordinal_of(owner, pod): pod for pod in owned}
    templates = {it.metadata.name: it.data for it in revisions.all_revisions}
    name = owner.metadata.name
    waiting = [pod.metadata.name for pod in owned if pod.status.phase == PENDING and not pod.terminating]
    creating = [f"{name}-{ordinal}" for ordinal, _ in steps.create]
    writes = missing_claims(ctx, owner, (*waiting, *creating))
    writes += apply_retention(ctx, owner, owned, [pod for pod in owned if _is_condemned(owner, pod)])
    for ordinal in steps.recreate:
        pod = by_ordinal[ordinal]
        how = "failed" if pod.status.phase == FAILED else "terminated"
        message = f"StatefulSet {owner.key} is recreating {how} Pod {pod.metadata.name}"
        note = Note(StatefulSet.KIND, owner.key, WARNING, f"Recreating{how.title()}Pod", message, SOURCE)
        writes.append(
            DeleteObject(Pod.KIND, pod.key, ctx.now_us, workload.REDUNDANT, pod.metadata.uid, notes=(note,))
        )
    for ordinal, revision in steps.create:
        template = templates.get(revision, owner.spec.template)
        pod = new_pod(ctx, owner, template, revision, ordinal)
        message = f"create Pod {pod.metadata.name} in StatefulSet {name} successful"
        writes.append(workload.create_pod(ctx, owner, pod, SOURCE, message))
    for ordinal in steps.delete:
        pod = by_ordinal[ordinal]
        message = f"delete Pod {pod.metadata.name} in StatefulSet {name} successful"
        writes.append(workload.delete_pod(ctx, owner, pod, SOURCE, message))
    return writes


def _is_condemned(owner: StatefulSet, pod: Pod) -> bool:
    """Check whether the pod's ordinal is outside the desired range."""
    ordinal, start = ordinal_of(owner, pod), owner.spec.ordinals.start
    return ordinal is not None and not start <= ordinal < start + owner.spec.replicas


def new_pod(
    ctx: ReconcileContext, owner: StatefulSet, template: PodTemplate, revision: str, ordinal: int
) -> Pod:
    """Build the pod for an ordinal. It has the same name every time it is recreated."""
    name = f"{owner.metadata.name}-{ordinal}"
    pod = workload.pod_from(owner, template, name, ctx.settings)
    labels = {
        **pod.metadata.labels,
        REVISION_HASH: revision,
        POD_NAME_LABEL: name,
        POD_INDEX_LABEL: str(ordinal),
    }
    spec = replace(pod.spec, hostname=name, subdomain=owner.spec.service_name)
    return replace(pod, metadata=replace(pod.metadata, labels=labels), spec=with_claims(owner, name, spec))


def _status(owner: StatefulSet, members: list[Member], current: str, update: str) -> StatefulSetStatus:
    """Compute the status. A completed update makes its revision the current one (completeRollingUpdate)."""
    alive = [member for member in members if not member.terminating]
    replicas = len(members)
    ready = sum(member.phase == "Running" and member.ready for member in members)
    updated = sum(member.revision == update for member in alive)
    olds = sum(member.revision == current for member in alive)
    rolls = owner.spec.update_strategy.type == ROLLING_UPDATE
    if rolls and updated == replicas == ready == owner.spec.replicas:
        current, olds = update, updated
    return replace(
        owner.status,
        observed_generation=owner.metadata.generation,
        replicas=replicas,
        ready_replicas=ready,
        available_replicas=sum(member.running_and_available for member in members),
        current_replicas=olds,
        updated_replicas=updated,
        current_revision=current,
        update_revision=update,
    )
