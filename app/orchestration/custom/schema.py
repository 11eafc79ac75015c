"""The OpenAPI schema of a custom resource, and the pruning and defaulting that it implies."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import Any

import msgspec
from msgspec import UNSET, Struct, UnsetType, field

from app.orchestration.objects.fields import ManifestError

Path = tuple[str | int, ...]
DEFAULTS_BYTES_MAX = 3 << 20
"""A default in a list is copied into every item, so a small object could otherwise become huge."""
IDENTITY = ("apiVersion", "kind", "metadata")
"""Fields that a resource has whether or not its schema lists them."""


class Schema(Struct, rename="camel", eq=False, dict=True):
    """The keywords of `openAPIV3Schema` that affect which objects are valid."""

    type: str = ""
    format: str = ""
    nullable: bool = False
    default: Any = None
    enum: list[Any] | None = None
    properties: dict[str, Schema] = {}
    additional_properties: Schema | bool | None = None
    required: list[str] | None = None
    items: Schema | None = None
    pattern: str = ""
    minimum: int | float | None = None
    maximum: int | float | None = None
    exclusive_minimum: bool = False
    exclusive_maximum: bool = False
    multiple_of: int | float | None = None
    min_length: int | None = None
    max_length: int | None = None
    min_items: int | None = None
    max_items: int | None = None
    min_properties: int | None = None
    max_properties: int | None = None
    unique_items: bool = False
    all_of: list[Schema] = []
    any_of: list[Schema] = []
    one_of: list[Schema] = []
    negated: Schema | None = field(default=None, name="not")
    reference: str | UnsetType = field(default=UNSET, name="$ref")
    preserve_unknown: bool = field(default=False, name="x-kubernetes-preserve-unknown-fields")
    embedded: bool = field(default=False, name="x-kubernetes-embedded-resource")
    int_or_string: bool = field(default=False, name="x-kubernetes-int-or-string")
    list_type: str = field(default="", name="x-kubernetes-list-type")
    list_keys: list[str] = field(default_factory=list, name="x-kubernetes-list-map-keys")
    rules: list[Any] = field(default_factory=list, name="x-kubernetes-validations")

    @cached_property
    def defaulted(self) -> dict[str, Schema]:
        """The properties that have a default."""
        return {name: child for name, child in self.properties.items() if child.default is not None}

    def child(self, name: str) -> Schema | None:
        """Return the schema of a field or map value, if there is one."""
        others = self.additional_properties
        return self.properties.get(name, others if isinstance(others, Schema) else None)


def format_path(path: Path) -> str:
    """Format a path as Kubernetes does: `spec.ports[0].name`."""
    return "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in path).removeprefix(".")


class Pruner:
    """Applies a schema's defaults, and removes forbidden nulls and unknown fields.

    unknown: the paths of the fields that it has removed.
    """

    def __init__(self) -> None:
        self.unknown: list[Path] = []
        self._added_bytes = 0

    def apply(self, value: Any, schema: Schema, path: Path = ()) -> Any:
        """Return the pruned and defaulted value. Raises ManifestError if the defaults make it too large."""
        if value is None and not schema.nullable:
            value = self._default(schema)
        if isinstance(value, list) and schema.items is not None:
            return [self.apply(item, schema.items, (*path, at)) for at, item in enumerate(value)]
        return self._object(value, schema, path) if isinstance(value, dict) else value

    def _object(self, value: dict[str, Any], schema: Schema, path: Path) -> dict[str, Any]:
        defaults = {
            name: self._default(child) for name, child in schema.defaulted.items() if name not in value
        }
        found = {}
        for name, item in (value | defaults).items():
            child = schema.child(name)
            if name in IDENTITY and (not path or schema.embedded):
                found[name] = item
            elif child is not None:
                item = self.apply(item, child, (*path, name))
                if item is not None or child.nullable:
                    found[name] = item
            elif schema.preserve_unknown or schema.additional_properties is not None:
                found[name] = item
            else:
                self.unknown.append((*path, name))
        return found

    def _default(self, schema: Schema) -> Any:
        self._added_bytes += len(msgspec.json.encode(schema.default))
        if self._added_bytes > DEFAULTS_BYTES_MAX:
            raise ManifestError(
                "manifest-too-large", "object", size=self._added_bytes, high=DEFAULTS_BYTES_MAX
            )
        return schema.default


def walk(value: Any, schema: Schema, path: Path = ()) -> Iterator[tuple[Path, Any, Schema]]:
    """Yield each part of a value that the schema describes."""
    yield path, value, schema
    if isinstance(value, list) and schema.items is not None:
        for at, item in enumerate(value):
            yield from walk(item, schema.items, (*path, at))
    elif isinstance(value, dict):
        for name, item in value.items():
            if (child := schema.child(name)) is not None:
                yield from walk(item, child, (*path, name))
