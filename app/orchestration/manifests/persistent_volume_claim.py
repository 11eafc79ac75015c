"""PersistentVolumeClaim (v1), and the templates of claims.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimSpec).
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.annotations import check_annotations
from app.orchestration.manifests.metadata import object_meta
from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.persistent_volume_claim import (
    NAMED_CLAIMS,
    PersistentVolumeClaim,
    VolumeClaimSpec,
    VolumeClaimTemplate,
)
from app.orchestration.objects.quantity import STORAGE

OLD_CLASS = "volume.beta.kubernetes.io/storage-class"
"""The legacy storage class annotation, which still takes precedence over the field."""


def _spec(read: VolumeClaimSpec, where: str, written: Document) -> VolumeClaimSpec:
    if not read.size:
        raise ManifestError("manifest-missing", f"{where}.resources.requests.{STORAGE}")
    return read


def with_old_class(read: Any, where: str, written: Document) -> Any:
    """Apply the storage class annotation of a claim, a claim template or a volume."""
    old = read.metadata.annotations.get(OLD_CLASS)
    return read if old is None else replace(read, spec=replace(read.spec, storage_class_name=old))


def _named_template(read: VolumeClaimTemplate, where: str, written: Document) -> Any:
    """Check a StatefulSet's claim template, which is named after the volume that containers mount."""
    metadata = object_meta(read.metadata, False, f"{where}.metadata")
    check_annotations(metadata.annotations, f"{where}.metadata.annotations")
    return with_old_class(replace(read, metadata=metadata), where, written)


CHECKS: Checks = {
    VolumeClaimSpec: _spec,
    VolumeClaimTemplate: with_old_class,
    NAMED_CLAIMS: _named_template,
    PersistentVolumeClaim: with_old_class,
}
