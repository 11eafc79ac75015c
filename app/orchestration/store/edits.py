"""Changes that kubectl computes from the current object: `set image`, `taint`, `rollout restart` and `rollout undo`.

Each takes the store, the object, its document and the command's arguments, and returns the changed document.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from app.orchestration.manifests.render import template_document
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.deployment import RESTARTED_AT
from app.orchestration.patching import MERGE, apply_patch
from app.orchestration.store.rollback import earlier_template

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

Document = dict[str, Any]
ALL_CONTAINERS = "*"


def _set_image(store: ObjectStore, obj: Any, current: Document, arguments: Document) -> Document:
    name, spec = arguments["container"], current["spec"]["template"]["spec"]
    groups = {field: spec[field] for field in ("initContainers", "containers") if field in spec}
    if name != ALL_CONTAINERS and all(one["name"] != name for group in groups.values() for one in group):
        raise ApiError("NotFound", f'unable to find container named "{name}"')
    changed = {
        field: [
            {**one, "image": arguments["image"]} if name in (ALL_CONTAINERS, one["name"]) else one
            for one in group
        ]
        for field, group in groups.items()
    }
    return _with_spec(current, template={**current["spec"]["template"], "spec": {**spec, **changed}})


def _restart(store: ObjectStore, obj: Any, current: Document, arguments: Document) -> Document:
    if current["spec"].get("paused"):
        raise ApiError("Invalid", "can't restart paused deployment (run rollout resume first)")
    patch = {"metadata": {"annotations": {RESTARTED_AT: arguments["time"]}}}
    return _with_spec(current, template=apply_patch(MERGE, current["spec"]["template"], patch))


def _undo(store: ObjectStore, obj: Any, current: Document, arguments: Document) -> Document:
    template = earlier_template(store, obj, arguments["revision"])
    return (
        current
        if template == obj.spec.template
        else _with_spec(current, template=template_document(template))
    )


def _taint(store: ObjectStore, obj: Any, current: Document, taint: Document) -> Document:
    taints = current.get("spec", {}).get("taints", [])
    others = [one for one in taints if (one["key"], one["effect"]) != (taint["key"], taint["effect"])]
    return _with_spec(current, taints=[*others, taint])


def _untaint(store: ObjectStore, obj: Any, current: Document, arguments: Document) -> Document:
    key, effect = arguments["key"], arguments["effect"]
    taints = current.get("spec", {}).get("taints", [])
    others = [one for one in taints if one["key"] != key or effect not in ("", one["effect"])]
    if len(others) == len(taints):
        raise ApiError(
            "NotFound", f'taint "{key}:{effect}" not found' if effect else f'taint "{key}" not found'
        )
    return _with_spec(current, taints=others)


def _with_spec(current: Document, **fields: Any) -> Document:
    return {**current, "spec": {**current.get("spec", {}), **fields}}


EDITS: dict[str, Callable[[ObjectStore, Any, Document, Document], Document]] = {
    "image": _set_image,
    "restart": _restart,
    "undo": _undo,
    "taint": _taint,
    "untaint": _untaint,
}
