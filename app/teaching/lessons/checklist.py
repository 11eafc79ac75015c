"""Tick the goals of an exercise from the event log. The recorded solution and a student's attempt are judged alike."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from app.teaching.script.conditions import Check, compile_conditions, first_mismatch
from app.teaching.script.errors import ScriptError
from app.teaching.script.scene import Scene
from app.teaching.script.schema import Conditions, Goal
from app.teaching.script.symbols import resolve
from app.vocabulary.ids import SECOND


class Checklist:
    """Goals that are met in order. Call `update` after applying each command or instant to the scene.

    variables: the lesson's variables. The goals add theirs.
    met_us: the time at which each goal so far was met.
    error: why the current goal could not be evaluated, such as `$leader` without a leader. It is tried again.
    """

    def __init__(self, goals: Sequence[Goal], variables: dict[str, Any], scene: Scene) -> None:
        self.variables, self.scene = variables, scene
        self.met_us: list[int] = []
        self.error: ScriptError | None = None
        self._goals = goals
        self._checks: tuple[list[Check], list[Check]] | None = None
        self._since_us: int | None = None
        self.update()

    @property
    def solved(self) -> bool:
        return len(self.met_us) == len(self._goals)

    def update(self) -> None:
        """Tick the goals that are met now."""
        self.error = None
        try:
            while not self.solved and self._is_met(goal := self._goals[len(self.met_us)]):
                for name, value in goal.let.items():
                    self.variables[name] = resolve(value, self.variables, self.scene)
                self.met_us.append(self.scene.now_us)
                self._checks = self._since_us = None
        except ScriptError as error:
            self.error = error

    def obstacle(self) -> ScriptError:
        """Explain why the current goal is not met."""
        mismatch = first_mismatch([check for checks in self._checks or () for check in checks], self.scene)
        return self.error or (mismatch.error() if mismatch else ScriptError("script-goal-too-brief"))

    def _is_met(self, goal: Goal) -> bool:
        scene = self.scene
        if self._checks is None:
            self._checks = self._compile(goal.during), self._compile(goal.when)
            scene.begin_step(scene.now_us)
        during, when = self._checks
        if first_mismatch(during, scene):
            self._since_us = None
            return False
        if self._since_us is None:
            self._since_us = scene.now_us
            scene.begin_step(scene.now_us)
        return scene.now_us - self._since_us >= goal.for_s * SECOND and not first_mismatch(when, scene)

    def _compile(self, conditions: Conditions) -> list[Check]:
        return compile_conditions(resolve(conditions, self.variables, self.scene), self.scene)
