"""Bit rot: a stored value is silently corrupted. With checksums this is detected at the next start."""

from __future__ import annotations

from typing import Any

from app.faults.base import (
    Action,
    ActiveFault,
    Fault,
    FaultContext,
    FormField,
    already_active,
    at,
    not_storage,
    record_start,
)
from app.faults.editing import garble_value
from app.faults.memory import can_rejoin, one_at_a_time
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import NodeId

NAME = "bit-rot"


class RotDisk(Command, frozen=True, tag="rot-disk"):
    """Corrupt one value on a storage node's disk. The node does not read it until it restarts.

    key: the key to corrupt, or "" for a random one.
    """

    node: NodeId
    key: str = ""


def check(context: FaultContext, command: RotDisk) -> Refused | None:
    """Check that the key exists and that the disk has no other bit rot."""
    refused = not_storage(context, command.node)
    if refused is not None:
        return refused
    content = context.machines[command.node].disk.content
    if not content:
        return Refused("disk-empty", {"node": command.node})
    if command.key and command.key not in content:
        allowed = ", ".join(list(content)[:24])
        return Refused("no-such-key", {"key": command.key[:64], "node": command.node, "allowed": allowed})
    return already_active(context, NAME, command.node)


def is_detected(context: FaultContext, command: RotDisk) -> bool:
    """Return whether checksums detect the damage and the replica can then rejoin, as it would after a wipe."""
    return context.rules.checksums and can_rejoin(context, command.node)


def rot(context: FaultContext, command: RotDisk, cause: int) -> None:
    node, machine = command.node, context.machines[command.node]
    disk, fault_rng = machine.disk, context.network.fault_rng
    key = command.key or fault_rng.pick(list(disk.content))
    inside = is_detected(context, command)
    resolved = RotDisk(node, key)
    seq = record_start(context, NAME, resolved, cause, at(node), inside=inside)
    disk.damaged[key] = disk.content[key]
    disk.update_faulty()
    if context.rules.checksums:
        return  # The checksum will fail, so the corrupted value is never read.

    def change() -> tuple[str, ...]:
        disk.content[key] = garble_value(disk.content[key], fault_rng, context.machines)
        return (key,)

    context.change_disk(machine, "rotten", change, seq)


def undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
    """Restore the original value."""
    [node] = active.nodes
    machine = context.machines[node]
    disk = machine.disk
    was: dict[str, Any] = disk.damaged
    disk.damaged = {}
    disk.update_faulty()
    if context.rules.checksums:
        return

    def change() -> tuple[str, ...]:
        disk.content.update(was)
        return tuple(was)

    context.change_disk(machine, "repaired", change, cause)


FAULT = Fault(
    name=NAME,
    group="disks",
    effect="none",
    begin=Action(RotDisk, check, rot),
    end=None,
    sentence="fault-began",
    band="kube",
    model=is_detected,
    form=(FormField("node", "storage"), FormField("key", "disk-key")),
    draw=one_at_a_time(RotDisk),
    undo=undo,
)
