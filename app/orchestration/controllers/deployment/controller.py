"""The Deployment controller, which creates and scales ReplicaSets.

Source: kubernetes/kubernetes, pkg/controller/deployment/deployment_controller.go (syncDeployment), sync.go,
rolling.go, recreate.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.controllers import workload
from app.orchestration.controllers.base import NORMAL, NOTHING, Note, Plan, ReconcileContext
from app.orchestration.controllers.deployment import progress, revisions, rolling
from app.orchestration.controllers.deployment.bounds import new_replicas
from app.orchestration.objects.deployment import (
    PROGRESSING,
    REVISION,
    ROLLING_UPDATE,
    Deployment,
    DeploymentStatus,
)
from app.orchestration.objects.meta import KubeObject, condition_of
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.replica_set import ReplicaSet
from app.orchestration.protocol.operations import (
    CreateObject,
    DeleteObject,
    PatchObject,
    UpdateObject,
    UpdateStatus,
)
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation

SOURCE = "deployment-controller"


class DeploymentState(Struct):
    """A Deployment, its ReplicaSets and the writes collected so far.

    has_pending_write: a ReplicaSet is being created or changed, so further steps wait until that is applied.
    adopting: ReplicaSets are being adopted, and count only once that is applied.
    """

    deployment: Deployment
    new: ReplicaSet | None
    old: list[ReplicaSet]
    writes: list[Operation]
    has_pending_write: bool = False
    adopting: bool = False

    @property
    def replica_sets(self) -> list[ReplicaSet]:
        return [*self.old, *([self.new] if self.new else [])]


class DeploymentController:
    """Reconciles Deployments."""

    name = "deployment"
    watches: tuple[str, ...] = (Deployment.KIND, ReplicaSet.KIND, Pod.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the Deployment's own key or a ReplicaSet's owner. Pods affect only Recreate Deployments."""
        if type(obj) is Deployment:
            return (obj.key,)
        if type(obj) is ReplicaSet:
            key = workload.owner_key(obj, Deployment.KIND)
            return (key,) if key else workload.adopters(store.deployments, obj)
        owner = store.replica_sets.get(workload.owner_key(obj, ReplicaSet.KIND))
        key = workload.owner_key(owner, Deployment.KIND) if owner is not None else ""
        deployment = store.deployments.get(key)
        recreates = deployment is not None and deployment.spec.strategy.type != ROLLING_UPDATE
        return (key,) if recreates else ()

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Take one rollout or scaling step and update the status."""
        deployment = ctx.store.deployments.get(key)
        if deployment is None:
            return NOTHING
        state = _load_state(ctx, deployment)
        if state.adopting:
            return Plan(tuple(state.writes))
        if deployment.terminating:
            return _with_status(
                ctx, state, progress.base_status(deployment, state.new, state.replica_sets, ctx.now_us)
            )
        conditions = progress.update_pause_condition(deployment, ctx.now_us)
        if conditions != deployment.status.conditions:
            return _with_status(ctx, state, replace(deployment.status, conditions=conditions))
        if _is_imported_rollout(state):
            return _finish(ctx, state)
        if deployment.spec.paused or _is_scaling_event(deployment, state.replica_sets):
            return _sync(ctx, state)
        if deployment.spec.strategy.type == ROLLING_UPDATE:
            return _roll(ctx, state)
        return _recreate(ctx, state)


def _load_state(ctx: ReconcileContext, deployment: Deployment) -> DeploymentState:
    """Collect the Deployment's ReplicaSets, with the writes that adopt or release some."""
    writes: list[Operation] = []
    owned: list[ReplicaSet] = []
    for it in ctx.store.dependents(deployment):
        if (
            type(it) is ReplicaSet
            and it.controller is not None
            and it.controller.uid == deployment.metadata.uid
        ):
            if deployment.terminating or deployment.spec.selector.matches(it.metadata.labels):
                owned.append(it)
            else:
                writes.append(UpdateObject(workload.release(it, deployment), ctx.now_us))
    adoptable: list[ReplicaSet] = []
    if not deployment.terminating:
        replica_sets = ctx.store.replica_sets.values()
        orphans = (it for it in replica_sets if it.controller is None and not it.terminating)
        adoptable = [it for it in orphans if _would_adopt(deployment, it)]
        writes += [UpdateObject(workload.adopt(it, deployment), ctx.now_us) for it in adoptable]
    new = revisions.find_new(deployment, owned)
    return DeploymentState(
        deployment, new, [it for it in owned if it is not new], writes, adopting=bool(adoptable)
    )


def _would_adopt(deployment: Deployment, obj: ReplicaSet) -> bool:
    same_namespace = obj.metadata.namespace == deployment.metadata.namespace
    return same_namespace and deployment.spec.selector.matches(obj.metadata.labels)


def _is_imported_rollout(state: DeploymentState) -> bool:
    """Check whether a rollout was in progress in an imported cluster. It waits until the Deployment's spec changes."""
    deployment = state.deployment
    unchanged = deployment.imported and deployment.metadata.generation == 1
    return unchanged and any(it.spec.replicas for it in state.old)


def _is_scaling_event(deployment: Deployment, sets: list[ReplicaSet]) -> bool:
    """Check whether spec.replicas changed since an active ReplicaSet was last scaled."""
    wanted = str(deployment.spec.replicas)
    return any(
        it.spec.replicas and it.metadata.annotations.get(revisions.DESIRED_REPLICAS, wanted) != wanted
        for it in sets
    )


def _sync(ctx: ReconcileContext, state: DeploymentState) -> Plan:
    """Handle a scaling event or a paused Deployment. The rollout does not advance."""
    deployment = state.deployment
    _sync_revision(ctx, state)
    sizes = rolling.scale(
        deployment,
        revisions.summary_of(state.new) if state.new else None,
        [revisions.summary_of(it) for it in state.old],
    )
    _resize(ctx, state, sizes)
    for it in state.replica_sets:
        # Update the annotations of unscaled ReplicaSets too, or the scaling event would never end.
        if it.spec.replicas and it.metadata.name not in sizes:
            _resize(ctx, state, {it.metadata.name: it.spec.replicas})
    if deployment.spec.paused:
        _clean_up(ctx, state)
    return _with_status(
        ctx, state, progress.base_status(deployment, state.new, state.replica_sets, ctx.now_us)
    )


def _roll(ctx: ReconcileContext, state: DeploymentState) -> Plan:
    """RollingUpdate: scale up within maxSurge, then scale down within maxUnavailable."""
    deployment = state.deployment
    _ensure_new(ctx, state)
    if state.new is not None and not state.has_pending_write:
        new, old = revisions.summary_of(state.new), [revisions.summary_of(it) for it in state.old]
        _resize(
            ctx,
            state,
            rolling.reconcile_new(deployment, new, old) or rolling.reconcile_old(deployment, new, old),
        )
    return _finish(ctx, state)


def _recreate(ctx: ReconcileContext, state: DeploymentState) -> Plan:
    """Recreate: wait until all old pods are gone before creating new ones."""
    active = {it.metadata.name: 0 for it in state.old if it.spec.replicas}
    if active:
        _sync_revision(ctx, state)
        _resize(ctx, state, active)
    elif _has_old_pods(ctx, state):
        _sync_revision(ctx, state)
    else:
        _ensure_new(ctx, state)
        if (
            state.new is not None
            and not state.has_pending_write
            and state.new.spec.replicas != state.deployment.spec.replicas
        ):
            _resize(ctx, state, {state.new.metadata.name: state.deployment.spec.replicas})
    return _finish(ctx, state)


def _has_old_pods(ctx: ReconcileContext, state: DeploymentState) -> bool:
    """Check whether any old pods remain, including terminating ones."""
    return any(it.status.replicas for it in state.old) or any(
        not pod.finished for it in state.old for pod in ctx.store.pods_of(it)
    )


def _finish(ctx: ReconcileContext, state: DeploymentState) -> Plan:
    deployment = state.deployment
    status = progress.rollout_status(deployment, state.new, state.replica_sets, ctx.now_us)
    if not state.has_pending_write and progress.is_complete(deployment, status):
        _clean_up(ctx, state)
    return _with_status(ctx, state, status)


def _sync_revision(ctx: ReconcileContext, state: DeploymentState) -> None:
    """Give the new ReplicaSet the highest revision, then copy it to the Deployment."""
    if state.new is None:
        return
    deployment = state.deployment
    newest = max((revisions.revision_of(it) for it in state.old), default=0) + 1
    current = revisions.sync_new_replica_set(deployment, state.new, newest)
    if current != state.new:
        state.writes.append(UpdateObject(current, ctx.now_us))
        state.has_pending_write = True
        return
    revision = current.metadata.annotations.get(REVISION, "")
    if deployment.metadata.annotations.get(REVISION) != revision:
        state.writes.append(
            PatchObject(Deployment.KIND, deployment.key, ctx.now_us, annotations={REVISION: revision})
        )


def _ensure_new(ctx: ReconcileContext, state: DeploymentState) -> None:
    """Create the new ReplicaSet if it is missing, with as many replicas as the strategy allows."""
    if state.new is not None:
        _sync_revision(ctx, state)
        return
    state.has_pending_write = True
    deployment, store = state.deployment, ctx.store
    newest = max((revisions.revision_of(it) for it in state.old), default=0) + 1
    size = new_replicas(deployment, 0, sum(it.spec.replicas for it in state.old))
    collisions = 0
    created = revisions.new_replica_set(deployment, size, newest, collisions)
    while created.key in store.replica_sets:
        collisions += 1
        created = revisions.new_replica_set(deployment, size, newest, collisions)
    notes = (_scaling_note(deployment, created.metadata.name, 0, size),) if size else ()
    state.writes.append(CreateObject(created, ctx.now_us, notes=notes))
    state.writes.append(
        PatchObject(Deployment.KIND, deployment.key, ctx.now_us, annotations={REVISION: str(newest)})
    )


def _resize(ctx: ReconcileContext, state: DeploymentState, sizes: rolling.Sizes) -> None:
    for it in state.replica_sets:
        size = sizes.get(it.metadata.name)
        if size is None:
            continue
        changed = revisions.with_size(state.deployment, it, size)
        if changed == it:
            continue
        notes: tuple[Note, ...] = ()
        if size != it.spec.replicas:
            notes = (_scaling_note(state.deployment, it.metadata.name, it.spec.replicas, size),)
            state.has_pending_write = True
        state.writes.append(UpdateObject(changed, ctx.now_us, notes))


def _scaling_note(deployment: Deployment, name: str, before: int, after: int) -> Note:
    direction = "up" if after > before else "down"
    message = f"Scaled {direction} replica set {name} from {before} to {after}"
    return Note(Deployment.KIND, deployment.key, NORMAL, "ScalingReplicaSet", message, SOURCE)


def _clean_up(ctx: ReconcileContext, state: DeploymentState) -> None:
    for it in revisions.expired_replica_sets(state.deployment, state.old):
        state.writes.append(DeleteObject(ReplicaSet.KIND, it.key, ctx.now_us, uid=it.metadata.uid))


def _with_status(ctx: ReconcileContext, state: DeploymentState, status: DeploymentStatus) -> Plan:
    """Build the plan, with a status update if needed and a requeue at the progress deadline."""
    deployment = state.deployment
    status = _first_progress(state, status, ctx.now_us)
    if status != deployment.status:
        version = deployment.metadata.resource_version
        # This goes first, because other writes to the Deployment change its resource version.
        update = UpdateStatus(Deployment.KIND, deployment.key, version, status, ctx.now_us)
        state.writes.insert(0, update)
    due_us = progress.deadline_us(deployment, status)
    return Plan(tuple(state.writes), None if due_us is None else max(due_us, ctx.now_us) + 1)


def _first_progress(state: DeploymentState, status: DeploymentStatus, now_us: int) -> DeploymentStatus:
    """Set the Progressing condition when the new ReplicaSet is created or found."""
    deployment = state.deployment
    if not progress.has_deadline(deployment) or deployment.terminating:
        return status
    created = next((it.object for it in state.writes if type(it) is CreateObject), None)
    if created is not None:
        message = f'Created new replica set "{created.metadata.name}"'
        new = progress.condition(PROGRESSING, "True", progress.CREATED_NEW, message, now_us)
        return replace(status, conditions=progress.set_condition(status.conditions, new))
    if state.new is not None and condition_of(status.conditions, PROGRESSING) is None:
        message = f'Found new replica set "{state.new.metadata.name}"'
        new = progress.condition(PROGRESSING, "True", progress.FOUND_NEW, message, now_us)
        return replace(status, conditions=progress.set_condition(status.conditions, new))
    return status
