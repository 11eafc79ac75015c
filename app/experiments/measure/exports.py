"""Export a result as CSV or SVG."""

from __future__ import annotations

from typing import Any

from app.experiments.measure.questions import QUESTIONS
from app.experiments.measure.reporting import report, rows
from app.experiments.measure.results import Result
from app.formats.spreadsheet import csv_lines

_PAIRS = {
    "interval": ("median_low", "median_high"),
    "availability_interval": ("availability_low", "availability_high"),
    "downtime_interval": ("downtime_per_year_low", "downtime_per_year_high"),
    "needless_interval": ("needless_per_hour_low", "needless_per_hour_high"),
}
PATH = ("leader", "operation")


def to_csv(result: Result) -> str:
    """Return a line for each row, and one for each of its regions and paths. Unknown and censored values are empty."""
    plan = result.plan
    lines, has_paths = [], any(row.paths for row in result.rows)
    for row in rows(result):
        # Prefix the settings, since one may have the name of a result.
        head = {"question": plan.question, "scenario": plan.scenario}
        head |= {f"setting:{name}": value for name, value in (plan.settings | row["settings"]).items()}
        for part in (row, *row["regions"], *row["paths"]):
            place = {name: part.get(name, "") for name in ("region", *(PATH if has_paths else ()))}
            lines.append(head | {"region": "", "unit": QUESTIONS[plan.question].unit} | _flat(part) | place)
    return "".join(csv_lines(list(lines[0]), lines))


def _flat(part: dict[str, Any]) -> dict[str, Any]:
    flat: dict[str, Any] = {}
    for name, value in part.items():
        if name in _PAIRS:
            flat.update(zip(_PAIRS[name], value or (None, None), strict=True))
        elif name == "slowest":
            flat |= {"slowest": value and value["value"], "slowest_seed": value and value["seed"]}
        elif name not in ("settings", "label", "region", "regions", "paths", *PATH):
            flat[name] = value
    return flat


def to_svg(result: Result) -> str:
    """Return the chart with its finding and assumptions, as an SVG document."""
    from app.experiments.measure.svg import draw  # The chart library is slow to import.

    return draw(report(result))
