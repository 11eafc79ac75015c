"""Real time without the periods in which Synod was stopped or overloaded, which must not count against a program."""

from __future__ import annotations

from time import monotonic

POLL_S = 0.05
"""The longest wait between two ticks."""
TOLERANCE_S = 0.05
"""How late a tick may be before the clock stops."""
NOTICEABLE_S = 0.01
STALL_S_MAX = 5.0


class RelayClock:
    """Counts the time in which Synod attends to the programs.

    Attributes:
        elapsed_s: The time on this clock.
        longest_lag_s, total_lag_s: Of the ticks that were noticeably late.
        stalled_s: The real time that was not counted. One stall adds at most `STALL_S_MAX`, which tells a
            suspended process from a lasting overload.
    """

    def __init__(self) -> None:
        self.elapsed_s = self.longest_lag_s = self.total_lag_s = self.stalled_s = 0.0
        self._last_s = monotonic()

    def resume(self, elapsed_s: float) -> None:
        """Continue from `elapsed_s` after an intended pause."""
        self.elapsed_s, self._last_s = elapsed_s, monotonic()

    def tick(self, waited_s: float = 0) -> float:
        """Advance the clock after a wait of at most `waited_s`, and return its time."""
        previous_s, self._last_s = self._last_s, monotonic()
        passed_s = self._last_s - previous_s
        lag_s = passed_s - waited_s
        if lag_s > NOTICEABLE_S:
            self.longest_lag_s = max(self.longest_lag_s, lag_s)
            self.total_lag_s += lag_s
        stall_s = max(0, lag_s - TOLERANCE_S)
        self.stalled_s += min(stall_s, STALL_S_MAX)
        self.elapsed_s += passed_s - stall_s
        return self.elapsed_s
