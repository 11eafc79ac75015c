"""A lying disk: fsync acknowledges writes that are only cached, and the next crash loses them."""

from __future__ import annotations

from app.faults.base import OUTSIDE
from app.faults.disks import make_disk_fault
from app.simulation.disk import Disk
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class LoseFsync(Command, frozen=True, tag="lose-fsync"):
    """Make a node's disk acknowledge writes that the next crash will lose."""

    node: NodeId


def begin(disk: Disk, command: LoseFsync) -> None:
    disk.lying = True


def end(disk: Disk) -> None:
    """Flush the cache, making all acknowledged writes durable."""
    disk.lying = False
    disk.cached = {}


FAULT = make_disk_fault("lost-fsync", LoseFsync, begin, end, model=OUTSIDE, effect="loses-writes")
