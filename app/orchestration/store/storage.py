"""Admission and binding of volumes and claims.

Source: kubernetes/kubernetes, plugin/pkg/admission/storage/storageclass/setdefault,
.../storageobjectinuseprotection; pkg/controller/volume/persistentvolume/pv_controller.go (bind).
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects.meta import KubeObject, ObjectMeta, reference_to
from app.orchestration.objects.persistent_volume import (
    AVAILABLE,
    BOUND,
    VOLUME_PROTECTION,
    PersistentVolume,
    VolumeStatus,
)
from app.orchestration.objects.persistent_volume_claim import (
    CLAIM_PROTECTION,
    PersistentVolumeClaim,
    VolumeClaimStatus,
)
from app.orchestration.objects.storage_class import StorageClass
from app.orchestration.protocol.operations import BindVolume
from app.orchestration.store.responses import conflict, forbidden
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore


def admit_storage(store: ObjectStore, obj: KubeObject) -> KubeObject:
    """Default a new claim's class or a new volume's phase, and add the protection finalizer. Ignore other kinds."""
    if type(obj) is PersistentVolumeClaim:
        spec = obj.spec
        found = (
            default_class(store.objects[StorageClass.KIND].values())
            if spec.storage_class_name is None
            else None
        )
        if found is not None:
            spec = replace(spec, storage_class_name=found.metadata.name)
        return replace(obj, metadata=_with_finalizer(obj, CLAIM_PROTECTION), spec=spec)
    if type(obj) is PersistentVolume:
        return replace(obj, metadata=_with_finalizer(obj, VOLUME_PROTECTION), status=VolumeStatus(AVAILABLE))
    return obj


def _with_finalizer(obj: KubeObject, finalizer: str) -> ObjectMeta:
    metadata = obj.metadata
    kept = metadata.finalizers
    return metadata if finalizer in kept else replace(metadata, finalizers=(*kept, finalizer))


def default_class(classes: Iterable[StorageClass]) -> StorageClass | None:
    """Return the default StorageClass. If there are several, the newest wins."""
    defaults = [it for it in classes if it.default]
    return min(
        defaults, key=lambda it: (-(it.metadata.creation_timestamp or 0), it.metadata.name), default=None
    )


def expansion_error(
    store: ObjectStore, old: PersistentVolumeClaim, new: PersistentVolumeClaim
) -> Outcome | None:
    """Return an error if the claim grows but its class does not allow expansion."""
    kind: StorageClass | None = store.get(StorageClass.KIND, new.spec.storage_class_name or "")
    if new.spec.size <= old.spec.size or (kind is not None and kind.allow_volume_expansion):
        return None
    why = (
        "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support"
        " resize"
    )
    return forbidden(new, why)


def bind(store: ObjectStore, slot: int, op: BindVolume) -> Outcome:
    """Bind a claim and a volume, creating the volume if it was just provisioned."""
    claim: PersistentVolumeClaim | None = store.get(PersistentVolumeClaim.KIND, op.key)
    if claim is None or claim.metadata.resource_version != op.resource_version or claim.terminating:
        return conflict(PersistentVolumeClaim.KIND, op.key)
    volume, wanted = op.volume, op.volume.metadata
    stored: PersistentVolume | None = store.get(PersistentVolume.KIND, volume.key)
    if (stored.metadata.resource_version if stored else "") != wanted.resource_version:
        return conflict(PersistentVolume.KIND, volume.key)
    if stored is None:
        metadata = replace(_with_finalizer(volume, VOLUME_PROTECTION), uid=f"{slot}.{store.revision}")
        volume = replace(volume, metadata=replace(metadata, creation_timestamp=op.at_us))
    spec = replace(volume.spec, claim_ref=reference_to(claim))
    taken = store.put(replace(volume, spec=spec, status=VolumeStatus(BOUND)))
    status = VolumeClaimStatus(BOUND, spec.access_modes, spec.capacity)
    served = store.put(replace(claim, spec=replace(claim.spec, volume_name=wanted.name), status=status))
    return Outcome("ok", None, (taken, served))
