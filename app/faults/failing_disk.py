"""A failing disk: every fsync returns an error. The node stops, since it cannot know what is on disk."""

from __future__ import annotations

from app.faults.disks import make_disk_fault
from app.simulation.disk import Disk
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class FailDisk(Command, frozen=True, tag="fail-disk"):
    """Make every fsync on a node fail. The node stops at its next fsync, and again after each restart."""

    node: NodeId


def begin(disk: Disk, command: FailDisk) -> None:
    disk.failing = True


def end(disk: Disk) -> None:
    disk.failing = False


FAULT = make_disk_fault("failing-disk", FailDisk, begin, end, effect="crashes-on-write")
