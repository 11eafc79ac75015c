"""The base class of the parts of a report."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from typing import Any, ClassVar, TypeVar

from msgspec import Struct

from app.vocabulary.base import ClusterState
from app.world.registry import EVENTS
from app.world.report.context import NEVER, Context

Handler = TypeVar("Handler", bound=Callable[[Any, Context, Any], None])


def on(*events: str | type) -> Callable[[Handler], Handler]:
    """Call a detector's method with each event of these tags, and each signal of these types."""

    def register(method: Handler) -> Handler:
        vars(method)["events"] = [EVENTS[one] if isinstance(one, str) else one for one in events]
        return method

    return register


class Detector(Struct, tag=True):
    """Reads some events, and reports through the context. Its fields are its whole state, and are stored as JSON.

    KINDS: the kinds of episode that it reports.
    """

    KINDS: ClassVar[tuple[str, ...]] = ()

    due_us: int = NEVER

    def listens_to(self, context: Context, event: type) -> bool:
        """Return whether a frequent event is needed now. Set `context.resubscribe` when the answer changes."""
        return True

    def wake_at(self, context: Context, at_us: int) -> None:
        """Have `on_due` called before the first entry from this time on, unless an earlier call is pending."""
        if at_us < self.due_us:
            self.due_us, context.due_us = at_us, min(at_us, context.due_us)

    def on_due(self, context: Context) -> None:
        """Handle the time that was passed to `wake_at`."""

    def restore(self, context: Context, state: ClusterState) -> None:
        """Start from a keyframe instead of from the first entry."""


@cache
def subscriptions(detector: type[Detector]) -> list[tuple[type, str]]:
    """Return the event types that a detector handles, each with the name of the method."""
    methods = {name: method for base in reversed(detector.__mro__) for name, method in vars(base).items()}
    return [(event, name) for name, method in methods.items() for event in getattr(method, "events", ())]
