"""PersistentVolumeClaim (`v1`) and claim templates."""

from __future__ import annotations

from typing import Annotated, Any, ClassVar

from app.orchestration.objects.fields import bad_value, expected, list_of, one_of, subdomain, text
from app.orchestration.objects.meta import TEMPLATE_METADATA, KubeObject, KubeStruct, ObjectMeta
from app.orchestration.objects.quantity import STORAGE, parse_quantity, quantities
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import LabelSelector

READ_WRITE_ONCE, READ_ONLY_MANY, READ_WRITE_MANY, READ_WRITE_ONCE_POD = (
    "ReadWriteOnce",
    "ReadOnlyMany",
    "ReadWriteMany",
    "ReadWriteOncePod",
)
FILESYSTEM, BLOCK = "Filesystem", "Block"
PENDING, BOUND, LOST = "Pending", "Bound", "Lost"
SELECTED_NODE = "volume.kubernetes.io/selected-node"
"""Annotation with the node that the scheduler selected for provisioning."""
CLAIM_PROTECTION = "kubernetes.io/pvc-protection"
"""Finalizer that keeps a claim while a pod uses it."""


def read_access_modes(value: Any, where: str) -> tuple[str, ...]:
    """Validate a non-empty list of access modes."""
    modes: tuple[str, ...] = list_of(
        one_of(READ_WRITE_ONCE, READ_ONLY_MANY, READ_WRITE_MANY, READ_WRITE_ONCE_POD), 1
    )(value, where)
    if READ_WRITE_ONCE_POD in modes and len(modes) > 1:
        raise bad_value(where, list(modes), expected("alone-others", mode=READ_WRITE_ONCE_POD))
    return modes


def class_name(value: Any, where: str) -> str:
    """Validate a StorageClass name. "" means no class."""
    return "" if value == "" else subdomain(value, where)


class VolumeResources(KubeStruct, frozen=True):
    requests: Annotated[dict[str, str], Rule(quantities)] = {}
    limits: Annotated[dict[str, str], Rule(quantities)] = {}


class VolumeClaimSpec(KubeStruct, frozen=True):
    """`storage_class_name` is None for the default class and "" for no class. `volume_name` is the bound volume."""

    access_modes: Annotated[tuple[str, ...], Rule(read_access_modes, required=True)] = ()
    resources: Annotated[VolumeResources, Rule(required=True)] = VolumeResources()
    storage_class_name: Annotated[str | None, Rule(class_name)] = None
    volume_name: Annotated[str, Rule(subdomain)] = ""
    volume_mode: Annotated[str, Rule(one_of(FILESYSTEM, BLOCK))] = FILESYSTEM
    selector: LabelSelector | None = None

    @property
    def size(self) -> int:
        """The requested size in bytes."""
        return parse_quantity(self.resources.requests.get(STORAGE, ""), STORAGE)


class VolumeClaimTemplate(KubeStruct, frozen=True):
    """A claim template of a StatefulSet or a generic ephemeral volume."""

    spec: VolumeClaimSpec
    metadata: Annotated[ObjectMeta, TEMPLATE_METADATA] = ObjectMeta("")


NAMED_CLAIMS = Rule(
    items=(0, 16), fields={"apiVersion": Rule(text), "kind": Rule(text), "metadata": Rule(required=True)}
)
"""A StatefulSet's claim templates have the form of complete claims."""


class VolumeClaimStatus(KubeStruct, frozen=True):
    """The phase is Pending, Bound or Lost. `capacity` and `access_modes` are those of the bound volume."""

    phase: str = PENDING
    access_modes: tuple[str, ...] = ()
    capacity: dict[str, str] = {}


class PersistentVolumeClaim(KubeObject, frozen=True):
    KIND: ClassVar[str] = "PersistentVolumeClaim"
    API_VERSION: ClassVar[str] = "v1"

    spec: VolumeClaimSpec
    status: VolumeClaimStatus = VolumeClaimStatus()

    @property
    def bound(self) -> bool:
        """Whether the claim is bound to a volume."""
        return self.status.phase == BOUND
