"""Find runs by name, by filters, by their notes, or by the stored lines of their summaries."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Collection, Mapping
from functools import cache
from typing import Any, NamedTuple

from sqlalchemy import exists, false, func, select

from app.history.batching import QueryBudget
from app.history.database import Database
from app.history.models import Episode, Run, Summary, SummaryLine
from app.history.run_filters import NO_FILTERS, OUTAGE_US, RunFilters
from app.history.search_matches import BATCH_RUNS, Match, episode_matches, line_matches, note_matches
from app.history.search_terms import Condition, parse_query, term_pattern
from app.history.search_text import describe_conditions, query_notes
from app.i18n import translate_code
from app.i18n.language import LANGUAGES, use_locale
from app.i18n.values import span_precision_us
from app.world.report.detectors import KINDS

_COMPARE: dict[str, Callable[[Any, Any], Any]] = {
    "=": operator.eq,
    ">": operator.gt,
    ">=": operator.ge,
    "<": operator.lt,
    "<=": operator.le,
}
_FAMILIES = {"multipaxos": "multi-paxos", "singledecree": "single-decree paxos"}


class Found(NamedTuple):
    """conditions: see `describe_conditions`. notes: sentences that qualify the result. matches: by run."""

    runs: list[str]
    conditions: list[dict[str, str]]
    notes: list[str]
    matches: dict[str, Match]


def search_runs(
    database: Database,
    query: str,
    labels: Mapping[str, str],
    budget: QueryBudget,
    filters: RunFilters = NO_FILTERS,
    unreadable: Collection[str] = (),
    driven: Collection[str] = (),
) -> Found:
    """Find the matching runs, in the order of `labels`, which has each run's name, scenario and the like.

    driven: the runs whose notes the caller may read.
    """
    with database.reading() as connection:
        summaries = connection.execute(select(Summary.run, Summary.protocol, Summary.partial)).all()
    protocols = {run: f"{protocol} {_FAMILIES.get(protocol, '')}" for run, protocol, _ in summaries}
    kept = _filtered(database, list(labels), filters.clauses(), budget)
    texts = {run: f"{label.lower()} {protocols.get(run, '')}" for run, label in labels.items() if run in kept}
    conditions = parse_query(query)
    named, found = _named(query, texts), _matching(database, conditions, texts, budget)
    if kinds := _kinds_named(query):
        has_kind = exists().where(Episode.run == Run.run, Episode.kind.in_(kinds))
        found |= _filtered(database, list(texts), [has_kind], budget)
    noted = note_matches(database, [run for run in texts if run in driven], query, budget)
    runs = [run for run in texts if run in named or run in found or run in noted]
    counts = {
        "partial": sum(run in labels for run, _, partial in summaries if partial),
        "unreadable": sum(run in labels for run in unreadable),
    }
    notes = [
        translate_code("summary", f"note-{name}", {"count": count}) for name, count in counts.items() if count
    ]
    matches = _matches(database, conditions, kinds, {run: texts[run] for run in runs if run in found})
    return Found(
        runs, describe_conditions(query), query_notes(query, bool(runs)) + notes, {**matches, **noted}
    )


def _matches(
    database: Database, conditions: list[Condition], kinds: list[str], labels: Mapping[str, str]
) -> dict[str, Match]:
    """Quote for each run what meets the last condition that it can, or else an episode of one of the kinds."""
    matches = dict(episode_matches(database, list(labels), kinds)) if kinds else {}
    for condition in conditions:
        for terms, runs in _by_terms(condition, labels).items():
            if terms:
                matches |= line_matches(database, runs, _line_clauses(terms, condition))
    return matches


def _filtered(database: Database, runs: list[str], clauses: list[Any], budget: QueryBudget) -> set[str]:
    """Return the runs that satisfy all clauses."""
    if not clauses:
        return set(runs)
    found: set[str] = set()
    for start in range(0, len(runs), BATCH_RUNS):
        query = select(Run.run).join(Summary).where(Run.run.in_(runs[start : start + BATCH_RUNS]), *clauses)
        with database.reading() as connection:
            found.update(connection.scalars(query))
        budget.checkpoint()
    return found


def _kinds_named(query: str) -> list[str]:
    """Return the kinds of episode whose label has every word of a query that is searched as plain text."""
    if all(term.startswith("#") for condition in parse_query(query) for term in condition.terms):
        return []
    patterns = [term_pattern(word) for word in query.lower().split()]
    return [kind for kind, label in _kind_labels().items() if all(pattern in label for pattern in patterns)]


@cache
def _kind_labels() -> dict[str, str]:
    labels = dict.fromkeys(KINDS, " ")
    for language in LANGUAGES:
        with use_locale(language):
            for kind in KINDS:
                labels[kind] += translate_code("episode", f"name-{kind}").lower() + " "
    return labels


def _named(query: str, labels: Mapping[str, str]) -> set[str]:
    words = [
        re.compile(rf"(?<![a-z\d.]){word}(?![\d.])" if word.isdigit() else re.escape(word))
        for word in query.lower().split()
    ]
    return {
        run
        for run, label in labels.items()
        if run == query.strip()
        or all(word.search(label) or (len(word.pattern) > 3 and word.pattern in run) for word in words)
    }


def _matching(
    database: Database, conditions: list[Condition], labels: Mapping[str, str], budget: QueryBudget
) -> set[str]:
    found = set(labels) if conditions else set()
    for condition in conditions:
        by_terms = _by_terms(condition, {run: labels[run] for run in found})
        by_label = by_terms.pop((), [])
        found = set() if condition.count else set(by_label)
        for terms, runs in by_terms.items():
            found |= _filtered(database, runs, [_clause(terms, condition)], budget)
    return found


def _by_terms(condition: Condition, labels: Mapping[str, str]) -> dict[tuple[str, ...], list[str]]:
    """Group runs by the terms that their lines must have. In "raft leader killed", "raft" can be in the run's label."""
    by_terms: dict[tuple[str, ...], list[str]] = {}
    for run, label in labels.items():
        label_words = re.findall(r"\w+", label)
        by_terms.setdefault(tuple(term for term in condition.terms if term not in label_words), []).append(
            run
        )
    return by_terms


def _as_displayed(comparison: str, length_us: int) -> tuple[str, int]:
    """Widen an inclusive bound to every duration that is displayed as it: 3.66 s is "3.7 s"."""
    slack_us = {">=": -span_precision_us(length_us - 1), "<=": span_precision_us(length_us)}
    return comparison, length_us + slack_us.get(comparison, 0) // 2


def _is_about_total(condition: Condition) -> bool:
    return condition.is_total and not condition.count


def _line_clauses(terms: tuple[str, ...], condition: Condition) -> list[Any]:
    clauses: list[Any] = [SummaryLine.words.contains(term_pattern(term), autoescape=True) for term in terms]
    if condition.length_us and not _is_about_total(condition):
        comparison, length_us = _as_displayed(*condition.length_us)
        clauses.append(_COMPARE[comparison](OUTAGE_US, length_us))
    return clauses


def _clause(terms: tuple[str, ...], condition: Condition) -> Any:
    line, matches = SummaryLine, _line_clauses(terms, condition)
    if condition.length_us and _is_about_total(condition):
        amount, (comparison, count) = func.sum(OUTAGE_US), _as_displayed(*condition.length_us)
    else:
        amount, (comparison, count) = func.sum(line.occurrences), condition.count or (">", 0)
    total = select(func.coalesce(amount, 0)).where(line.run == Run.run, *matches).correlate(Run)
    if _COMPARE[comparison](0, count) and not any(term.startswith("#") for term in terms):
        return false()  # The absence of an unknown word proves nothing.
    return _COMPARE[comparison](total.scalar_subquery(), count)
