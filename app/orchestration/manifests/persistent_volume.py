"""PersistentVolume (v1).

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (ValidatePersistentVolumeSpec).
"""

from __future__ import annotations

from app.orchestration.manifests.persistent_volume_claim import with_old_class
from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.fields import ManifestError, bad_value, expected
from app.orchestration.objects.persistent_volume import (
    PersistentVolume,
    VolumeSpec,
)
from app.orchestration.objects.quantity import STORAGE

_SOURCES = (
    "hostPath local nfs iscsi fc rbd cephfs glusterfs awsElasticBlockStore azureDisk azureFile gcePersistentDisk cinder"
    " flocker flexVolume portworxVolume quobyte scaleIO storageos vsphereVolume photonPersistentDisk"
)


def _spec(read: VolumeSpec, where: str, written: Document) -> VolumeSpec:
    """Validate a volume spec, which must have exactly one source."""
    if STORAGE not in read.capacity:
        raise ManifestError("manifest-missing", f"{where}.capacity.{STORAGE}")
    sources = [source for source in ("csi", *_SOURCES.split()) if written.get(source) is not None]
    if len(sources) != 1:
        raise bad_value(where, ", ".join(sources) or None, expected("one-type-volume-csi"))
    if sources == ["local"] and read.node_affinity is None:
        raise ManifestError("manifest-missing", f"{where}.nodeAffinity")
    return read


CHECKS: Checks = {VolumeSpec: _spec, PersistentVolume: with_old_class}
