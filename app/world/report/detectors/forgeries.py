"""Report the forged, altered and replayed messages that nodes accepted because authentication was off."""

from __future__ import annotations

from typing import Any

from app.vocabulary.events import (
    MessageDelivered,
    MessageRefused,
    MessageSent,
)
from app.vocabulary.ids import SECOND
from app.world.report.causes import remember
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.model import Action

GAP_US = 3 * SECOND


class Forgeries(Detector):
    """suspect: by ID, the messages that were altered or that the intruder sent, with the action behind each."""

    KINDS = ("forgery-accepted",)

    suspect: dict[int, Action | None] = {}

    def listens_to(self, context: Context, event: type) -> bool:
        return event not in (MessageSent, MessageDelivered) or not context.is_authenticated

    @on("fault-began", "fault-ended")
    def on_fault(self, context: Context, event: Any) -> None:
        context.resubscribe |= event.fault == "authentication"

    @on("message-sent", "message-edited")
    def on_sent(self, context: Context, event: Any) -> None:
        if type(event) is not MessageSent or context.node(event.src).get("role") == "intruder":
            remember(self.suspect, event.id, context.causes.of_entry(context.cause))

    @on("message-delivered")
    def on_delivered(self, context: Context, event: MessageDelivered) -> None:
        if event.id in self.suspect or context.node(event.src).get("role") == "intruder":
            episode = context.occur("forgery-accepted", "", "error", self.suspect.pop(event.id, None), GAP_US)
            context.episodes.update(episode, [event.dst])
            context.charge(episode, "accepted_forgeries")

    @on("message-refused")
    def on_refused(self, context: Context, event: MessageRefused) -> None:
        context.count("rejected_messages")
