"""The only effect that this package defines."""

from __future__ import annotations

from app.vocabulary.base import Operation
from app.vocabulary.effects import Effect


class Propose(Effect, frozen=True):
    """Propose a leader's write to the log. The storage node calls `replica.propose(at, op)`.

    because: the causing log entry if the work was queued, or None for the entry being handled.
    """

    op: Operation
    because: int | None = None
