"""Draw a report's chart with leather."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import cycle
from math import log10
from typing import Any
from xml.etree.ElementTree import Element, SubElement, tostring

import leather

from app.i18n.columns import display_width, wrap_text

WIDTH, CHART_HEIGHT, MARGIN, LINE_HEIGHT = 900, 480, 45, 18
COLUMNS = 112
COLOURS = ("#0b7a4b", "#1f62c4", "#7a3db8", "#b45309", "#be185d", "#475569")
DASHES = ("none", "8 4", "2 3", "8 3 2 3")
FONT = "system-ui, sans-serif"
TICK_COLUMNS = 100
"""How many characters fit along the x axis."""


class Curve(leather.Line):  # type: ignore[misc]
    """A line with a dot and a confidence interval at each point."""

    def __init__(self, points: list[dict[str, Any]], colour: str, dashes: str) -> None:
        super().__init__(colour, stroke_dasharray=dashes)
        self._points, self._colour = points, colour

    def to_svg(self, width: float, height: float, x_scale: Any, y_scale: Any, *rest: Any) -> Element:
        group: Element = super().to_svg(width, height, x_scale, y_scale, *rest)
        for point in self._points:
            x = f"{x_scale.project(point['x'], 0, width):.1f}"
            y, low, high = (
                point[key] is not None and f"{y_scale.project(point[key], height, 0):.1f}"
                for key in ("y", "low", "high")
            )
            if y:
                SubElement(group, "circle", cx=x, cy=y, r="3.5", fill=self._colour)
            if low and high:
                bar = f"M{x} {low}m-5 0h10m-5 0V{high}m-5 0h10"
                SubElement(group, "path", d=bar, stroke=self._colour, fill="none")
        return group


class Scale(leather.Linear):  # type: ignore[misc]
    """A scale that ends at the given values. leather's own extends to round numbers of its choice."""

    def __init__(self, low: Any, high: Any) -> None:
        super().__init__(low, high)
        self._ends = low, high

    def project(self, value: float, start: float, end: float) -> float:
        low, high = self._ends
        return float(start + (end - start) * (value - low) / (high - low))


def draw(report: dict[str, Any]) -> str:
    """Return an SVG document with the title and finding, the chart, and the assumptions."""
    root = Element("svg", xmlns="http://www.w3.org/2000/svg", role="img")
    SubElement(root, "title").text = report["title"]
    SubElement(root, "rect", width="100%", height="100%", fill=leather.theme.background_color)
    y = _write(root, [report["title"]], 14, 18) + 4
    y = _write(root, [report["finding"], *report["warnings"]], y, 14) - 24
    body = SubElement(root, "g", transform=f"translate(0 {y})")
    body.append(_chart(report["chart"]).to_svg_group(WIDTH, CHART_HEIGHT))
    body[0].remove(body[0][0])  # Its background would hide the finding.
    height = _write(root, [*report["assumptions"], report["command"]], y + CHART_HEIGHT - 24, 12) + 20
    root.attrib |= {"width": str(WIDTH), "height": str(height), "viewBox": f"0 0 {WIDTH} {height}"}
    for text in root.iter("text"):
        text.attrib |= {"font-family": FONT, "fill": "#333"}
        # XML cannot represent control characters.
        text.text = "".join(char if char.isprintable() else " " for char in text.text or "")
    return tostring(root, encoding="unicode") + "\n"


def _write(root: Element, paragraphs: list[str], y: int, size: int) -> int:
    """Add wrapped text below `y`, and return the position of its last line."""
    for line in (line for paragraph in paragraphs for line in wrap_text(paragraph, COLUMNS * 14 // size)):
        y += LINE_HEIGHT
        SubElement(root, "text", {"font-size": str(size)}, x=str(MARGIN), y=str(y)).text = line
    return y


def _styles() -> Iterator[tuple[str, str]]:
    return cycle([(colour, dashes) for dashes in DASHES for colour in COLOURS])


def _scaled(axis: dict[str, Any], value: float | None) -> float | None:
    return log10(value) if value is not None and axis.get("log") else value


def _tick_texts(axis: dict[str, Any], is_upright: bool) -> dict[float | None, str]:
    ticks = [(_scaled(axis, value), text) for value, text in axis["ticks"] if text]
    widest = max((display_width(text) for _, text in ticks), default=0)
    if is_upright:
        # leather counts characters to make room for the axis title, and leaves too little.
        return {value: text.rjust(widest + 2, "\xa0") for value, text in ticks}
    return dict(ticks[:: 1 + widest * len(ticks) // TICK_COLUMNS])


def _chart(layout: dict[str, Any]) -> Any:
    chart, corner = leather.Chart(), []
    for name, set_scale, add_axis in (
        ("x", chart.set_x_scale, chart.add_x_axis),
        ("y", chart.set_y_scale, chart.add_y_axis),
    ):
        axis, texts = layout[name], _tick_texts(layout[name], name == "y")
        corner.append(_scaled(axis, axis["ticks"][0][0]))
        set_scale(Scale(corner[-1], _scaled(axis, axis["ticks"][-1][0])))
        add_axis(list(texts), lambda value, *_, texts=texts: texts.get(value, ""), axis["label"])
    for series, (colour, dashes) in zip(
        layout["series"] or [{"name": "", "points": []}], _styles(), strict=False
    ):
        points = [
            point | {key: _scaled(layout["y"], point[key]) for key in ("y", "low", "high")}
            for point in series["points"]
        ]
        # leather needs a number in every series. A single point after a gap draws nothing.
        data = [tuple(corner), (None, None), *((one["x"], one["y"]) for one in points if layout["joined"])]
        shape = Curve(points if layout["kind"] == "curve" else [], colour, dashes)
        chart.add_series(leather.Series(data, name=series["name"]), shape)
    return chart
