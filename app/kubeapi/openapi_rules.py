"""The required fields and the enums that `kubectl explain` shows, derived from the field rules."""

from __future__ import annotations

from functools import cache
from typing import Any, get_args, get_origin

from app.orchestration.manifests import READERS
from app.orchestration.manifests.strict import known_fields
from app.orchestration.manifests.validation import RULES
from app.orchestration.objects import KINDS
from app.orchestration.objects.fields import OneOf
from app.orchestration.objects.meta import KubeStruct
from app.orchestration.objects.rules import IGNORED, Rule, declarations


def required_fields(kind: str) -> list[str]:
    """Return the fields of a type of `known_fields.json` that clients must set."""
    return sorted({name for name, rule in _rules(kind) if rule.required})


def enum(kind: str, field: str) -> list[str]:
    """Return the allowed values of a field, or nothing if it is not an enum."""
    readers = (rule.read for name, rule in _rules(kind) if name == field)
    return next((sorted(read.allowed) for read in readers if isinstance(read, OneOf)), [])


def _rules(kind: str) -> list[tuple[str, Rule]]:
    return [*RULES.get(kind, {}).items(), *_struct_rules().get(kind, {}).items()]


@cache
def _struct_rules() -> dict[str, dict[str, Rule]]:
    found: dict[str, dict[str, Rule]] = {}
    for version, kind in READERS:
        _collect(KINDS[kind], known_fields().kinds[f"{version} {kind}"].type, Rule(), found)
    return found


def _collect(hint: Any, kind: str, outer: Rule, found: dict[str, dict[str, Rule]]) -> None:
    hint = get_args(hint)[0] if get_origin(hint) is tuple else hint
    types = known_fields().types.get(kind)
    if types is None or kind in found or not (isinstance(hint, type) and issubclass(hint, KubeStruct)):
        return
    found[kind] = {}
    for name, field in declarations(hint).items():
        rule = outer.fields.get(name, field.rule)
        if name in types and rule is not IGNORED:
            required = rule.required or (
                not field.has_default and rule.default is None and name != "metadata"
            )
            found[kind][name] = Rule(rule.read, required)
            _collect(field.type, types[name].removeprefix("[]"), rule, found)
