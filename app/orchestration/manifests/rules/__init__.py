"""The rule table: the defaults, validators and update rules of each Kubernetes type, wherever the type occurs.

`../reader.py` applies the rules that always run, `../validation.py` those for new input, and `../updates.py` those for
updates. Defaults are added when an object is rendered.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import cache
from typing import Any

from app.orchestration.manifests.rules import (
    access,
    autoscalers,
    containers,
    devices,
    jobs,
    metadata,
    networking,
    nodes,
    pods,
    policies,
    selectors,
    services,
    storage,
    volumes,
    workloads,
)
from app.orchestration.manifests.rules.errors import Rules
from app.orchestration.objects.rules import BY_TYPE, UNKNOWN, UNSUPPORTED, Rule, TypeRules, declarations
from app.orchestration.objects.schema import known_fields

MODULES = (
    access, autoscalers, containers, devices, jobs, metadata, networking, nodes,
    pods, policies, selectors, services, storage, volumes, workloads,
)  # fmt: skip
RULES: Rules = {name: rules for module in MODULES for name, rules in module.RULES.items()}
_NO_RULES = TypeRules()
_RECURSIVE = "V1JSONSchemaProps"


def type_rules(type_name: str) -> TypeRules:
    """Return a type's entry in the table, or an empty one."""
    return RULES.get(type_name, _NO_RULES)


def rules_of(struct: Any, type_name: str, overrides: Mapping[str, Rule]) -> dict[str, Rule]:
    """Return the field rules that always apply to an object. `struct` is None if the object is unmodelled."""
    modelled = {name: one.rule for name, one in declarations(struct).items()} if struct else {}
    return {**modelled, **_unmodelled_rules(struct, type_name), **overrides}


@cache
def defaults_of(struct: Any, type_name: str) -> dict[str, Rule]:
    """Return the rules of the unmodelled fields that have a default, or contain a field that has one."""
    return {name: rule for name, rule in _unmodelled_rules(struct, type_name).items() if rule.has_defaults}


@cache
def _unmodelled_rules(struct: Any, type_name: str) -> dict[str, Rule]:
    """Return the rules for unmodelled fields. Each rule has the nested type's rules in `fields`."""
    known, declared, found = known_fields(), type_rules(type_name).fields, {}
    for name in {**declared, **known.types.get(type_name, {})}:
        if type_name == _RECURSIVE or (struct and name in struct.__struct_encode_fields__):
            continue
        rule = declared.get(name, BY_TYPE)
        if rule.new_input:
            rule = replace(rule, read=None, required=False)
        if rule not in (UNKNOWN, UNSUPPORTED) and (
            inner := _unmodelled_rules(None, known.item_type(type_name, name))
        ):
            rule = replace(rule, fields={**inner, **rule.fields})
        if rule is not BY_TYPE:
            found[name] = rule
    return found
