"""Client-side apply: the effect of the three-way patch that `kubectl apply` sends.

Source: kubernetes.io, "Declarative Management of Kubernetes Objects Using Configuration Files".
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from app.orchestration.objects.api_status import ApiError
from app.orchestration.patching.ordering import arrange
from app.orchestration.patching.schema import UNTYPED, Schema, schema_of
from app.orchestration.patching.strategic import item_key, required_key
from app.orchestration.patching.values import as_dict, as_list


def three_way_merge(
    current: dict[str, Any], last_applied: dict[str, Any], desired: dict[str, Any]
) -> dict[str, Any]:
    """Return the object that applying the manifest `desired` leaves.

    Fields that `last_applied` has and `desired` lacks are removed, as are fields that `desired` sets to null. Other fields
    of `current` stay.
    """
    if not isinstance(desired, dict):
        raise ApiError("BadRequest", "a manifest must be an object")
    return _merge_object(current, as_dict(last_applied), desired, schema_of(desired))


def _merge(live: Any, last: Any, desired: Any, schema: Schema) -> Any:
    if isinstance(desired, dict):
        return _merge_object({} if schema.patch_replace else as_dict(live), as_dict(last), desired, schema)
    if not isinstance(desired, list) or schema == UNTYPED:
        return desired
    return [_merge(None, None, item, schema.item()) for item in desired]


def _merge_object(
    live: dict[str, Any], last: dict[str, Any], desired: dict[str, Any], schema: Schema
) -> dict[str, Any]:
    only_desired = schema.retain_keys and any(value is not None for value in desired.values())
    result = {
        name: value for name, value in live.items() if name in desired or not (only_desired or name in last)
    }
    for name, value in desired.items():
        field = schema.field(name)
        if value is None:
            result.pop(name, None)
        elif field.patch_merge and isinstance(value, list) and isinstance(live.get(name), list):
            result[name] = _merge_list(live[name], as_list(last.get(name)), value, field, name)
        else:
            result[name] = _merge(live.get(name), last.get(name), value, field)
    return result


def _merge_list(
    live: list[Any], last: list[Any], desired: list[Any], schema: Schema, field: str
) -> list[Any]:
    for item in desired:
        required_key(item, schema, field)
    live_items, last_items, desired_items = (_index(items, schema) for items in (live, last, desired))
    merged = {key: item for key, item in live_items.items() if key in desired_items or key not in last_items}
    for key, item in desired_items.items():
        merged[key] = _merge(live_items.get(key), last_items.get(key), item, schema.item())
    # As in a strategic merge patch, each deletion from a list of objects lets one new item count as live.
    live_keys = list(merged)[: len(live)] if schema.merge_key else list(live_items)
    return [item for _, item in arrange(list(merged.items()), desired_items, live_keys)]


def _index(items: list[Any], schema: Schema) -> dict[tuple[str | None, int], Any]:
    """Index items by key and occurrence: a merge key can repeat, as port 53 does for TCP and UDP."""
    counts: Counter[str | None] = Counter()
    indexed = {}
    for item in items:
        key = item_key(item, schema)
        counts[key] += 1
        indexed[key, counts[key]] = item
    return indexed
