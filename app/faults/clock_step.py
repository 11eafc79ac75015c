"""Clock step: a node's wall clock jumps. Timers and leases use the monotonic clock and must be unaffected."""

from __future__ import annotations

from app.faults import clock_skew
from app.faults.base import Action, Fault, FaultContext, FormField, id_of, of_role
from app.faults.clocks import WALL_US_MAX, invalid_clock_change, random_offset_us
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import SECOND, NodeId


class StepClock(Command, frozen=True, tag="step-clock"):
    """Step a node's wall clock by up to one day. The opposite step undoes it.

    by_us: positive for forwards, negative for backwards.
    """

    node: NodeId
    by_us: int


def check(context: FaultContext, command: StepClock) -> Refused | None:
    return invalid_clock_change(context, command.node, "by_us", command.by_us, WALL_US_MAX)


def step(context: FaultContext, command: StepClock, cause: int) -> None:
    machine = context.machines[command.node]
    clock = machine.clock
    context.set_clock(machine, cause, clock.drift_ppm, clock.offset_us + command.by_us)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return StepClock(rng.pick(of_role(context, "storage")), random_offset_us(rng))


def endings(context: FaultContext) -> list[Command]:
    """Return the commands that undo all steps, leaving active skews in place."""
    found: list[Command] = []
    for node, machine in context.machines.items():
        skew = context.active_faults.get(id_of(clock_skew.NAME, node))
        off_us = machine.clock.offset_us - (skew.detail["offset_us"] if skew is not None else 0)
        if off_us:
            found.append(StepClock(node, -off_us))
    return found


_STEP = Action(StepClock, check, step)
FAULT = Fault(
    name="clock-step",
    group="clocks",
    effect="shifts-clock",
    begin=_STEP,
    end=_STEP,
    sentence="clock-changed",
    band="p2",
    form=(FormField("node", "node"), FormField("by_us", "us", 10 * SECOND, -WALL_US_MAX, WALL_US_MAX)),
    draw=draw,
    endings=endings,
)
