"""Admission of CustomResourceDefinitions and of the objects that they define."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import TYPE_CHECKING, Any

from app.orchestration import patching
from app.orchestration.custom import definition
from app.orchestration.custom.definition import Cause
from app.orchestration.custom.schema import Path, Pruner, Schema, format_path, walk
from app.orchestration.custom.validation import Validator
from app.orchestration.manifests.strict import STRICT, WARN, WARNINGS_MAX
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.fields import ManifestError, format_value
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.redacted import is_redacted
from app.orchestration.objects.unstructured import DEFINITION, Unstructured
from app.orchestration.protocol.commands import APPLY, CREATE, PATCH, UPDATE, ApiRequest
from app.orchestration.store.definitions import spec_of
from app.orchestration.store.responses import reject_invalid

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

Document = dict[str, Any]
_NO_SCHEMA = "the object was not validated, because its CustomResourceDefinition has no schema in this run"


def admit_definition(
    store: ObjectStore, old: KubeObject | None, new: KubeObject, written: Document
) -> list[str]:
    """Validate a CustomResourceDefinition and return warnings. Other objects pass. Raises ApiError.

    Definitions in v1beta1 follow older rules, so they are not validated. An update may keep what was already invalid.
    """
    if type(new) is not Unstructured or new.KIND != DEFINITION:
        return []
    name, spec = new.metadata.name, new.content.get("spec", {})
    causes = list(_conflicts(store, name, spec))
    if written["apiVersion"] == new.api_version:
        causes += definition.definition_causes(name, spec)
    if type(old) is Unstructured:
        before = old.content.get("spec", {})
        known = dict.fromkeys([*definition.definition_causes(name, before), *_conflicts(store, name, before)])
        causes = [cause for cause in causes if cause not in known] + list(_immutable_changes(before, spec))
    reject_invalid(DEFINITION, name, causes)
    features = ", ".join(definition.unmodelled_features(spec))
    return [f"not simulated: {features}"] if features else []


def _conflicts(store: ObjectStore, name: str, spec: Document) -> Iterator[Cause]:
    kind = (spec.get("names") or {}).get("kind")
    other = spec_of(store, f"{kind}.{spec.get('group')}")
    if other is not None and f"{other['names'].get('plural')}.{other.get('group')}" != name:
        yield "spec.names.kind", f"Invalid value: {format_value(kind)}: is already in use"


def _immutable_changes(before: Document, after: Document) -> Iterator[Cause]:
    kinds = [(spec.get("names") or {}).get("kind") for spec in (before, after)]
    for field, old, new in (("scope", before.get("scope"), after.get("scope")), ("names.kind", *kinds)):
        if old and old != new:
            yield f"spec.{field}", f"Invalid value: {format_value(new)}: field is immutable"


def admit_custom_resource(
    store: ObjectStore, request: ApiRequest, document: Document, current: Document | None
) -> tuple[Document, list[str]]:
    """Prune, default and validate a custom resource. Return it with warnings. Other objects pass.

    Raises ApiError or ManifestError.
    """
    spec = spec_of(store, request.kind)
    number = str(document.get("apiVersion")).rpartition("/")[2]
    version = next((it for it in definition.versions_of(spec or {}) if it.get("name") == number), None)
    if spec is None or version is None or request.verb not in (APPLY, CREATE, PATCH, UPDATE):
        return document, []
    if request.accepted and request.accepted.predates_schemas:
        return document, []
    if request.subresource == "status" and not definition.has_status(spec, version):
        raise ApiError("NotFound", "the CustomResourceDefinition does not enable the status subresource")
    if not request.subresource and definition.has_status(spec, version):
        document = {name: value for name, value in document.items() if name != "status"}
        document |= {"status": current["status"]} if current and "status" in current else {}
    schema = definition.schema_of(version)
    if schema is None:
        return document, [_NO_SCHEMA]
    pruner = Pruner()
    pruned = pruner.apply(document, schema)
    if request.accepted or is_redacted(request.object):  # A real cluster has validated the original values.
        return pruned, []
    unknown = [path for path in pruner.unknown if not _is_unchanged(path, document, current)]
    warnings = _unknown_fields(request, unknown)
    validator = Validator()
    found = validator.problems(pruned, schema, lambda path: _is_unchanged(path, pruned, current))
    reject_invalid(request.kind, request.name, [(problem.field, problem.message) for problem in found])
    return pruned, [*warnings, *_unchecked(validator), *_limitations(request, pruned, schema, current)]


def _is_unchanged(path: Path, document: Any, current: Any) -> bool:
    """Return whether an update leaves a value as it was. It then stays valid under a stricter schema."""
    try:
        for step in path:
            document, current = document[step], current[step]
    except KeyError, IndexError, TypeError:
        return False
    return bool(document == current)


def _unknown_fields(request: ApiRequest, paths: list[Path]) -> list[str]:
    fields = sorted(format_path(path)[:200] for path in paths)[:WARNINGS_MAX]
    warnings = [f'unknown field "{field}"' for field in fields]
    # Manifests are validated strictly, like `kubectl apply`.
    if warnings and (request.field_validation == STRICT or request.verb == APPLY):
        allowed = "those in the CustomResourceDefinition"
        raise ManifestError("manifest-unknown-field", fields[0], allowed=allowed, unknown=", ".join(warnings))
    return warnings if request.field_validation == WARN else []


def _unchecked(validator: Validator) -> Iterator[str]:
    if skipped := list(islice(validator.unchecked, 4)):
        yield f"not checked: {', '.join(skipped[:3])}{' and more' * (len(skipped) > 3)}"


def _limitations(
    request: ApiRequest, document: Document, schema: Schema, current: Document | None
) -> Iterator[str]:
    if current is not None and request.patch_type == patching.APPLY:
        lists = (path for path, _, rules in walk(document, schema) if rules.list_type in ("map", "set"))
        if (path := next(lists, None)) is not None:
            yield f"lists in custom resources, such as {format_path(path)}, are replaced instead of merged"
