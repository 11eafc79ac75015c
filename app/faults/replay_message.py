"""Replays one message: the simulated intruder records it and resends it after its delivery."""

from __future__ import annotations

from msgspec.structs import replace

from app.faults.base import Action, Fault, FaultContext, Location, record_instant
from app.faults.forge import intruder_up, is_authenticated
from app.faults.message_faults import MESSAGE, at_random, not_in_flight
from app.simulation.links import REPLAY
from app.vocabulary.base import Command, Refused


class ReplayMessage(Command, frozen=True, tag="replay-message"):
    """Make the intruder record a message and resend it unchanged after its delivery.

    message: the ID of a message in flight.
    """

    message: int


def check(context: FaultContext, command: ReplayMessage) -> Refused | None:
    """Check that the intruder is up and that no other fault affects the message."""
    refused = intruder_up(context) or not_in_flight(context, command.message)
    if refused is None and context.network.flights[command.message].fate:
        return Refused("message-doomed", {"message": command.message})
    return refused


def replay(context: FaultContext, command: ReplayMessage, cause: int) -> None:
    flight = context.network.flights[command.message]
    inside = context.network.authentication
    where = Location(links=((flight.src, flight.dst),))
    seq = record_instant(context, "replay-message", command, cause, where, inside=inside)
    context.network.put(replace(flight, fate=REPLAY, fate_seq=seq))


FAULT = Fault(
    name="replay-message",
    group="intruder",
    effect="none",
    begin=Action(ReplayMessage, check, replay),
    end=None,
    sentence="fault-began",
    band="bad",
    model=is_authenticated,
    form=(MESSAGE,),
    draw=at_random(ReplayMessage),
)
