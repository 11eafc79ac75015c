"""Track a database outage for one run: the error, and when to retry."""

from __future__ import annotations

import sys
from contextlib import suppress

INITIAL_BACKOFF_S = 0.1
MAX_BACKOFF_S = 2.0
"""The longest backoff, and so the longest that a run stays blocked after the database recovers."""


class Outage:
    """Exponential backoff.

    Attributes:
        problem: The error message, or "" if there is no outage.
    """

    def __init__(self, run: str) -> None:
        self.problem = ""
        self._run = run
        self._backoff_s = INITIAL_BACKOFF_S
        self.retry_at_s = 0.0

    def failed(self, error: OSError, now_s: float) -> None:
        """Record a failed attempt."""
        if not self.problem:
            self._log(f"is waiting for the database: {error}")
        self.problem = str(error)
        self.retry_at_s = now_s + self._backoff_s
        self._backoff_s = min(2 * self._backoff_s, MAX_BACKOFF_S)

    def due(self, now_s: float) -> bool:
        """Return whether it is time to retry, or there is no outage."""
        return not self.problem or now_s >= self.retry_at_s

    def clear(self) -> None:
        """Record the end of the outage."""
        self._log("resumed: the database is available again.")
        self.problem = ""
        self._backoff_s = INITIAL_BACKOFF_S

    def _log(self, message: str) -> None:
        # The log may be on the same full disk as the database.
        with suppress(OSError):
            print(f"Run {self._run} {message}", file=sys.stderr, flush=True)
