"""Kinds without an effect here, which are stored as written so that published manifests apply in full.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/api/validation/path/name.go (names of roles).
"""

from __future__ import annotations

from functools import cache
from typing import Any

import msgspec

from app.orchestration.manifests.config_data import CONTENT_READERS
from app.orchestration.manifests.incoming import check_bounds
from app.orchestration.manifests.metadata import check_written_annotations, object_meta
from app.orchestration.manifests.reader import ObjectReader
from app.orchestration.manifests.rules import defaults_of
from app.orchestration.manifests.strict import check_fields
from app.orchestration.objects.fields import Reader, bad_value, expected, subdomain
from app.orchestration.objects.meta import KubeObject, ObjectMeta
from app.orchestration.objects.rules import Rule, with_defaults
from app.orchestration.objects.schema import known_fields
from app.orchestration.objects.unstructured import DEFINITION, GROUPS, KNOWN, Unstructured, table_of

NOT_CONTENT = ("apiVersion", "kind", "metadata", "status")
"""Top-level fields that are not part of `content`."""
_ROLES = "rbac.authorization.k8s.io"


def _segment(value: Any, where: str) -> str:
    """Validate a path segment name. RBAC names may contain colons."""
    if (
        not isinstance(value, str)
        or not 0 < len(value) <= 253
        or value in (".", "..")
        or set(value) & {*"/%"}
    ):
        raise bad_value(where, value, expected("1-253-characters-without"))
    return value


@cache
def _reader_with(name: Reader) -> Reader:
    """Return the reader of an object's metadata, given the validator of its name."""
    return ObjectReader(ObjectMeta, "V1ObjectMeta", Rule(fields={"name": Rule(name, default="")}))


def _metadata_reader(version: str) -> Reader:
    return _reader_with(_segment if version.rpartition("/")[0] == _ROLES else subdomain)


def read_metadata(old: KubeObject, value: Any) -> ObjectMeta:
    """Read new metadata for a stored object of any kind. Annotations that it has already are not checked again."""
    metadata = object_meta(_metadata_reader(old.API_VERSION)(value, "metadata"), old.NAMESPACED)
    if type(old) is not Unstructured:
        added = {
            key: text
            for key, text in metadata.annotations.items()
            if old.metadata.annotations.get(key) != text
        }
        check_written_annotations(old.KIND, added)
    return metadata


class _Names(msgspec.Struct, rename="camel"):
    short_names: list[str] | None = None
    categories: list[str] | None = None


class _Version(msgspec.Struct, rename="camel"):
    additional_printer_columns: list[dict[str, Any]] | None = None


class _DefinitionSpec(msgspec.Struct):
    names: _Names | None = None
    versions: list[_Version] | None = None


def _check_definition(content: dict[str, Any]) -> None:
    """Check the parts of a CustomResourceDefinition that the store and discovery read, in any API version."""
    try:
        msgspec.convert(content.get("spec", {}), _DefinitionSpec)
    except msgspec.ValidationError:
        raise bad_value("spec", ..., expected("object-group-names-list")) from None


def read_unstructured(document: dict[str, Any], accepted: bool = False) -> Unstructured:
    """Read an object of an unmodelled kind (see `is_storable`)."""
    version, kind = document["apiVersion"], document["kind"]
    group, table = version.rpartition("/")[0], table_of(version, kind)
    metadata = object_meta(
        _metadata_reader(version)(document.get("metadata"), "metadata"), KNOWN.get(table, True)
    )
    check_bounds(document)
    # The status of a custom resource belongs to its operator, which is a client.
    excluded = NOT_CONTENT if table in KNOWN else NOT_CONTENT[:-1]
    content = {
        field: value for field, value in document.items() if field not in excluded and value is not None
    }
    if table in CONTENT_READERS:
        check_fields(document)
        content = CONTENT_READERS[table](content, accepted)
    served = f"{group}/v1" if group and group in GROUPS else version
    if table in KNOWN:
        content = with_defaults(defaults_of(None, known_fields().type_of(served, kind)), content)
    if table == DEFINITION:
        _check_definition(content)
    return Unstructured(metadata, kind, served, content)
