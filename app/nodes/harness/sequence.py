"""Runs a final check that is written as a generator of waits."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Generator

from app.nodes.cluster.messages import RecordShortfall
from app.vocabulary.ids import MS
from app.world.runner import Runner

POLL_US = 50 * MS

Steps = Generator[int, None, RecordShortfall | None]
"""Yields the times to wait, and returns the failure if there is one."""


class CheckSequence(ABC):
    """Runs `_run` in virtual time, and records its failure."""

    def __init__(self, runner: Runner, on_done: Callable[[], None]) -> None:
        self._runner, self._on_done = runner, on_done
        self._steps = self._run()
        self.started = self.active = False

    @abstractmethod
    def _run(self) -> Steps: ...

    def start(self) -> None:
        self.started = self.active = True
        self._runner.schedule(0, self._resume)

    def _resume(self) -> None:
        try:
            self._runner.schedule(next(self._steps), self._resume)
        except StopIteration as stop:
            if stop.value is not None:
                self._runner.take(stop.value)
            self.active = False
            self._on_done()
