"""Drops one message in flight."""

from __future__ import annotations

from app.faults.base import Fault, FaultContext
from app.faults.message_faults import MESSAGE, at_random, find_flight, unknown_message
from app.faults.selector import Messages, on_selected
from app.vocabulary.base import Command, Refused


class DropMessage(Command, frozen=True, tag="drop-message"):
    """Drop a message that is in flight or held.

    message: as in `hold-message`.
    """

    message: Messages


def check(context: FaultContext, message: int) -> Refused | None:
    """Check that the message is in flight or held."""
    return None if find_flight(context, message) is not None else unknown_message(message)


def drop(context: FaultContext, message: int, cause: int) -> None:
    network = context.network
    flight = network.flights.pop(message, None) or network.held.pop(message)[0]
    context.drop([flight], cause, "dropped")


FAULT = Fault(
    name="drop-message",
    group="messages",
    effect="none",
    begin=on_selected(DropMessage, check, drop),
    end=None,
    sentence="message-dropped",
    band="beat",
    form=(MESSAGE,),
    draw=at_random(DropMessage),
)
