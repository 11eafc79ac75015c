"""The changes that server-side apply makes to a document: merge the applied fields, then prune the abandoned ones."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable
from typing import Any

from app.orchestration.objects.api_status import ApiError
from app.orchestration.patching.field_paths import Path, Paths, format_path, is_granular, item_element
from app.orchestration.patching.schema import UNTYPED, Schema
from app.orchestration.patching.values import as_dict, as_list, excerpt


def merge(live: Any, desired: Any, schema: Schema, path: Path = ()) -> Any:
    """Merge `desired` into `live`. A null stays in the result, where it counts as a change; see `drop_nulls`."""
    if desired is None and is_granular(live, schema):
        return live
    if not is_granular(desired, schema):
        return desired
    if isinstance(desired, list):
        return _merge_list(as_list(live), desired, schema, path)
    result = dict(as_dict(live))
    for name, value in desired.items():
        result[name] = merge(result.get(name), value, schema.field(name), (*path, f"f:{name}"))
    return result


def _merge_list(live: list[Any], desired: list[Any], schema: Schema, path: Path) -> list[Any]:
    """Put the desired items in their order. Other live items stay ahead of the shared item that followed them."""
    desired_items = _index_desired(desired, schema, path)
    pending = deque((item_element(item, schema), item) for item in live)
    live_items: dict[str | None, Any] = {}
    for key, item in pending:
        live_items[key] = None if key in live_items else item  # Duplicates are replaced, not merged.
    shared = deque(element for element in desired_items if element in live_items)
    result = []
    for element, item in desired_items.items():
        while pending and not (shared and pending[0][0] == shared[0]):
            key, other = pending.popleft()
            if key not in desired_items:
                result.append(other)
        result.append(merge(live_items.get(element), item, schema.item(), (*path, element)))
        if element in live_items:
            shared.popleft()
    return result + [item for key, item in pending if key not in desired_items]


def _index_desired(items: list[Any], schema: Schema, path: Path) -> dict[str, Any]:
    indexed = {}
    for position, item in enumerate(items):
        element = item_element(item, schema)
        if element is None:
            keys = " and ".join(schema.list_keys)
            problem = f"element {position} must " + (f"be an object with {keys}" if keys else "be a scalar")
        elif element in indexed:
            problem = f"duplicate entries for key {excerpt(format_path((element,)))}"
        else:
            indexed[element] = item
            continue
        raise ApiError("BadRequest", f"failed to create typed patch object: {format_path(path)}: {problem}")
    return indexed


def drop_nulls(value: Any, schema: Schema) -> Any:
    """Remove null fields from typed objects, as decoding does in Kubernetes."""
    if schema == UNTYPED:
        return value
    if isinstance(value, dict):
        return {
            name: drop_nulls(child, schema.field(name)) for name, child in value.items() if child is not None
        }
    return [drop_nulls(item, schema.item()) for item in value] if isinstance(value, list) else value


class Pruner:
    """Removes what a manager applied last time and nobody owns now."""

    def __init__(self, previous: Paths, owners: Iterable[Paths]) -> None:
        self._previous = previous
        self._owned = {path: None for paths in owners for path in paths}
        self._previous_parents = _parents(previous)
        self._owned_parents = _parents(self._owned)

    def prune(self, value: Any, schema: Schema, path: Path = ()) -> Any:
        """Return `value` without the abandoned fields and list items."""
        if path not in self._previous_parents or not is_granular(value, schema):
            return value
        if isinstance(value, list):
            items = (((*path, item_element(item, schema) or ""), item) for item in value)
            return [self.prune(item, schema.item(), at) for at, item in items if not self._is_abandoned(at)]
        result = {}
        for name, child in value.items():
            at, field = (*path, f"f:{name}"), schema.field(name)
            pruned = self.prune(child, field, at)
            if not (self._is_unused(pruned, field, at) if schema.declares(name) else self._is_abandoned(at)):
                result[name] = pruned
        return result

    def _is_abandoned(self, path: Path) -> bool:
        return path in self._previous and path not in self._owned

    def _is_unused(self, pruned: Any, schema: Schema, path: Path) -> bool:
        """Return whether a declared field has lost its last owner.

        A nested struct, such as a probe, is removed together with its defaults. Maps, lists and top-level fields stay
        until they are empty, because the simulated controllers add to them without taking ownership.
        """
        if path in self._owned or path in self._owned_parents:
            return False
        if path not in self._previous and path not in self._previous_parents:
            return False
        is_collection = len(path) == 1 or schema.type.startswith(("[]", "{}"))
        return not (is_collection and is_granular(pruned, schema) and pruned)


def _parents(paths: Paths) -> Paths:
    parents: Paths = {}
    for path in paths:
        for length in reversed(range(len(path))):
            if path[:length] in parents:
                break
            parents[path[:length]] = None
    return parents
