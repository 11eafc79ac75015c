"""The ways in which a part of an object is changed: JSON patch, merge patch, strategic merge patch.

Source: RFC 6902, RFC 7386; kubernetes/community, sig-api-machinery/strategic-merge-patch.md.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import jsonpatch
import jsonpointer

from app.orchestration.status import ApiError

JSON, MERGE, STRATEGIC, APPLY = (
    "application/json-patch+json",
    "application/merge-patch+json",
    "application/strategic-merge-patch+json",
    "application/apply-patch+yaml",
)
KEYS: dict[str, tuple[str, ...]] = {
    "addresses": ("type",),
    "conditions": ("type",),
    "containers": ("name",),
    "env": ("name",),
    "ephemeralContainers": ("name",),
    "hostAliases": ("ip",),
    "imagePullSecrets": ("name",),
    "initContainers": ("name",),
    "ownerReferences": ("uid",),
    "ports": ("containerPort", "port"),
    "resourceClaims": ("name",),
    "schedulingGates": ("name",),
    "secrets": ("name",),
    "topologySpreadConstraints": ("topologyKey",),
    "volumeDevices": ("devicePath",),
    "volumeMounts": ("mountPath",),
    "volumes": ("name",),
}
"""List -> what tells its items apart; all other lists are replaced whole. Source: kubernetes/api, patchMergeKey tags."""
SETS = frozenset(("finalizers",))
"""Lists of plain values to which a patch adds."""

_TYPE = re.compile(r" \(<class '\w+'>\)")
"""What `jsonpatch` says of a value that a test did not find."""


def patched(kind: str, document: dict[str, Any], patch: Any) -> Any:
    """The document with the patch applied; it is not changed itself. kind: a content type. Raises: ApiError."""
    apply = _KINDS.get(kind)
    if apply is None:
        allowed = ", ".join((*_KINDS, APPLY))
        raise ApiError(
            "UnsupportedMediaType",
            f"the body of the request was in an unknown format - accepted media types include: {allowed}",
        )
    return apply(document, patch)


def _json_patch(document: dict[str, Any], patch: Any) -> Any:
    if not isinstance(patch, list):
        raise ApiError("BadRequest", "a JSON patch is a list of operations")
    try:
        return jsonpatch.apply_patch(document, patch)
    except jsonpatch.JsonPatchTestFailed as error:
        raise ApiError("Invalid", f"the server rejected our request: {_TYPE.sub('', str(error))}") from None
    except (jsonpatch.JsonPatchException, jsonpointer.JsonPointerException, TypeError, ValueError) as error:
        raise ApiError(
            "Invalid", f"the server rejected our request due to an error in our request: {error}"
        ) from None


def merged(target: Any, patch: Any) -> Any:
    """RFC 7386."""
    if not isinstance(patch, dict):
        return patch
    found = dict(target) if isinstance(target, dict) else {}
    for name, value in patch.items():
        if value is None:
            found.pop(name, None)
        else:
            found[name] = merged(found.get(name), value)
    return found


def strategic(target: Any, patch: Any) -> Any:
    """As `merged`, but items of lists that have keys are merged one by one, and directives are heeded."""
    if not isinstance(patch, dict):
        return patch
    found = dict(target) if isinstance(target, dict) else {}
    directive = patch.get("$patch")
    if directive == "replace":
        return {name: value for name, value in patch.items() if name != "$patch"}
    if directive == "delete":
        return {}
    kept = patch.get("$retainKeys")
    if isinstance(kept, list):
        found = {name: value for name, value in found.items() if name in kept}
    for name, value in patch.items():
        if name in ("$patch", "$retainKeys") or name.startswith("$setElementOrder/"):
            continue
        if name.startswith("$deleteFromPrimitiveList/"):
            field = name.partition("/")[2]
            found[field] = [item for item in found.get(field) or [] if item not in value]
        elif value is None:
            found.pop(name, None)
        elif isinstance(value, list):
            found[name] = _list(name, found.get(name), value, patch.get(f"$setElementOrder/{name}"))
        else:
            found[name] = strategic(found.get(name), value)
    return found


def _list(name: str, target: Any, patch: list[Any], order: Any) -> list[Any]:
    old = target if isinstance(target, list) else []
    if name in SETS:
        return [*old, *(item for item in patch if item not in old)]
    key = key_of(name, [*old, *patch])
    if not key:
        return patch
    if {"$patch": "replace"} in patch:
        return [item for item in patch if item != {"$patch": "replace"}]
    found = list(old)
    for item in patch:
        place = next((at for at, one in enumerate(found) if one.get(key) == item.get(key)), None)
        if item.get("$patch") == "delete":
            found = [one for one in found if one.get(key) != item.get(key)]
        elif place is None:
            found.append(strategic({}, item))
        else:
            found[place] = strategic(found[place], item)
    if isinstance(order, list):
        ranks = [one.get(key) if isinstance(one, dict) else one for one in order]
        found.sort(key=lambda one: ranks.index(one.get(key)) if one.get(key) in ranks else len(ranks))
    return found


def key_of(name: str, items: list[Any]) -> str:
    """The field that tells the items of a list apart; "": none, it is replaced whole."""
    if not items or not all(isinstance(item, dict) for item in items):
        return ""
    told = [item for item in items if "$patch" not in item or len(item) > 1]
    return next((key for key in KEYS.get(name, ()) if all(key in item for item in told)), "")


_KINDS: dict[str, Callable[[dict[str, Any], Any], Any]] = {
    JSON: _json_patch,
    MERGE: merged,
    STRATEGIC: strategic,
}
