"""A torn write: power fails during an fsync, leaving a prefix of its writes on disk and the next one half written.

As in any journal, a record with a bad checksum marks the end of the log. It was never acknowledged, so nothing is
lost. Without checksums, the half-written value is read as if it were valid.
"""

from __future__ import annotations

from typing import Any

from app.faults.base import FaultContext
from app.faults.disks import make_disk_fault
from app.simulation.disk import Disk
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class TearWrite(Command, frozen=True, tag="tear-write"):
    """Crash a node in the middle of its current or next fsync."""

    node: NodeId


def begin(disk: Disk, command: TearWrite) -> None:
    disk.tearing = True


def end(disk: Disk) -> None:
    disk.tearing = False


def is_detected(context: FaultContext, command: Any) -> bool:
    """Return whether checksums are on, in which case the half-written value is discarded."""
    return context.rules.checksums


FAULT = make_disk_fault("torn-write", TearWrite, begin, end, model=is_detected, effect="crashes-on-write")
