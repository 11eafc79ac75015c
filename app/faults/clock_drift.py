"""Clock drift: a node's clocks run fast or slow. Leases are safe only while drift stays within their bound."""

from __future__ import annotations

from app.faults.base import (
    Action,
    ActiveFault,
    Fault,
    FaultContext,
    FormField,
    already_active,
    at,
    of_role,
    record_start,
)
from app.faults.clocks import affected_machine, invalid_clock_change
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import NodeId

NAME = "clock-drift"
PPM_MAX = 500_000


class DriftClock(Command, frozen=True, tag="drift-clock"):
    """Make a node's clocks run fast or slow, by up to 50%.

    drift_ppm: the drift in parts per million, negative for slow.
    """

    node: NodeId
    drift_ppm: int


def check(context: FaultContext, command: DriftClock) -> Refused | None:
    refused = invalid_clock_change(context, command.node, "drift_ppm", command.drift_ppm, PPM_MAX)
    return refused or already_active(context, NAME, command.node)


def bounded(context: FaultContext, command: DriftClock) -> bool:
    """Return whether the drift is within the bound that leases allow for."""
    return abs(command.drift_ppm) <= context.rules.drift_ppm_max


def drift(context: FaultContext, command: DriftClock, cause: int) -> None:
    machine = context.machines[command.node]
    seq = record_start(context, NAME, command, cause, at(command.node), inside=bounded(context, command))
    context.set_clock(machine, seq, command.drift_ppm, machine.clock.offset_us)


def undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
    machine = affected_machine(context, active)
    context.set_clock(machine, cause, 0, machine.clock.offset_us)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    """Draw a drift. Half of the draws are limited to the bound, if there is one."""
    bound = context.rules.drift_ppm_max
    most = bound if bound and rng.chance_ppm(500_000) else PPM_MAX
    return DriftClock(rng.pick(of_role(context, "storage")), rng.uniform_int(-most, most))


FAULT = Fault(
    name=NAME,
    group="clocks",
    effect="shifts-clock",
    begin=Action(DriftClock, check, drift),
    end=None,
    sentence="fault-began",
    band="p2",
    model=bounded,
    form=(FormField("node", "node"), FormField("drift_ppm", "ppm", 10_000, -PPM_MAX, PPM_MAX)),
    draw=draw,
    undo=undo,
)
