"""References to values that are filled in only when a client reads a container's output.

The simulation never sees the values of Secrets, so a command's run time and exit code cannot depend on them.
"""

from __future__ import annotations

import re
from collections.abc import Callable

VARIABLE, REFERENCE, ENVIRONMENT, DATE, HOSTNAME, FILE, DIRECTORY, UNKNOWN = _KINDS = tuple("vredhfl?")
_OPEN, _CLOSE = "\ue000", "\ue001"  # Private use characters, which mean nothing to a shell.
_REFERENCE = re.compile(f"{_OPEN}([{''.join(_KINDS)}])([0-9a-f]*){_CLOSE}")


def defer(kind: str, argument: str = "") -> str:
    """Return a reference, which word splitting and quoting leave intact."""
    return f"{_OPEN}{kind}{argument.encode(errors='replace').hex()}{_CLOSE}"


def is_deferred(text: str) -> bool:
    return _OPEN in text


def resolve(text: str, value_of: Callable[[str, str], str]) -> str:
    """Replace each reference with `value_of(kind, argument)`."""

    def value(match: re.Match[str]) -> str:
        digits = match[2][: len(match[2]) // 2 * 2]
        return value_of(match[1], bytes.fromhex(digits).decode(errors="replace"))

    return _REFERENCE.sub(value, text)
