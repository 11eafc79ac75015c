"""Server-side apply, and the field ownership that it relies on.

Ownership is tracked from an object's first server-side apply. The fields that exist by then go to the manager
`before-first-apply`. Their real owners are unknown, so that manager yields any field without a conflict.

Source: kubernetes.io, "Server-Side Apply".
"""

from __future__ import annotations

from typing import Any

from app.orchestration.objects.api_status import ApiError
from app.orchestration.patching.apply_merge import Pruner, drop_nulls, merge
from app.orchestration.patching.field_paths import (
    SERVER_METADATA,
    Path,
    Paths,
    applied_paths,
    compare,
    format_path,
    without,
)
from app.orchestration.patching.managed_fields import Manager, Owners, decode, encode, entries_of, with_owners
from app.orchestration.patching.schema import CUSTOM_RESOURCE, Schema, schema_of

BEFORE_FIRST_APPLY = "before-first-apply"


def server_side_apply(
    current: dict[str, Any] | None, desired: dict[str, Any], manager: str, force: bool
) -> dict[str, Any]:
    """Return the object after `manager` applies `desired`, with ownership in `metadata.managedFields`.

    `current` is None if the object does not exist. Status and server metadata in `desired` are merged but never owned.

    Raises:
        ApiError: Conflict if the apply changes another manager's field and `force` is false; BadRequest if `desired` is
            malformed.
    """
    desired = _checked(desired)
    live, schema = current or {}, schema_of(desired, CUSTOM_RESOURCE)
    applier = Manager(manager, "Apply", _api_version(desired))
    applied = applied_paths(desired, schema)
    previous: Paths = {}
    others: Owners = {}
    for owner, paths in (decode(entries_of(live)) or _initial_owners(live, schema)).items():
        if owner._replace(api_version=applier.api_version) == applier:
            previous |= paths
        else:
            others[owner] = without(paths, applied) if _is_placeholder(owner) else paths
    merged = Pruner(previous, [applied, *others.values()]).prune(merge(live, desired, schema), schema)
    changed, removed = compare(live, merged, schema)
    if not force:
        _check_conflicts(others, changed)
    owners = {owner: without(paths, changed, removed) for owner, paths in others.items()}
    return with_owners(drop_nulls(merged, schema), {**owners, applier: applied})


def track_update(
    current: dict[str, Any], updated: dict[str, Any], manager: str, subresource: str = ""
) -> dict[str, Any]:
    """Return `updated` with the managedFields that follow from an update or a patch by `manager`.

    A client can replace managedFields with a valid value or clear them with `[{}]`, except through a subresource. Any
    other value leaves them as they are.
    """
    if not isinstance(updated, dict):
        raise ApiError("BadRequest", "the updated document must be an object")
    stored, sent = entries_of(current), None if subresource else entries_of(updated)
    if not stored or sent == [{}]:
        return with_owners(updated, decode(sent) or {})
    changed, removed = compare(current, updated, schema_of(current, CUSTOM_RESOURCE))
    owners = decode(sent) or decode(stored) or {}
    owners = {owner: without(paths, changed, removed) for owner, paths in owners.items()}
    if changed:
        updater = Manager(manager, "Update", _api_version(current), subresource)
        owners[updater] = owners.pop(updater, {}) | changed
    return with_owners(updated, owners)


def managed_fields_of(applied: dict[str, dict[str, Any]]) -> list[dict[str, Any]]:
    """Build managedFields from the document that each manager last applied."""
    return encode(
        {
            Manager(name, "Apply", _api_version(document)): applied_paths(
                document, schema_of(document, CUSTOM_RESOURCE)
            )
            for name, document in applied.items()
        }
    )


def _checked(desired: Any) -> dict[str, Any]:
    """Validate an applied document and drop its null server metadata, such as `creationTimestamp: null`."""
    if not isinstance(desired, dict) or not isinstance(desired.get("metadata", {}), dict):
        raise ApiError("BadRequest", "an apply patch and its metadata must be objects")
    if entries_of(desired):
        raise ApiError("BadRequest", "metadata.managedFields must be nil")
    metadata = {
        name: value
        for name, value in desired.get("metadata", {}).items()
        if value is not None or name not in SERVER_METADATA
    }
    return {**desired, "metadata": metadata}


def _api_version(document: dict[str, Any]) -> str:
    version = document.get("apiVersion")
    return version if version and isinstance(version, str) else "v1"


def _initial_owners(live: dict[str, Any], schema: Schema) -> Owners:
    return {Manager(BEFORE_FIRST_APPLY, "Update", _api_version(live)): applied_paths(live, schema)}


def _is_placeholder(owner: Manager) -> bool:
    return owner.name == BEFORE_FIRST_APPLY and owner.operation == "Update"


def _check_conflicts(others: Owners, changed: Paths) -> None:
    conflicts = {
        owner.describe(): [format_path(path) for path in sorted(paths, key=_report_order)]
        for owner in sorted(others)
        if not _is_placeholder(owner) and (paths := [path for path in others[owner] if path in changed])
    }
    causes = [
        {"reason": "FieldManagerConflict", "message": f"conflict with {owner}", "field": field}
        for owner, fields in conflicts.items()
        for field in fields
    ]
    if not causes:
        return
    if len(causes) == 1:
        summary = f"1 conflict: {causes[0]['message']}: {causes[0]['field']}"
    else:
        sections = ("\n- ".join((f"conflicts with {owner}:", *fields)) for owner, fields in conflicts.items())
        summary = f"{len(causes)} conflicts: " + "\n".join(sections)
    raise ApiError("Conflict", f"Apply failed with {summary}", {"causes": causes})


def _report_order(path: Path) -> tuple[Path, str]:
    """Sort an object's own fields before those of its children."""
    return path[:-1], path[-1]
