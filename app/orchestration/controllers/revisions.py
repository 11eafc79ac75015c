"""ControllerRevisions: the numbered template history of a StatefulSet or DaemonSet, used for rollbacks.

Source: kubernetes/kubernetes, pkg/controller/history/controller_history.go; statefulset and daemon
(constructHistory, truncateHistory).
"""

from __future__ import annotations

from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.controllers import workload
from app.orchestration.controllers.base import NOTHING, Plan, ReconcileContext
from app.orchestration.objects.daemon_set import DaemonSet
from app.orchestration.objects.hashing import template_hash
from app.orchestration.objects.meta import ObjectMeta, key_of, owner_of
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.stateful_set import REVISION_HASH, ControllerRevision, StatefulSet
from app.orchestration.protocol.operations import CreateObject, DeleteObject, UpdateObject
from app.vocabulary.base import Operation

CHANGE_CAUSE = "kubernetes.io/change-cause"
Owner = StatefulSet | DaemonSet


class OwnerState(Struct, frozen=True):
    """A StatefulSet or DaemonSet with its pods and revisions. `writes` releases pods and must come first."""

    owner: Any
    owned: list[Pod]
    revisions: History
    writes: list[Operation]


def load_owner(ctx: ReconcileContext, kind: str, key: str) -> OwnerState | Plan:
    """Load the object with its pods and revisions. Return a Plan instead if it is gone or needs writes first."""
    owner = ctx.store.get(kind, key)
    if owner is None:
        workload.forget(ctx, key)
        return NOTHING
    adoptions = workload.adoptions(ctx, owner, owner.spec.selector)
    if adoptions:
        return Plan(tuple(adoptions))
    owned, writes = workload.claim_pods(ctx, owner, owner.spec.selector)
    revisions = history(ctx, owner)
    if revisions.writes and not owner.terminating:
        return Plan((*writes, *revisions.writes))
    return OwnerState(owner, owned, revisions, writes)


class History(Struct, frozen=True):
    """The current revision, all of the owner's revisions from oldest to newest, and any writes needed first."""

    current: ControllerRevision
    all_revisions: tuple[ControllerRevision, ...]
    writes: tuple[Operation, ...] = ()


def history(ctx: ReconcileContext, owner: Owner) -> History:
    """Return the owner's revisions. The current template's is created, or reused and given the highest number."""
    owned = [it for it in ctx.store.dependents(owner) if type(it) is ControllerRevision]
    owned.sort(key=lambda it: (it.revision, it.metadata.name))
    newest = owned[-1].revision if owned else 0
    same = next((it for it in reversed(owned) if it.data == owner.spec.template), None)
    if same is None:
        created = _new(ctx, owner, newest + 1)
        return History(created, (*owned, created), (CreateObject(created, ctx.now_us),))
    if same.revision < newest:
        raised = replace(same, revision=newest + 1)
        others = tuple(it for it in owned if it is not same)
        return History(raised, (*others, raised), (UpdateObject(raised, ctx.now_us),))
    return History(same, tuple(owned))


def _new(ctx: ReconcileContext, owner: Owner, number: int) -> ControllerRevision:
    template, namespace = owner.spec.template, owner.metadata.namespace
    taken = ctx.store.objects[ControllerRevision.KIND]
    collisions = 0
    digest = template_hash(template)
    while key_of(namespace, f"{owner.metadata.name}-{digest}") in taken:
        collisions += 1
        digest = template_hash(template, collisions)
    metadata = ObjectMeta(
        f"{owner.metadata.name}-{digest}",
        namespace,
        labels={**template.metadata.labels, REVISION_HASH: digest},
        annotations={key: text for key, text in owner.metadata.annotations.items() if key == CHANGE_CAUSE},
        owner_references=(owner_of(owner),),
    )
    return ControllerRevision(metadata, template, number)


def prune_history(owner: Owner, kept: History, live: dict[str, None], now_us: int) -> list[Operation]:
    """Delete the oldest unused revisions beyond revisionHistoryLimit.

    live: names or hashes of the revisions that pods use.
    """
    idle = [
        it
        for it in kept.all_revisions
        if it is not kept.current
        and it.metadata.name not in live
        and it.metadata.labels.get(REVISION_HASH) not in live
    ]
    surplus = len(idle) - owner.spec.revision_history_limit
    return [
        DeleteObject(ControllerRevision.KIND, it.key, now_us, uid=it.metadata.uid)
        for it in idle[: max(0, surplus)]
    ]
