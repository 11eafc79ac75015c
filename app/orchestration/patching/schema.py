"""How each field of a built-in kind is merged.

Strategic merge patch and client-side apply follow a field's patch strategy. Server-side apply follows its list type and map
type. Both come from `objects/schema.py`. A list without rules is replaced as a whole.
"""

from __future__ import annotations

from functools import cache
from typing import Any

from msgspec import Struct, convert

from app.orchestration.objects.schema import known_fields


class Schema(Struct, frozen=True):
    """The merge rules of one value.

    type: a type name, with the prefix `[]` for a list or `{}` for a map.
    patch_merge: a strategic merge patch merges this list; objects by `merge_key`, scalars by value.
    patch_replace: a strategic merge patch replaces this object.
    retain_keys: client-side apply clears the fields of this object, or of this list's items, that the manifest omits.
    list_keys: server-side apply identifies the items of this list by these fields, in alphabetical order.
    is_set: server-side apply identifies the items of this list by value.
    atomic: server-side apply treats this object as a single value.
    """

    type: str = "any"
    patch_merge: bool = False
    merge_key: str = ""
    patch_replace: bool = False
    retain_keys: bool = False
    list_keys: tuple[str, ...] = ()
    is_set: bool = False
    atomic: bool = False

    def declares(self, name: str) -> bool:
        """Return whether `name` is a declared field, as opposed to a map key or an unknown field."""
        return name in _fields(self.type)

    def field(self, name: str) -> Schema:
        """Return the schema of a field or map value."""
        if self.type.startswith("{}"):
            return _schema_of_type(self.type[2:])
        return _fields(self.type).get(name, UNTYPED)

    def item(self) -> Schema:
        """Return the schema of this list's items."""
        return _schema_of_type(self.type[2:], self.retain_keys) if self.type.startswith("[]") else UNTYPED


UNTYPED = Schema()
CUSTOM_RESOURCE = Schema("CustomResource")
"""Only the metadata of a custom resource is typed."""
KEY_DEFAULTS = {"protocol": "TCP"}
"""The values of list keys that an item may omit."""


def schema_of(document: dict[str, Any], default: Schema = UNTYPED) -> Schema:
    """Return the schema for the document's apiVersion and kind, or `default` if the kind is not built in."""
    version, kind = document.get("apiVersion"), document.get("kind")
    if not isinstance(version, str) or not isinstance(kind, str):
        return default
    known = known_fields().kinds.get(f"{version} {kind}")
    return default if known is None else _schema_of_type(known.type)


def field_schema(type_name: str, field: str) -> Schema:
    """Return the merge rules of a field of a type in `objects/schema.py`."""
    return _fields(type_name).get(field, UNTYPED)


@cache
def _schema_of_type(type_name: str, retain_keys: bool = False) -> Schema:
    return Schema(type_name, retain_keys=retain_keys, atomic=type_name in known_fields().atomic)


@cache
def _fields(type_name: str) -> dict[str, Schema]:
    if type_name == CUSTOM_RESOURCE.type:
        return {"metadata": _schema_of_type("V1ObjectMeta")}
    known = known_fields()
    rules = known.merge.get(type_name, {})
    return {
        name: convert({"type": inner, "atomic": inner in known.atomic, **rules.get(name, {})}, Schema)
        for name, inner in known.types.get(type_name, {}).items()
    }
