"""A wipe: a node loses its disk and its memory. It must not vote again as the same acceptor."""

from __future__ import annotations

from app.faults import bit_rot
from app.faults.base import (
    Action,
    Fault,
    FaultContext,
    FormField,
    at,
    id_of,
    not_storage,
    record_end,
    record_instant,
)
from app.faults.memory import can_rejoin, one_at_a_time
from app.simulation.machine import DOWN
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import NodeId


class WipeDisk(Command, frozen=True, tag="wipe-disk"):
    """Erase a storage node's disk, killing the node first if it is running."""

    node: NodeId


def check(context: FaultContext, command: WipeDisk) -> Refused | None:
    """Check that the node is a storage node and that its disk is not already empty."""
    refused = not_storage(context, command.node)
    if refused is None and not context.machines[command.node].disk.content:
        return Refused("disk-empty", {"node": command.node})
    return refused


def rejoins(context: FaultContext, command: WipeDisk) -> bool:
    """Return whether the other replicas can readmit it as a new incarnation."""
    return can_rejoin(context, command.node)


def wipe(context: FaultContext, command: WipeDisk, cause: int) -> None:
    node, machine = command.node, context.machines[command.node]
    seq = record_instant(context, "wipe", command, cause, at(node), inside=rejoins(context, command))
    if machine.state != DOWN:
        context.kill(machine, seq)
    disk = machine.disk

    def empty() -> tuple[str, ...]:
        keys = tuple(disk.content)
        disk.content.clear()
        disk.damaged.clear()
        disk.update_faulty()
        return keys

    context.change_disk(machine, "wiped", empty, seq)
    rot = id_of(bit_rot.NAME, node)
    if rot in context.active_faults:
        record_end(context, rot, seq)


FAULT = Fault(
    name="wipe",
    group="disks",
    effect="stops-node",
    begin=Action(WipeDisk, check, wipe),
    end=None,
    sentence="disk-changed",
    band="bad",
    model=rejoins,
    form=(FormField("node", "storage"),),
    draw=one_at_a_time(WipeDisk),
)
