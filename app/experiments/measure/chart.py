"""Lay out a result's chart as plain data, which both the dashboard and the SVG export draw."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator
from itertools import pairwise, zip_longest
from math import ceil, floor, log10
from typing import Any

from app.experiments.measure.estimates import NEVER
from app.experiments.measure.questions import QUESTIONS
from app.experiments.measure.questions.base import Estimate
from app.experiments.measure.results import Result
from app.experiments.measure.units import MILLION
from app.i18n import translate, translate_code
from app.scenarios.setting_values import SettingError, parse_range, shorten

Plain = dict[str, Any]
TICKS = 5
SPREAD_MAX = 12
"""Numbers are placed to scale unless their range is more than this many times their smallest gap."""
SERIES_GAP, SERIES_WIDTH = 0.06, 0.5
"""How far apart the series at one place are drawn, and all of them at most, as shares of the gap between places."""
YEARLY_TICKS = {
    0.001: "1 ms", 0.01: "10 ms", 0.1: "100 ms", 1: "1 s", 10: "10 s", 60: "1 min", 600: "10 min", 3_600: "1 h",
    21_600: "6 h", 86_400: "1 d", 604_800: "7 d", 2_592_000: "30 d", 31_536_000: "365 d",
}  # fmt: skip


def chart(result: Result) -> Plain:
    """Return `{kind, joined, x, y, series}`. An axis spans from its first tick to its last, and may be `log`."""
    question = QUESTIONS[result.plan.question]
    label = translate_code("measure", f"axis-{question.name}")
    if question.chart == "cdf":
        series = [_distribution(result, row) for row in range(len(result.rows))]
        longest = max((point["x"] for one in series for point in one["points"]), default=0)
        shares = [[quarter / 4, f"{25 * quarter}%"] for quarter in range(5)]
        x, y = _axis(label, 0, longest, _seconds), {"label": translate("measure-axis-share"), "ticks": shares}
        return {"kind": "cdf", "joined": True, "x": x, "y": y, "series": series}
    is_regional = all(row.conditions.get("lost") for row in result.rows)
    x, series, joined = _curves(result, is_regional)
    points = [point for one in series for point in one["points"]]
    values = [point[key] for point in points for key in ("y", "low", "high") if point[key] is not None]
    if is_regional:
        y = _axis(translate("measure-axis-region"), 0, max(values, default=0), _seconds)
        _show_censored(y, points)
    elif question.name == "availability":
        y = _yearly_axis(label, points)
    else:
        y = _axis(label, 0, max(values, default=0), _seconds if question.unit == "s" else _count)
    return {"kind": "curve", "joined": joined, "x": x, "y": y, "series": series}


def _show_censored(axis: Plain, points: list[Plain]) -> None:
    """Put the regions whose loss stopped the cluster at an extra tick above the others."""
    top = axis["ticks"][-1][0] + axis["ticks"][1][0]
    if censored := [point for point in points if point["y"] is None]:
        axis["ticks"].append([top, translate("measure-no-recovery")])
    for point in censored:
        point["y"] = top


def _yearly_axis(label: str, points: list[Plain]) -> Plain:
    """Return a logarithmic axis, since one design may be down for seconds and another for days. Clip the points to it."""
    values = [point[key] for point in points for key in ("y", "low", "high") if point[key]] or [1]
    spans = list(YEARLY_TICKS)
    first = max((n for n, span in enumerate(spans[:-1]) if span <= min(values)), default=0)
    ticks = spans[first : max(first + 1, bisect_left(spans, max(values))) + 1]
    for point in points:
        point |= {key: max(point[key], ticks[0]) for key in ("y", "low", "high") if point[key] is not None}
    return {"label": label, "log": True, "ticks": [[span, YEARLY_TICKS[span]] for span in ticks]}


def _point(x: float, y: float | None, row: int, interval: Any = None, seed: int | None = None) -> Plain:
    low, high = interval or (None, None)
    return {"x": x, "y": y, "low": low, "high": high, "row": row, "seed": seed}


def _distribution(result: Result, row: int) -> Plain:
    measured = result.rows[row]
    points = [
        _point(us / MILLION, y, row, seed=seed)
        for (us, y), seed in zip_longest(measured.cdf, measured.cdf_seeds)
    ]
    return {"name": measured.label, "points": [points[0] | {"y": 0.0}, *points] if points else []}


def _marks(result: Result, is_regional: bool) -> Iterator[tuple[str, str, int, Estimate]]:
    """Yield (series, place, row, estimate). The first varied setting gives the place, and the second the series."""
    plan, question = result.plan, QUESTIONS[result.plan.question]
    for index, (settings, row) in enumerate(zip(plan.rows, result.rows, strict=True)):
        first = [shorten(value) for value in list(settings.values())[:1]]
        second = [f"{name}={shorten(value)}" for name, value in list(settings.items())[1:]]
        if row.conditions.get("lost") and not is_regional:
            continue  # The loss of a region has no yearly rate.
        for estimate, series, place in question.marks(row):
            text = " / ".join(dict.fromkeys(filter(None, (*first, place)))) or series or row.label
            yield ", ".join(filter(None, (*second, series))) or plan.scenario, text, index, estimate


def _curves(result: Result, is_regional: bool) -> tuple[Plain, list[Plain], bool]:
    """Return the x axis, the series, and whether lines join their points, which needs places that have an order."""
    marks = list(_marks(result, is_regional))
    places, is_ordered = _positions(list(dict.fromkeys(place for _, place, _, _ in marks)) or [""])
    gap = min((later - earlier for earlier, later in pairwise(sorted(places.values()))), default=1)
    series: dict[str, list[Plain]] = {name: [] for name, *_ in marks}
    shared = len(marks) > len(places)
    step = gap * min(SERIES_GAP, SERIES_WIDTH / len(series)) if shared else 0
    shifts = {name: step * (index - (len(series) - 1) / 2) for index, name in enumerate(series)}
    for name, place, index, (value, interval, _) in sorted(marks, key=lambda mark: places[mark[1]]):
        series[name].append(_point(round(places[place] + shifts[name], 6), value, index, interval))
    ticks = sorted([x, text] for text, x in places.items())
    first, last = min(places.values()), max(places.values())
    margin = max((last - first) / 12, gap / 2)
    names = list(result.plan.vary)[:1]
    if names != ["leader"] and any(path.leader for row in result.rows for path, _ in row.paths):
        names.append(translate("measure-column-leader"))
    label = " / ".join(names) or translate(
        f"measure-column-{'region' if result.rows[0].regions else 'design'}"
    )
    axis = {"label": label, "ticks": [[first - margin, ""], *ticks, [last + margin, ""]]}
    lines = [{"name": name, "points": points} for name, points in series.items()]
    return axis, lines, is_ordered and not is_regional and names != ["placement"]


def _positions(texts: list[str]) -> tuple[dict[str, float], bool]:
    """Place numbers to scale if their labels have room, and anything else at equal distances. Say if they are ordered."""
    if all(text.isascii() and text.isdigit() for text in texts):
        ordered = sorted(texts, key=int)
        gaps = [int(later) - int(earlier) for earlier, later in pairwise(ordered)]
        to_scale = gaps and sum(gaps) <= SPREAD_MAX * min(gaps)
        return {text: int(text) if to_scale else place for place, text in enumerate(ordered, 1)}, True
    try:
        texts, is_ordered = sorted(texts, key=lambda text: parse_range("", text, 0, NEVER)), True
    except SettingError:
        is_ordered = False
    return {text: place for place, text in enumerate(texts, 1)}, is_ordered


def _axis(label: str, low: float, high: float, text: Callable[[float, float], str]) -> Plain:
    """Return an axis with round ticks that cover `low` to `high`. `text` formats (value, largest value)."""
    high = high if high > low else low + 1
    power = 10.0 ** floor(log10((high - low) / TICKS))
    step = next(power * factor for factor in (1, 2, 5, 10) if power * factor * TICKS >= (high - low) * 0.999)
    counts = range(floor(round(low / step, 9)), ceil(round(high / step, 9)) + 1)
    values = [round(count * step, 12) for count in counts]
    return {"label": label, "ticks": [[value, text(value, values[-1])] for value in values]}


def _seconds(value: float, largest: float) -> str:
    return f"{value * 1_000:.6g} ms" if largest < 1 else f"{value:,.6g} s"


def _count(value: float, largest: float) -> str:
    return f"{value:,.10g}"
