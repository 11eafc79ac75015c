"""The text of a response to a write, which reaches the client without affecting the simulation.

Replicas checksum their results, and the size of a reply decides how long it takes. A result therefore states its
errors as codes, and carries its text in a `Wording`.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

_WORDED = ("message", "warnings", "details")


@dataclass(init=False)
class Wording:
    """A dataclass without fields: all instances are equal and encode alike, while copies and pickles keep the text."""

    def __init__(self, parts: dict[str, Any]) -> None:
        self.parts = parts


def separate_wording(result: dict[str, Any]) -> dict[str, Any]:
    """Move the text of a result into a `Wording`."""
    parts = {name: result[name] for name in _WORDED if name in result}
    if not parts:
        return result
    return {name: value for name, value in result.items() if name not in parts} | {"wording": Wording(parts)}


def with_wording(result: Any) -> dict[str, Any]:
    """Undo `separate_wording`. A result that is not a map, such as that of a read, is empty."""
    if not isinstance(result, dict):
        return {}
    return {**result, **result["wording"].parts} if "wording" in result else result
