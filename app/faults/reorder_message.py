"""Reorders two messages in flight on the same link."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext
from app.faults.message_faults import MESSAGE, at_random, not_in_flight, reschedule
from app.simulation.flight import Flight
from app.vocabulary.base import Command, Refused


class ReorderMessage(Command, frozen=True, tag="reorder-message"):
    """Swap a message with the next one on its link.

    message: the ID of a message in flight.
    """

    message: int


def _next(context: FaultContext, flight: Flight) -> Flight | None:
    behind = [
        other
        for other in context.network.flights.values()
        if (other.src, other.dst) == (flight.src, flight.dst) and other.arrives_us > flight.arrives_us
    ]
    return min(behind, key=lambda other: (other.arrives_us, other.id), default=None)


def check(context: FaultContext, command: ReorderMessage) -> Refused | None:
    """Check that another message follows it on the link."""
    refused = not_in_flight(context, command.message)
    if refused is None and _next(context, context.network.flights[command.message]) is None:
        return Refused("nothing-behind", {"message": command.message})
    return refused


def reorder(context: FaultContext, command: ReorderMessage, cause: int) -> None:
    first = context.network.flights[command.message]
    second = _next(context, first)
    assert second is not None, "the check found one"
    reschedule(context, first, second.arrives_us, "overtaken", cause)
    reschedule(context, second, first.arrives_us, "overtaking", cause)


FAULT = Fault(
    name="reorder-message",
    group="messages",
    effect="none",
    begin=Action(ReorderMessage, check, reorder),
    end=None,
    sentence="message-moved",
    band="beat",
    form=(MESSAGE,),
    draw=at_random(ReorderMessage),
)
