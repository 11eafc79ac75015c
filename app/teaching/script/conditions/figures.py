"""Conditions on measured values."""

from __future__ import annotations

from itertools import pairwise
from typing import Any

from app.teaching.script.conditions.base import Condition, Result, Scope, number
from app.teaching.script.errors import ScriptError
from app.teaching.script.scene import Scene


def _numbers(scene: Scene, value: Any) -> list[float]:
    """Parse a list of at least two numbers."""
    if not isinstance(value, list) or len(value) < 2:
        raise ScriptError("script-expected-numbers")
    return [number(scene, item) for item in value]


def increasing(scene: Scene, values: list[float], scope: Scope) -> Result:
    """Each number is greater than the one before it: `increasing: [$near, $far]`."""
    return all(first < second for first, second in pairwise(values)), values


FIGURES = (Condition(increasing, _numbers),)
