"""The student on whose behalf runs are created.

It is a context variable, so that every way of creating a run records the owner in the run's first write.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import NamedTuple


class Creator(NamedTuple):
    """student: the owner of new runs, or "". copies_secrets: copied commands keep their Secret values."""

    student: str = ""
    copies_secrets: bool = True


NO_STUDENT = Creator()
creator: ContextVar[Creator] = ContextVar("creator", default=NO_STUDENT)
