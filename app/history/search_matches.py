"""Quote the line, the episode or the note by which a search has found a run."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import batched
from typing import Any

from sqlalchemy import func, select

from app.history.batching import QueryBudget
from app.history.database import Database
from app.history.models import Episode, Run, Summary, SummaryLine
from app.history.notes import Notes
from app.history.run_filters import END_US
from app.history.summary_rows import OUTCOME, episode_from, line_from, stored_line_text
from app.world.report.text import describe_line, episode_text

BATCH_RUNS = 250
Match = dict[str, Any]
"""`seq`, `at_us` and `text`, in the current language. A note has no `seq`, and that on a run no `at_us`."""


def line_matches(database: Database, runs: Sequence[str], clauses: list[Any]) -> Mapping[str, Match]:
    """Return the first line of each run that satisfies the clauses. An outcome says the most, so it comes first."""
    order = SummaryLine.kind != OUTCOME, SummaryLine.at_us, SummaryLine.number
    found = {}
    for row in _first_rows(database, SummaryLine, runs, clauses, order):
        line = line_from(row)
        is_outcome = line.kind == OUTCOME
        text = (
            stored_line_text(line, row.protocol)
            if is_outcome
            else describe_line(line, row.end_us, row.protocol)["text"]
        )
        found[row.run] = {"seq": line.seq, "at_us": line.at_us, "text": text}
    return found


def episode_matches(database: Database, runs: Sequence[str], kinds: list[str]) -> Mapping[str, Match]:
    """Return the first episode of each run that is of one of these kinds."""
    rows = _first_rows(database, Episode, runs, [Episode.kind.in_(kinds)], (Episode.number,))
    return {
        row.run: {
            "seq": row.seq,
            "at_us": row.from_us,
            "text": episode_text(episode_from(row), row.end_us, row.protocol),
        }
        for row in rows
    }


def note_matches(
    database: Database, runs: Sequence[str], query: str, budget: QueryBudget
) -> Mapping[str, Match]:
    """Return the first note of each run in which each word of the query begins a word, or any Chinese text."""
    words = re.findall(r"[^\s,，]+", query.casefold())
    patterns = [
        re.compile(("(?<![a-z0-9])" if word[0].isascii() else "") + re.escape(word)) for word in words
    ]
    found: dict[str, Match] = {}
    for batch in batched(runs if patterns else (), BATCH_RUNS, strict=False):
        for run, notes in Notes(database).of_runs(batch).items():
            for note in notes:
                if all(pattern.search(note.text.casefold()) for pattern in patterns):
                    found.setdefault(run, {"seq": None, "at_us": note.at_us, "text": note.text})
        budget.checkpoint()
    return found


def _first_rows(
    database: Database, table: Any, runs: Sequence[str], clauses: list[Any], order: Sequence[Any]
) -> Iterator[Any]:
    position = func.row_number().over(partition_by=table.run, order_by=order).label("position")
    query = select(table, Summary.protocol, END_US.label("end_us"), position).select_from(table)
    query = query.join(Run, Run.run == table.run).join(Summary, Summary.run == table.run).where(*clauses)
    for batch in batched(runs, BATCH_RUNS, strict=False):
        ranked = query.where(table.run.in_(batch)).subquery()
        with database.reading() as connection:
            rows = connection.execute(select(ranked).where(ranked.c.position == 1)).all()
        yield from rows
