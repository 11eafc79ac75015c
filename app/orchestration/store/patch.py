"""Apply a controller's change to a few fields of an object."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import NO_EXECUTE, Taint
from app.orchestration.protocol.operations import PatchObject
from app.orchestration.store.objects import store_update
from app.orchestration.store.responses import failed, not_found
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore


def patch(store: ObjectStore, slot: int, op: PatchObject) -> Outcome:
    """Change the annotations, spec fields or taints that the operation names."""
    old = store.get(op.kind, op.key)
    if old is None:
        return not_found(op.kind, op.key)
    annotations = _merge_changes(old.metadata.annotations, op.annotations)
    new: KubeObject = replace(old, metadata=replace(old.metadata, annotations=annotations))
    fields: dict[str, Any] = dict(op.fields)
    if not all(hasattr(getattr(old, "spec", None), name) for name in fields):
        return failed("NotFound", "the server could not find the requested resource")
    if op.taints:
        taints = _taints(old.spec.taints, op)
        if type(taints) is Outcome:
            return taints
        fields["taints"] = taints
    return store_update(
        store, old, replace(new, spec=replace(old.spec, **fields)) if fields else new, op.at_us
    )


def _merge_changes(old: Mapping[str, str], changes: Mapping[str, str | None]) -> dict[str, str]:
    merged = {**old, **changes}
    return {key: value for key, value in merged.items() if value is not None}


def _taints(old: tuple[Taint, ...], op: PatchObject) -> tuple[Taint, ...] | Outcome:
    """Apply the taint changes, as `kubectl taint --overwrite` does."""
    taints = list(old)
    for key, value, effect in op.taints:
        if effect.endswith("-"):
            gone = [it for it in taints if it.key == key and effect in ("-", f"{it.effect}-")]
            if not gone:
                named = f"{key}:{effect[:-1]}" if effect != "-" else key
                return failed("NotFound", f'taint "{named}" not found')
            taints = [it for it in taints if it not in gone]
        else:
            taints = [it for it in taints if (it.key, it.effect) != (key, effect)]
            taints.append(Taint(key, effect, value, op.at_us if effect == NO_EXECUTE else None))
    return tuple(taints)
