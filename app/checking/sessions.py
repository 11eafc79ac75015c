"""Checks exactly-once semantics, as far as the log shows them.

A session numbers its requests in increasing order. A `seq` is an event's position in the simulation's event log.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.checking.verdict import INVALID, Verdict, forget_oldest

KEEP_SESSIONS = 32_768
"""More than the replicas keep, because bugs appear in the sessions that they have evicted."""


class Sessions:
    """Tracks the request numbers of each session's writes and completions.

    _written: session -> (number, slot, seq, keys) of its latest write.
    _ended: session -> (number, seq) of its latest completion.
    """

    def __init__(self) -> None:
        self._written: dict[str, tuple[int, int, int, tuple[str, ...]]] = {}
        self._ended: dict[str, tuple[int, int]] = {}
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "key-written": self._on_written,
            "key-deleted": self._on_written,
            "operation-ended": self._on_ended,
        }

    def _on_written(self, seq: int, event: Any) -> list[Verdict]:
        session = event.client
        if not session:
            return []
        before = self._written.get(session)
        keys: tuple[str, ...] = (event.key,)
        if before is not None and event.number <= before[0]:
            number, slot, before_seq, written = before
            if (event.number, event.slot) != (number, slot) or event.key in written:
                fields = {"session": session, "number": event.number, "slot": event.slot, "before": slot}
                return [Verdict("exactly-once", INVALID, seq, (before_seq, seq), "took-effect-twice", fields)]
            keys = (*written, event.key)  # A transaction writes several keys.
        self._written.pop(session, None)
        self._written[session] = (event.number, event.slot, seq, keys)
        return forget_oldest(self._written, KEEP_SESSIONS, "exactly-once", seq, "sessions")

    def _on_ended(self, seq: int, event: Any) -> list[Verdict]:
        session = event.session
        before = self._ended.get(session)
        if before is not None and event.number <= before[0]:
            fields = {"session": session, "number": event.number}
            return [Verdict("exactly-once", INVALID, seq, (before[1], seq), "ended-twice", fields)]
        self._ended.pop(session, None)
        self._ended[session] = (event.number, seq)
        return forget_oldest(self._ended, KEEP_SESSIONS, "exactly-once", seq, "sessions")
