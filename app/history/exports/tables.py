"""Write rows as spreadsheet-safe CSV and as JSON Lines."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

import msgspec

from app.history.exports.base import EntryDict, Export, Row

Rows = Callable[[Iterable[EntryDict]], Iterator[Row]]
BYTE_ORDER_MARK = "\ufeff"
"""Without this, Excel decodes the file with the system's default encoding."""
_FORMULA = re.compile(
    r"""^(?=[\t\r])|(?:^|(?<=[;|\t\r\n]))(?=[ "\xa0\u3000]*[-=+@\uff0d\uff1d\uff0b\uff20])"""
)
"""Where a formula could begin, unless an apostrophe precedes it.

A spreadsheet that expects another separator ignores the quotes around a cell, and splits it at that separator.
"""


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
    write([_cell(column) for column in columns])
    yield BYTE_ORDER_MARK + line.getvalue()
    for row in rows:
        line.seek(0)
        line.truncate()
        write([_cell(row[column]) for column in columns])
        yield line.getvalue()


def _cell(value: Any) -> str | int | None:
    if isinstance(value, bool) or not isinstance(value, str | int | None):
        value = msgspec.json.encode(value).decode()
    return _FORMULA.sub("'", value) if isinstance(value, str) else value
