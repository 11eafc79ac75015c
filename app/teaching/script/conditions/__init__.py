"""The conditions that scripts wait for and claim, and that challenges are scored by."""

from __future__ import annotations

import difflib
import json
from typing import Any

from msgspec import Struct

from app.teaching.script.conditions.base import Condition, Result, Scope
from app.teaching.script.conditions.cluster import CLUSTER
from app.teaching.script.conditions.consensus import CONSENSUS
from app.teaching.script.conditions.figures import FIGURES
from app.teaching.script.conditions.kubernetes import KUBERNETES
from app.teaching.script.conditions.requests import REQUESTS
from app.teaching.script.conditions.workloads import WORKLOADS
from app.teaching.script.errors import ScriptError
from app.teaching.script.scene import Scene
from app.teaching.script.schema import Conditions

SCOPE_FIELDS = Scope.__struct_fields__


class Check(Struct, frozen=True):
    """A condition with validated arguments. `written` is the expected value as the script has it."""

    name: str
    written: Any
    expected: Any
    scope: Scope

    def evaluate(self, scene: Scene) -> Result:
        """Return whether the condition holds, and the observed value."""
        return CONDITIONS[self.name].evaluate(scene, self.expected, self.scope)


class Mismatch(Struct, frozen=True):
    """A condition that does not hold."""

    check: Check
    observed: Any

    def error(self) -> ScriptError:
        """Describe the mismatch."""
        expected = f"{self.check.name}: {_as_yaml(self.check.written)}"
        return ScriptError("script-mismatch", expected=expected, observed=_as_yaml(self.observed))


def _as_yaml(value: Any) -> str:
    return value if isinstance(value, str) and value else json.dumps(value, ensure_ascii=False, default=str)


def unless(scene: Scene, checks: list[Check], scope: Scope) -> Result:
    """At least one of the nested conditions is false: `unless: {slots_decided: 1}`."""
    return first_mismatch(checks, scene) is not None, {check.name: check.written for check in checks}


def _nested(scene: Scene, conditions: Conditions) -> list[Check]:
    return compile_conditions(conditions, scene)


CONDITIONS: dict[str, Condition] = {
    condition.evaluate.__name__: condition
    for condition in (
        *CLUSTER,
        *CONSENSUS,
        *KUBERNETES,
        *WORKLOADS,
        *REQUESTS,
        *FIGURES,
        Condition(unless, _nested),
    )
}


def check_names(conditions: Conditions) -> None:
    """Raise ScriptError if a condition does not exist. This needs no cluster, so it is done when a file is read."""
    for name, expected in conditions.items():
        if name == unless.__name__:
            if not isinstance(expected, dict):
                raise ScriptError(
                    "script-in-condition", condition=name, error=ScriptError("script-expected-conditions")
                )
            check_names(expected)
        elif name not in CONDITIONS and name not in SCOPE_FIELDS:
            if similar := difflib.get_close_matches(name, CONDITIONS, 1):
                raise ScriptError("script-condition-misspelt", condition=name, suggestion=similar[0])
            raise ScriptError("script-condition-unknown", condition=name, available=", ".join(CONDITIONS))


def compile_conditions(conditions: Conditions, scene: Scene) -> list[Check]:
    """Validate the arguments of all conditions, including every node name. Raises ScriptError."""
    scope_fields = {name: value for name, value in conditions.items() if name in SCOPE_FIELDS}
    checks = []
    for name, written in conditions.items():
        if name in SCOPE_FIELDS:
            continue
        try:
            value = {**scope_fields, **written} if name == unless.__name__ else written
            condition = CONDITIONS[name]
            scope = _scope(scope_fields, condition, scene)
            checks.append(Check(name, written, condition.parse(scene, value), scope))
        except ScriptError as error:
            raise ScriptError("script-in-condition", condition=name, error=error) from None
    return checks


def _scope(fields: dict[str, Any], condition: Condition, scene: Scene) -> Scope:
    if condition.needs and condition.needs not in fields:
        raise ScriptError("script-scope-missing", field=condition.needs)
    scope = Scope(**{name: value if name == "value" else str(value) for name, value in fields.items()})
    if "proposer" in fields:
        _check_node(scope.proposer, scene)
    # `of` is a node, a Node object or another Kubernetes object.
    if "of" in fields and "/" not in scope.of.removeprefix("Node/"):
        _check_node(scope.of.removeprefix("Node/"), scene)
    return scope


def _check_node(name: str, scene: Scene) -> None:
    if scene.nodes(name) != [name]:
        raise ScriptError("script-expected-one-node", given=name)


def first_mismatch(checks: list[Check], scene: Scene) -> Mismatch | None:
    """Return the first check that does not hold, or None if all hold."""
    for check in checks:
        holds, observed = check.evaluate(scene)
        if not holds:
            return Mismatch(check, observed)
    return None
