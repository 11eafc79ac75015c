"""Network-wide message loss, duplication and reordering rates."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext, FormField, out_of_range
from app.simulation.conditions import FaultRates
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import SetNetwork
from app.vocabulary.events import NetworkChanged

PPM = 1_000_000


def check_rates(context: FaultContext, command: SetNetwork) -> Refused | None:
    for field in ("loss_ppm", "duplicate_ppm", "reorder_ppm"):
        refused = out_of_range(field, getattr(command, field), 0, PPM)
        if refused is not None:
            return refused
    return None


def set_rates(context: FaultContext, command: SetNetwork, cause: int) -> None:
    """Set the rates for new messages. Messages already in flight are not affected."""
    rates = FaultRates(command.loss_ppm, command.duplicate_ppm, command.reorder_ppm)
    context.network.set_rates(rates)
    context.emit(NetworkChanged(rates.loss_ppm, rates.duplicate_ppm, rates.reorder_ppm), cause)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return SetNetwork(rng.uniform_int(0, 200_000), rng.uniform_int(0, 200_000), rng.uniform_int(0, 400_000))


def endings(context: FaultContext) -> list[Command]:
    """Return the command that restores the scenario's rates, if they have changed."""
    conditions = context.network.conditions.rates
    if context.network.rates == conditions:
        return []
    return [SetNetwork(conditions.loss_ppm, conditions.duplicate_ppm, conditions.reorder_ppm)]


_SET = Action(SetNetwork, check_rates, set_rates)


FAULT = Fault(
    name="weather",
    group="network",
    effect="drops-messages",
    begin=_SET,
    end=_SET,
    sentence="network-changed",
    band="beat",
    form=tuple(FormField(f"{what}_ppm", "ppm", 0, 0, PPM) for what in ("loss", "duplicate", "reorder")),
    draw=draw,
    endings=endings,
    network=True,
)
