"""Validation of object names, labels and annotations."""

from __future__ import annotations

from functools import cache

from msgspec.structs import replace

from app.orchestration.manifests.annotations import LEGACY_CHECKSUM, check_annotations
from app.orchestration.manifests.reader import Checks, Document, ObjectReader
from app.orchestration.objects.fields import (
    ManifestError,
    Reader,
    label,
)
from app.orchestration.objects.meta import TEMPLATE_METADATA, ObjectMeta
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.node import DRAIN, Node
from app.orchestration.objects.rules import Rule


@cache
def metadata_reader(name: Reader) -> Reader:
    """Return the reader of an object's metadata, given the validator of its name."""
    return ObjectReader(ObjectMeta, "V1ObjectMeta", Rule(fields={"name": Rule(name, default="")}), {})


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


def _namespace(read: Namespace, where: str, written: Document) -> Namespace:
    check_label_name(read.metadata)
    return read


def _template(read: ObjectMeta, where: str, written: Document) -> ObjectMeta:
    """Keep only the labels and annotations of a template."""
    check_annotations(read.annotations, f"{where}.annotations")
    kept = {key: value for key, value in read.annotations.items() if key != LEGACY_CHECKSUM}
    return ObjectMeta("", labels=read.labels, annotations=kept)


CHECKS: Checks = {Namespace: _namespace, TEMPLATE_METADATA: _template}
