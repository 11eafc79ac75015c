"""Replay a student's commands in order to judge them."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from contextlib import suppress

from app.vocabulary.commands import without_acceptance
from app.vocabulary.ids import SECOND
from app.world.replay import DivergenceError, Inputs, Replay, TimedCommand


def untrusted_inputs(setup: str, commands: Sequence[TimedCommand]) -> Inputs:
    """Return inputs whose commands are validated in full."""
    return Inputs(
        setup, [{"at_us": one["at_us"], "command": without_acceptance(one["command"])} for one in commands]
    )


class AttemptReplay(Replay, ABC):
    """A replay that skips rejected commands, and ends once its result is known."""

    _decided = False

    @abstractmethod
    def is_decided(self) -> bool:
        """Return whether the rest of the attempt cannot change the result."""

    def advance(self, until_us: int) -> int | None:
        """Return the time at which the attempt was decided, or None.

        That is tested every virtual second, at commands and at the end.
        """
        world, commands = self.world, self.inputs.commands
        while self.is_before(until_us):
            is_due = self.commands < len(commands) and commands[self.commands]["at_us"] <= world.now_us
            if self._decided and (is_due or world.now_us % SECOND == 0):
                break
            with suppress(DivergenceError):
                self.step(min(until_us, (world.now_us // SECOND + 1) * SECOND), None)
            if not is_due:
                self._decided = self.is_decided()
        return world.now_us if self._decided else None
