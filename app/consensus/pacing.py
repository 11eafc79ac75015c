"""Flow control for one machine's sessions: how long to wait for an answer, and how many requests to have in flight.

A copy of a request that is only waiting costs the leader as much as a new one, and so keeps the others waiting. As in
TCP, the wait follows the measured latency, and failed attempts narrow a window.
"""

from __future__ import annotations

from collections import OrderedDict
from typing import Generic, TypeVar

WINDOW_MIN = 16
"""Only abandoned requests narrow the window beyond this, so that an ordinary failover holds nothing back."""
UNLIMITED = 1 << 30

S = TypeVar("S")


class Pacing(Generic[S]):
    """Decides which sessions may send, and when they send again.

    window: the most requests in flight. Failed and slow attempts narrow it, and two prompt answers add one.
    in_flight: the sessions that have sent their request and count against the window.
    held: the other sessions with a request. The last goes first, since under overload the oldest would time out anyway.
    wait_us: how long to wait for an answer, from `retry_us` to `wait_max_us`.
    slow_us: an operation that takes longer is at risk of its timeout.
    _answered_us, _answered_from_us: when the last answer arrived, and when its operation began.
    """

    __slots__ = (
        "_answered_from_us",
        "_answered_us",
        "held",
        "in_flight",
        "retry_us",
        "slow_us",
        "wait_max_us",
        "wait_us",
        "window",
    )

    def __init__(self, retry_us: int, wait_max_us: int, timeout_us: int) -> None:
        self.retry_us = self.wait_us = retry_us
        self.wait_max_us, self.slow_us = wait_max_us, timeout_us * 3 // 10
        self.window = float(UNLIMITED)
        self.in_flight: dict[S, None] = {}
        self.held: OrderedDict[S, None] = OrderedDict()
        self._answered_us = self._answered_from_us = 0

    def admit(self, session: S) -> bool:
        """Return whether a session may send its request now. If it is in flight already, its last attempt has failed."""
        in_flight, held = self.in_flight, self.held
        has_failed = session in in_flight
        if has_failed:
            self._narrow()
            del in_flight[session]
        if len(in_flight) < self.window:
            in_flight[session] = None
            if held:
                held.pop(session, None)
            return True
        held[session] = None
        if has_failed:
            held.move_to_end(session, last=False)  # Its answer may yet come.
        return False

    def next_held(self) -> S | None:
        """Return a held session for which there is room now, if any."""
        return next(reversed(self.held), None) if len(self.in_flight) < self.window else None

    def keeps_waiting(self, now_us: int, from_us: int) -> bool:
        """Handle an attempt that has no answer yet. Return whether the request is only queued, so that a copy would hurt.

        It is queued if the last answer was slow and for an earlier request, and the silence since has been shorter.
        """
        if now_us - max(from_us, self._answered_us) > self.slow_us:
            self.wait_us = self.wait_max_us  # The replicas may be busy with the retries of many machines.
        is_silent = now_us - self._answered_us > min(
            self._answered_us - self._answered_from_us, 2 * self.slow_us
        )
        if self.wait_us == self.retry_us or is_silent or self._answered_from_us > from_us:
            return False
        if now_us - from_us >= self.slow_us:
            self._narrow()
        return True

    def on_answer(self, session: S, now_us: int, from_us: int) -> None:
        """Wait twice as long as this answer took. The wait at most doubles, since a lost message also delays one."""
        self._answered_us, self._answered_from_us = now_us, from_us
        latency_us = now_us - from_us
        if session not in self.in_flight:
            self.held.pop(session, None)
        else:
            del self.in_flight[session]
            if latency_us <= self.slow_us:
                self.window += 0.5
        if 2 * latency_us <= self.retry_us:
            self.wait_us = self.retry_us
        else:
            self.wait_us = min(2 * latency_us, 2 * self.wait_us, self.wait_max_us)

    def on_abandoned(self, session: S, from_us: int) -> None:
        """Forget a request. If a slow leader answered others meanwhile, even the smallest window was too large."""
        if session in self.in_flight and self.wait_us > self.retry_us and self._answered_us > from_us:
            self.window = max(1, min(self.window, len(self.in_flight) - 1))
        self.in_flight.pop(session, None)
        self.held.pop(session, None)

    def _narrow(self) -> None:
        size = min(self.window, len(self.in_flight)) - 1
        if size >= WINDOW_MIN:
            self.window = size
