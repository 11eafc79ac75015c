"""Find the words of a text, with the same result on every version of Python.

The rules are a subset of Unicode's word boundaries (UAX #29). Scripts that are written without spaces would need a
dictionary, so they are counted by character. Python only normalises and lower-cases characters that are in
`unicode_ranges`, which every supported version knows.
"""

from __future__ import annotations

import re
import unicodedata
from functools import cache

from app.orchestration.containers.unicode_ranges import DIGITS, LETTERS_AND_NUMBERS, MARKS

CHARACTERS = ""
"""The key under which `count` says how many of its items are characters rather than words."""

_UNSPACED = (
    "e01-e4f e81-ecf edc-edf 1000-103f 1050-108f 1780-17df 1950-19cf 1a20-1a7f"  # Thai, Lao, Myanmar, Khmer, Tai
    " f40-fbc 3005-312f 31a0-31ff 3400-a48f f900-faff ff66-ff9f 1aff0-1b16f"  # Tibetan, kana, Han, Yi
)
_IDEOGRAPHIC_PLANES = "20000-3fffd"
_JOINERS = "ad 200c 200d 2060 ff9e ff9f"


def _one_of(*ranges: str) -> str:
    escaped = re.sub("[0-9a-f]+", lambda code: f"\\U{code[0]:0>8}", " ".join(ranges))
    return f"[{''.join(escaped.split())}]"


@cache
def _token() -> re.Pattern[str]:
    letter, mark, digit = (
        _one_of(LETTERS_AND_NUMBERS, _IDEOGRAPHIC_PLANES),
        _one_of(MARKS, _JOINERS),
        _one_of(DIGITS),
    )
    unspaced = _one_of(_UNSPACED, _IDEOGRAPHIC_PLANES)
    part = f"(?:(?!{unspaced}){letter}{mark}*)+"
    return re.compile(
        f"((?={unspaced}){letter}{mark}*)|{part}(?:(?:['’]|(?<={digit})[.,](?={digit})){part})*"
    )


def count(text: str, counts: dict[str, int]) -> None:
    """Add the words and characters of `text` to `counts`, in lower case and composed form."""
    for match in _token().finditer(text):
        # On a whole word, `lower` finds a final sigma by properties that differ between versions of Unicode.
        lower = re.sub("(?<=.)\u03c3$", "\u03c2", "".join(map(str.lower, match[0])))
        word = unicodedata.normalize("NFC", lower)
        for key in (word, CHARACTERS) if match[1] else (word,):
            counts[key] = counts.get(key, 0) + 1


def boundary(text: str, start: int, at: int) -> int:
    """Return the first index from `at` that is not inside a word. `start` is an earlier boundary."""
    match = next((one for one in _token().finditer(text, start) if one.end() > at), None)
    return match.end() if match and match.start() < at else at
