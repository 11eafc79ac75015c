"""Delays one message in flight."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext, FormField, out_of_range
from app.faults.hold_message import release_if_held
from app.faults.message_faults import MESSAGE, any_flight, find_flight, reschedule, unknown_message
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import SECOND

BY_US_MAX = 600 * SECOND


class DelayMessage(Command, frozen=True, tag="delay-message"):
    """Delay a message in flight. A held message is released first.

    message: the message's ID.
    by_us: the extra delay, at most 600 s.
    """

    message: int
    by_us: int = SECOND


def check(context: FaultContext, command: DelayMessage) -> Refused | None:
    if find_flight(context, command.message) is None:
        return unknown_message(command.message)
    return out_of_range("by_us", command.by_us, 1, BY_US_MAX)


def delay(context: FaultContext, command: DelayMessage, cause: int) -> None:
    release_if_held(context, command.message, cause)
    flight = context.network.flights[command.message]
    reschedule(context, flight, flight.arrives_us + command.by_us, "delayed", cause)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    flight = any_flight(context, rng)
    if flight is None:
        return None
    # Up to twenty times its normal latency, so that the delay scales with the network.
    return DelayMessage(flight.id, rng.uniform_int(1, 20 * max(1, flight.arrives_us - flight.sent_us)))


FAULT = Fault(
    name="delay-message",
    group="messages",
    effect="none",
    begin=Action(DelayMessage, check, delay),
    end=None,
    sentence="message-moved",
    band="beat",
    form=(MESSAGE, FormField("by_us", "us", SECOND, 1, BY_US_MAX)),
    draw=draw,
)
