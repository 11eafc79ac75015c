"""A talk: the captioned moments that make a recorded run a demo."""

from __future__ import annotations

from itertools import pairwise
from typing import Annotated, Any, Literal

import msgspec
from msgspec import Meta, Struct
from msgspec.structs import replace

from app.i18n import translate
from app.i18n.validation import validation_message

STEPS_MAX, HIGHLIGHTS_MAX = 200, 50
TITLE_MAX, CAPTION_MAX, NOTES_MAX = 600, 2_000, 4_000
"""In characters. The editor's limits are lower, but a demo file's caption also holds its variables and its quote."""

Text = str | dict[str, str]
"""Plain text: one for all languages, or one for each language code."""
Emphasis = Literal["consensus", "both", "kubernetes"]
Microseconds = Annotated[int, Meta(ge=0, le=2**53)]


class TalkStep(Struct, frozen=True, forbid_unknown_fields=True):
    """A caption, and the moment at which the run stops for it.

    play_us: how much of the run before `at_us` is played. None plays everything since the previous step.
    highlight: node IDs.
    """

    at_us: Microseconds
    caption: Text
    play_us: Microseconds | None = None
    highlight: list[Annotated[str, Meta(max_length=253)]] = []
    emphasis: Emphasis = "both"
    notes: Text = ""


class Talk(Struct, frozen=True, forbid_unknown_fields=True):
    """Steps in time order. source: a publication to cite. speed: the lowest playback speed.

    outdated: it was written for a run that this one does not reproduce, so it is not played until it has been reviewed.
    """

    title: Text
    steps: list[TalkStep]
    source: Text = ""
    speed: Annotated[float, Meta(ge=0.05, le=1)] = 1.0
    outdated: bool = False

    def without_notes(self) -> Talk:
        """Return what viewers may see."""
        return replace(self, steps=[replace(step, notes="") for step in self.steps])


def parse_talk(plain: Any, until_us: int) -> Talk:
    """Validate a talk about a run that ends at `until_us`. Raises ValueError, with a message for the user."""
    try:
        talk = msgspec.convert(plain, Talk)
        msgspec.json.encode(talk)
    except msgspec.ValidationError as error:
        raise ValueError(validation_message(error)) from None
    except UnicodeEncodeError:
        raise ValueError(translate("error-talk-unicode")) from None
    if not 1 <= len(talk.steps) <= STEPS_MAX:
        raise ValueError(translate("error-talk-steps", most=STEPS_MAX))
    if any(one > other for one, other in pairwise([*(step.at_us for step in talk.steps), until_us])):
        raise ValueError(translate("error-talk-order"))
    _check_length("title", talk.title, TITLE_MAX)
    _check_length("source", talk.source, TITLE_MAX)
    for index, step in enumerate(talk.steps):
        _check_length(f"steps[{index}].caption", step.caption, CAPTION_MAX)
        _check_length(f"steps[{index}].notes", step.notes, NOTES_MAX)
        _check_length(f"steps[{index}].highlight", step.highlight, HIGHLIGHTS_MAX)
    return talk


def _check_length(field: str, value: Text | list[str], most: int) -> None:
    if any(len(one) > most for one in (value.values() if isinstance(value, dict) else [value])):
        raise ValueError(translate("error-talk-long", field=field, most=most))
