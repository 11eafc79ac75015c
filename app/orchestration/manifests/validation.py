"""Apply the rules for new input, which decide whether Kubernetes would accept a document.

Recorded commands and imported objects skip them. The other rules decide whether an object can be simulated.
"""

from __future__ import annotations

from typing import Any

from app.orchestration.manifests.convert import convert
from app.orchestration.manifests.rules import type_rules
from app.orchestration.manifests.rules.errors import MISSING, Document, describe, invalid, required
from app.orchestration.manifests.rules.values import any_quantity
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.schema import known_fields

ERRORS_MAX = 20
_SCALARS: dict[str, Any] = {"text": str, "integer": int, "boolean": bool}


def validate(written: Document, current: Document | None = None, needs_images: bool = True) -> None:
    """Raise ManifestError if Kubernetes would reject the document. The field `others` has further errors, one per line.

    Errors that the `current` version of the object has too are ignored, so that it can still be updated.
    """
    errors = {describe(error): error for error in _errors(written)}
    for known in map(describe, _errors(current) if errors and current else ()):
        errors.pop(known, None)
    lines = [line for line in errors if needs_images or not _is_missing_image(errors[line])]
    if lines:
        first = errors[lines[0]]
        if len(lines) > 1:
            first.refused.fields["others"] = "\n".join(lines[1:ERRORS_MAX])
            first.codes = [errors[line].codes[0] for line in lines[:ERRORS_MAX]]
        raise first


def _is_missing_image(error: ManifestError) -> bool:
    return error.codes[0]["code"] == MISSING and str(error.codes[0]["field"]).endswith("].image")


def _errors(written: Document) -> list[ManifestError]:
    # An Ingress of an older API version is stored unconverted.
    document = written if written.get("kind") == "Ingress" else convert(written)
    kind = known_fields().kinds.get(f"{document.get('apiVersion')} {document.get('kind')}")
    errors: list[ManifestError] = []
    if kind is not None and document["kind"] != "CustomResourceDefinition":
        _visit({**document, "spec": document.get("spec") or {}, "status": None}, kind.type, "", errors)
    return errors


def _visit(value: Any, kind: str, where: str, errors: list[ManifestError]) -> Any:
    """Validate a value, and return it without nulls. As in Go, a null or mistyped value is the zero value of its type."""
    if kind.startswith("[]"):
        items = value if isinstance(value, list) else ()
        return [_visit(item, kind[2:], f"{where}[{at}]", errors) for at, item in enumerate(items)]
    if kind.startswith("{}"):
        pairs = value.items() if isinstance(value, dict) else ()
        return {key: _visit(item, kind[2:], f"{where}[{key}]", errors) for key, item in pairs}
    if kind in _SCALARS:
        value = int(value) if kind == "integer" and isinstance(value, float) else value
        return value if isinstance(value, _SCALARS[kind]) else _SCALARS[kind]()
    if kind == "quantity":
        _read(Rule(any_quantity), "0" if value is None else value, where, errors)
        return str(value or 0)
    if kind not in known_fields().types:
        return value
    return _visit_object(value if isinstance(value, dict) else {}, kind, where, errors)


def _visit_object(value: Document, kind: str, where: str, errors: list[ManifestError]) -> Document:
    types, prefix = known_fields().types[kind], f"{where}." if where else ""
    fields = {
        name: _visit(item, types[name], prefix + name, errors)
        for name, item in value.items()
        if item is not None and name in types
    }
    rules = type_rules(kind)
    for name, rule in rules.fields.items():
        if not rule.new_input or not (name in fields or rule.required):
            continue
        item, path = fields.get(name), prefix + name
        if item is None or (item in ("", []) and not rule.nullable):
            errors += [required(path)] if rule.required else []
        elif isinstance(item, list) and types[name].startswith("[]"):
            for at, one in enumerate(item):
                _read(rule, one, f"{path}[{at}]", errors)
        elif item == "" and rule.read is None:
            errors.append(invalid(path, item, "must not be empty"))
        else:
            _read(rule, item, path, errors)
    try:
        for error in rules.input_check(fields, where):
            errors.append(error)
    except ManifestError as error:
        errors.append(error)
    return fields


def _read(rule: Rule, value: Any, where: str, errors: list[ManifestError]) -> None:
    try:
        if rule.read:
            rule.read(value, where)
    except ManifestError as error:
        errors.append(error)
