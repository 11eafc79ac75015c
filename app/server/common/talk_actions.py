"""Validate a talk together with the prepared actions of its live slides, which anybody may have written."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec

from app.formats.talk import Talk, parse_talk
from app.i18n import translate, with_full_stop
from app.i18n.validation import validation_message
from app.orchestration.api.secrets import may_hold_secret
from app.scenarios.redaction import redact_command
from app.scenarios.redaction.placeholders import Placeholders
from app.world.registry import decode_command


def with_redacted_actions(plain: Any, placeholders: Placeholders) -> Any:
    """Remove the credentials of a real cluster from a talk that has not been validated yet."""
    match plain:
        case {"steps": [*steps]}:
            return plain | {"steps": [_redacted_step(step, placeholders) for step in steps]}
    return plain


def _redacted_step(step: Any, placeholders: Placeholders) -> Any:
    match step:
        case {"actions": [*actions]}:
            return step | {"actions": [redact_command(action, placeholders) for action in actions]}
    return step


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
