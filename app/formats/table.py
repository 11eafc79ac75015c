"""Read CSV files separated by commas, semicolons or tabs.

The separator comes from Excel's `sep=;` line, or is detected from the header. Title lines may precede the header.
Empty rows are skipped.
"""

from __future__ import annotations

import csv
import re
from collections.abc import Iterator, Sequence

from app.formats.diagnostics import invalid_format
from app.formats.text import normalize_text
from app.i18n import translate, without_full_stop

SEPARATORS = (",", ";", "\t")
TITLE_LINES_MAX = 20
_SEPARATOR_LINE = re.compile(r'"?sep=([^"])"?\s*', re.IGNORECASE)
_NUMBER = re.compile(r"([0-9]+)(?:[.,]([0-9]+))?(?:[eE]\+?([0-9]{1,2}))?")
_GROUPED = re.compile(
    r"([1-9][0-9]{0,2})([,. '\u2019\u00a0\u2009\u202f])([0-9]{3}(?:\2[0-9]{3})*)(?:(?!\2)[.,]0*)?"
)
"""A number with thousands separators. A comma or point may also be the decimal separator."""
DIGITS_MAX = 40

Row = tuple[int, dict[str, str]]


class TableError(ValueError):
    """An invalid table. The message names the line."""


def rows(text: str, required: Sequence[str], optional: Sequence[str] = ()) -> Iterator[Row]:
    """Yield the line number and cells of each row. Other columns are ignored; missing optional ones are "".

    Column names are case-insensitive and may use spaces or hyphens for `_`. Raises: TableError.
    """
    lines = normalize_text(text).split("\n")
    header_line, separator, header = _find_header(lines, required)
    missing = [name for name in required if name not in header]
    if missing:
        if len(missing) == len(required):
            raise TableError(translate("error-no-columns", line=str(header_line), needed=", ".join(required)))
        raise TableError(
            translate(
                "error-missing-columns",
                line=str(header_line),
                missing=", ".join(missing),
                needed=", ".join(required),
            )
        )
    indexes = {name: header.index(name) for name in (*required, *optional) if name in header}
    absent = {name: "" for name in optional if name not in header}
    reader = csv.reader(lines[header_line:], delimiter=separator, strict=True)
    try:
        for row in reader:
            if not any(map(str.strip, row)):
                continue
            if len(row) < len(header) or any(map(str.strip, row[len(header) :])):
                raise TableError(
                    translate(
                        "error-row-length",
                        line=str(header_line + reader.line_num),
                        count=len(row),
                        expected=len(header),
                    )
                )
            yield (
                header_line + reader.line_num,
                {name: row[index].strip() for name, index in indexes.items()} | absent,
            )
    except csv.Error as error:
        raise TableError(
            without_full_stop(invalid_format(header_line + reader.line_num, "CSV", error))
        ) from None


def columns_found(text: str, required: Sequence[str]) -> set[str]:
    """Return the required columns that `rows` would find in the header."""
    _, _, header = _find_header(normalize_text(text).split("\n"), required)
    return {*required} & {*header}


def _find_header(lines: list[str], required: Sequence[str]) -> tuple[int, str, list[str]]:
    """Find the line that has most of the required columns. Return its number, separator and column names."""
    declared = _SEPARATOR_LINE.fullmatch(lines[0])
    first = 1 if declared else 0
    separators = (declared[1],) if declared else SEPARATORS
    best, found = -1, (first + 1, separators[0], [""])
    for number, line in enumerate(lines[first : first + TITLE_LINES_MAX], first + 1):
        for separator in separators:
            names = [re.sub(r"[\s-]+", "_", name.strip().lower()) for name in _cells(line, separator)]
            known = len({*required} & {*names})
            if known > best:
                best, found = known, (number, separator, names)
    return found


def _cells(line: str, separator: str) -> list[str]:
    try:
        return next(csv.reader([line], delimiter=separator), [])
    except csv.Error:
        return []


def parse_integer(text: str) -> int | None:
    """Parse an integer as spreadsheets write it: `5`, `5.0`, `5,00`, `1.25e2`, `12,537,496` or `12 000`.

    Return None for other text and for ambiguous values: `1,000` may be 1 or 1000, and `1.25E+07` has lost digits.
    """
    if len(text) > DIGITS_MAX:
        return None
    if text.isascii() and text.isdigit():
        return int(text)
    if (grouped := _GROUPED.fullmatch(text)) and not is_ambiguous(text):
        return int(re.sub("[^0-9]", "", grouped[1] + grouped[3]))
    match = _NUMBER.fullmatch(text)
    if match is None:
        return None
    integer_part, fraction, exponent = match[1], match[2] or "", int(match[3] or 0)
    if is_ambiguous(text) or len(fraction) < exponent or fraction[exponent:].strip("0"):
        return None
    return int(integer_part + fraction[:exponent])


def is_ambiguous(text: str) -> bool:
    """Return whether the only separator could mark either decimals or thousands, as in `1,000`."""
    return re.fullmatch("0*[1-9][0-9]*[,.][0-9]{3}", text) is not None
