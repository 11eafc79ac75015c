"""The Kubernetes API schema in `schema.gen.json`, which `python -m tests.differential.schema` generates.

A type is named as in the Python client (`V1PodSpec`), or is `text`, `integer`, `number`, `boolean`, `quantity` or `any`.
The prefix `[]` marks a list, and `{}` a map. Kinds are named like "apps/v1 Deployment".
"""

from __future__ import annotations

from functools import cache, cached_property
from importlib.resources import files
from typing import Any, TypeVar

import msgspec

T = TypeVar("T")


class KnownKind(msgspec.Struct, frozen=True, array_like=True):
    """A built-in kind that clients can create."""

    type: str
    plural: str
    namespaced: bool
    short_names: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()


class KnownFields:
    """The sections of the schema. Each is decoded on first use."""

    def __init__(self, text: bytes) -> None:
        self._sections = msgspec.json.decode(text, type=dict[str, msgspec.Raw])

    def _decode(self, section: str, row: type[T]) -> dict[str, T]:
        return msgspec.json.decode(self._sections[section], type=dict[str, row])  # type: ignore[valid-type]

    @cached_property
    def kinds(self) -> dict[str, KnownKind]:
        return self._decode("kinds", KnownKind)

    @cached_property
    def bodies(self) -> dict[str, str]:
        """The types of other requests and responses, such as Scale and Status, by kind without a version."""
        return self._decode("bodies", str)

    @cached_property
    def types(self) -> dict[str, dict[str, str]]:
        """The type of each field, by type."""
        return self._decode("types", dict[str, str])

    @cached_property
    def formats(self) -> dict[str, dict[str, str]]:
        """The fields that hold a `time`, `micro-time`, `bytes` or `int-or-string`."""
        return self._decode("formats", dict[str, str])

    @cached_property
    def required(self) -> dict[str, list[str]]:
        return self._decode("required", list[str])

    @cached_property
    def enums(self) -> dict[str, dict[str, list[str]]]:
        return self._decode("enums", dict[str, list[str]])

    @cached_property
    def merge(self) -> dict[str, dict[str, Any]]:
        """The merge rules of fields, as the attributes of `patching.Schema`."""
        return self._decode("merge", dict[str, Any])

    @cached_property
    def atomic(self) -> dict[str, bool]:
        """The types that server-side apply treats as a single value."""
        return self._decode("atomic", bool)

    @cached_property
    def protobuf(self) -> dict[str, dict[str, Any]]:
        """Field names by number. `*` marks a Go pointer. An embedded struct has a table instead of a name."""
        return self._decode("protobuf", dict[str, Any])

    def type_of(self, version: str, kind: str) -> str:
        """Return the type of a request or response body, or "" if it is not built in."""
        known = self.kinds.get(f"{version} {kind}")
        return known.type if known else self.bodies.get(kind, "")

    def item_type(self, type_name: str, field: str) -> str:
        """Return the type of a field or of its items, or `any` if it is unknown."""
        return self.types.get(type_name, {}).get(field, "any").lstrip("[]{}")

    def exact_type(self, type_name: str, field: str) -> str:
        """Return the type of a field, with its format in place of `text` or `any`."""
        plain, format_ = self.types[type_name][field], self.formats.get(type_name, {}).get(field)
        return plain.replace(plain.lstrip("[]{}"), format_) if format_ else plain


@cache
def known_fields() -> KnownFields:
    """Load the schema."""
    return KnownFields(files(__package__).joinpath("schema.gen.json").read_bytes())
