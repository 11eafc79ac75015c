"""Turns message authentication on or off. While it is off, nodes accept forged, altered and replayed messages."""

from __future__ import annotations

from app.faults.base import Action, ActiveFault, Fault, FaultContext, FormField, record_end, record_start
from app.simulation.links import ALTERED, REPLAY
from app.simulation.machine import DELIVERY
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused

ID = "authentication"


class SetAuthentication(Command, frozen=True, tag="set-authentication"):
    """Turn sender verification and replay detection on or off."""

    on: bool = False


def check(context: FaultContext, command: SetAuthentication) -> Refused | None:
    if context.network.authentication == command.on:
        return Refused("authentication-is", {"state": "on" if command.on else "off"})
    return None


def is_harmless(context: FaultContext, command: SetAuthentication) -> bool:
    """Return whether the change is safe: it turns authentication on, or no message is being forged, altered or
    replayed.
    """
    network = context.network
    if command.on:
        return True
    impairments = [link_fault.impairment for link_fault in network.link_faults.values()]
    if any(
        impairment.corrupt_ppm or impairment.tamper_ppm or impairment.replay_ppm for impairment in impairments
    ):
        return False
    flights = [*network.flights.values(), *(flight for flight, _ in network.held.values())]
    for machine in context.machines.values():
        flights += [first for kind, first, _ in machine.waiting if kind == DELIVERY]
        flights += [flight for flight, _ in machine.cpu.queue] if machine.cpu else []
    return all(
        flight.src == flight.claims and flight.fate not in ALTERED and flight.fate != REPLAY
        for flight in flights
    )


def set_authentication(context: FaultContext, command: SetAuthentication, cause: int) -> None:
    """Apply the setting. A deviation from the scenario's setting is an active fault until it is reverted."""
    inside = is_harmless(context, command)
    context.network.authentication = command.on
    if command.on == context.network.conditions.authentication and ID in context.active_faults:
        record_end(context, ID, cause)
    else:
        record_start(context, ID, command, cause, inside=inside)


def undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
    context.network.authentication = context.network.conditions.authentication


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return SetAuthentication(False)


FAULT = Fault(
    name=ID,
    group="intruder",
    effect="none",
    begin=Action(SetAuthentication, check, set_authentication),
    end=None,
    sentence="fault-began",
    band="kube",
    model=is_harmless,
    form=(FormField("on", "bool", False),),
    draw=draw,
    undo=undo,
)
