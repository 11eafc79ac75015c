"""Present a result in the current language: its rows in plain units, a table, a chart and the assumptions."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from app.experiments.measure.chart import chart
from app.experiments.measure.estimates import NEVER
from app.experiments.measure.plan import command_line, invalid_combinations, row_setup
from app.experiments.measure.questions import QUESTIONS
from app.experiments.measure.questions.base import cause_text, sentences
from app.experiments.measure.results import METHODS, Result, Row, Summary
from app.experiments.measure.units import UNKNOWN, plain, span_text
from app.experiments.measure.usage import advice
from app.i18n import show, translate, translate_code
from app.i18n.values import with_unit
from app.scenarios import ScenarioError
from app.scenarios.design import timeout_warning
from app.scenarios.setting_values import shorten
from app.vocabulary.ids import SECOND

Plain = dict[str, Any]
SATURATED = 0.9


def report(result: Result) -> Plain:
    """Return everything that the command line and the dashboard show."""
    plan, question = result.plan, QUESTIONS[result.plan.question]
    measured = [row for row in result.rows if row.summary.trials]
    finding = question.finding(measured) if measured else translate("measure-finding-none")
    return {
        "question": plan.question,
        "scenario": plan.scenario,
        "settings": plan.settings,
        "vary": {name: list(values) for name, values in plan.vary.items()},
        "seeds": plan.seeds,
        "first_seed": plan.first_seed,
        "complete": result.complete,
        "unit": question.unit,
        "title": translate_code("measure", f"title-{plan.question}"),
        "finding": finding,
        "warnings": warnings(result, finding),
        "assumptions": assumptions(result),
        "command": command_line(plan),
        "rows": rows(result),
        "table": table(result),
        "chart": chart(result),
    }


def rows(result: Result) -> list[Plain]:
    """Return the rows in seconds or operations per second. A value that is unknown or censored is None."""
    return [
        {
            "settings": settings,
            "label": row.label,
            **_statistics(row.summary),
            "regions": [{"region": name, **_statistics(summary)} for name, summary in row.regions.items()],
            "paths": [{**path._asdict(), **_statistics(summary)} for path, summary in row.paths],
        }
        for settings, row in zip(result.plan.rows, result.rows, strict=True)
    ]


def _statistics(summary: Summary) -> Plain:
    interval, slowest = summary.interval, summary.slowest
    return {
        "trials": summary.trials,
        "censored": summary.censored,
        "median": plain(summary.median),
        "interval": None if interval is None or interval[1] == NEVER else [plain(end) for end in interval],
        "p90": plain(summary.p90),
        "p99": plain(summary.p99),
        "slowest": slowest and {"seed": slowest[1], "value": plain(slowest[0])},
        **summary.figures,
        "cause": summary.cause or None,
    }


def table(result: Result) -> Plain:
    """Return `{columns, lines}`, with one or more lines for each row. Columns without any value are left out."""
    plan, question = result.plan, QUESTIONS[result.plan.question]
    has_censored = any(row.summary.censored for row in result.rows)
    is_overloaded = any(row.summary.figures.get("overloaded_trials") for row in result.rows)
    censored = f"censored-{'latency' if is_overloaded else plan.question}"
    lines, counts = [], [censored] * has_censored + ["trials"] * (not result.complete)
    for index, (settings, row) in enumerate(zip(plan.rows, result.rows, strict=True)):
        for number, (region, cells, summary) in enumerate(question.lines(row)):
            names = ["" if number else shorten(value) for value in settings.values() or [plan.scenario]]
            cells[censored] = f"{summary.censored:,}/{summary.trials:,}"
            cells["trials"] = f"{summary.trials:,}"
            lines.append((index, region, names, cells))
    known = {column for *_, cells in lines for column, text in cells.items() if text != UNKNOWN}
    if not any(row.paths for row in result.rows):
        known.add("median")
    columns = dict.fromkeys(column for *_, cells in lines for column in cells if column in known)
    shown = [column for column in columns if not column.startswith(("censored", "trials"))] + counts
    headings = [translate_code("measure", f"column-{column}") for column in shown]
    marks = [UNKNOWN if position else translate("measure-invalid") for position in range(len(shown))]
    invalid: list[Plain] = [
        {"row": None, "region": "", "cells": [*map(shorten, one.values()), *marks]} for one in plan.invalid
    ]
    return {
        "columns": [*(plan.vary or [translate("measure-column-design")]), *headings],
        "lines": [
            {"row": index, "region": region, "cells": [*names, *(cells.get(one, UNKNOWN) for one in shown)]}
            for index, region, names, cells in lines
        ]
        + invalid,
    }


def warnings(result: Result, finding: str) -> list[str]:
    """Return what is wrong with the design or the request, apart from what the finding says."""
    labels: dict[str, list[str]] = {}
    for index, row in enumerate(result.rows):
        for text in (cause_text(row.summary), _design_warning(result, index)):
            if text and (text not in finding or row.label not in finding):
                labels.setdefault(text, []).append(row.label)
    found = [
        text if len(names) == len(result.rows) else translate("measure-warning-rows", labels=names, text=text)
        for text, names in labels.items()
    ]
    for label, reason in invalid_combinations(result.plan):
        found.append(translate("measure-warning-invalid", label=label, reason=reason))
    found += _unused_warnings(result)
    if result.methods < METHODS:
        found.append(translate("measure-warning-outdated"))
    return found


def _unused_warnings(result: Result) -> list[str]:
    """Name the settings without an effect, grouped by what to use instead."""
    groups: dict[str, list[str]] = {}
    for name in result.unused:
        try:
            text = advice(name, QUESTIONS[result.plan.question], row_setup(result.plan, 0))
        except ScenarioError:
            text = ""  # A stored result may need a plugin that is not loaded.
        groups.setdefault(text, []).append(shorten(name))
    return [
        sentences(translate("measure-warning-unused", settings=names), text) for text, names in groups.items()
    ]


def _design_warning(result: Result, row: int) -> str:
    try:
        return timeout_warning(row_setup(result.plan, row).scenario)
    except ScenarioError:
        return ""  # A stored result may need a plugin that is not loaded.


def assumptions(result: Result) -> list[str]:
    """Return sentences on the method, the model and the limits of the result."""
    plan, question = result.plan, QUESTIONS[result.plan.question]
    methods: dict[str, list[Row]] = {}
    for row in result.rows:
        for name in question.methods(row):
            methods.setdefault(name, []).append(row)
    found = [
        translate_code("measure", f"method-{name}", _conditions(group)) for name, group in methods.items()
    ]
    conditions = _conditions(result.rows)
    costly = any(row.conditions["message_us"] for row in result.rows)
    found.append(translate("measure-assumes-cpu" if costly else "measure-assumes-no-cpu", **conditions))
    found.append(translate("measure-assumes-delays", **conditions))
    loads = [(row.label, row.summary.figures.get("leader_utilization")) for row in result.rows]
    if idle := [label for label, busy in loads if busy is not None and busy < SATURATED]:
        found.append(translate("measure-note-not-saturated", labels=idle))
    finished = [row for row in result.rows if not (row.summary.censored or row.conditions.get("lost"))]
    if any(question.estimate(row.summary).interval is None for row in finished):
        found.append(translate("measure-note-no-interval"))
    if not result.complete:
        done = sum(row.summary.trials for row in result.rows)
        found.append(translate("measure-note-cancelled", done=done, total=plan.trials))
    return found


def _conditions(group: Sequence[Row]) -> dict[str, str]:
    """Format each numeric condition, without the unit in its name. One that differs between rows becomes a range."""
    texts = {}
    for name, value in group[0].conditions.items():
        if type(value) is int:
            values = [row.conditions[name] for row in group]
            ends = [min(values)] * ("_max_" not in name) + [max(values)] * ("_min_" not in name)
            text = "\u2013".join(dict.fromkeys(_condition_text(name, end) for end in ends))
            texts[name.removesuffix("_us").removesuffix("_ppm")] = text
    return texts


def _condition_text(name: str, value: int) -> str:
    is_long = name.endswith("_us") and value >= 3_600 * SECOND
    return re.sub(r"\.0+ ", " ", span_text(value / SECOND)) if is_long else show(with_unit(name, value))
