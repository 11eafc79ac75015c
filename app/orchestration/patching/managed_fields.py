"""Read and write `metadata.managedFields`."""

from __future__ import annotations

from typing import Any, NamedTuple

from app.orchestration.patching.field_paths import Path, Paths, parse_element
from app.orchestration.patching.values import as_dict, canonical

UPDATE_ENTRIES_MAX = 10
_MERGED_UPDATES = "ancient-changes"


class Manager(NamedTuple):
    """The identity of a managedFields entry.

    Attributes:
        operation: Apply or Update.
    """

    name: str
    operation: str
    api_version: str
    subresource: str = ""

    def describe(self) -> str:
        """Name the manager as Kubernetes does in a conflict."""
        subresource = f" with subresource {canonical(self.subresource)}" if self.subresource else ""
        version = f" using {self.api_version}" if self.operation == "Update" else ""
        return f"{canonical(self.name)}{subresource}{version}"


Owners = dict[Manager, Paths]
"""Entries have no timestamps, so the order of the Update entries records their age: the oldest comes first."""


def entries_of(document: dict[str, Any]) -> Any:
    """Return the document's `metadata.managedFields`, or None."""
    return as_dict(document.get("metadata")).get("managedFields")


def decode(entries: Any) -> Owners | None:
    """Parse managedFields. Return None if they are missing or invalid."""
    if not isinstance(entries, list):
        return None
    owners: Owners = {}
    for entry in map(as_dict, entries):
        identity = [entry.get(name, "") for name in ("manager", "operation", "apiVersion", "subresource")]
        if not all(isinstance(part, str) for part in identity) or entry.get("fieldsType") != "FieldsV1":
            return None
        manager = Manager(*identity)
        paths: Paths = {}
        if manager.operation not in ("Apply", "Update") or not manager.api_version:
            return None
        if not _decode_fields(entry.get("fieldsV1", {}), (), paths):
            return None
        owners[manager] = paths
    return owners


def _decode_fields(node: Any, path: Path, paths: Paths) -> bool:
    """Add the paths of a FieldsV1 node to `paths`, and return whether the node is valid."""
    if not isinstance(node, dict):
        return False
    if path and (not node or "." in node):
        paths[path] = None
    for name, child in node.items():
        if name != ".":
            element = parse_element(name)
            if element is None or not _decode_fields(child, (*path, element), paths):
                return False
    return True


def encode(owners: Owners) -> list[dict[str, Any]]:
    """Format managedFields: Apply entries by name, then Update entries by age. Managers without fields are dropped."""
    appliers = sorted(manager for manager, paths in owners.items() if paths and manager.operation == "Apply")
    updaters = {
        manager: paths for manager, paths in owners.items() if paths and manager.operation == "Update"
    }
    return [
        *(_encode_entry(manager, owners[manager]) for manager in appliers),
        *(_encode_entry(manager, paths) for manager, paths in _cap_updates(updaters).items()),
    ]


def _cap_updates(updaters: Owners) -> Owners:
    """Merge the oldest Update entries into one, so that managedFields cannot grow with every new client."""
    if len(updaters) <= UPDATE_ENTRIES_MAX:
        return updaters
    managers = list(updaters)
    recent = [manager for manager in managers if manager.name != _MERGED_UPDATES][1 - UPDATE_ENTRIES_MAX :]
    merged = {path: None for manager in managers if manager not in recent for path in updaters[manager]}
    oldest = Manager(_MERGED_UPDATES, "Update", managers[0].api_version)
    return {oldest: merged, **{manager: updaters[manager] for manager in recent}}


def _encode_entry(manager: Manager, paths: Paths) -> dict[str, Any]:
    fields: dict[str, Any] = {}
    for path in sorted(paths):
        node = fields
        for depth, element in enumerate(path):
            if not node and path[:depth] in paths:
                node["."] = {}
            node = node.setdefault(element, {})
    entry = {
        "manager": manager.name,
        "operation": manager.operation,
        "apiVersion": manager.api_version,
        "fieldsType": "FieldsV1",
        "fieldsV1": fields,
    }
    return {**entry, "subresource": manager.subresource} if manager.subresource else entry


def with_owners(document: dict[str, Any], owners: Owners) -> dict[str, Any]:
    """Return `document` with these managedFields, or without any if nobody owns a field."""
    entries = encode(owners)
    if not entries and "managedFields" not in as_dict(document.get("metadata")):
        return document
    metadata = {**as_dict(document.get("metadata")), "managedFields": entries}
    if not entries:
        del metadata["managedFields"]
    return {**document, "metadata": metadata}
