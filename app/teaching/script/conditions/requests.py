"""Conditions on user requests. They cover all Services."""

from __future__ import annotations

from app.teaching.script.conditions.base import Condition, Result, Scope, flag, number, texts
from app.teaching.script.scene import Scene

RECENT_S = 5


def requests_succeed(scene: Scene, expected: bool, scope: Scope) -> Result:
    """Requests to Services have ended in this step, and none has failed."""
    outcomes = scene.progress.requests
    return (outcomes.keys() == {"ok"}) == expected, dict(outcomes)


def requests_fail(scene: Scene, reasons: list[str], scope: Scope) -> Result:
    """A request has failed in this step for one of these reasons: `[queue-full, timeout]`."""
    outcomes = scene.progress.requests
    return any(reason in outcomes for reason in reasons), dict(outcomes)


def requests_within_ms(scene: Scene, limit_ms: float, scope: Scope) -> Result:
    """In the last 5 s, all requests succeeded, with at most this mean latency."""
    rows = [
        row
        for one in scene.state.get("traffic", {}).values()
        if one["rate"]
        for row in one["series"][-RECENT_S:]
    ]
    served, failed = sum(row[1] for row in rows), sum(row[2] for row in rows)
    mean_ms = sum(ok * ms for _, ok, _, ms in rows if ok) // max(1, served)
    return served > 0 and not failed and mean_ms <= limit_ms, {"failed": failed, "mean_ms": mean_ms}


def endpoints_removed(scene: Scene, count: int, scope: Scope) -> Result:
    """Balancers have removed at least N endpoints in this step."""
    return scene.progress.endpoints_removed >= count, scene.progress.endpoints_removed


REQUESTS = (
    Condition(requests_succeed, flag),
    Condition(requests_fail, texts),
    Condition(requests_within_ms, number),
    Condition(endpoints_removed, number),
)
