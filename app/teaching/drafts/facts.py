"""The sentences of a draft."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Literal

from msgspec import Struct

from app.formats.talk import Emphasis
from app.i18n import translate_code

Plain = dict[str, Any]


class Fact(Struct):
    """A sentence without a full stop, which the stage shows from `at_us` on.

    emphasis: None for that of the whole story. role: a long story omits its details.
    until_us: when it stops being true, if that is known.
    line, seq: the kind (or "repair") and the entry of the report's line that it tells.
    episode: the number of the one that it tells.
    """

    at_us: int
    text: str
    emphasis: Emphasis | None
    nodes: Sequence[str] = ()
    role: Literal["action", "effect", "detail"] = "effect"
    until_us: int | None = None
    notes: str = ""
    heading: str = ""
    line: str = ""
    seq: int | None = None
    episode: int | None = None


def sentence(code: str, /, **fields: object) -> str:
    """Format the message `draft-CODE`."""
    return translate_code("draft", code, fields)


def common_emphasis(facts: Sequence[Fact]) -> Emphasis:
    found = {fact.emphasis for fact in facts if fact.emphasis}
    return found.pop() if len(found) == 1 else "both"
