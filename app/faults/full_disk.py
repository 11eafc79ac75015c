"""A full disk: writes wait until there is space again. They never fail or complete partially."""

from __future__ import annotations

from app.faults.base import FaultContext
from app.faults.disks import make_disk_fault
from app.simulation.disk import Disk
from app.simulation.machine import Machine
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class FillDisk(Command, frozen=True, tag="fill-disk"):
    """Fill a node's disk. A running fsync completes, and later ones wait for space."""

    node: NodeId


def begin(disk: Disk, command: FillDisk) -> None:
    disk.full = True


def end(disk: Disk) -> None:
    disk.full = False


def healed(context: FaultContext, machine: Machine, cause: int) -> None:
    context.wake_disk(machine)


FAULT = make_disk_fault("full-disk", FillDisk, begin, end, healed=healed, effect="blocks-writes")
