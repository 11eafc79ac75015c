"""The names that distinguish background traffic from the user's work. `model/background.ts` has the same rules."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from app.vocabulary.base import Event

JOB_PREFIX = "synod-bg-"
KEY_PREFIX = "bg"
SESSION = "bg"
_ROUTINE_SUBJECTS: dict[object, str] = {
    "task-requested": "job",
    "job-started": "job",
    "pod-bound": "pod",
    "job-finished": "job",
    "task-answered": "job",
}
"""The tags of the key events that every task has, and the field that names the task."""


def is_background_name(name: str) -> bool:
    """Return whether a Job or pod, named with or without its namespace, belongs to the traffic."""
    return name.removeprefix("default/").startswith(JOB_PREFIX)


def is_background_session(session: str) -> bool:
    """Return whether a client session, such as `w1.bg@0`, carries the traffic's writes."""
    return f".{SESSION}@" in session


def is_key_event(event: Event) -> bool:
    """Return whether an event is a key event. The traffic's routine steps are not, or they would bury the user's."""
    return event.LANDMARK and not is_routine_step(event.__struct_config__.tag, partial(getattr, event))


def is_routine_step(tag: object, value_of: Callable[[str], Any]) -> bool:
    """Return whether an event is a step that each of the traffic's tasks takes. value_of: returns a field by name."""
    field = _ROUTINE_SUBJECTS.get(tag)
    return field is not None and is_background_name(value_of(field))
