"""Count the outcomes of a Service's requests, in bounded memory."""

from __future__ import annotations

from collections import Counter, deque

from app.vocabulary.base import Fields
from app.vocabulary.ids import MS, SECOND
from app.world.report.latencies import Latencies
from app.world.services.protocol import RequestEnded, RequestsTallied

SERIES_MAX, FAILURES_MAX, PERIODS_MAX = 60, 8, 20
PERIOD_GAP_US = 3 * SECOND
"""Failures that are further apart belong to separate periods."""


def to_ms(span_us: int | None) -> float | None:
    return None if span_us is None else span_us / MS


class Tally:
    """The totals, and the recent history that the dashboard shows. See `TrafficEntity`."""

    def __init__(self) -> None:
        self.sent = self.ok = self.retried = 0
        self._reasons: Counter[str] = Counter()
        self._latencies = Latencies()
        self._before = (0, 0, 0)
        self._series: deque[list[int | None]] = deque(maxlen=SERIES_MAX)
        self._failures: deque[Fields] = deque(maxlen=FAILURES_MAX)
        self._periods: deque[Fields] = deque(maxlen=PERIODS_MAX)

    @property
    def is_idle(self) -> bool:
        """Whether every request has ended, and the last second of the series is empty."""
        return self.sent == sum(self._before[:2]) and not (self._series and any(self._series[-1][1:]))

    def add(self, ended: RequestEnded, node: str, now_us: int) -> None:
        """Count a request that has ended."""
        if ended.outcome == "ok":
            self.ok += 1
            self._latencies.add(ended.latency_us)
            return
        self._reasons[ended.outcome] += 1
        failure = {"request": ended.request, "reason": ended.outcome}
        self._failures.append({**failure, "at_us": now_us, "pod": ended.pod, "node": node})
        continues = self._periods and now_us - self._periods[-1]["to_us"] <= PERIOD_GAP_US
        period: Fields = self._periods.pop() if continues else {**failure, "from_us": now_us, "failed": 0}
        self._periods.append({**period, "to_us": now_us, "failed": period["failed"] + 1})

    def end_second(self, now_us: int) -> None:
        """Add the requests that have ended since the last call to the series."""
        totals = self.ok, self._reasons.total(), self._latencies.total_us
        ok, failed, latency_us = (now - before for now, before in zip(totals, self._before, strict=True))
        self._before = totals
        self._series.append([now_us, ok, failed, (latency_us // ok + MS // 2) // MS if ok else None])

    def report(self, service: str) -> tuple[RequestsTallied, Fields]:
        """Return the totals as an event, and the fields for the cluster state."""
        mean_us, p99_us = self._latencies.mean_us, self._latencies.percentile_us(99)
        counts = {"sent": self.sent, "ok": self.ok, "failed": self._reasons.total(), "retried": self.retried}
        return RequestsTallied(
            service, **counts, mean_us=mean_us, p99_us=p99_us, reasons=dict(self._reasons)
        ), {
            **counts,
            "mean_ms": to_ms(mean_us),
            "p99_ms": to_ms(p99_us),
            "series": list(self._series),
            "failures": list(self._failures),
            "periods": list(self._periods),
        }
