"""A run as it stands, frozen: whoever brings it back goes on from there, and need not execute it from its start."""

from __future__ import annotations

import pickle
import time

from app.runs.body import Body
from app.runs.judging import Judging
from app.runs.ports import Journal
from app.runs.rebuild import Rebuild

EVERY_S = 1.0
"""Processor time after which a run is frozen again: no more than that has to be executed again after a restart."""
EVERY_COST = 20
"""A run works at least so many times as long as it took to freeze it: thousands of machines take seconds."""
MACHINE_S = 0.0004
"""What a machine costs, about: a guess for the first time, before anything is measured."""
LEAST_S = 0.5
"""A run that is closed is frozen for no less than this."""


class Snapshots:
    """Freezes one run now and then, and thaws it. It must stand between two instants."""

    def __init__(self, body: Body, judging: Judging) -> None:
        self._body, self._judging = body, judging
        self._pay(MACHINE_S * len(body.world.ground().machines))

    def due(self, closing: bool = False) -> bool:
        """Whether it has done enough since it was frozen last."""
        return self._body.unkept_s >= (LEAST_S if closing else self._every_s)

    def store(self, journal: Journal, commands: int, rebuild: Rebuild | None) -> None:
        """Write a snapshot. commands: how many the run has accepted, unless a rebuild is still executing them."""
        frozen = self.freeze(rebuild.accepted, rebuild.progress) if rebuild else self.freeze(commands)
        journal.snapshot(frozen, self._body.tail.head_seq)
        self._body.unkept_s = 0.0

    def freeze(self, commands: int, progress: object = None) -> bytes:
        """The run, which has taken so many commands. progress: of a replay that has not finished."""
        began_s = time.thread_time()
        stands = self._body.stand(), self._judging.stand(), commands, progress
        frozen = pickle.dumps(stands, protocol=pickle.HIGHEST_PROTOCOL)
        self._pay(time.thread_time() - began_s)
        return frozen

    def _pay(self, cost_s: float) -> None:
        self._every_s = max(EVERY_S, EVERY_COST * cost_s)

    def thaw(self, frozen: bytes | None) -> tuple[int, object]:
        """Restore the run. Return the arguments of `freeze`, or (0, None) if there is nothing to restore.

        frozen: known to be ours, since whatever is in it is run.
        """
        if frozen is None:
            return 0, None
        try:
            stood, judged, commands, progress = pickle.loads(frozen)
        except Exception:
            # A library has other classes by now. Nothing is lost: the run is executed from its start.
            return 0, None
        self._body.take_up(*stood)
        self._judging.take_up(*judged)
        return int(commands), progress
