"""Evaluate a challenge's goal on the replay of an attempt."""

from __future__ import annotations

from app.checking.invariants import Checker
from app.teaching.challenges.challenge import Challenge
from app.teaching.script.attempt import AttemptReplay
from app.teaching.script.conditions import compile_conditions, first_mismatch
from app.teaching.script.conditions.base import Result
from app.teaching.script.scene import Scene
from app.vocabulary.base import Entry
from app.world.replay import Inputs, ReplayCache
from app.world.world import World


class ChallengeReplay(AttemptReplay):
    """An attempt at a challenge. It is decided by an early win."""

    def __init__(self, inputs: Inputs, challenge: Challenge) -> None:
        self._challenge = challenge
        self._scene = Scene(now_us=challenge.begins_us)
        # The checkers would slow down every replay, so run them only if the goal depends on them.
        self._checker = Checker() if challenge.measure == "broken" else None
        super().__init__(inputs, World(challenge.cluster(), challenge.seed))
        self.start()
        (self._check,), *self._requirements = (
            compile_conditions(one, self._scene) for one in challenge.conditions
        )

    def add(self, entries: list[Entry]) -> None:
        for entry in entries:
            self._scene.apply(entry)
        if self._checker is not None:
            self._scene.add_verdicts(self._checker.on_entries(entries))

    def is_decided(self) -> bool:
        challenge, now_us = self._challenge, self.world.now_us
        return challenge.ends_early and now_us > challenge.begins_us and self.evaluate(now_us)[0]

    def evaluate(self, now_us: int) -> Result:
        """Return whether the goal is reached, and the value of the challenge's metric."""
        self._scene.now_us = now_us
        reached, metric = self._check.evaluate(self._scene)
        return reached and self.unmet_requirement() is None, metric

    def unmet_requirement(self) -> int | None:
        """Return the index of the first requirement that does not hold, or None."""
        unmet = (
            index for index, checks in enumerate(self._requirements) if first_mismatch(checks, self._scene)
        )
        return next(unmet, None)


Replays = ReplayCache[ChallengeReplay]
