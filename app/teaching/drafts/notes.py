"""Turn a run's notes into captions of its draft."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from app.formats.note import Note
from app.formats.talk import TalkStep
from app.teaching.drafts.steps import LEAD_IN_US
from app.teaching.drafts.story import QUIET_US, Draft

OPENING_STEPS = 2
"""The title and the first slide of the introduction stay in front."""


def add_notes(draft: Draft, notes: Sequence[Note], oldest_us: int) -> None:
    """Put the run's note on the title slide, and give each other note a slide, unless it is far from the story.

    oldest_us: the earliest moment that retention has kept.
    """
    steps = list(draft.talk.steps)
    from_us, to_us = max(oldest_us, draft.talk.first_us - QUIET_US), draft.talk.last_us + QUIET_US
    for note in notes:
        if note.at_us is None:
            steps[0] = replace(steps[0], caption=note.text)
        elif from_us <= note.at_us <= to_us:
            later = (index for index in range(OPENING_STEPS, len(steps)) if steps[index].at_us >= note.at_us)
            index = next(later, len(steps))
            play_us = min(LEAD_IN_US, note.at_us - oldest_us)
            steps.insert(index, TalkStep(note.at_us, note.text, play_us, [], steps[index - 1].emphasis))
        else:
            draft.shortened = True
    draft.talk = replace(draft.talk, steps=steps)
