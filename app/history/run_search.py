"""Find runs by name, or by the stored lines of their summaries."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Mapping
from typing import Any

from sqlalchemy import case, func, select

from app.history.batching import QueryBudget
from app.history.database import Database
from app.history.models import Run, Summary, SummaryLine
from app.history.search_terms import Condition, parse_query, term_pattern

_COMPARE: dict[str, Callable[[Any, Any], Any]] = {
    "=": operator.eq,
    ">": operator.gt,
    ">=": operator.ge,
    "<": operator.lt,
    "<=": operator.le,
}
BATCH_RUNS = 250


def search_runs(database: Database, query: str, labels: Mapping[str, str], budget: QueryBudget) -> list[str]:
    """Return the matching runs, in the order of `labels`, which has each run's name, scenario and the like."""
    labels = {run: label.lower() for run, label in labels.items()}
    words = [
        re.compile(rf"(?<![a-z\d.]){word}(?![\d.])" if word.isdigit() else re.escape(word))
        for word in query.lower().split()
    ]
    named = {
        run
        for run, label in labels.items()
        if run == query.strip()
        or all(word.search(label) or (len(word.pattern) > 3 and word.pattern in run) for word in words)
    }
    conditions = parse_query(query)
    found = set(labels) if conditions else set()
    for condition in conditions:
        # In "raft leader killed", a word in the run's label need not be in the line.
        by_terms: dict[tuple[str, ...], list[str]] = {}
        for run in found:
            label_words = re.findall(r"\w+", labels[run])
            by_terms.setdefault(
                tuple(term for term in condition.terms if term not in label_words), []
            ).append(run)
        by_label = by_terms.pop((), [])
        found = set() if condition.count else set(by_label)
        for terms, runs in by_terms.items():
            for start in range(0, len(runs), BATCH_RUNS):
                found |= _satisfying(database, runs[start : start + BATCH_RUNS], terms, condition)
                budget.checkpoint()
    return [run for run in labels if run in named or run in found]


def _satisfying(
    database: Database, runs: list[str], terms: tuple[str, ...], condition: Condition
) -> set[str]:
    line = SummaryLine
    matches = [line.words.contains(term_pattern(term), autoescape=True) for term in terms]
    end_us = case((Run.reached_us > Run.head_us, Run.reached_us), else_=Run.head_us)
    length_us = func.coalesce(line.until_us, end_us) - line.at_us
    if condition.length_us and condition.is_total and not condition.count:
        amount, (comparison, count) = func.sum(length_us), condition.length_us
    else:
        amount, (comparison, count) = func.sum(line.occurrences), condition.count or (">", 0)
        if condition.length_us:
            matches.append(_COMPARE[condition.length_us[0]](length_us, condition.length_us[1]))
    total = select(func.coalesce(amount, 0)).where(line.run == Run.run, *matches).correlate(Run)
    if _COMPARE[comparison](0, count) and not any(term.startswith("#") for term in terms):
        return set()  # The absence of an unknown word proves nothing.
    query = select(Run.run).join(Summary).where(Run.run.in_(runs))
    with database.reading() as connection:
        return set(connection.scalars(query.where(_COMPARE[comparison](total.scalar_subquery(), count))))
