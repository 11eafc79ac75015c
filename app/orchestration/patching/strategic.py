"""Strategic merge patch: a merge patch that merges lists by key and understands `$` directives.

Source: kubernetes/community, sig-api-machinery/strategic-merge-patch.md.
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from app.orchestration.objects.api_status import ApiError
from app.orchestration.patching.ordering import arrange
from app.orchestration.patching.schema import Schema, schema_of
from app.orchestration.patching.values import as_dict, as_list, canonical, excerpt, is_scalar

REPEATS_MAX = 10
"""How often a patch may name the same list item. Each mention merges the whole item again."""

_PATCH = "$patch"
_RETAIN_KEYS = "$retainKeys"
_SET_ORDER = "$setElementOrder/"
_DELETE_FROM = "$deleteFromPrimitiveList/"


def strategic_merge_patch(document: dict[str, Any], patch: Any) -> dict[str, Any]:
    """Apply `patch` with the merge keys of the document's kind."""
    if not isinstance(patch, dict):
        raise ApiError("BadRequest", "a strategic merge patch must be an object")
    return _merge_object(dict(document), patch, schema_of(document))


def field_of(name: str) -> str | None:
    """Return the field whose values a key of a patch holds, or None for a directive that holds none."""
    if name in (_PATCH, _RETAIN_KEYS):
        return None
    return name.removeprefix(_SET_ORDER).removeprefix(_DELETE_FROM)


def item_key(item: Any, schema: Schema) -> str | None:
    """Return what identifies an item of a merged list, or None if the item lacks it."""
    value = as_dict(item).get(schema.merge_key) if schema.merge_key else item
    return canonical(value) if is_scalar(value) else None


def required_key(item: Any, schema: Schema, field: str) -> str:
    """Return the key of an item that a client sent for the list `field`."""
    key = item_key(item, schema)
    if key is not None:
        return key
    if schema.merge_key:
        raise _malformed(
            f"an item of {excerpt(field)} does not contain declared merge key: {schema.merge_key}"
        )
    raise _malformed(f"the items of {excerpt(field)} must be strings, numbers or booleans")


def _merge_object(result: dict[str, Any], patch: dict[str, Any], schema: Schema) -> dict[str, Any]:
    """Merge `patch` into `result`, which must be a shallow copy."""
    if _PATCH in patch:
        if _directive(patch) == "delete":
            return {}
        return _literal_fields(patch)
    if _RETAIN_KEYS in patch:
        result = _retain_keys(result, patch)
    for name, value in patch.items():
        if name.startswith(_SET_ORDER):
            field = name.removeprefix(_SET_ORDER)
            _merge_in_order(result, patch, field, schema.field(field))
        elif not _is_directive(name) and _SET_ORDER + name not in patch:
            _merge_field(result, name, value, schema.field(name))
    for name, value in patch.items():
        if name.startswith(_DELETE_FROM):
            _delete_scalars(result, name.removeprefix(_DELETE_FROM), value)
    return result


def _merge_field(result: dict[str, Any], name: str, value: Any, schema: Schema) -> None:
    live = result.get(name)
    if isinstance(value, dict) and isinstance(live, dict):
        result[name] = (
            _literal_fields(value) if schema.patch_replace else _merge_object(dict(live), value, schema)
        )
    elif isinstance(value, list) and isinstance(live, list) and schema.patch_merge:
        result[name] = _merge_list(live, value, schema, name)[0]
    elif value is None or _PATCH in as_dict(value):
        result.pop(name, None)
    else:
        result[name] = _literal(value)


def _merge_list(
    live: list[Any], patch: list[Any], schema: Schema, field: str
) -> tuple[list[Any], list[str | None]]:
    """Return the merged list, and the keys of the items that count as live when `$setElementOrder` follows."""
    directives = [(_directive(item), item) for item in patch if _PATCH in as_dict(item)]
    changes = [(required_key(item, schema, field), item) for item in patch if _PATCH not in as_dict(item)]
    if schema.merge_key and max(Counter(key for key, _ in changes).values(), default=0) > REPEATS_MAX:
        raise _malformed(f"the patch names an item of {excerpt(field)} more than {REPEATS_MAX} times")
    deleted = {required_key(item, schema, field) for directive, item in directives if directive == "delete"}
    if any(directive == "replace" for directive, _ in directives):
        return [_literal(item) for _, item in changes], [item_key(item, schema) for item in live]
    items = [(key, item) for item in live if (key := item_key(item, schema)) not in deleted]
    kept = [key for key, _ in items]
    positions = {key: position for position, key in reversed(list(enumerate(kept)))}
    for key, item in changes:
        if key not in positions:
            positions[key] = len(items)
            items.append((key, _literal(item)))
        elif schema.merge_key:
            items[positions[key]] = key, _merge_object(dict(items[positions[key]][1]), item, schema.item())
    # In Kubernetes, each deletion lets one new item count as the last live item.
    live_keys = [key for key, _ in items[: len(live)]]
    return [item for _, item in arrange(items, [key for key, _ in changes], kept)], live_keys


def _merge_in_order(result: dict[str, Any], patch: dict[str, Any], field: str, schema: Schema) -> None:
    """Merge a list that has a `$setElementOrder` directive."""
    order, changes, live = patch[_SET_ORDER + field], patch.get(field, []), result.get(field)
    if not isinstance(order, list) or not isinstance(changes, list):
        raise _malformed(f"{excerpt(field)} and its $setElementOrder directive must be lists")
    requested = [required_key(item, schema, field) for item in order]
    remaining = iter(requested)
    changed = (required_key(item, schema, field) for item in changes if _PATCH not in as_dict(item))
    if requested and not all(key in remaining for key in changed):
        raise _malformed(f"the items of {excerpt(field)} do not match its $setElementOrder directive")
    if isinstance(live, list) and schema.patch_merge:
        merged, live_keys = _merge_list(live, changes, schema, field)
    elif field in patch or isinstance(live, list):
        merged = _literal(changes) if field in patch else as_list(live)
        live_keys = [item_key(item, schema) for item in as_list(live)]
    else:
        return
    items = [(item_key(item, schema), item) for item in merged]
    result[field] = [item for _, item in arrange(items, requested, live_keys)]


def _retain_keys(live: dict[str, Any], patch: dict[str, Any]) -> dict[str, Any]:
    names = patch[_RETAIN_KEYS]
    if not isinstance(names, list) or not all(isinstance(name, str) for name in names):
        raise _malformed("$retainKeys must be a list of field names")
    retained = frozenset(names)
    for name, value in patch.items():
        if value is not None and not _is_directive(name) and name not in retained:
            raise _malformed(f"the patch sets {excerpt(name)}, which $retainKeys does not list")
    return {name: value for name, value in live.items() if name in retained}


def _delete_scalars(result: dict[str, Any], field: str, values: Any) -> None:
    if not isinstance(values, list) or not all(map(is_scalar, values)):
        raise _malformed("$deleteFromPrimitiveList must be a list of strings, numbers or booleans")
    deleted = frozenset(map(canonical, values))
    if isinstance(result.get(field), list):
        result[field] = [
            item for item in result[field] if not is_scalar(item) or canonical(item) not in deleted
        ]


def _literal(value: Any) -> Any:
    """Strip directives and nulls from a part of the patch that has nothing to merge with."""
    if isinstance(value, list):
        return [_literal(item) for item in value if _PATCH not in as_dict(item)]
    return _literal_fields(value) if isinstance(value, dict) else value


def _literal_fields(patch: dict[str, Any]) -> dict[str, Any]:
    return {
        name: _literal(value)
        for name, value in patch.items()
        if value is not None and not _is_directive(name) and _PATCH not in as_dict(value)
    }


def _is_directive(name: str) -> bool:
    return name in (_PATCH, _RETAIN_KEYS) or name.startswith((_SET_ORDER, _DELETE_FROM))


def _directive(patch: dict[str, Any]) -> str:
    if patch[_PATCH] not in ("delete", "replace"):
        raise _malformed(f"unknown patch type: {excerpt(patch[_PATCH])}; $patch must be delete or replace")
    return str(patch[_PATCH])


def _malformed(message: str) -> ApiError:
    return ApiError("BadRequest", message)
