"""PersistentVolume (`v1`)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.fields import label, one_of
from app.orchestration.objects.meta import KubeObject, KubeStruct, ObjectReference
from app.orchestration.objects.node import Node
from app.orchestration.objects.persistent_volume_claim import (
    BLOCK,
    FILESYSTEM,
    PersistentVolumeClaim,
    class_name,
    read_access_modes,
)
from app.orchestration.objects.quantity import STORAGE, parse_quantity, quantities
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import NodeSelector

RETAIN, DELETE, RECYCLE = "Retain", "Delete", "Recycle"
AVAILABLE, BOUND, RELEASED = "Available", "Bound", "Released"
PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
"""Annotation that names the volume's provisioner."""
VOLUME_PROTECTION = "kubernetes.io/pv-protection"
"""Finalizer that keeps a volume while a claim is bound to it."""
_CLAIM_REF = Rule(
    fields={"kind": Rule(default=PersistentVolumeClaim.KIND), "namespace": Rule(label, default="default")}
)


class CsiSource(KubeStruct, frozen=True):
    """A CSI volume. Nodes may limit the number of volumes per driver."""

    driver: str
    volume_handle: str


class VolumeNodeAffinity(KubeStruct, frozen=True):
    required: Annotated[NodeSelector | None, Rule(required=True)] = None


class VolumeSpec(KubeStruct, frozen=True):
    """`claim_ref` is the bound claim or, without a UID, the claim that the volume is reserved for."""

    capacity: Annotated[dict[str, str], Rule(quantities, required=True)] = {}
    access_modes: Annotated[tuple[str, ...], Rule(read_access_modes, required=True)] = ()
    claim_ref: Annotated[ObjectReference | None, _CLAIM_REF] = None
    persistent_volume_reclaim_policy: Annotated[str, Rule(one_of(RETAIN, DELETE, RECYCLE))] = RETAIN
    storage_class_name: Annotated[str, Rule(class_name)] = ""
    volume_mode: Annotated[str, Rule(one_of(FILESYSTEM, BLOCK), immutable=True)] = FILESYSTEM
    node_affinity: VolumeNodeAffinity | None = None
    csi: CsiSource | None = None


class VolumeStatus(KubeStruct, frozen=True):
    """The phase is Available, Bound or Released."""

    phase: str = ""


class PersistentVolume(KubeObject, frozen=True):
    KIND: ClassVar[str] = "PersistentVolume"
    API_VERSION: ClassVar[str] = "v1"

    spec: VolumeSpec
    status: VolumeStatus = VolumeStatus()

    @property
    def size(self) -> int:
        """The capacity in bytes."""
        return parse_quantity(self.spec.capacity.get(STORAGE, ""), STORAGE)

    def accessible_from(self, node: Node) -> bool:
        """Check whether the node can mount the volume."""
        affinity = self.spec.node_affinity
        return affinity is None or affinity.required is None or affinity.required.matches(node)

    def is_reserved_for(self, claim: PersistentVolumeClaim) -> bool:
        """Check whether the volume is bound to this claim, or reserved for its name."""
        wanted, metadata = self.spec.claim_ref, claim.metadata
        if wanted is None or (wanted.namespace, wanted.name) != (metadata.namespace, metadata.name):
            return False
        return wanted.uid in ("", metadata.uid)
