"""A candidate for a step, and the slide that it becomes."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from typing import Any, Literal

from msgspec import Struct

from app.formats.talk import StepChart, StepSubject
from app.i18n import has_message, translate_code
from app.vocabulary.base import ClusterState
from app.vocabulary.cursor import StateCursor
from app.vocabulary.ids import MS
from app.world.report.lines import Line
from app.world.report.model import Episode

Log = Callable[[int], StateCursor]
"""Returns a new cursor at a time."""
Role = Literal["setup", "action", "repair", "harm", "detection", "recovery"]
LEADERSHIP = "leadership"
_PROPER_NOUN = re.compile(r"[A-Z]\w*[A-Z]|(Kubernetes|Deployment|Service|Job|Pod)\b")
_IDENTIFIER = re.compile(r"[\w-]*\d|\S+=")


class Slide(Struct):
    """The words and the picture of a step. Its sentences have no full stop. nodes: those to highlight."""

    heading: str
    text: str
    subject: StepSubject
    nodes: Sequence[str] = ()
    notes: list[str] = []
    chart: StepChart | None = None


Describe = Callable[[ClusterState], Slide | None]
"""Words a step from the state at which it stops. Returns None if that state does not show it."""


class Candidate(Struct, eq=False):
    """Something that happened at `at_us`, and is best seen `settle_us` later.

    kind: candidates of one kind repeat each other.
    about: nodes, objects as `Kind/namespace/name`, or `LEADERSHIP`. These link a failure to its recovery.
    describe: None if another step tells it, or if `lines` do.
    lines: the actions that it tells. commands: the codes of the actions whose result it can be.
    cause: the time and entry of the action that caused a harm. rank: the position of its incident in the report.
    """

    at_us: int
    role: Role
    kind: str
    about: set[str]
    describe: Describe | None = None
    settle_us: int = 600 * MS
    lines: list[Line] = []
    commands: Sequence[str] = ()
    episode: Episode | None = None
    cause: tuple[int, int] | None = None
    rank: int | None = None

    @property
    def is_step(self) -> bool:
        return bool(self.describe or self.lines)


def telling(candidates: Iterable[Candidate], at_us: int, seq: int) -> Candidate | None:
    """Return the candidate that tells an action. Its line is that of its command, or of an event right after it."""
    found = {
        line.seq: one for one in candidates for line in one.lines if line.at_us == at_us and line.seq >= seq
    }
    return found[min(found)] if found else None


def sentence(code: str, /, **fields: Any) -> str:
    """Format the message `draft-CODE`."""
    return translate_code("draft", code, fields)


def explanation(code: str) -> list[str]:
    """Return the speaker's background for a kind of step, if there is any."""
    return [sentence(f"note-{code}")] if has_message(f"draft-note-{code}") else []


def slide_of(code: str, subject: StepSubject, highlight: Sequence[str] = (), /, **fields: Any) -> Slide:
    """Make a slide from the messages `draft-heading-CODE`, `draft-CODE` and `draft-note-CODE`."""
    return Slide(
        sentence(f"heading-{code}", **fields), sentence(code, **fields), subject, highlight, explanation(code)
    )


def as_clause(text: str) -> str:
    """Begin a sentence in lower case, so that it can continue another."""
    return text if _PROPER_NOUN.match(text) else text[:1].lower() + text[1:]


def capitalized(text: str) -> str:
    """Begin a sentence in upper case, unless it begins with a name such as s1 or a write such as x=7."""
    return text if _IDENTIFIER.match(text) else text[:1].upper() + text[1:]
