"""Validation, defaults and status of a CustomResourceDefinition."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

import msgspec
from msgspec import UNSET

from app.orchestration.custom.schema import Pruner, Schema
from app.orchestration.custom.validation import TYPES, Validator
from app.orchestration.objects.fields import format_value

Document = dict[str, Any]
Cause = tuple[str, str]
"""A field and what is wrong with it."""
OMITTED = "Schema omitted"
"""How the description begins if Synod has removed the rest of a schema."""
_LABEL = re.compile(r"[a-z]([-a-z0-9]{0,61}[a-z0-9])?")
_SCOPES = ("Cluster", "Namespaced")
_CONDITIONS = (
    ("NamesAccepted", "NoConflicts", "no conflicts found"),
    ("Established", "InitialNamesAccepted", "the initial names have been accepted"),
)


def versions_of(spec: Document) -> list[Document]:
    """Return the versions. Before apiextensions.k8s.io/v1, a definition could have one `version` instead."""
    return list(spec.get("versions") or [{"name": spec.get("version"), "served": True, "storage": True}])


def has_status(spec: Document, version: Document) -> bool:
    """Return whether a version has the status subresource."""
    return _mapping(version.get("subresources") or spec.get("subresources")).get("status") is not None


def written_schema(version: Document) -> Document | None:
    """Return the `openAPIV3Schema` of a version, unless it is missing or was omitted."""
    schema = _mapping(version.get("schema")).get("openAPIV3Schema")
    usable = isinstance(schema, dict) and not _is_omitted(schema)
    return schema if usable else None


def schema_of(version: Document) -> Schema | None:
    """Return the schema of a version, or None if it has no usable one."""
    written = written_schema(version)
    schema = None if written is None else _decode(msgspec.json.encode(written))
    return schema if isinstance(schema, Schema) else None


def _is_omitted(schema: Document) -> bool:
    return "type" not in schema and str(schema.get("description")).startswith(OMITTED)


@lru_cache(maxsize=32)
def _decode(text: bytes) -> Schema | str:
    try:
        return msgspec.convert(_without_nulls(msgspec.json.decode(text)), Schema)
    except msgspec.ValidationError as error:
        return str(error)


def _without_nulls(schema: Any) -> Any:
    """Remove the keywords that are null, which Kubernetes reads as absent."""
    if isinstance(schema, list):
        return [_without_nulls(item) for item in schema]
    if not isinstance(schema, dict):
        return schema
    found = {name: value for name, value in schema.items() if value is not None}
    for name in ("items", "additionalProperties", "allOf", "anyOf", "oneOf", "not"):
        if name in found:
            found[name] = _without_nulls(found[name])
    if isinstance(found.get("properties"), dict):
        found["properties"] = {name: _without_nulls(child) for name, child in found["properties"].items()}
    return found


def _mapping(value: Any) -> Document:
    return value if isinstance(value, dict) else {}


def with_status(body: Document, created: str) -> Document:
    """Add the defaults and the status. A stored definition is always established, because conflicts are rejected."""
    spec = _mapping(body.get("spec"))
    names = _mapping(spec.get("names"))
    kind = str(names.get("kind", ""))
    names = {"singular": kind.lower(), "listKind": f"{kind}List", **names}
    conditions = [
        {"type": name, "status": "True", "reason": reason, "message": message, "lastTransitionTime": created}
        for name, reason, message in _CONDITIONS
    ]
    stored = [version.get("name") for version in versions_of(spec) if version.get("storage")]
    status = {"acceptedNames": names, "conditions": conditions, "storedVersions": stored}
    return {**body, "spec": {"conversion": {"strategy": "None"}, **spec, "names": names}, "status": status}


def definition_causes(name: str, spec: Document) -> Iterator[Cause]:
    """Yield what is wrong with a definition in apiextensions.k8s.io/v1."""
    names, group = _mapping(spec.get("names")), spec.get("group")
    if name != f"{names.get('plural', '')}.{group or ''}":
        yield "metadata.name", f'Invalid value: "{name}": must be spec.names.plural+"."+spec.group'
    if not group:
        yield "spec.group", "Required value"
    elif "." not in str(group):
        yield "spec.group", f"Invalid value: {format_value(group)}: should be a domain with at least one dot"
    if not spec.get("scope"):
        yield "spec.scope", "Required value"
    elif spec["scope"] not in _SCOPES:
        yield "spec.scope", _unsupported(spec["scope"], _SCOPES)
    for field in ("plural", "kind"):
        if not names.get(field):
            yield f"spec.names.{field}", "Required value"
    for field in ("plural", "singular", "kind"):
        value = names.get(field)
        if value and not _LABEL.fullmatch(str(value).lower() if field == "kind" else str(value)):
            yield f"spec.names.{field}", f"Invalid value: {format_value(value)}: must be a DNS-1035 label"
    yield from _version_causes(spec.get("versions") or [])


def _version_causes(versions: list[Document]) -> Iterator[Cause]:
    names = [str(version.get("name")) for version in versions]
    if len(dict.fromkeys(names)) < len(names):
        yield "spec.versions", "Invalid value: must contain unique version names"
    if sum(version.get("storage") is True for version in versions) != 1:
        yield "spec.versions", "Invalid value: must have exactly one version marked as storage version"
    defaults = _Defaults()
    for at, version in enumerate(versions):
        where = f"spec.versions[{at}]"
        if not _LABEL.fullmatch(str(version.get("name") or "")):
            yield (
                f"{where}.name",
                f"Invalid value: {format_value(version.get('name'))}: must be a DNS-1035 label",
            )
        where += ".schema.openAPIV3Schema"
        written = _mapping(version.get("schema")).get("openAPIV3Schema")
        if written is None:
            yield where, "Required value"
        elif not _is_omitted(_mapping(written)):
            schema = _decode(msgspec.json.encode(written))
            if isinstance(schema, str):
                yield where, f"Invalid value: {schema}"
            else:
                yield from _schema_causes(schema, where, defaults, root=True)


class _Defaults:
    """Checks the defaults of one definition, which share a budget."""

    def __init__(self) -> None:
        self._pruner, self._validator = Pruner(), Validator()

    def is_invalid(self, schema: Schema) -> bool:
        """Return whether a schema's default is known not to match it. Raises ManifestError."""
        self._pruner.unknown.clear()
        value = self._pruner.apply(schema.default, schema, ("default",))
        return bool(self._pruner.unknown or self._validator.problems(value, schema))


def _schema_causes(schema: Schema, where: str, defaults: _Defaults, root: bool = False) -> Iterator[Cause]:
    """Yield the reasons why a schema is not structural."""
    if not schema.type and not (schema.int_or_string or schema.preserve_unknown):
        yield f"{where}.type", "Required value: must not be empty"
    elif schema.type and schema.type not in (("object",) if root else TYPES):
        yield f"{where}.type", _unsupported(schema.type, ("object",) if root else TYPES)
    forbidden = {
        "$ref": schema.reference is not UNSET and "$ref is not supported",
        "uniqueItems": schema.unique_items and "uniqueItems cannot be set to true",
        "additionalProperties": bool(schema.properties)
        and schema.additional_properties not in (None, True)
        and "additionalProperties and properties are mutually exclusive",
    }
    yield from ((f"{where}.{name}", f"Forbidden: {why}") for name, why in forbidden.items() if why)
    if schema.type == "array" and schema.items is None:
        yield f"{where}.items", "Required value: must be specified"
    if schema.default is not None and defaults.is_invalid(schema):
        yield f"{where}.default", f"Invalid value: {format_value(schema.default)}: must match the schema"
    for name, child in schema.properties.items():
        yield from _schema_causes(child, f"{where}.properties[{name}]", defaults)
    for name, part in (("items", schema.items), ("additionalProperties", schema.additional_properties)):
        if isinstance(part, Schema):
            yield from _schema_causes(part, f"{where}.{name}", defaults)


def _unsupported(value: Any, allowed: tuple[str, ...]) -> str:
    return (
        f"Unsupported value: {format_value(value)}: supported values: {', '.join(map(format_value, allowed))}"
    )


def unmodelled_features(spec: Document) -> Iterator[str]:
    """Yield the features of a definition that have no effect here."""
    versions = versions_of(spec)
    if _mapping(spec.get("conversion")).get("strategy") == "Webhook":
        yield "conversion webhooks"
    if any("scale" in _mapping(version.get("subresources")) for version in versions):
        yield "the scale subresource"
    if any(version.get("selectableFields") for version in versions):
        yield "selectable fields"
