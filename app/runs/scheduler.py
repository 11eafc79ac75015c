"""Share the run loop's CPU time fairly between live runs, and tell the loop when it next has work."""

from __future__ import annotations

import heapq
import math
import time
from collections.abc import Callable, Collection
from weakref import WeakKeyDictionary

from app.runs.capacity import is_recording
from app.runs.intervals import IN_USE_S, Intervals, intervals_for
from app.runs.live import LiveRun
from app.runs.slices import SLICE_S

ROUND_S, ROUND_PER_RUN_S = 0.002, 0.0002
"""No further slice starts after a round has taken this long, so that requests and sockets are served.

With many runs, a round is longer, because finding the due ones takes longer too.
"""
DELAY_FACTOR, ROUND_MAX_S = 4, 0.05
"""After requests have delayed it, a round may take four times as long as they did, so that a flood stalls no run."""
OVERLOADED_S = 0.25
"""A run that has had a backlog for this long asks for more speed than the machine has. It never extends a round."""
INSTALMENTS = 20
"""Charged at once, a snapshot would stop its run for seconds while each of the others used as much time."""
CREDIT_S = 0.003
"""How far a run that needed less than its share moves ahead of those that always have work."""
SHARED_WEIGHT, WATCHED_WEIGHT, UNWATCHED_WEIGHT = 32, 4, 1
"""Relative shares of a saturated loop."""


class Scheduler:
    """Weighted fair queueing: of the runs that have work due, the one that has used least of its share goes first.

    A run that needs less than its share therefore never waits for more than one slice of another run.
    timer: measures how long a slice blocks the loop, including its database writes.
    """

    def __init__(self, timer: Callable[[], float] = time.perf_counter) -> None:
        self._timer = timer
        self._used_s: WeakKeyDictionary[LiveRun, float] = WeakKeyDictionary()
        self._debt_s: WeakKeyDictionary[LiveRun, float] = WeakKeyDictionary()
        self._behind_since_s: dict[str, float] = {}
        self._floor_s = 0.0
        self._wanted_s = math.inf

    def run_round(self, runs: Collection[LiveRun], default: str, now_s: float) -> float:
        """Give slices to the runs that are due. Return the time at which the next one is due."""
        started_s = self._timer()
        intervals = intervals_for(sum(run.pace.playing for run in runs))
        due_times = {run: run.due_s(intervals) for run in runs}
        self._serve(due_times, intervals, _shared_runs(runs, default), now_s)
        backlogged = [run for run, due_s in due_times.items() if due_s <= now_s]
        self._behind_since_s = {run.run: self._behind_since_s.get(run.run, now_s) for run in backlogged}
        if backlogged:
            self._floor_s = max(self._floor_s, min(map(self._position, backlogged)))
        else:
            # Time that nobody else wanted is not held against a run.
            self._used_s.clear()
            self._debt_s.clear()
        next_s = min(due_times.values(), default=math.inf)
        self._wanted_s = max(self._timer(), started_s + next_s - now_s)
        return next_s

    def _serve(
        self, due_times: dict[LiveRun, float], intervals: Intervals, shared: set[str], now_s: float
    ) -> None:
        """Run slices in order of priority until none is due or the round's time is up, and update `due_times`."""
        # A negative time means that a user is waiting to see a change.
        queue = [
            (due_s >= 0, self._position(run), run.run, run)
            for run, due_s in due_times.items()
            if due_s <= now_s
        ]
        heapq.heapify(queue)
        before_s = self._timer()
        recovery_s = DELAY_FACTOR * (before_s - self._wanted_s)
        normal_end_s = before_s + min(max(ROUND_S, ROUND_PER_RUN_S * len(due_times)), ROUND_MAX_S)
        end_s = max(normal_end_s, before_s + min(recovery_s, ROUND_MAX_S))
        while queue and before_s < end_s:
            can_wait, position, name, run = heapq.heappop(queue)
            overloaded = now_s - self._behind_since_s.get(name, now_s) > OVERLOADED_S
            if can_wait and overloaded and before_s >= normal_end_s:
                continue
            run.turn(now_s, intervals)
            after_s = self._timer()
            position += self._charge(run, after_s - before_s) / _weight(run, shared, now_s)
            self._used_s[run], due_times[run], before_s = position, run.due_s(intervals), after_s
            if due_times[run] <= now_s:
                heapq.heappush(queue, (True, position, name, run))

    def _charge(self, run: LiveRun, elapsed_s: float) -> float:
        """Return the time to charge for a slice. A long one, such as a snapshot, is paid off in instalments."""
        debt_s = self._debt_s.get(run, 0.0) + elapsed_s
        charge_s = max(min(debt_s, SLICE_S), debt_s / INSTALMENTS)
        self._debt_s[run] = debt_s - charge_s
        return charge_s

    def _position(self, run: LiveRun) -> float:
        """Return the run's weighted time. Being idle earns at most `CREDIT_S`."""
        return max(self._used_s.get(run, 0.0), self._floor_s - CREDIT_S)


def _shared_runs(runs: Collection[LiveRun], default: str) -> set[str]:
    """Return the runs that a whole class may be looking at: the default one, and the lecturer's among sandboxes."""
    if not any(run.stored.owner for run in runs):
        return {default}
    return {default, *(run.run for run in runs if not run.stored.owner and run.watched)}


def _weight(run: LiveRun, shared: set[str], now_s: float) -> int:
    if run.run in shared or (run.rebuilding and is_recording(run.stored.origin)):
        return SHARED_WEIGHT
    return WATCHED_WEIGHT if run.awaited or now_s - run.used_s < IN_USE_S else UNWATCHED_WEIGHT
