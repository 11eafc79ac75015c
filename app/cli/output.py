"""Print results: readable text on a terminal, JSON in a pipe."""

from __future__ import annotations

import codecs
import json
import re
import sys
from collections.abc import Callable, Iterable
from typing import Any

import click

from app.i18n import translate
from app.i18n.columns import display_width, pad_right

_CONTROLS = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ud800-\udfff]")
"""What a terminal obeys instead of showing, except tabs and line feeds. Lone surrogates cannot be encoded."""


def escaped(text: str) -> str:
    """Spell out control characters, such as `\\x1b`. Keys, names and files may come from anyone."""
    return _CONTROLS.sub(lambda found: found[0].encode("unicode_escape").decode(), text)


def one_line(text: str) -> str:
    """Also spell out tabs and line feeds, so that a value cannot pass for another row."""
    return escaped(text).replace("\n", "\\n").replace("\t", "\\t")


def echo(text: str, err: bool = False, nl: bool = True) -> None:
    """Print text with its control characters spelled out. Commands print only through this module."""
    click.echo(escaped(text), err=err, nl=nl)


def print_lines(*lines: str) -> None:
    """Print each text as exactly one line."""
    for line in lines:
        echo(one_line(line))


def print_file(chunks: Iterable[str | bytes]) -> None:
    """Write a file to stdout: unchanged to a pipe, and as text to a terminal."""
    decoder = codecs.getincrementaldecoder("utf-8")("backslashreplace")
    for chunk in chunks:
        data = chunk.encode() if isinstance(chunk, str) else chunk
        if is_terminal():
            echo(decoder.decode(data).replace("\r\n", "\n"), nl=False)
        else:
            sys.stdout.buffer.write(data)


def print_progress_line(line: str, final: bool = False) -> None:
    """Print a line on stderr. On a terminal, the next one replaces it unless it is final, and "" erases it."""
    if sys.stderr.isatty():
        click.echo(f"\r\x1b[K{one_line(line)}", err=True, nl=final)
    elif line:
        warn(line)


def warn(text: str) -> None:
    """Print a line on stderr."""
    echo(text, err=True)


def print_json(value: Any) -> None:
    """Print a value as one line of JSON."""
    echo(json.dumps(value))


def is_terminal() -> bool:
    """Return whether stdout is a terminal."""
    return sys.stdout.isatty()


def is_readable() -> bool:
    """Return whether to print for a person: stdout is a terminal, and `--json` was not given."""
    return is_terminal() and not click.get_current_context().meta.get("force_json")


def print_result(value: Any, readable: Callable[[Any], str] | None = None) -> None:
    """Print JSON in a pipe or with `--json`. On a terminal, print `readable(value)`, if given."""
    if not is_readable():
        print_json(value)
    elif readable is not None:
        echo(readable(value))


def format_fields(fields: Iterable[tuple[str, str]]) -> str:
    """Format (message ID of a label, value) pairs as two aligned columns. Empty values are left out."""
    rows = [(translate(label), one_line(value)) for label, value in fields if value]
    width = max(display_width(label) for label, _ in rows) + 2
    return "\n".join(pad_right(label, width) + value for label, value in rows)


def counted(message: str, count: int) -> str:
    """Format a count with its noun: `1 seed`, `2,000 seeds`."""
    return translate(message, count=count, number=f"{count:,}")


def seconds(us: int) -> str:
    """Format a virtual time: `8.120 s`."""
    return f"{us / 1_000_000:,.3f} s"


def sentence(text: str) -> str:
    """End a text with exactly one full stop of the current language."""
    return text.rstrip(".。") + translate("cli-full-stop")


def print_row(label: str, cells: Iterable[str], widths: tuple[int, int]) -> None:
    """Print a table row: a left-aligned label, then right-aligned cells. `widths` has the width of each."""
    print_lines(pad_right(label, widths[0]) + "".join(f"{cell:>{widths[1]}}" for cell in cells))
