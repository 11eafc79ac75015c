"""PersistentVolume (`v1`): storage that is there, and which nodes can reach it."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.fields import label, one_of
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
"""Annotation: what made the volume."""
VOLUME_PROTECTION = "kubernetes.io/pv-protection"
"""Finalizer: the volume stays while a claim is bound to it."""
_CLAIM_REF = Rule(
    fields={"kind": Rule(default=PersistentVolumeClaim.KIND), "namespace": Rule(label, default="default")}
)


class CsiSource(KubeStruct, frozen=True):
    """driver: whose volume it is; nodes may take only so many of each driver's."""

    driver: str
    volume_handle: str


class VolumeNodeAffinity(KubeStruct, frozen=True):
    required: Annotated[NodeSelector | None, Rule(required=True)] = None


class VolumeSpec(KubeStruct, frozen=True):
    """claim_ref: who has it or, without a uid, whom it is kept for."""

    capacity: Annotated[dict[str, str], Rule(quantities, required=True)] = {}
    access_modes: Annotated[tuple[str, ...], Rule(read_access_modes, required=True)] = ()
    claim_ref: Annotated[ObjectReference | None, _CLAIM_REF] = None
    persistent_volume_reclaim_policy: Annotated[str, Rule(one_of(RETAIN, DELETE, RECYCLE))] = RETAIN
    storage_class_name: Annotated[str, Rule(class_name)] = ""
    volume_mode: Annotated[str, Rule(one_of(FILESYSTEM, BLOCK))] = FILESYSTEM
    node_affinity: VolumeNodeAffinity | None = None
    csi: CsiSource | None = None


class VolumeStatus(KubeStruct, frozen=True):
    """phase: Available, Bound or Released."""

    phase: str = ""


class PersistentVolume(KubeObject, frozen=True):
    KIND: ClassVar[str] = "PersistentVolume"
    API_VERSION: ClassVar[str] = "v1"
    NAMESPACED: ClassVar[bool] = False

    spec: VolumeSpec
    status: VolumeStatus = VolumeStatus()

    @property
    def size(self) -> int:
        """Bytes."""
        return parse_quantity(self.spec.capacity.get(STORAGE, ""), STORAGE)

    def reaches(self, node: Node) -> bool:
        """Whether the node can mount it."""
        affinity = self.spec.node_affinity
        return affinity is None or affinity.required is None or affinity.required.matches(node)

    def kept_for(self, claim: PersistentVolumeClaim) -> bool:
        """It is bound to this very claim, or reserved for one of its name."""
        wanted, metadata = self.spec.claim_ref, claim.metadata
        if wanted is None or (wanted.namespace, wanted.name) != (metadata.namespace, metadata.name):
            return False
        return wanted.uid in ("", metadata.uid)
