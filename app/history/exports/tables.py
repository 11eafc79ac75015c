"""Write rows as spreadsheet-safe CSV and as JSON Lines."""

from __future__ import annotations

import csv
import io
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

import msgspec

from app.history.exports.base import EntryDict, Export, Row

Rows = Callable[[Iterable[EntryDict]], Iterator[Row]]
BYTE_ORDER_MARK = "\ufeff"
"""Without this, Excel decodes the file with the system's default encoding."""
_FORMULA = ("=", "+", "-", "@", "\t", "\r")
"""Spreadsheets evaluate text with these prefixes as a formula, unless an apostrophe precedes it."""


def table(columns: Sequence[str], rows: Rows) -> Export:
    """Create an export that writes rows with these columns in both formats."""

    def as_csv(entries: Iterable[EntryDict]) -> Iterator[str]:
        return csv_lines(columns, rows(entries))

    def as_lines(entries: Iterable[EntryDict]) -> Iterator[str]:
        for row in rows(entries):
            yield msgspec.json.encode({column: row[column] for column in columns}).decode() + "\n"

    return Export({".csv": as_csv, ".jsonl": as_lines})


def csv_lines(columns: Sequence[str], rows: Iterable[Row]) -> Iterator[str]:
    """Yield the header and then each row as a line of CSV."""
    line = io.StringIO()
    write = csv.writer(line).writerow
    write(columns)
    yield BYTE_ORDER_MARK + line.getvalue()
    for row in rows:
        line.seek(0)
        line.truncate()
        write([_cell(row[column]) for column in columns])
        yield line.getvalue()


def _cell(value: Any) -> str | int | None:
    if isinstance(value, bool) or not isinstance(value, str | int | None):
        value = msgspec.json.encode(value).decode()
    return f"'{value}" if isinstance(value, str) and value.startswith(_FORMULA) else value
