"""A helper for the planted bugs that reply before writing to disk.

Effects are nested: `Persist` (a disk write) and `Emit` (an event) perform the effects in their `then` afterwards.
"""

from __future__ import annotations

from collections.abc import Sequence

from app.vocabulary.effects import Effect, Emit, Persist, Send


def reply_before_persist(effects: list[Effect]) -> list[Effect]:
    """Return the same effects, with the messages that wait for a disk write moved before the write."""
    early: list[Effect] = []
    late: list[Effect] = []
    for effect in effects:
        if isinstance(effect, Persist):
            early += _replies(effect.then)
            late.append(Persist(effect.writes, _without_replies(effect.then), effect.because))
        else:
            late.append(effect)
    return early + late


def _replies(then: Sequence[Effect]) -> list[Effect]:
    replies: list[Effect] = []
    for effect in then:
        if isinstance(effect, Send):
            replies.append(effect)
        elif isinstance(effect, Emit):
            replies += _replies(effect.then)
    return replies


def _without_replies(then: Sequence[Effect]) -> tuple[Effect, ...]:
    return tuple(
        Emit(effect.event, _without_replies(effect.then), effect.because)
        if isinstance(effect, Emit)
        else effect
        for effect in then
        if not isinstance(effect, Send)
    )
