"""Write CSV that a spreadsheet opens as text and numbers, never as formulas."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

import msgspec

BYTE_ORDER_MARK = "\ufeff"
"""Without this, Excel decodes the file with the system's default encoding."""
_FORMULA = re.compile(
    r"""^(?=[\t\r])|(?:^|(?<=[;|\t\r\n]))(?=[ "\xa0\u3000]*[-=+@\uff0d\uff1d\uff0b\uff20])"""
)
"""Where a formula could begin, unless an apostrophe precedes it.

A spreadsheet that expects another separator ignores the quotes around a cell, and splits it at that separator.
"""
_FIRST_CHARACTERS = frozenset(' "\xa0\u3000-=+@\uff0d\uff1d\uff0b\uff20')
_SEPARATOR = re.compile(r"[;|\t\r\n]")
"""`_FORMULA` is slow, and matches only text that has a separator or begins with one of `_FIRST_CHARACTERS`."""


def csv_lines(columns: Sequence[str], rows: Iterable[Mapping[str, Any]]) -> Iterator[str]:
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
    if value is None or (isinstance(value, int) and not isinstance(value, bool)):
        return value
    text = value if isinstance(value, str) else msgspec.json.encode(value).decode()
    return _FORMULA.sub("'", text) if text[:1] in _FIRST_CHARACTERS or _SEPARATOR.search(text) else text
