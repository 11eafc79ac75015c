"""Selects the lines of stderr that explain why a program exited."""

from __future__ import annotations

import re
from collections import deque

TAIL_LINES, CAUSE_LINES = 12, 8
CAUSE = re.compile(
    r"panic: |fatal error: |thread '.*panicked|Exception in thread |[\w.]*(Error|Exception)( \[\w+\])?: "
)
"""Go, Rust, Java and JavaScript print the cause before the stack."""


class CrashLog:
    """Keeps the last lines, and the start of the last stack trace."""

    def __init__(self) -> None:
        self._tail: deque[str] = deque(maxlen=TAIL_LINES)
        self._cause: list[str] = []
        self._since_cause = 0

    def add(self, line: str) -> None:
        self._tail.append(line)
        if CAUSE.match(line):
            self._cause, self._since_cause = [line], 0
        elif 0 < len(self._cause) < CAUSE_LINES:
            self._cause.append(line)
        self._since_cause += 1

    def lines(self) -> list[str]:
        hidden = max(0, self._since_cause - TAIL_LINES) if self._cause else 0
        return [*self._cause[:hidden], *["..."] * (hidden > CAUSE_LINES), *self._tail]
