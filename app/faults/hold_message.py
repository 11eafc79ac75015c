"""Holds a message in flight until it is released."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext
from app.faults.editing import fields
from app.faults.events import MessageReleased, MessageStopped
from app.faults.message_faults import MESSAGE, at_random, not_in_flight
from app.vocabulary.base import Command, Refused

HELD_MAX = 256


class HoldMessage(Command, frozen=True, tag="hold-message"):
    """Hold a message in flight at its current position.

    message: the message's ID.
    """

    message: int


class ReleaseMessage(Command, frozen=True, tag="release-message"):
    """Release a held message."""

    message: int


def check_hold(context: FaultContext, command: HoldMessage) -> Refused | None:
    """Check that the message is in flight and that fewer than `HELD_MAX` are held."""
    refused = not_in_flight(context, command.message)
    if refused is None and len(context.network.held) >= HELD_MAX:
        return Refused("too-many-held", {"limit": HELD_MAX})
    return refused


def hold(context: FaultContext, command: HoldMessage, cause: int) -> None:
    flight = context.network.hold(command.message, context.now_us)
    message = flight.message
    event = MessageStopped(flight.id, message.KIND, flight.src, flight.dst, context.now_us, fields(message))
    context.emit(event, cause)


def check_release(context: FaultContext, command: ReleaseMessage) -> Refused | None:
    """Check that the message is held."""
    if command.message in context.network.held:
        return None
    held = ", ".join(str(id_) for id_ in context.network.held) or "none"
    return Refused("not-held", {"message": command.message, "allowed": held[:200]})


def release(context: FaultContext, command: ReleaseMessage, cause: int) -> None:
    flight = context.network.release(command.message, context.now_us)
    message = flight.message
    event = MessageReleased(
        flight.id,
        message.KIND,
        flight.src,
        flight.dst,
        flight.sent_us,
        flight.arrives_us,
        message.label(),
    )
    context.emit(event, cause)
    context.schedule_arrival(flight)


def release_if_held(context: FaultContext, message: int, cause: int) -> None:
    if message in context.network.held:
        release(context, ReleaseMessage(message), cause)


def endings(context: FaultContext) -> list[Command]:
    return [ReleaseMessage(id_) for id_ in context.network.held]


FAULT = Fault(
    name="hold-message",
    group="messages",
    begin=Action(HoldMessage, check_hold, hold),
    end=Action(ReleaseMessage, check_release, release),
    sentence="message-stopped",
    band="beat",
    form=(MESSAGE,),
    draw=at_random(HoldMessage),
    endings=endings,
)
