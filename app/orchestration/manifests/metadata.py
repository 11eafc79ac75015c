"""What objects are called, and what is written on them."""

from __future__ import annotations

from typing import Any

from app.orchestration.fields import (
    Level,
    ManifestError,
    Reader,
    Shape,
    boolean,
    label,
    labels,
    list_of,
    name_prefix,
    qualified_name,
    subdomain,
    text,
    texts,
)
from app.orchestration.manifests.annotations import LEGACY_CHECKSUM, check_annotations
from app.orchestration.objects.meta import KubeObject, ObjectMeta, OwnerReference
from app.orchestration.objects.node import DRAIN, Node

OWNER = Shape(
    OwnerReference,
    {
        "apiVersion": text,
        "kind": text,
        "name": text,
        "uid": text,
        "controller": boolean,
        "blockOwnerDeletion": boolean,
    },
    required=("kind", "name", "uid"),
)
_NAMING: dict[str, Reader] = {
    "name": subdomain,
    "generateName": name_prefix,
    "namespace": label,
    "labels": labels,
    "annotations": texts,
}
_FROM_SERVER = "uid resourceVersion creationTimestamp generation managedFields selfLink"


def metadata_level(name: Reader) -> Level:
    """Return the reader of an object's metadata, given the rule for its name."""
    read = {**_NAMING, "name": name, "finalizers": list_of(qualified_name), "ownerReferences": list_of(OWNER)}
    return Level(read, harmless=_FROM_SERVER)


METADATA = metadata_level(subdomain)
TEMPLATE_METADATA = Level(
    _NAMING, harmless=_FROM_SERVER, refused="finalizers ownerReferences deletionTimestamp"
)


def object_meta(fields: dict[str, Any], namespaced: bool, where: str = "metadata") -> ObjectMeta:
    """Build the metadata of an object from the fields that `METADATA` read."""
    name, prefix = fields.get("name", ""), fields.get("generateName", "")
    if not name and not prefix:
        raise ManifestError("manifest-missing", f"{where}.name")
    return ObjectMeta(
        name,
        fields.get("namespace", "default") if namespaced else "",
        generate_name="" if name else prefix,
        labels=fields.get("labels", {}),
        annotations=fields.get("annotations", {}),
        owner_references=fields.get("ownerReferences", ()),
        finalizers=fields.get("finalizers", ()),
    )


def check_written_annotations(kind: str, annotations: dict[str, str], where: str = "metadata") -> None:
    """Check the `sim/` annotations that a client sets on an object. On a Node, it may also start a drain."""
    checked = {key: text for key, text in annotations.items() if (kind, key) != (Node.KIND, DRAIN)}
    check_annotations(checked, f"{where}.annotations")


def named(kind: type[KubeObject], fields: dict[str, Any], where: str = "metadata") -> ObjectMeta:
    """The metadata of an object of its own, which has a name."""
    metadata = object_meta(fields, kind.NAMESPACED, where)
    check_written_annotations(kind.KIND, metadata.annotations, where)
    return metadata


def of_template(value: Any, where: str) -> ObjectMeta:
    """The metadata of a template: labels and annotations of what is made from it."""
    fields = TEMPLATE_METADATA(value, where)
    annotations = fields.get("annotations", {})
    check_annotations(annotations, f"{where}.annotations")
    kept = {key: value for key, value in annotations.items() if key != LEGACY_CHECKSUM}
    return ObjectMeta("", labels=fields.get("labels", {}), annotations=kept)
