"""Duplicates one message in flight, as a retransmission by the sender's transport would."""

from __future__ import annotations

from app.faults.base import Fault, FaultContext
from app.faults.message_faults import MESSAGE, at_random, find_flight, unknown_message
from app.faults.selector import Messages, on_selected
from app.vocabulary.base import Command, Refused
from app.vocabulary.events import MessageSent


class DuplicateMessage(Command, frozen=True, tag="duplicate-message"):
    """Send a second copy of a message from its sender.

    message: as in `hold-message`. It may be in flight or held.
    """

    message: Messages


def check(context: FaultContext, message: int) -> Refused | None:
    """Check that the message exists and is authentic. A sender cannot authenticate what it did not write."""
    flight = find_flight(context, message)
    if flight is None:
        return unknown_message(message)
    if not context.network.is_authentic(flight):
        return Refused("message-not-genuine", {"message": message})
    return None


def duplicate(context: FaultContext, id_: int, cause: int) -> None:
    original = find_flight(context, id_)
    assert original is not None, "the check found it"
    flight = context.network.copy(original, context.now_us, context.seq)
    message = flight.message
    event = MessageSent(
        flight.id, message.KIND, flight.src, flight.dst, flight.sent_us, flight.arrives_us, message.label()
    )
    seq = context.emit(event, cause)
    context.schedule_arrival(flight)
    if context.is_manual:
        context.suspend(flight, seq)


FAULT = Fault(
    name="duplicate-message",
    group="messages",
    effect="none",
    begin=on_selected(DuplicateMessage, check, duplicate),
    end=None,
    sentence="message-sent",
    band="beat",
    form=(MESSAGE,),
    draw=at_random(DuplicateMessage),
)
