"""Choose the actions, leaders, outages and faults that a chart shows."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from app.faults import FAULTS
from app.world.report.lines import Line, message_of
from app.world.report.series.axis import Axis
from app.world.report.series.model import Mark, Span
from app.world.report.series.points import Period, Point, joined

LINE_KINDS = ("action", "fault", "leader", "outage")
MARKS_MAX = 60
"""Beyond this many, each point keeps only its most important mark."""
_FAULT_EVENTS = ("node-killed", "node-paused", "node-unreachable", "handler-failed")
_FAULT_CODES = frozenset((*_FAULT_EVENTS, *(fault.begin_tag for fault in FAULTS)))


def marked_lines(lines: Iterable[Line], axis: Axis) -> tuple[list[Line], int]:
    """Return the lines that get a mark, and how many others there are. This does not read their fields."""
    found = sorted(
        (
            line
            for line in lines
            if line.kind in LINE_KINDS[:3]
            and line.code != "resumed"
            and axis.from_us <= line.at_us < axis.to_us + axis.is_open
        ),
        key=lambda line: line.order,
    )
    if len(found) <= MARKS_MAX:
        return found, 0
    by_point: dict[int, Line] = {}
    for line in sorted(found, key=lambda line: (line.code not in _FAULT_CODES, line.kind != "leader")):
        by_point.setdefault(line.at_us // axis.step_us, line)
    return sorted(by_point.values(), key=lambda line: line.order), len(found) - len(by_point)


def marks_of(lines: Iterable[Line]) -> list[Mark]:
    """Describe the result of `marked_lines`. The first leader has no mark."""
    marks = []
    for line in lines:
        if line.kind != "leader":
            message, arguments = message_of(line.code, line.fields)
            # Two commands both begin and end their fault.
            is_repair = arguments.get("on") is True or (line.code == "set-network" and not _has_rate(line))
            is_fault = line.code in _FAULT_CODES and not is_repair
            marks.append(Mark("action", line.seq, line.at_us, message, arguments, is_fault))
        elif not line.fields.get("first"):
            marks.append(Mark("leader", line.seq, line.at_us, "", {"node": line.node}, False))
    return marks


def _has_rate(line: Line) -> bool:
    return any(value for name, value in line.fields["command"].items() if name.endswith("_ppm"))


def spans_of(lines: Iterable[Line], points: Sequence[Point], axis: Axis) -> list[Span]:
    """Return the outages and the periods with a lasting fault, cut to the range."""
    outages = sorted(
        (line.at_us, axis.to_us if line.until_us is None else line.until_us)
        for line in lines
        if line.kind == "outage"
    )
    faults = joined(period for point in points for period in point.faults)
    return [
        *(Span("outage", *period) for period in _within(outages, axis)),
        *(Span("fault", *period) for period in _within(faults, axis)),
    ]


def _within(periods: list[Period], axis: Axis) -> list[Period]:
    """If the periods outnumber the points, join those that are less than a step apart."""
    cut = [(max(from_us, axis.from_us), min(to_us, axis.to_us)) for from_us, to_us in periods]
    cut = [(from_us, to_us) for from_us, to_us in cut if from_us < to_us]
    return joined(cut, axis.step_us) if len(cut) > max(axis.count, MARKS_MAX) else cut
