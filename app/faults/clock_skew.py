"""Clock skew: a node's wall clock has a constant offset until the fault ends."""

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
from app.faults.clocks import WALL_US_MAX, affected_machine, invalid_clock_change, random_offset_us
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import SECOND, NodeId

NAME = "clock-skew"


class SkewClock(Command, frozen=True, tag="skew-clock"):
    """Offset a node's wall clock by a constant of up to one day.

    offset_us: positive for ahead, negative for behind.
    """

    node: NodeId
    offset_us: int


def check(context: FaultContext, command: SkewClock) -> Refused | None:
    refused = invalid_clock_change(context, command.node, "offset_us", command.offset_us, WALL_US_MAX)
    return refused or already_active(context, NAME, command.node)


def skew(context: FaultContext, command: SkewClock, cause: int) -> None:
    machine = context.machines[command.node]
    seq = record_start(context, NAME, command, cause, at(command.node), inside=True)
    context.set_clock(machine, seq, machine.clock.drift_ppm, machine.clock.offset_us + command.offset_us)


def undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
    machine = affected_machine(context, active)
    clock = machine.clock
    context.set_clock(machine, cause, clock.drift_ppm, clock.offset_us - active.detail["offset_us"])


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return SkewClock(rng.pick(of_role(context, "storage")), random_offset_us(rng))


FAULT = Fault(
    name=NAME,
    group="clocks",
    effect="shifts-clock",
    begin=Action(SkewClock, check, skew),
    end=None,
    sentence="fault-began",
    band="p2",
    form=(FormField("node", "node"), FormField("offset_us", "us", SECOND, -WALL_US_MAX, WALL_US_MAX)),
    draw=draw,
    undo=undo,
)
