"""Validation of object names, labels and annotations."""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.manifests.annotations import check_annotations
from app.orchestration.objects.fields import (
    ManifestError,
    label,
)
from app.orchestration.objects.meta import ObjectMeta
from app.orchestration.objects.node import DRAIN, Node


def object_meta(read: ObjectMeta, namespaced: bool, where: str = "metadata") -> ObjectMeta:
    """Check that the metadata names an object, and default its namespace."""
    if not read.name and not read.generate_name:
        raise ManifestError("manifest-missing", f"{where}.name")
    namespace = (read.namespace or "default") if namespaced else ""
    return replace(read, namespace=namespace, generate_name="" if read.name else read.generate_name)


def check_written_annotations(kind: str, annotations: dict[str, str], where: str = "metadata") -> None:
    """Check the `sim/` annotations that a client sets on an object. On a Node, it may also start a drain."""
    checked = {key: text for key, text in annotations.items() if (kind, key) != (Node.KIND, DRAIN)}
    check_annotations(checked, f"{where}.annotations")


def check_label_name(metadata: ObjectMeta) -> None:
    """Raise ManifestError unless the object's name is an RFC 1123 label."""
    label(metadata.name or metadata.generate_name.rstrip("-"), "metadata.name")
