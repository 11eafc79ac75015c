"""Long queries yield to other greenlets between batches, and stop at a time limit."""

from __future__ import annotations

import time
from collections.abc import Callable

from app.environment.greenlets import wait_until_idle

BATCH_S = 0.003
"""The duration of a batch. It equals a simulation slice, the longest that the server process should block."""
LIMIT_S = 2.0
"""The real-time limit for one page of results."""
OTHER_WORK_S = 0.0002
"""Less than this is the cost of yielding, and not work of others."""


class Demand:
    """Tells whether other greenlets or threads of this process have work."""

    def __init__(self) -> None:
        self._threads_s = _other_threads_s()

    def yield_to_others(self, limit_s: float) -> bool:
        """Let others run for up to `limit_s`. Return whether they did, or a thread has computed since the last call."""
        before_s = time.monotonic()
        wait_until_idle(limit_s)
        waited_s = time.monotonic() - before_s
        previous_s, self._threads_s = self._threads_s, _other_threads_s()
        return waited_s + abs(self._threads_s - previous_s) > OTHER_WORK_S


def _other_threads_s() -> float:
    """Return the CPU time of the other threads. Pyodide has none."""
    return time.process_time() - time.thread_time() if hasattr(time, "thread_time") else 0.0


class QueryThrottle:
    """A throttle shared by all long queries of a process. While others have work, the queries use at most half its time.

    clock: returns seconds.
    sleep: yields for the given number of seconds.
    yield_to_others: see `Demand`.
    """

    def __init__(
        self,
        clock: Callable[[], float] = time.monotonic,
        sleep: Callable[[float], None] = time.sleep,
        yield_to_others: Callable[[float], bool] | None = None,
    ) -> None:
        self._clock, self._sleep = clock, sleep
        self._yield_to_others = yield_to_others or Demand().yield_to_others
        self._free_s = 0.0

    def begin(self, limit_s: float = LIMIT_S) -> QueryBudget:
        """Start timing a query."""
        return QueryBudget(self, self._clock, limit_s)

    def back_off(self, worked_s: float) -> None:
        """Yield. If others have work, pause as long as the caller has worked, and longer if other queries also do."""
        now_s = self._clock()
        is_queue_empty = self._free_s <= now_s
        if is_queue_empty and not self._yield_to_others(worked_s):
            return
        self._free_s = max(self._free_s, now_s - worked_s) + 2 * worked_s
        self._sleep(max(0.0, self._free_s - self._clock()))


class QueryBudget:
    """The time budget of one query."""

    def __init__(self, throttle: QueryThrottle, clock: Callable[[], float], limit_s: float) -> None:
        self._throttle, self._clock = throttle, clock
        self._since_s = clock()
        self._until_s = self._since_s + limit_s

    def checkpoint(self) -> bool:
        """Yield if the current batch has run long enough. Return False once the query's time limit has passed."""
        worked_s = self._clock() - self._since_s
        if worked_s >= BATCH_S:
            self._throttle.back_off(worked_s)
            self._since_s = self._clock()
        return self._since_s < self._until_s
