"""Check an update against the immutable fields and the update check of its kind."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any, get_args, get_origin

from app.orchestration.manifests.render import template_document, to_document
from app.orchestration.manifests.rules import rules_of, type_rules
from app.orchestration.manifests.rules.errors import (
    Errors,
    changed,
)
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.meta import KubeObject, KubeStruct, plain
from app.orchestration.objects.rules import Rule, declarations
from app.orchestration.objects.schema import known_fields
from app.orchestration.objects.unstructured import Unstructured


def forbidden_change(old: KubeObject, new: KubeObject) -> ManifestError | None:
    """Return the first reason why `old` cannot be updated to `new`."""
    return next(_errors(old, new), None)


def _errors(old: KubeObject, new: KubeObject) -> Errors:
    type_name = known_fields().type_of(old.API_VERSION, old.KIND.partition(".")[0])
    yield from type_rules(type_name).update_check(old, new, to_document)
    for path, modelled in _immutable_fields(None if type(old) is Unstructured else type(old), type_name):
        before, after = (old, new) if modelled else (to_document(old), to_document(new))
        yield from _compare(before, after, path, "")


@cache
def _immutable_fields(
    kind: type[KubeObject] | None, type_name: str
) -> tuple[tuple[tuple[str, ...], bool], ...]:
    """Return the path of each immutable field of a kind, and whether the field is modelled."""
    return tuple(_find_immutable(kind, type_name, {}, ()))


def _find_immutable(
    struct: type[KubeStruct] | None, type_name: str, overrides: Mapping[str, Rule], path: tuple[str, ...]
) -> Iterator[tuple[tuple[str, ...], bool]]:
    modelled = declarations(struct) if struct else {}
    if path and "metadata" in modelled:
        return  # Fields that are immutable in an object can change in a template.
    for name, rule in rules_of(struct, type_name, overrides).items():
        hint = modelled[name].type if name in modelled else None
        inner = get_args(hint)[0] if get_origin(hint) is tuple else hint
        if rule.immutable:
            yield (*path, name), name in modelled
        else:
            is_struct = isinstance(inner, type) and issubclass(inner, KubeStruct)
            yield from _find_immutable(
                inner if is_struct else None,
                known_fields().item_type(type_name, name),
                rule.fields,
                (*path, name),
            )


def _compare(old: Any, new: Any, path: tuple[str, ...], where: str) -> Errors:
    """Compare the values at a path in two structs or documents. List items correspond by position."""
    if not path:
        if old != new:
            yield changed(where[1:], template_document(new) if isinstance(new, KubeStruct) else plain(new))
    elif isinstance(old, tuple | list) or isinstance(new, tuple | list):
        for at, (before, after) in enumerate(zip(old or (), new or (), strict=False)):
            yield from _compare(before, after, path, f"{where}[{at}]")
    else:
        yield from _compare(_field(old, path[0]), _field(new, path[0]), path[1:], f"{where}.{path[0]}")


def _field(value: Any, name: str) -> Any:
    if not isinstance(value, KubeStruct):
        return value.get(name) if isinstance(value, dict) else None
    struct: Any = type(value)
    return getattr(value, declarations(struct)[name].attribute)
