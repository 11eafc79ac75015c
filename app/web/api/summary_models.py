"""The REST models of a run's summary."""

from __future__ import annotations

from typing import Literal

from pydantic import BaseModel


class SummaryLine(BaseModel):
    """Something that happened at entry `seq`. code: the command, event, cause or total.

    Only an outage has the last four fields. trigger_seq: the action or fault at the instant when it began.
    """

    seq: int
    at_us: int
    kind: Literal[
        "action", "fault", "leader", "outage", "requests", "tasks", "episode", "violation", "unknown"
    ]
    code: str
    node: str
    text: str
    length_us: int | None = None
    ongoing: bool | None = None
    cause: str | None = None
    trigger_seq: int | None = None


class ServiceSummary(BaseModel):
    """The requests to a Service, counted once a second. reasons: of the failures. Latencies cover the successes."""

    sent: int
    ok: int
    failed: int
    retried: int
    reasons: dict[str, int]
    mean_ms: float | None
    p99_ms: float | None
    assumptions: str


class RunSummary(BaseModel):
    """What happened in a run. omitted: the lines past the first 300 of their kind. violations: the violated checks.

    complete: false if a long log has been read only in part. Repeat the request to continue.
    """

    lines: list[SummaryLine]
    omitted: int
    headline: str
    leaders: list[str]
    leaders_killed: int
    outages: list[SummaryLine]
    downtime_us: int
    unanswered: int
    tasks_finished: int
    tasks_rerun: int
    violations: list[str]
    services: dict[str, ServiceSummary]
    complete: bool
