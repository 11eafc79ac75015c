"""The claim controller, which binds or provisions a volume for each claim and protects claims that are in use.

Source: kubernetes/kubernetes, pkg/controller/volume/persistentvolume/pv_controller.go (syncUnboundClaim,
syncBoundClaim), pkg/controller/volume/pvcprotection/pvc_protection_controller.go.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from app.orchestration.controllers.base import NORMAL, NOTHING, WARNING, Note, Plan, ReconcileContext
from app.orchestration.controllers.persistent_volume.provisioning import new_volume
from app.orchestration.objects.meta import KubeObject, key_of
from app.orchestration.objects.node import Node
from app.orchestration.objects.persistent_volume import PersistentVolume
from app.orchestration.objects.persistent_volume_claim import (
    CLAIM_PROTECTION,
    LOST,
    PENDING,
    SELECTED_NODE,
    PersistentVolumeClaim,
    VolumeClaimStatus,
)
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.quantity import STORAGE
from app.orchestration.objects.storage_class import StorageClass
from app.orchestration.protocol.operations import BindVolume, PatchObject, UpdateObject, UpdateStatus
from app.orchestration.scheduler.storage import matching_volumes, mismatch
from app.orchestration.store import ObjectStore
from app.orchestration.store.storage import default_class
from app.vocabulary.ids import SECOND

SOURCE = "persistentvolume-controller"
EVENT_DELAY_US = 1 * SECOND
"""Delay before an Event explains why a claim is pending."""


class ClaimController:
    """Reconciles PersistentVolumeClaims."""

    name = "persistentvolumeclaim"
    watches: tuple[str, ...] = (
        PersistentVolumeClaim.KIND,
        PersistentVolume.KIND,
        StorageClass.KIND,
        Pod.KIND,
    )

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the affected claims.

        For a pod, these are its terminating claims and, once it has a node, its unbound ones. For a volume or a
        class, they are the claims that it may now satisfy.
        """
        claims: dict[str, PersistentVolumeClaim] = store.objects[PersistentVolumeClaim.KIND]
        if type(obj) is Pod:
            if not obj.spec.volumes:
                return ()
            found = [claims[key] for key in obj.claims if key in claims]
            placed = obj.spec.node_name != ""
            return [it.key for it in found if it.terminating or (placed and not it.bound)]
        if type(obj) is PersistentVolumeClaim:
            return (obj.key,)
        reference = obj.spec.claim_ref if type(obj) is PersistentVolume else None
        if reference is not None:
            return (key_of(reference.namespace, reference.name),)
        return [key for key, claim in claims.items() if claim.status.phase == PENDING]

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Take one step towards binding or deleting the claim."""
        claim: PersistentVolumeClaim | None = ctx.store.get(PersistentVolumeClaim.KIND, key)
        if claim is None or claim.status.phase != PENDING:
            ctx.memory.pop(key, None)
        if claim is None or (claim.status.phase == LOST and not claim.terminating):
            return NOTHING
        if claim.terminating:
            return _remove_protection(ctx, claim)
        if claim.bound:
            return _sync_bound(ctx, claim)
        return _bind_named(ctx, claim) if claim.spec.volume_name else _sync_unbound(ctx, claim)


def _users(ctx: ReconcileContext, claim: PersistentVolumeClaim) -> Iterator[Pod]:
    """Yield the unfinished pods that use the claim."""
    for pod in ctx.store.pods.values():
        if pod.spec.volumes and not pod.finished and claim.key in pod.claims:
            yield pod


def _remove_protection(ctx: ReconcileContext, claim: PersistentVolumeClaim) -> Plan:
    """Remove the protection finalizer from a terminating claim once no scheduled pod uses it."""
    if any(pod.spec.node_name for pod in _users(ctx, claim)):
        return NOTHING
    kept = tuple(name for name in claim.metadata.finalizers if name != CLAIM_PROTECTION)
    if kept == claim.metadata.finalizers:
        return NOTHING
    return Plan(
        (UpdateObject(replace(claim, metadata=replace(claim.metadata, finalizers=kept)), ctx.now_us),)
    )


def _sync_bound(ctx: ReconcileContext, claim: PersistentVolumeClaim) -> Plan:
    """Sync a bound claim. It is lost if its volume is gone or bound to another claim."""
    volume: PersistentVolume | None = ctx.store.get(PersistentVolume.KIND, claim.spec.volume_name)
    if volume is not None and volume.is_reserved_for(claim):
        return _expand(ctx, claim, volume) if volume.size < claim.spec.size else NOTHING
    reason, message = "ClaimLost", "Bound claim has lost its PersistentVolume. Data on the volume is lost!"
    if volume is not None:
        reason = "ClaimMisbound"
        message = "Two claims are bound to the same volume, this one is bound incorrectly"
    note = Note(claim.KIND, claim.key, WARNING, reason, message, SOURCE)
    return Plan(
        (UpdateStatus(claim.KIND, claim.key, "", VolumeClaimStatus(LOST), ctx.now_us, notes=(note,)),)
    )


def _expand(ctx: ReconcileContext, claim: PersistentVolumeClaim, volume: PersistentVolume) -> Plan:
    """Expand the volume to the claim's increased request."""
    capacity = {STORAGE: claim.spec.resources.requests[STORAGE]}
    larger = replace(volume, spec=replace(volume.spec, capacity=capacity))
    text = Note(claim.KIND, claim.key, NORMAL, "VolumeResizeSuccessful", "Resize volume succeeded", SOURCE)
    status = replace(claim.status, capacity=capacity)
    reported = UpdateStatus(claim.KIND, claim.key, "", status, ctx.now_us, notes=(text,))
    return Plan((UpdateObject(larger, ctx.now_us), reported))


def _bind_named(ctx: ReconcileContext, claim: PersistentVolumeClaim) -> Plan:
    """Bind a claim to the volume that it names."""
    name = claim.spec.volume_name
    volume: PersistentVolume | None = ctx.store.get(PersistentVolume.KIND, name)
    if volume is None:
        return NOTHING
    if volume.spec.claim_ref is not None and not volume.is_reserved_for(claim):
        return _report_pending(
            ctx, claim, WARNING, "FailedBinding", f'volume "{name}" already bound to a different claim.'
        )
    why = mismatch(volume, claim)
    if why:
        return _report_pending(
            ctx, claim, WARNING, "VolumeMismatch", f'Cannot bind to requested volume "{name}": {why}'
        )
    return _bind(ctx, claim, volume)


def _sync_unbound(ctx: ReconcileContext, claim: PersistentVolumeClaim) -> Plan:
    """Bind a matching volume, provision one, or report why neither is possible."""
    classes: dict[str, StorageClass] = ctx.store.objects[StorageClass.KIND]
    name = claim.spec.storage_class_name
    kind = classes.get(name or "")
    waits = kind is not None and kind.delays_binding
    node = _consumer_node(ctx, claim) if waits else None
    found = matching_volumes(claim, ctx.store.objects[PersistentVolume.KIND].values(), waits and node is None)
    found = [volume for volume in found if node is None or volume.accessible_from(node)]
    if found:
        return _bind(ctx, claim, found[0])
    if name is None:
        later = default_class(classes.values())
        if later is not None:
            spec = replace(claim.spec, storage_class_name=later.metadata.name)
            return Plan((UpdateObject(replace(claim, spec=spec), ctx.now_us),))
    if not name:
        text = "no persistent volumes available for this claim and no storage class is set"
        return _report_pending(ctx, claim, NORMAL, "FailedBinding", text)
    if kind is None:
        text = f'storageclass.storage.k8s.io "{name}" not found'
        return _report_pending(ctx, claim, WARNING, "ProvisioningFailed", text)
    if waits and node is None and SELECTED_NODE not in claim.metadata.annotations:
        return _wait_for_consumer(ctx, claim)
    return _provision(ctx, claim, kind, node)


def _consumer_node(ctx: ReconcileContext, claim: PersistentVolumeClaim) -> Node | None:
    """Return the node of a pod that uses the claim and bypassed the scheduler by setting nodeName."""
    nodes = ctx.store.nodes
    return next(
        (nodes[pod.spec.node_name] for pod in _users(ctx, claim) if pod.spec.node_name in nodes), None
    )


def _wait_for_consumer(ctx: ReconcileContext, claim: PersistentVolumeClaim) -> Plan:
    """Report that binding waits for a consumer to be scheduled."""
    pods = [pod.metadata.name for pod in _users(ctx, claim) if not pod.spec.node_name]
    if not pods:
        text = "waiting for first consumer to be created before binding"
        return _report_pending(ctx, claim, NORMAL, "WaitForFirstConsumer", text)
    text = f"waiting for pod{'s' if len(pods) > 1 else ''} {','.join(pods)} to be scheduled"
    return _report_pending(ctx, claim, NORMAL, "WaitForPodScheduled", text)


def _provision(
    ctx: ReconcileContext, claim: PersistentVolumeClaim, kind: StorageClass, node: Node | None
) -> Plan:
    """Provision a volume, in the topology of the pod's node if binding was delayed."""
    if not kind.can_provision:
        text = f"no volume plugin matched name: {kind.provisioner}"
        return _report_pending(ctx, claim, WARNING, "ProvisioningFailed", text)
    nodes = ctx.store.nodes
    selected = claim.metadata.annotations.get(SELECTED_NODE)
    if node is None and selected is not None and selected not in nodes:
        # The selected node is gone, so let the scheduler choose again.
        return Plan((PatchObject(claim.KIND, claim.key, ctx.now_us, annotations={SELECTED_NODE: None}),))
    place = nodes[selected] if node is None and selected is not None else node
    volume = new_volume(claim, kind, nodes.values() if place is None else (place,))
    if volume is None:
        text = f'failed to provision volume with StorageClass "{kind.metadata.name}": no available topology found'
        return _report_pending(ctx, claim, WARNING, "ProvisioningFailed", text)
    text = f"Successfully provisioned volume {volume.metadata.name}"
    return _bind(
        ctx,
        claim,
        volume,
        Note(claim.KIND, claim.key, NORMAL, "ProvisioningSucceeded", text, kind.provisioner),
    )


def _bind(
    ctx: ReconcileContext, claim: PersistentVolumeClaim, volume: PersistentVolume, *notes: Note
) -> Plan:
    return Plan((BindVolume(claim.key, claim.metadata.resource_version, volume, ctx.now_us, notes),))


def _report_pending(
    ctx: ReconcileContext, claim: PersistentVolumeClaim, type_: str, reason: str, message: str
) -> Plan:
    """Record one Event that explains why the claim is pending, after a short delay."""
    since_us, reported = ctx.memory.setdefault(claim.key, (ctx.mono_us, ""))
    waited_us = ctx.mono_us - since_us
    if reported == message:
        return NOTHING
    if waited_us < EVENT_DELAY_US:
        return Plan(wake_us=ctx.now_us + EVENT_DELAY_US - waited_us)
    ctx.memory[claim.key] = (since_us, message)
    note = Note(claim.KIND, claim.key, type_, reason, message, SOURCE)
    return Plan((UpdateStatus(claim.KIND, claim.key, "", claim.status, ctx.now_us, notes=(note,)),))
