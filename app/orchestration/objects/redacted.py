"""The placeholders that replace the credentials of a real cluster; see `app/scenarios/redaction`."""

from __future__ import annotations

import re

PREFIX = "redacted-"
_PLACEHOLDER = re.compile(rf"{PREFIX}[0-9a-f]+")


def is_placeholder(text: str) -> bool:
    return text.startswith(PREFIX) and _PLACEHOLDER.fullmatch(text) is not None


def is_redacted(json: str) -> bool:
    """Check whether compact JSON has an object whose values were replaced, which its UID shows."""
    return f'"uid":"{PREFIX}' in json
