"""Convert the lines and episodes of a report to rows, and back."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec.structs import asdict

from app.history.search_terms import index_words
from app.i18n.language import ENGLISH, LANGUAGES, use_locale
from app.world.report.lines import Line
from app.world.report.model import Episode
from app.world.report.text import line_text

_JSON_FIELDS = ("affected", "cause", "details", "sustained_by")


def line_row(run: str, line: Line, protocol: str) -> dict[str, Any]:
    texts = {}
    for language in LANGUAGES:
        with use_locale(language):
            texts[language] = line_text(line, protocol)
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
