"""Helpers shared by the lasting faults of one node's disk."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.faults.base import (
    INSIDE,
    Action,
    ActiveFault,
    Draw,
    Fault,
    FaultContext,
    FormField,
    Model,
    already_active,
    at,
    of_role,
    record_start,
    unknown_node,
)
from app.simulation.disk import Disk
from app.simulation.machine import Machine
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.fault_effects import FaultEffect
from app.vocabulary.ids import NodeId


def no_disk(context: FaultContext, node: NodeId) -> Refused | None:
    """Return a rejection if the node does not exist or does not use its disk."""
    refused = unknown_node(context, node)
    if refused is None and context.machines[node].spec.role not in ("storage", "api"):
        return Refused("no-disk", {"node": node})
    return refused


def pick_disk(context: FaultContext, rng: Stream) -> NodeId:
    """Pick a storage node, preferably one with unsynced writes, where a disk fault can do harm."""
    replicas = of_role(context, "storage")
    busy = [node for node in replicas if context.machines[node].disk.unsynced]
    return rng.pick(busy or replicas)


def _validate(
    context: FaultContext, name: str, params: Any, check: Callable[[FaultContext, Any], Refused | None]
) -> Refused | None:
    return (
        no_disk(context, params.node) or check(context, params) or already_active(context, name, params.node)
    )


def make_disk_fault(
    name: str,
    command: type[Command],
    begin: Callable[[Disk, Any], None],
    end: Callable[[Disk], None],
    *,
    effect: FaultEffect,
    model: Model = INSIDE,
    form: tuple[FormField, ...] = (),
    check: Callable[[FaultContext, Any], Refused | None] = lambda _context, _params: None,
    draw: Draw | None = None,
    healed: Callable[[FaultContext, Machine, int], None] = lambda _context, _machine, _cause: None,
) -> Fault:
    """Build a lasting disk fault. `begin` and `end` change the disk, and `healed` runs after `end`."""

    def perform(context: FaultContext, params: Any, cause: int) -> None:
        inside = FAULT.inside(context, params)
        begin(disk := context.machines[params.node].disk, params)
        disk.update_faulty()
        record_start(context, name, params, cause, at(params.node), inside=inside)

    def undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
        end((machine := context.machines[active.nodes[0]]).disk)
        machine.disk.update_faulty()
        healed(context, machine, cause)

    FAULT = Fault(
        name=name,
        group="disks",
        effect=effect,
        begin=Action(command, lambda context, params: _validate(context, name, params, check), perform),
        end=None,
        sentence="fault-began",
        band="kube",
        model=model,
        form=(FormField("node", "storage"), *form),
        draw=draw or (lambda context, rng: command(pick_disk(context, rng))),
        undo=undo,
    )
    return FAULT
