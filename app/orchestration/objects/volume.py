"""The pod volume sources that constrain placement: claims and inline disks."""

from __future__ import annotations

from typing import Annotated, NamedTuple

from msgspec import field

from app.orchestration.objects.fields import label, list_of, subdomain, text
from app.orchestration.objects.meta import KubeStruct
from app.orchestration.objects.persistent_volume_claim import VolumeClaimTemplate
from app.orchestration.objects.rules import Rule


class Disk(NamedTuple):
    """An inline disk, identified by one or more names. Read-only mounts can share it."""

    names: tuple[str, ...]
    read_only: bool = False

    def conflicts_with(self, other: Disk) -> bool:
        """Check whether both are the same disk and at least one mount is writable."""
        return not (self.read_only and other.read_only) and any(name in other.names for name in self.names)


class ClaimSource(KubeStruct, frozen=True):
    """A PersistentVolumeClaim in the pod's namespace."""

    claim_name: Annotated[str, Rule(subdomain)]


class EphemeralSource(KubeStruct, frozen=True):
    """A generic ephemeral volume, whose claim `<pod>-<volume>` is created and deleted with the pod."""

    volume_claim_template: VolumeClaimTemplate


class GceDisk(KubeStruct, frozen=True):
    pd_name: str
    read_only: bool = False


class AwsDisk(KubeStruct, frozen=True):
    volume_id: str = field(name="volumeID")


class IscsiDisk(KubeStruct, frozen=True):
    iqn: str
    read_only: bool = False


class RbdImage(KubeStruct, frozen=True):
    monitors: Annotated[tuple[str, ...], Rule(list_of(text, 1))]
    image: str
    pool: str = "rbd"
    read_only: bool = False


class Volume(KubeStruct, frozen=True):
    """A volume with at most one modelled source. Without one, any node can mount it."""

    name: Annotated[str, Rule(label)]
    persistent_volume_claim: ClaimSource | None = None
    ephemeral: EphemeralSource | None = None
    gce_persistent_disk: GceDisk | None = None
    aws_elastic_block_store: AwsDisk | None = None
    iscsi: IscsiDisk | None = None
    rbd: RbdImage | None = None

    def claim_for(self, pod: str) -> str:
        """Return the name of the claim that the named pod mounts, or ""."""
        if self.ephemeral is not None:
            return f"{pod}-{self.name}"
        return "" if self.persistent_volume_claim is None else self.persistent_volume_claim.claim_name

    @property
    def disk(self) -> Disk | None:
        """The inline disk, if any."""
        if (gce := self.gce_persistent_disk) is not None:
            return Disk((f"gce/{gce.pd_name}",), gce.read_only)
        if (aws := self.aws_elastic_block_store) is not None:
            return Disk((f"aws/{aws.volume_id}",))
        if (iscsi := self.iscsi) is not None:
            return Disk((f"iscsi/{iscsi.iqn}",), iscsi.read_only)
        if (rbd := self.rbd) is not None:
            names = (f"rbd/{monitor}/{rbd.pool}/{rbd.image}" for monitor in rbd.monitors)
            return Disk(tuple(names), rbd.read_only)
        return None
