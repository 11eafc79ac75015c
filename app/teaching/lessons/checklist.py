"""Tick the goals of an exercise from the event log. The recorded solution and a student's attempt are judged alike."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from msgspec import Struct

from app.teaching.lessons.allowed import is_allowed
from app.teaching.script.conditions import Check, compile_conditions, first_mismatch
from app.teaching.script.errors import ScriptError
from app.teaching.script.player import format_text
from app.teaching.script.scene import Scene
from app.teaching.script.schema import Conditions, Goal, Step, Text, Translations
from app.teaching.script.symbols import resolve
from app.vocabulary.ids import SECOND


class Turn(Struct):
    """The progress on the current goal.

    since_us: since when its `while` has held, or None.
    interrupted_us: how long that had held when it last became false.
    early: the goal already held when its turn began, and has held ever since. That does not count.
    """

    since_us: int | None = None
    interrupted_us: int = 0
    early: bool = False


class _Checks(Struct, frozen=True):
    during: list[Check]
    when: list[Check]
    mistakes: list[tuple[list[Check], Text]]


class Checklist:
    """Goals that are met in order, each in its turn. Call `update` after applying each command or instant to the scene.

    variables: the lesson's variables. The goals add theirs.
    implied: the indexes of the goals that may already hold when their turn begins, because they do in the solution.
    met_us: the time at which each goal so far was met.
    met_at_once: the indexes of the goals that were met as their turn began.
    mistake: why the attempt has failed, or None.
    error: why the current goal could not be evaluated, such as `$leader` without a leader. It is tried again.
    """

    def __init__(self, step: Step, variables: dict[str, Any], scene: Scene, implied: Collection[int]) -> None:
        self.variables, self.scene = variables, scene
        self.met_us: list[int] = []
        self.met_at_once: list[int] = []
        self.turn = Turn()
        self.mistake: Translations | None = None
        self.error: ScriptError | None = None
        self._step, self._implied = step, implied
        self._checks: _Checks | None = None
        self._turn_begins = True
        scene.begin_step(scene.now_us)
        self.update()

    @property
    def solved(self) -> bool:
        return len(self.met_us) == len(self._step.goals)

    def update(self) -> None:
        """Tick the goals that are met now."""
        self.error = None
        if not self.solved and self.mistake is None:
            self.mistake = self._forbidden_command()
        try:
            while not self.solved and self.mistake is None and self._take_turn():
                self.met_us.append(self.scene.now_us)
                self.turn, self._checks, self._turn_begins = Turn(), None, True
        except ScriptError as error:
            self.error = error

    def obstacle(self) -> ScriptError:
        """Explain why the current goal is not met."""
        checks = [*self._checks.during, *self._checks.when] if self._checks else []
        mismatch = first_mismatch(checks, self.scene)
        return self.error or (mismatch.error() if mismatch else ScriptError("script-goal-too-brief"))

    def _forbidden_command(self) -> Translations | None:
        """Return why a command of the current turn ends the attempt, or None."""
        if all(is_allowed(self._step, command["type"]) for command in self.scene.progress.commands):
            return None
        is_ordering = self._step.allows == "ordering"
        return ScriptError("script-only-ordering" if is_ordering else "script-only-reversible").translations()

    def _take_turn(self) -> bool:
        """Return whether the current goal is met. If it is not, look for a mistake."""
        index, begins, self._turn_begins = len(self.met_us), self._turn_begins, False
        goal = self._step.goals[index]
        checks = self._checks or self._begin(goal)
        # Mistakes come first, because `_holds` may restart the counters that they read.
        mistakes = [say for when, say in checks.mistakes if first_mismatch(when, self.scene) is None]
        holds = self._holds(goal, checks)
        self.turn.early = holds and (self.turn.early or (begins and index not in self._implied))
        if not holds or self.turn.early:
            self.mistake = format_text(mistakes[0], self.variables) if mistakes else None
            return False
        for name, value in goal.let.items():
            self.variables[name] = resolve(value, self.variables, self.scene)
        self.met_at_once += [index] * begins
        return True

    def _begin(self, goal: Goal) -> _Checks:
        mistakes = [(self._compile(one.when), one.say) for one in (*goal.mistakes, *self._step.mistakes)]
        self._checks = _Checks(self._compile(goal.during), self._compile(goal.when), mistakes)
        self.scene.begin_step(self.scene.now_us)
        return self._checks

    def _holds(self, goal: Goal, checks: _Checks) -> bool:
        scene, turn = self.scene, self.turn
        if first_mismatch(checks.during, scene):
            if turn.since_us is not None:
                turn.interrupted_us = scene.now_us - turn.since_us
                turn.since_us = None
            return False
        if turn.since_us is None:
            turn.since_us = scene.now_us
            scene.begin_step(scene.now_us)
        return scene.now_us - turn.since_us >= goal.for_s * SECOND and not first_mismatch(checks.when, scene)

    def _compile(self, conditions: Conditions) -> list[Check]:
        return compile_conditions(resolve(conditions, self.variables, self.scene), self.scene)
