"""Export every log entry with its description and fields."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from app.history.exports.base import EntryDict, Row
from app.history.exports.sentences import Sentences

COLUMNS = ("seq", "at_us", "cause", "type", "sentence", "fields")


def rows(entries: Iterable[EntryDict]) -> Iterator[Row]:
    """Yield one row per entry."""
    sentences = Sentences()
    for entry in entries:
        fields = entry.copy()
        pop = fields.pop
        row = {"seq": pop("seq"), "at_us": pop("at_us"), "cause": pop("cause"), "type": pop("type")}
        if row["type"] == "run-started":
            sentences.start_run(entry)
        row["sentence"], row["fields"] = sentences.describe(row["type"], fields), fields
        yield row
