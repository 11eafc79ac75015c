"""The effects of disk faults on nodes and on the cluster state.

The cluster state (entity kind -> ID -> fields) includes disk contents, so each fault logs the difference that it
makes. `cause` is the position (seq) of the causing log entry. A fault's `since` is the (time, seq) of its start.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from app.faults.base import record_end
from app.faults.editing import garble_value
from app.faults.events import DiskChanged
from app.simulation.machine import Machine
from app.vocabulary.base import Change, ClusterState, Fields
from app.vocabulary.effects import DAMAGED
from app.vocabulary.state import fold

if TYPE_CHECKING:
    from app.world.host import Host


def apply_change(
    host: Host, machine: Machine, reason: str, change: Callable[[], tuple[str, ...]], cause: int
) -> None:
    """Modify a disk without its process knowing, and emit `DiskChanged`. `change` returns the changed keys."""
    before = _node_state(host, machine)
    keys = change()
    if keys:
        state_changes = tuple(_difference(before, _node_state(host, machine)))
        host.emit(DiskChanged(machine.node, reason, keys, state_changes), cause)


def _node_state(host: Host, machine: Machine) -> ClusterState:
    """Return the cluster state of a node and its disk."""
    state: ClusterState = {}
    fold(state, host.programs.view(machine))
    # Copy it, because entities are merged in place.
    return {kind: {id_: dict(fields) for id_, fields in entities.items()} for kind, entities in state.items()}


def _difference(before: ClusterState, after: ClusterState) -> list[Change]:
    changes: list[Change] = []
    for kind in dict.fromkeys([*before, *after]):
        old, new = before.get(kind, {}), after.get(kind, {})
        for id_ in dict.fromkeys([*old, *new]):
            old_fields, new_fields = old.get(id_), new.get(id_)
            if new_fields is None:
                changes.append((kind, id_, None))
            elif old_fields != new_fields:
                changes += _replace_entity(kind, id_, old_fields, new_fields)
    return changes


def _replace_entity(kind: str, id_: str, old_fields: Fields | None, new_fields: Fields) -> list[Change]:
    # A merge cannot remove a field, so delete the entity first.
    has_removed_fields = old_fields is not None and any(name not in new_fields for name in old_fields)
    return [(kind, id_, None), (kind, id_, new_fields)] if has_removed_fields else [(kind, id_, new_fields)]


def report_lost_writes(
    host: Host, machine: Machine, cached: tuple[str, ...], before: ClusterState, cause: int
) -> None:
    """Emit `DiskChanged` for acknowledged writes that a crash lost."""
    state_changes = tuple(_difference(before, _node_state(host, machine)))
    host.emit(DiskChanged(machine.node, "lost", cached, state_changes), cause)


def before_crash(host: Host, machine: Machine) -> ClusterState:
    """Return the state that `report_lost_writes` compares against."""
    return _node_state(host, machine)


def fsync_fails(host: Host, machine: Machine) -> bool:
    """Apply any fatal disk fault at the end of an fsync. Return whether it killed the node."""
    disk = machine.disk
    if disk.failing:
        # After a failed fsync a process cannot know what is on its disk, so it stops. (Rebello et al., "Can
        # Applications Recover from fsync Failures?", 2020)
        host.kill(machine, host.active_faults[f"failing-disk:{machine.node}"].since[1])
        return True
    if disk.tearing:
        _tear(host, machine)
        return True
    return False


def _tear(host: Host, machine: Machine) -> None:
    disk, fault_rng = machine.disk, host.network.fault_rng
    disk.tearing = False
    disk.update_faulty()
    id_ = f"torn-write:{machine.node}"
    cause = record_end(host, id_, host.active_faults[id_].since[1])
    damage = None if host.rules.checksums else (lambda value: garble_value(value, fault_rng, host.machines))

    def tear() -> tuple[str, ...]:
        keys = disk.tear(damage)
        host.kill(machine, cause)
        return keys

    # The kill's own event reports its changes to the cluster state.
    apply_change(host, machine, "torn", tear, cause)


def end_overwritten_bit_rot(host: Host, machine: Machine) -> None:
    """End a bit rot fault after an fsync that has overwritten the damaged value."""
    id_ = f"bit-rot:{machine.node}"
    active = host.active_faults.get(id_)
    if active is not None and not machine.disk.damaged:
        record_end(host, id_, active.since[1])


def verify_checksums(host: Host, machine: Machine, cause: int) -> None:
    """Verify the checksums before a process starts, and discard the damaged values."""
    disk = machine.disk
    damaged_keys = tuple(disk.damaged)
    active = host.active_faults.get(f"bit-rot:{machine.node}")
    if active is not None:
        cause = record_end(host, active.id, cause)
    disk.damaged = {}
    disk.update_faulty()
    if not host.rules.checksums:
        return

    def discard() -> tuple[str, ...]:
        for key in damaged_keys:
            disk.content.pop(key, None)
        disk.content[DAMAGED] = damaged_keys
        return damaged_keys

    apply_change(host, machine, "damaged", discard, cause)
