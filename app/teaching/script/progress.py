"""Track what has happened since a step, or a challenge, began."""

from __future__ import annotations

from collections import Counter
from typing import Any

from app.vocabulary.base import Entry
from app.vocabulary.ids import MS, SECOND

RESPONSE_TIMEOUT_US = 5 * SECOND
"""An open operation counts as unanswered once it is older than this."""


class Progress:
    """Statistics over the event log from `since_us` on.

    events: the number of entries of each type since this object was created.
    results: the value that each client's latest successful operation returned.
    latencies: how many successful operations had each (client, latency in milliseconds).
    requests, requests_us: the outcomes of requests to Services, and the total latency of the successful ones.
    commands: the accepted commands.
    quorums: the sets of voters that have chosen a value.
    """

    def __init__(self, since_us: int) -> None:
        self.events: Counter[str] = Counter()
        self.results: dict[str, str] = {}
        self.commands: list[dict[str, Any]] = []
        self.quorums: set[frozenset[str]] = set()
        self.requests: Counter[str] = Counter()
        self.requests_us = self.endpoints_removed = 0
        self._since_us = self._last_commit_us = since_us
        self._longest_stall_us = 0
        self.latencies: Counter[tuple[str, int]] = Counter()
        self._open: dict[tuple[str, int], int] = {}
        self._answered = self._lost = 0
        self._command_seqs: set[int] = set()

    def add(self, entry: Entry) -> None:
        """Count one log entry."""
        event: Any = entry.event
        tag = event.__struct_config__.tag
        self.events[tag] += 1
        self._count_requests(tag, event)
        if tag == "operation-ended" and event.status == "ok":
            self.latencies[event.client, round(event.latency_us / MS)] += 1
            # A stale read also reports the slot that it saw.
            result = event.result.get("value") if isinstance(event.result, dict) else event.result
            self.results[event.client] = "" if result is None else str(result)
        if tag == "value-chosen":
            self.quorums.add(frozenset(event.voters))
        if tag == "value-chosen" and entry.at_us > self._last_commit_us:
            self._longest_stall_us = self.longest_stall_us(entry.at_us)
            self._last_commit_us = entry.at_us
        elif tag == "command-taken":
            self._command_seqs.add(entry.seq)
            is_group = event.command["type"] == "together"
            self.commands += event.command["commands"] if is_group else [event.command]
        elif tag == "operation-invoked":
            # A player's own reads are free in a challenge, so they must not count as answered requests.
            if entry.at_us >= self._since_us and entry.cause not in self._command_seqs:
                self._open[event.session, event.number] = entry.at_us
        elif tag == "operation-ended" and self._open.pop((event.session, event.number), None) is not None:
            if event.status == "unknown":
                self._lost += 1
            else:
                self._answered += 1

    def _count_requests(self, tag: str, event: Any) -> None:
        if tag == "request-ended":
            self.requests[event.outcome] += 1
            self.requests_us += event.latency_us if event.outcome == "ok" else 0
        elif tag == "endpoints-learned":
            self.endpoints_removed += len(event.removed)

    def throughput(self, now_us: int) -> int:
        """Return the successful client operations per second."""
        return round(self.latencies.total() * SECOND / max(1, now_us - self._since_us))

    def longest_stall_us(self, now_us: int) -> int:
        """Return the longest time without a commit."""
        return max(self._longest_stall_us, now_us - self._last_commit_us)

    def answered_percent(self, now_us: int) -> int:
        """Return the percentage of client operations that got a response."""
        overdue = sum(now_us - at_us > RESPONSE_TIMEOUT_US for at_us in self._open.values())
        total = self._answered + self._lost + overdue
        return 100 * self._answered // total if total else 100
