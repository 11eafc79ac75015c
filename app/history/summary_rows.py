"""Convert the lines and episodes of a report to rows, and back."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec.structs import asdict

from app.history.search_terms import index_words
from app.i18n.language import ENGLISH, LANGUAGES, use_locale
from app.world.report.lines import Line
from app.world.report.model import Episode, Outcome
from app.world.report.outcome_text import describe_outcome
from app.world.report.text import line_text

_JSON_FIELDS = ("affected", "cause", "details", "sustained_by")


OUTCOME = "outcome"
"""The kind of the lines that exist only for the search. Their numbers are negative, unlike those of a report."""
_ORDINARY_VERDICTS = ("pending", "read", "read-nothing", "task-completed")


def outcome_number(outcome: Outcome) -> int:
    return -1 - outcome.seq


def outcome_line(outcome: Outcome) -> Line | None:
    """Return the line by which a search finds an outcome, unless it went as expected."""
    is_confirmed = outcome.verdict == "took-effect" and outcome.told in ("ok", "waiting")
    is_rejected = outcome.verdict == "never" and (outcome.told == "rejected" or outcome.reason == "no-change")
    if is_confirmed or is_rejected or outcome.verdict in _ORDINARY_VERDICTS:
        return None
    fields = {"outcome": msgspec.to_builtins(outcome)}
    return Line(
        outcome_number(outcome), outcome.changed_seq, outcome.changed_us, OUTCOME, outcome.verdict, fields
    )


def stored_line_text(line: Line, protocol: str) -> str:
    if line.kind != OUTCOME:
        return line_text(line, protocol)
    return str(describe_outcome(msgspec.convert(line.fields["outcome"], Outcome), protocol)["sentence"])


def line_row(run: str, line: Line, protocol: str) -> dict[str, Any]:
    texts = {}
    for language in LANGUAGES:
        with use_locale(language):
            texts[language] = stored_line_text(line, protocol)
    return asdict(line) | {
        "run": run,
        "node": line.node,
        "role": line.fields.get("role", ""),
        "occurrences": line.fields.get("command", line.fields).get("count", 1),
        "fields": msgspec.json.encode(line.fields).decode(),
        "text": texts[ENGLISH],
        "words": index_words(line, texts.values()),
    }


def line_from(row: Any) -> Line:
    return Line(
        row.number, row.seq, row.at_us, row.kind, row.code, msgspec.json.decode(row.fields), row.until_us
    )


def episode_row(episode: Episode) -> dict[str, Any]:
    row, cause = asdict(episode), episode.cause
    row |= asdict(row.pop("cost"))
    row["details"] = episode.details | {"origins": row.pop("origins")}  # They have no column of their own.
    row |= {name: msgspec.json.encode(row[name]).decode() for name in _JSON_FIELDS}
    return row | {"cause_seq": cause and cause.seq, "cause_code": cause and cause.code}


def episode_from(row: Any) -> Episode:
    fields = {str(name): value for name, value in row._asdict().items()}
    decoded = {name: msgspec.json.decode(fields[name]) for name in _JSON_FIELDS}
    decoded["origins"] = decoded["details"].pop("origins", [decoded["cause"]] if decoded["cause"] else [])
    return msgspec.convert(fields | decoded | {"cost": fields}, Episode)
