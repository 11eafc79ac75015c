"""The volume controller, which deletes, retains or recycles a volume after its claim is deleted.

Source: kubernetes/kubernetes, pkg/controller/volume/persistentvolume/pv_controller.go (syncVolume, reclaimVolume),
pkg/controller/volume/pvprotection/pv_protection_controller.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from app.orchestration.controllers.base import NORMAL, NOTHING, Note, Plan, ReconcileContext
from app.orchestration.controllers.persistent_volume.claims import SOURCE
from app.orchestration.objects.meta import KubeObject, key_of
from app.orchestration.objects.persistent_volume import (
    AVAILABLE,
    DELETE,
    RECYCLE,
    RELEASED,
    PersistentVolume,
    VolumeStatus,
)
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.protocol.operations import DeleteObject, UpdateObject, UpdateStatus
from app.orchestration.store import ObjectStore


class VolumeController:
    """Reconciles PersistentVolumes."""

    name = "persistentvolume"
    watches: tuple[str, ...] = (PersistentVolume.KIND, PersistentVolumeClaim.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the volume's own key, or the key of a claim's volume."""
        if type(obj) is PersistentVolumeClaim:
            return (obj.spec.volume_name,) if obj.spec.volume_name else ()
        return (obj.key,)

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Apply the reclaim policy to a volume whose claim is gone."""
        volume: PersistentVolume | None = ctx.store.get(PersistentVolume.KIND, key)
        if volume is None or _is_claimed(ctx.store, volume):
            return NOTHING
        policy, claim = volume.spec.persistent_volume_reclaim_policy, volume.spec.claim_ref
        released = claim is not None and claim.uid != ""
        if volume.terminating or (released and policy == DELETE):
            uid = volume.metadata.uid
            return Plan((DeleteObject(volume.KIND, key, ctx.now_us, uid=uid, force=True),))
        if released and policy == RECYCLE:
            note = Note(volume.KIND, key, NORMAL, "VolumeRecycled", "Volume recycled", SOURCE)
            empty = replace(volume, spec=replace(volume.spec, claim_ref=None))
            return Plan((UpdateObject(empty, ctx.now_us, (note,)), _phase(ctx, volume, AVAILABLE)))
        if released and volume.status.phase != RELEASED:
            return Plan((_phase(ctx, volume, RELEASED),))
        if claim is None and volume.status.phase == RELEASED:
            # The claim reference was removed, which makes the volume available again.
            return Plan((_phase(ctx, volume, AVAILABLE),))
        return NOTHING


def _is_claimed(store: ObjectStore, volume: PersistentVolume) -> bool:
    """Check whether the volume's claim still exists."""
    claim = volume.spec.claim_ref
    if claim is None or not claim.uid:
        return False
    found = store.get(PersistentVolumeClaim.KIND, key_of(claim.namespace, claim.name))
    return found is not None and found.metadata.uid == claim.uid


def _phase(ctx: ReconcileContext, volume: PersistentVolume, phase: str) -> UpdateStatus:
    return UpdateStatus(volume.KIND, volume.key, "", VolumeStatus(phase), ctx.now_us)
