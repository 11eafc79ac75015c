"""Draws the latency and the rate of a test over time, with its faults."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from math import ceil, floor, log10
from typing import Any
from xml.etree.ElementTree import Element, SubElement, tostring

import leather

from app.i18n import translate
from app.nodes.harness.coverage import FaultPeriod
from app.nodes.harness.observer import Completion
from app.vocabulary.ids import MS, SECOND

WIDTH, HEIGHT, LANE_HEIGHT = 900, 380, 5
STATUS_COLOURS = {"ok": "#1f62c4", "failed": "#be185d", "unknown": "#b45309"}
FAULT_COLOURS = ("#475569", "#0b7a4b", "#7a3db8", "#ca8a04", "#0891b2", "#dc2626", "#65a30d")
BUCKETS_MAX, OPERATIONS_PER_BUCKET = 50, 10
Points = dict[str, list[tuple[float, float]]]


class Bands(leather.Dots):  # type: ignore[misc]
    """Shades the periods of one kind of fault, and marks them in a separate row at the top."""

    def __init__(self, lane: int, periods_s: list[tuple[float, float]]) -> None:
        self._lane, self._periods_s, self._colour = lane, periods_s, FAULT_COLOURS[lane % len(FAULT_COLOURS)]
        super().__init__(self._colour)

    def to_svg(self, width: float, height: float, x_scale: Any, *rest: Any) -> Element:
        group = Element("g", {"class": "fault"}, fill=self._colour)
        for period in self._periods_s:
            left, right = (x_scale.project(at_s, 0, width) for at_s in period)
            span = {"x": f"{left:.1f}", "width": f"{max(2, right - left):.1f}"}
            SubElement(group, "rect", span, height=str(height), opacity="0.1")
            SubElement(group, "rect", span, y=str(self._lane * LANE_HEIGHT), height=str(LANE_HEIGHT - 1))
        return group


def draw(completions: Sequence[Completion], faults: Sequence[FaultPeriod]) -> str:
    """Return an SVG document. There must be at least one operation."""
    times_us = [*(one.invoked_us for one in completions), *(one.end_us or one.start_us for one in faults)]
    end_s = (max(times_us) + 1) / SECOND
    root = Element(
        "svg", xmlns="http://www.w3.org/2000/svg", viewBox=f"0 0 {WIDTH} {2 * HEIGHT}", width=str(WIDTH)
    )
    for row, (title, plot) in enumerate(
        ((translate("test-chart-latency"), _plot_latencies), (translate("test-chart-rate"), _plot_rates))
    ):
        chart = leather.Chart(title)
        chart.add_x_scale(0, end_s)
        chart.add_x_axis(tick_formatter=lambda value, *_: f"{float(value):g} s")
        for lane, kind in enumerate(dict.fromkeys(fault.kind for fault in faults)):
            periods_s = [
                (one.start_us / SECOND, one.end_us / SECOND if one.end_us else end_s)
                for one in faults
                if one.kind == kind
            ]
            chart.add_series(leather.Series([(0, 0)], name=kind), Bands(lane, periods_s))
        plot(chart, completions, end_s)
        SubElement(root, "g", transform=f"translate(0 {row * HEIGHT})").append(
            chart.to_svg_group(WIDTH, HEIGHT)
        )
    for text in root.iter("text"):
        text.attrib |= {"font-family": "system-ui, sans-serif", "fill": "#333"}
    return tostring(root, encoding="unicode")


def _label(value: float) -> str:
    """Pad a label, because its length sets the chart's margin and both time axes must line up."""
    return f"{value:,g}".rjust(7)


def _name(status: str) -> str:
    outcome = {"failed": "fail", "unknown": "info"}.get(status, status)
    # leather reserves space by the number of characters, but Chinese ones are twice as wide.
    name = translate(f"test-outcome-{outcome}")
    return name if name.isascii() else name.ljust(2 * len(name))


def _plot_latencies(chart: Any, completions: Sequence[Completion], end_s: float) -> None:
    """Plot on a logarithmic scale. Operations in nearly the same place share a dot, which bounds the file's size."""
    dots: dict[str, set[tuple[float, float]]] = {}
    step_s = 2 * end_s / WIDTH
    for one in completions:
        exponent = round(log10(max(1, one.latency_us) / MS) * 40) / 40
        dots.setdefault(one.status, set()).add((one.invoked_us / SECOND // step_s * step_s, exponent))
    # The series of the faults have a point at 0, which must be on the scale.
    exponents = [0, *(y for points in dots.values() for _, y in points)]
    low, high = floor(min(exponents)), ceil(max(exponents) + 0.2)
    chart.add_y_scale(low, high)
    chart.add_y_axis(list(range(low, high + 1)), lambda value, *_: _label(10.0**value))
    for status, colour in STATUS_COLOURS.items():
        if status in dots:
            chart.add_dots(sorted(dots[status]), name=_name(status), fill_color=colour, radius=2)


def rates(completions: Sequence[Completion], end_s: float) -> Points:
    """Return, by outcome, the middle of each interval and the operations per second that began in it."""
    buckets = max(2, min(BUCKETS_MAX, len(completions) // OPERATIONS_PER_BUCKET))
    width_s = end_s / buckets
    counts = Counter((one.status, int(one.invoked_us / SECOND / width_s)) for one in completions)
    seen = {status for status, _ in counts}
    return {
        status: [((n + 0.5) * width_s, counts[status, n] / width_s) for n in range(buckets)]
        for status in STATUS_COLOURS
        if status in seen
    }


def _plot_rates(chart: Any, completions: Sequence[Completion], end_s: float) -> None:
    lines = rates(completions, end_s)
    highest = 1.2 * max(y for points in lines.values() for _, y in points)
    chart.add_y_scale(0, highest)
    chart.add_y_axis(tick_formatter=lambda value, *_: _label(float(value)))
    for status, points in lines.items():
        chart.add_line(points, name=_name(status), stroke_color=STATUS_COLOURS[status])
