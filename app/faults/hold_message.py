"""Holds a message in flight until it is released."""

from __future__ import annotations

from app.faults.base import Fault, FaultContext
from app.faults.editing import fields
from app.faults.events import MessageReleased, MessageStopped
from app.faults.message_faults import MESSAGE, at_random, not_in_flight
from app.faults.selector import Messages, on_selected
from app.vocabulary.base import Command, Refused

HELD_MAX = 256


class HoldMessage(Command, frozen=True, tag="hold-message"):
    """Hold a message in flight at its current position.

    message: the message's ID, a kind of message, or a selector such as `{kind: accept, src: s1, dst: [s2, s3]}`.
    """

    message: Messages


class ReleaseMessage(Command, frozen=True, tag="release-message"):
    """Release a held message.

    message: as in `hold-message`.
    """

    message: Messages


def check_hold(context: FaultContext, message: int) -> Refused | None:
    """Check that the message is in flight and that fewer than `HELD_MAX` are held."""
    refused = not_in_flight(context, message)
    if refused is None and len(context.network.held) >= HELD_MAX:
        return Refused("too-many-held", {"limit": HELD_MAX})
    return refused


def hold(context: FaultContext, id_: int, cause: int) -> None:
    flight = context.network.hold(id_, context.now_us)
    message = flight.message
    event = MessageStopped(flight.id, message.KIND, flight.src, flight.dst, context.now_us, fields(message))
    context.emit(event, cause)


def check_release(context: FaultContext, message: int) -> Refused | None:
    """Check that the message is held."""
    if message in context.network.held:
        return None
    held = ", ".join(str(id_) for id_ in context.network.held) or "none"
    return Refused("not-held", {"message": message, "allowed": held[:200]})


def release(context: FaultContext, id_: int, cause: int) -> None:
    flight = context.network.release(id_, context.now_us)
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
        release(context, message, cause)


def endings(context: FaultContext) -> list[Command]:
    """Return the commands that release all held messages. Under manual delivery, waiting is not a fault."""
    return [] if context.is_manual else [ReleaseMessage(id_) for id_ in context.network.held]


FAULT = Fault(
    name="hold-message",
    group="messages",
    effect="none",
    begin=on_selected(HoldMessage, check_hold, hold),
    end=on_selected(ReleaseMessage, check_release, release),
    sentence="message-stopped",
    band="beat",
    form=(MESSAGE,),
    draw=at_random(HoldMessage),
    endings=endings,
)
