"""Field declarations: how clients may write each field of a struct.

A modelled field is declared on the struct: `replicas: Annotated[int, Rule(integer(0, 100))] = 1`. Any other field that
Kubernetes knows is retained as written. All other rules are in the table of `manifests/rules`, by Kubernetes type.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from functools import cache, cached_property
from types import NoneType, UnionType
from typing import Annotated, Any, NamedTuple, Union, get_args, get_origin

import msgspec
from msgspec import UNSET, Struct

from app.orchestration.objects.fields import ManifestError, Reader


@dataclass(frozen=True, eq=False)
class Rule:
    """The declaration of one field.

    read: validates the value and returns it. Without it, the reader follows from the type: `str`, `bool`, a struct, or
        a tuple or map of these.
    required: clients must set the field. A struct field without a default is always required.
    default: the value of an omitted field. A modelled field needs it only if that differs from the struct's default.
        For an unmodelled field, it may be a function of the enclosing struct (or dict, if that is unmodelled too).
    nullable: for an unmodelled field, zero or an empty string is a value. Otherwise it counts as omitted, as in Go.
    immutable: updates may not change the field. This does not apply inside a template.
    new_input: `read` and `required` only make Synod as strict as Kubernetes, so recorded commands and imported objects
        skip them. `read` then applies to each item of a list.
    items: the minimum and maximum length of a list or map whose reader follows from the type.
    fields: rules for the fields of the value, or of each item, by API name. They replace those of its struct.
    """

    read: Reader | None = None
    required: bool = False
    default: Any = None
    nullable: bool = False
    immutable: bool = False
    new_input: bool = False
    items: tuple[int, int] = (0, 64)
    fields: Mapping[str, Rule] = field(default_factory=dict)

    @cached_property
    def has_defaults(self) -> bool:
        """Whether the field, or one inside it, has a default."""
        return self.default is not None or any(rule.has_defaults for rule in self.fields.values())

    @cached_property
    def validates(self) -> bool:
        """Whether the rule can reject the field, or one inside it."""
        inner = (rule.required or rule is UNSUPPORTED or rule.validates for rule in self.fields.values())
        return self.read is not None or any(inner)

    def is_omitted(self, value: Any) -> bool:
        """Check whether the default replaces this value."""
        return value is None or (not self.nullable and value is not False and value in ("", 0, []))


BY_TYPE = Rule()
"""The rule of a modelled field that declares none."""
IGNORED = Rule()
"""Accepted but not read: the cluster sets the field."""
UNSUPPORTED = Rule()
"""Rejected unless empty: the field has an effect that the simulation lacks."""
UNKNOWN = Rule()
"""Rejected as if Kubernetes did not have the field."""


def unsupported(names: str) -> dict[str, Rule]:
    """Declare the fields with these space-separated API names as unsupported."""
    return dict.fromkeys(names.split(), UNSUPPORTED)


def _no_errors(*_: Any) -> Iterable[ManifestError]:
    return ()


class TypeRules(NamedTuple):
    """The rules of one Kubernetes type.

    fields: by API name. A modelled field can have only a rule for new input here, in addition to its declaration.
    check: takes the struct, its path and the fields as written. It returns the struct with its defaults, or raises.
    input_check: for new input only. It takes the fields without nulls, and their path.
    defaulted_check: for new input, once the store has filled in its defaults. It takes the old struct, if any, and the new.
    update_check: for a kind. It takes the old object, the new one and a function that renders an object.
    """

    fields: Mapping[str, Rule] = {}
    check: Callable[[Any, str, dict[str, Any]], Any] | None = None
    input_check: Callable[[dict[str, Any], str], Iterable[ManifestError]] = _no_errors
    defaulted_check: Callable[[Any, Any], Iterable[ManifestError]] = _no_errors
    update_check: Callable[[Any, Any, Any], Iterable[ManifestError]] = _no_errors


class Declaration(NamedTuple):
    """A modelled field.

    Attributes:
        type: Without its rule, and without None if it is optional.
    """

    attribute: str
    type: Any
    rule: Rule
    has_default: bool
    default: Any


@cache
def declarations(struct: type[Struct]) -> dict[str, Declaration]:
    """Return the modelled fields of a struct by API name. A `status` is ignored unless it has a rule."""
    found = {}
    for one in msgspec.structs.fields(struct):
        hint, rule = one.type, IGNORED if one.name == "status" else BY_TYPE
        if get_origin(hint) is Annotated:
            hint, rule = get_args(hint)
        if get_origin(hint) in (Union, UnionType) and get_args(hint)[1:] == (NoneType,):
            hint = get_args(hint)[0]
        if one.default is not UNSET:
            found[one.encode_name] = Declaration(one.name, hint, rule, not one.required, one.default)
    return found


def with_defaults(rules: Mapping[str, Rule], value: Any, owner: Any = None) -> Any:
    """Return unmodelled fields with their defaults filled in.

    Args:
        owner: The struct that they belong to.
    """
    if isinstance(value, list):
        return [with_defaults(rules, item) for item in value]
    if not isinstance(value, dict):
        return value
    found = dict(value)
    for name, rule in rules.items():
        if not rule.has_defaults:
            continue
        if rule.is_omitted(found.get(name)) and (default := _default(rule, owner or value)) is not None:
            found[name] = default
        if rule.fields and name in found:
            found[name] = with_defaults(rule.fields, found[name])
    return found


def without_defaults(rules: Mapping[str, Rule], value: Any, owner: Any = None) -> Any:
    """Undo `with_defaults`. Defaults are not stored, so writing one out does not change an object."""
    if isinstance(value, list):
        return [without_defaults(rules, item) for item in value]
    if not isinstance(value, dict):
        return value
    found = dict(value)
    for name, rule in rules.items():
        if not rule.has_defaults:
            continue
        if rule.fields and name in found:
            found[name] = without_defaults(rule.fields, found[name])
        if name in found and rule.default is not None:
            if rule.is_omitted(found[name]) or found[name] == _default(rule, owner or value):
                del found[name]
    return found


def _default(rule: Rule, owner: Any) -> Any:
    return rule.default(owner) if callable(rule.default) else rule.default
