"""Share the run loop's CPU time fairly between live runs, and tell the loop when it next has work."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Collection
from weakref import WeakKeyDictionary

from app.runs.live import FRAME_INTERVAL_S, LiveRun

ROUND_S = 0.003
"""No further slice starts after a round has taken this long, so that requests and sockets are served."""
CREDIT_S = 0.003
"""How far a run that needed less than its share moves ahead of those that always have work."""
DEFAULT_WEIGHT, WATCHED_WEIGHT, UNWATCHED_WEIGHT = 32, 4, 1
"""Relative shares of a saturated loop. The default run is the one that a lecturer shows."""
FRAMES_PER_S_MAX = 600
"""Frames become less frequent if all playing runs together would send more than this."""
FRAME_INTERVAL_MAX_S = 0.08
"""Less than the dashboard's playback buffer, so that animations stay smooth."""


class Scheduler:
    """Weighted fair queueing: of the runs that have work due, the one that has used least of its share goes first.

    A run that needs less than its share therefore never waits for more than one slice of another run.
    timer: measures how long a slice blocks the loop, including its database writes.
    """

    def __init__(self, timer: Callable[[], float] = time.perf_counter) -> None:
        self._timer = timer
        self._used_s: WeakKeyDictionary[LiveRun, float] = WeakKeyDictionary()
        self._floor_s = 0.0

    def run_round(self, runs: Collection[LiveRun], default: str, now_s: float) -> float:
        """Give slices to the runs that are due. Return the time at which the next one is due."""
        playing = sum(run.pace.playing for run in runs)
        interval_s = min(max(FRAME_INTERVAL_S, playing / FRAMES_PER_S_MAX), FRAME_INTERVAL_MAX_S)
        due_times = {run: run.due_s(interval_s) for run in runs}
        due = [run for run, due_s in due_times.items() if due_s <= now_s]
        due.sort(key=self._position)
        started_s = self._timer()
        for run in due:
            position, before_s = self._position(run), self._timer()
            if before_s - started_s >= ROUND_S:
                break
            run.turn(now_s, interval_s)
            self._used_s[run] = position + (self._timer() - before_s) / _weight(run, default)
            due_times[run] = run.due_s(interval_s)
            if due_times[run] <= now_s:
                break  # It may deserve the next slice too.
        backlogged = [self._position(run) for run in due if due_times[run] <= now_s]
        if backlogged:
            self._floor_s = max(self._floor_s, min(backlogged))
        else:
            self._used_s.clear()  # Time that nobody else wanted is not held against a run.
        return min(due_times.values(), default=math.inf)

    def _position(self, run: LiveRun) -> float:
        """Return the run's weighted time. Being idle earns at most `CREDIT_S`."""
        return max(self._used_s.get(run, 0.0), self._floor_s - CREDIT_S)


def _weight(run: LiveRun, default: str) -> int:
    if run.run == default:
        return DEFAULT_WEIGHT
    return WATCHED_WEIGHT if run.watched or run.awaited else UNWATCHED_WEIGHT
