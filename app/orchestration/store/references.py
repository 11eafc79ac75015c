"""Convert the UUIDs in a client's references to the store's own UIDs."""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.objects.hashing import is_same_uid
from app.orchestration.objects.meta import KubeObject, ObjectReference, OwnerReference, key_of
from app.orchestration.objects.persistent_volume import PersistentVolume
from app.orchestration.store.tables import Tables


def with_stored_uids(store: Tables, old: KubeObject | None, new: KubeObject) -> KubeObject:
    """Resolve an object's owners and claim. A new reference to something that is gone keeps its UUID."""
    if new.metadata.owner_references:
        known = [one.uid for one in old.metadata.owner_references] if old else []
        owners = tuple(
            _resolve(one, store.named_owner(new, one), known) for one in new.metadata.owner_references
        )
        new = replace(new, metadata=replace(new.metadata, owner_references=owners))
    if type(new) is PersistentVolume and (reference := new.spec.claim_ref):
        known = [old.spec.claim_ref.uid] if type(old) is PersistentVolume and old.spec.claim_ref else []
        claim = store.get("PersistentVolumeClaim", key_of(reference.namespace, reference.name))
        new = replace(new, spec=replace(new.spec, claim_ref=_resolve(reference, claim, known)))
    return new


def _resolve[Reference: (OwnerReference, ObjectReference)](
    reference: Reference, target: KubeObject | None, known: list[str]
) -> Reference:
    for uid in known if target is None else (target.metadata.uid, *known):
        if is_same_uid(uid, reference.uid):
            return replace(reference, uid=uid)
    return reference
