"""Validate a talk together with the prepared actions of its live slides, which anybody may have written."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec

from app.formats.talk import Talk, parse_talk
from app.i18n import translate, with_full_stop
from app.i18n.validation import validation_message
from app.orchestration.api.secrets import may_hold_secret
from app.world.registry import decode_command


def parse_talk_with_actions(
    plain: Any, until_us: int, stored_images: Mapping[str, int] | None = None
) -> Talk:
    """Like `parse_talk`. Each action must also be a command without a Secret value, because a talk is shared whole."""
    talk = parse_talk(plain, until_us, stored_images)
    for index, step in enumerate(talk.steps):
        for number, action in enumerate(step.actions or ()):
            field = f"steps[{index}].actions[{number}]"
            try:
                decode_command(action)
            except msgspec.ValidationError as error:
                problem = with_full_stop(validation_message(error))
                raise ValueError(translate("error-talk-action", field=field, problem=problem)) from None
            if may_hold_secret(action):
                raise ValueError(translate("error-talk-secret", field=field))
    return talk
