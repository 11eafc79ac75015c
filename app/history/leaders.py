"""Derive from a run's summary who served clients when."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from app.history.archive import StoredRun
from app.history.batching import QueryBudget
from app.history.summaries import Summaries
from app.world.report.lines import Line

LINES_MAX = 1_000

Unknown = Literal["", "trimmed", "limit"]


class Period(Struct, frozen=True):
    """The time from `from_us` until the next period. leader: "" during an outage."""

    from_us: int
    leader: str = ""
    ballot: tuple[int, str] | None = None


class Leaders(Struct, frozen=True):
    """The periods from the first leader until `to_us`. unknown: why earlier periods are missing, or ""."""

    periods: list[Period]
    to_us: int
    unknown: Unknown


def leaders_of(summaries: Summaries, run: StoredRun, budget: QueryBudget) -> Leaders:
    """Return the leaders and outages in the recorded part of a run."""
    if summaries.update(run, budget).last_seq < run.head_seq:
        return Leaders([], run.head_us, "limit")
    lines = summaries.lines(run.run, ("leader", "outage", "unknown"), LINES_MAX, newest=True)
    unknown: Unknown = "limit" if len(lines) == LINES_MAX else ""
    if "unknown" in (kinds := [line.kind for line in lines]):
        lines, unknown = lines[: kinds.index("unknown")], "trimmed"
    return Leaders(_periods(lines), run.head_us, unknown)


def _periods(lines: list[Line]) -> list[Period]:
    moments = [(line.at_us, line.number, line.kind, line) for line in lines]
    moments += [(line.until_us, line.number, "end", line) for line in lines if line.until_us is not None]
    by_time: dict[int, Period] = {}
    leader, ballot, is_down = "", None, False
    for at_us, _, kind, line in sorted(moments):
        if kind == "leader":
            leader, ballot = line.fields["node"], line.fields["ballot"] and tuple(line.fields["ballot"])
        else:
            is_down = kind == "outage"
        if kind == "outage":
            by_time[at_us] = Period(at_us)
        elif leader and not is_down:
            by_time[at_us] = Period(at_us, leader, ballot)
    return list(by_time.values())
