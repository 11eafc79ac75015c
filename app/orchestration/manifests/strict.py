"""Schema validation of every field in a manifest, including fields that have no effect here.

As with `kubectl --validate=strict`, an unknown name or a wrong type is rejected at any depth.
"""

from __future__ import annotations

from typing import Any

from app.orchestration.objects.fields import ManifestError, bad_value, expected
from app.orchestration.objects.schema import known_fields

STRICT, WARN, IGNORE = FIELD_VALIDATIONS = ("Strict", "Warn", "Ignore")
WARNINGS_MAX = 20
_TYPES: dict[str, tuple[type | tuple[type, ...], str]] = {
    "text": (str, "text (put numbers and true or false in quotes)"),
    "integer": (int, "a whole number"),
    "number": ((int, float), "a number"),
    "boolean": (bool, "true or false"),
    "quantity": ((str, int, float), 'a quantity such as "500m", "2" or "1Gi"'),
}


def check_fields(document: dict[str, Any]) -> None:
    """Raise ManifestError for the first unknown field or wrongly typed value."""
    kind = known_fields().kinds.get(f"{document['apiVersion']} {document['kind']}")
    if kind is not None:
        _check(document, kind.type, "")


def drop_unknown_fields(
    document: dict[str, Any], validation: str, current: dict[str, Any] | None = None
) -> tuple[dict[str, Any], list[str]]:
    """Return the document without the fields that Kubernetes does not know, and warnings about them.

    With Strict, the first unknown field raises ManifestError instead. Unknown fields of `current` are left alone:
    an object written in an older API version may have some.
    """
    kind = known_fields().kinds.get(f"{document.get('apiVersion')} {document.get('kind')}")
    if kind is None:
        return document, []
    unknown: list[tuple[str, str]] = []
    known = _known(document, kind.type, "", unknown)
    if not unknown:
        return document, []
    stored: list[tuple[str, str]] = []
    _known(current, kind.type, "", stored)
    if stored == unknown:
        return document, []
    warnings = [f'unknown field "{path[:200]}"' for path, _ in unknown[:WARNINGS_MAX]]
    if validation == STRICT:
        path, parent = unknown[0]
        allowed = ", ".join(sorted(known_fields().types[parent]))
        raise ManifestError("manifest-unknown-field", path, allowed=allowed, unknown=", ".join(warnings))
    return known, warnings if validation == WARN else []


def _known(value: Any, kind: str, where: str, unknown: list[tuple[str, str]]) -> Any:
    if kind.startswith("[]") and isinstance(value, list):
        return [_known(item, kind[2:], f"{where}[{at}]", unknown) for at, item in enumerate(value)]
    if kind.startswith("{}") and isinstance(value, dict):
        return {key: _known(item, kind[2:], f"{where}.{key}", unknown) for key, item in value.items()}
    fields = known_fields().types.get(kind)
    if fields is None or not isinstance(value, dict):
        return value
    found = {}
    for name, item in value.items():
        path = f"{where}.{name}" if where else name
        if name not in fields:
            unknown.append((path, kind))
        else:
            found[name] = _known(item, fields[name], path, unknown) if type(item) in (dict, list) else item
    return found


def _check(value: Any, kind: str, where: str) -> None:
    if value is None or kind == "any":
        return
    if kind.startswith("[]"):
        if not isinstance(value, list):
            raise bad_value(where, ... if isinstance(value, dict) else value, expected("list"))
        for at, item in enumerate(value):
            _check(item, kind[2:], f"{where}[{at}]")
    elif kind.startswith("{}"):
        if not isinstance(value, dict):
            raise bad_value(where, [...] if isinstance(value, list) else value, expected("map"))
        for key, item in value.items():
            _check(item, kind[2:], f"{where}[{key}]")
    elif kind in _TYPES:
        _check_plain(value, kind, where)
    else:
        _check_object(value, known_fields().types[kind], where)


def _check_plain(value: Any, kind: str, where: str) -> None:
    wanted, allowed = _TYPES[kind]
    whole = kind == "integer" and isinstance(value, float) and value.is_integer()
    if whole or (isinstance(value, wanted) and (kind == "boolean" or not isinstance(value, bool))):
        return
    shown = ... if isinstance(value, dict) else [...] if isinstance(value, list) else value
    raise bad_value(where, shown, allowed)


def _check_object(value: Any, fields: dict[str, str], where: str) -> None:
    if not isinstance(value, dict):
        raise bad_value(where, [...] if isinstance(value, list) else value, expected("object"))
    for field, item in value.items():
        path = f"{where}.{field}" if where else str(field)
        kind = fields.get(field)
        if kind is None:
            raise ManifestError("manifest-unknown-field", path, allowed=", ".join(sorted(fields)))
        _check(item, kind, path)
