"""A note that a user has written on a run, or on one of its moments."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

NOTE_CHARS_MAX = 300
"""A note can become a caption, and this much fits on a slide."""
RUN_NOTES_MAX = 100


class Note(Struct, frozen=True):
    """at_us: its moment, or null for the note on the whole run. text: plain text."""

    at_us: Annotated[int, Meta(ge=0, le=2**53)] | None
    text: Annotated[str, Meta(min_length=1, max_length=NOTE_CHARS_MAX)]
