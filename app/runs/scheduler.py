"""Share the run loop's CPU time fairly between live runs, and tell the loop when it next has work."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Collection
from weakref import WeakKeyDictionary

from app.runs.capacity import is_recording
from app.runs.intervals import intervals_for
from app.runs.live import LiveRun

ROUND_S = 0.008
"""No further slice starts after a round has taken this long, so that requests and sockets are served."""
DELAY_FACTOR, ROUND_MAX_S = 4, 0.05
"""After requests have delayed it, a round may take four times as long as they did, so that a flood stalls no run."""
IN_USE_S = 2.0
"""A run without viewers counts as watched for this long after a request for it."""
CREDIT_S = 0.003
"""How far a run that needed less than its share moves ahead of those that always have work."""
SHARED_WEIGHT, WATCHED_WEIGHT, UNWATCHED_WEIGHT = 32, 4, 1
"""Relative shares of a saturated loop. A whole class may wait for the default run or for a lesson's recording."""


class Scheduler:
    """Weighted fair queueing: of the runs that have work due, the one that has used least of its share goes first.

    A run that needs less than its share therefore never waits for more than one slice of another run.
    timer: measures how long a slice blocks the loop, including its database writes.
    """

    def __init__(self, timer: Callable[[], float] = time.perf_counter) -> None:
        self._timer = timer
        self._used_s: WeakKeyDictionary[LiveRun, float] = WeakKeyDictionary()
        self._floor_s = 0.0
        self._wanted_s = math.inf

    def run_round(self, runs: Collection[LiveRun], default: str, now_s: float) -> float:
        """Give slices to the runs that are due. Return the time at which the next one is due."""
        intervals = intervals_for(sum(run.pace.playing for run in runs))
        due_times = {run: run.due_s(intervals) for run in runs}
        due = [run for run, due_s in due_times.items() if due_s <= now_s]
        # A negative time means that a user is waiting to see a change.
        due.sort(key=lambda run: (due_times[run] >= 0, self._position(run)))
        started_s = self._timer()
        budget_s = min(max(ROUND_S, DELAY_FACTOR * (started_s - self._wanted_s)), ROUND_MAX_S)
        for run in due:
            position, before_s = self._position(run), self._timer()
            if before_s - started_s >= budget_s:
                break
            run.turn(now_s, intervals)
            self._used_s[run] = position + (self._timer() - before_s) / _weight(run, default, now_s)
            due_times[run] = run.due_s(intervals)
            if due_times[run] <= now_s:
                break  # It may deserve the next slice too.
        backlogged = [self._position(run) for run in due if due_times[run] <= now_s]
        if backlogged:
            self._floor_s = max(self._floor_s, min(backlogged))
        else:
            self._used_s.clear()  # Time that nobody else wanted is not held against a run.
        next_s = min(due_times.values(), default=math.inf)
        self._wanted_s = max(self._timer(), started_s + next_s - now_s)
        return next_s

    def _position(self, run: LiveRun) -> float:
        """Return the run's weighted time. Being idle earns at most `CREDIT_S`."""
        return max(self._used_s.get(run, 0.0), self._floor_s - CREDIT_S)


def _weight(run: LiveRun, default: str, now_s: float) -> int:
    if run.run == default or (run.rebuilding and is_recording(run.stored.origin)):
        return SHARED_WEIGHT
    return WATCHED_WEIGHT if run.awaited or now_s - run.used_s < IN_USE_S else UNWATCHED_WEIGHT
