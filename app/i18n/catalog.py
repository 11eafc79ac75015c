"""Load the Fluent files in `locales/` and format their messages.

Parsing a whole file with the Python library takes longer than most commands, and so does importing it. Files are
therefore only split into entries; an entry is parsed when it is first used, unless it is plain text.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from app.i18n.language import ENGLISH, current_locale

LOCALES = Path(__file__).parent / "locales"
_ENTRY = re.compile(r"^([A-Za-z][\w-]*) *=(.*(?:\n+[ }].*)*)", re.MULTILINE)
VARIABLE = re.compile(r"\$([A-Za-z][\w-]*)")


@cache
def entries(section: str, language: str = ENGLISH) -> dict[str, str]:
    """Return the Fluent source of each message in `SECTION.ftl`, by ID."""
    if not section.isalnum():
        return {}
    paths = [folder / f"{section}.ftl" for folder in (LOCALES / language, LOCALES / language / "server")]
    return dict(
        entry for path in paths if path.is_file() for entry in _ENTRY.findall(path.read_text("utf-8"))
    )


def source(message_id: str, language: str = ENGLISH) -> str | None:
    """Return the Fluent source of a message, or None if the language lacks it."""
    return entries(message_id.partition("-")[0], language).get(message_id)


def has_message(message_id: str) -> bool:
    """Return whether the current language has this message."""
    return source(message_id, current_locale()) is not None


def variables_of(*message_ids: str) -> tuple[str, ...] | None:
    """Return the arguments that the first existing message uses, or None if the current language has none of them."""
    for message_id in message_ids:
        if (text := source(message_id, current_locale())) is not None:
            return tuple(dict.fromkeys(VARIABLE.findall(text)))
    return None


def format_message(message_id: str, arguments: Mapping[str, Any]) -> str | None:
    """Format a message in the current language. Return None if there is no such message."""
    language = current_locale()
    text = source(message_id, language)
    if text is None:
        return None
    if "{" not in text and "\n" not in text:
        return text.strip(" ")
    from app.i18n.runtime import format_pattern

    return format_pattern(text, language, arguments)
