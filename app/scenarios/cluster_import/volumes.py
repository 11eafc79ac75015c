"""Restore the bindings of claims and volumes, and add those that the dump lacks."""

from __future__ import annotations

from app.i18n import translate
from app.orchestration.controllers.persistent_volume.provisioning import new_volume
from app.orchestration.manifests.render import to_document
from app.orchestration.objects.meta import ObjectMeta, key_of
from app.orchestration.objects.persistent_volume import PersistentVolume
from app.orchestration.objects.persistent_volume_claim import BOUND, SELECTED_NODE, PersistentVolumeClaim
from app.orchestration.objects.storage_class import STANDARD, WAIT_FOR_FIRST_CONSUMER, StorageClass
from app.scenarios.cluster_import.dump import Document
from app.scenarios.cluster_import.objects import Inventory, Item

CLAIM, VOLUME = PersistentVolumeClaim.KIND, PersistentVolume.KIND
UNKNOWN_DRIVER = "sim/unknown"
_PROVISIONER_ANNOTATIONS = (
    "volume.kubernetes.io/storage-provisioner",
    "volume.beta.kubernetes.io/storage-provisioner",
)


def restore_volumes(inventory: Inventory) -> dict[str, str]:
    """Bind the claims that were bound. Return the name of each one's volume."""
    users = {key: pod for pod in inventory.all("Pod") if pod.obj.spec.node_name for key in pod.obj.claims}
    reserved = {
        key_of(reference.namespace, reference.name): item
        for item in inventory.all(VOLUME)
        if (reference := item.obj.spec.claim_ref) is not None
    }
    _add_missing_claims(inventory, users)
    bound: dict[str, str] = {}
    for claim in inventory.all(CLAIM):
        volume = _volume_of(inventory, claim, users.get(claim.obj.key), reserved)
        if volume is not None:
            _bind(claim, volume)
            bound[claim.obj.key] = volume.obj.key
    for volume in inventory.all(VOLUME):
        reference = volume.obj.spec.claim_ref
        if "status" in volume.manifest:
            continue
        if reference is not None and reference.uid:
            inventory.remove(volume, translate("import-skipped-volume"))
        else:
            volume.manifest["status"] = {"phase": "Available"}
    _add_missing_classes(inventory, bound)
    if bound and not inventory.all("CSINode"):
        inventory.report.assume("attach-limits")
    return bound


def _add_missing_claims(inventory: Inventory, users: dict[str, Item]) -> None:
    for key, pod in users.items():
        if inventory.get(CLAIM, key) is not None:
            continue
        inventory.report.lack("missing-object", f"{CLAIM}/{key}", f"{CLAIM}/{key}", optimistic=True)
        if pod.status.get("phase") != "Pending":
            namespace, _, name = key.partition("/")
            spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1"}}}
            metadata = {"name": name, "namespace": namespace}
            inventory.add({"apiVersion": "v1", "kind": CLAIM, "metadata": metadata, "spec": spec})
            inventory.report.assume("claim", key)


def _volume_of(
    inventory: Inventory, claim: Item, user: Item | None, reserved: dict[str, Item]
) -> Item | None:
    """Return the volume of a claim that was bound, or None."""
    name, phase = claim.obj.spec.volume_name, claim.status.get("phase")
    if phase != BOUND and (phase is not None or not (name or user)):
        return None
    found = inventory.get(VOLUME, name) if name else reserved.get(claim.obj.key)
    return found or _add_missing_volume(inventory, claim, user)


def _add_missing_volume(inventory: Inventory, claim: Item, user: Item | None) -> Item | None:
    """Provision a volume again, with the topology that its driver is known to have, or else with none."""
    kind = _class_of(inventory, claim)
    selected = claim.obj.metadata.annotations.get(SELECTED_NODE, "")
    node = inventory.get("Node", user.obj.spec.node_name if user else selected)
    volume = new_volume(claim.obj, kind, [] if node is None else [node.obj])
    if volume is None:
        anywhere = StorageClass(kind.metadata, UNKNOWN_DRIVER)
        volume = new_volume(claim.obj, anywhere, [inventory.all("Node")[0].obj])
    assert volume is not None, "a class without topologies allows every node"
    document = to_document(volume)
    name = document["metadata"]["name"] = claim.obj.spec.volume_name or volume.key
    anywhere_allowed = volume.spec.node_affinity is None
    inventory.report.assume("volume-anywhere" if anywhere_allowed else "volume-by-driver", claim.obj.key)
    inventory.report.lack(
        "missing-object", f"{VOLUME} {name} ({claim.obj.key})", claim.subject, anywhere_allowed
    )
    return inventory.add(document)


def _class_of(inventory: Inventory, claim: Item) -> StorageClass:
    name = claim.obj.spec.storage_class_name or ""
    found = inventory.get(StorageClass.KIND, name)
    if found is not None:
        kind: StorageClass = found.obj
        return kind
    annotations = claim.obj.metadata.annotations
    driver = next(
        (annotations[key] for key in _PROVISIONER_ANNOTATIONS if key in annotations), UNKNOWN_DRIVER
    )
    return StorageClass(ObjectMeta(name), driver)


def _bind(claim: Item, volume: Item) -> None:
    metadata, spec = claim.obj.metadata, volume.obj.spec
    reference = {"kind": CLAIM, "namespace": metadata.namespace, "name": metadata.name, "uid": metadata.uid}
    volume.manifest["spec"] = {**volume.manifest["spec"], "claimRef": reference}
    volume.manifest["status"] = {"phase": BOUND}
    claim.manifest["spec"] = {
        **claim.manifest["spec"],
        "volumeName": volume.obj.key,
        "storageClassName": claim.obj.spec.storage_class_name or spec.storage_class_name,
    }
    claim.manifest["status"] = {"phase": BOUND, "accessModes": spec.access_modes, "capacity": spec.capacity}


def _add_missing_classes(inventory: Inventory, bound: dict[str, str]) -> None:
    """Add the classes of bound claims, for later claims. A claim that was pending must not get a volume from them."""
    pending = [claim for claim in inventory.all(CLAIM) if claim.obj.key not in bound]
    wanted = {claim.obj.spec.storage_class_name for claim in pending}
    for claim in inventory.all(CLAIM):
        name = claim.obj.spec.storage_class_name
        if name and inventory.get(StorageClass.KIND, name) is None:
            if name not in (*wanted, STANDARD.key):
                inventory.add(_class_document(name, _class_of(inventory, claim).provisioner))
            inventory.report.assume("storage-class", name)
            inventory.report.lack("missing-object", f"StorageClass/{name}", f"StorageClass/{name}")
    if not any(item.obj.default for item in inventory.all(StorageClass.KIND)):
        for claim in pending:
            if claim.obj.spec.storage_class_name is None and claim.status:
                claim.manifest["spec"] = {**claim.manifest["spec"], "storageClassName": ""}


def _class_document(name: str, provisioner: str) -> Document:
    return {
        "apiVersion": StorageClass.API_VERSION,
        "kind": StorageClass.KIND,
        "metadata": {"name": name},
        "provisioner": provisioner,
        "volumeBindingMode": WAIT_FOR_FIRST_CONSUMER,
    }
