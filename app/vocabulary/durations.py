"""Parse durations such as `8s`, `1m30s`, `1.5h` and `500 ms`. A bare number means seconds."""

from __future__ import annotations

import re

from app.i18n import translate

DURATION_US_MAX = 30 * 24 * 3_600_000_000
REPORT_WAIT_S = 30
"""How long a client or a download waits for the server to read a long log, for its report or a series."""
_UNITS = {"us": 1, "ms": 1_000, "s": 1_000_000, "m": 60_000_000, "min": 60_000_000, "h": 3_600_000_000}
_NUMBER = r"([0-9]{1,15})(?:\.([0-9]{1,6}))?"
_PART = re.compile(rf"{_NUMBER}\s*(us|ms|s|min|m|h)\s*")
_DURATION = re.compile(rf"(?:{_PART.pattern}){{1,5}}")


def duration_to_us(text: str) -> int | None:
    """Return the duration in microseconds, or None if the text is not a duration."""
    text = text.strip()
    if re.fullmatch(_NUMBER, text):
        text += "s"
    if _DURATION.fullmatch(text) is None:
        return None
    return sum(
        int(whole + fraction) * _UNITS[unit] // int("1" + "0" * len(fraction))
        for whole, fraction, unit in _PART.findall(text)
    )


def parse_duration_us(text: str) -> int:
    """Convert a duration that a user typed. Raises ValueError if it is invalid or longer than `DURATION_US_MAX`."""
    total = duration_to_us(text)
    if total is None:
        raise ValueError(translate("cli-not-a-duration", value=repr(text)))
    if total > DURATION_US_MAX:
        raise ValueError(translate("cli-duration-too-long", value=repr(text)))
    return total
