"""A slow disk: every fsync takes several times as long. The node does not fail, which makes this hard to tolerate."""

from __future__ import annotations

from app.faults.base import FaultContext, FormField, out_of_range
from app.faults.disks import make_disk_fault, pick_disk
from app.simulation.disk import Disk
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import NodeId

TIMES_MAX = 1_000


class SlowDisk(Command, frozen=True, tag="slow-disk"):
    """Multiply a node's fsync latency, starting with the next fsync.

    times: the factor, from 2 to 1,000.
    """

    node: NodeId
    times: int = 10


def begin(disk: Disk, command: SlowDisk) -> None:
    disk.latency_factor = command.times


def end(disk: Disk) -> None:
    disk.latency_factor = 1


def check(context: FaultContext, command: SlowDisk) -> Refused | None:
    return out_of_range("times", command.times, 2, TIMES_MAX)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return SlowDisk(pick_disk(context, rng), rng.uniform_int(2, 40))


FAULT = make_disk_fault(
    "slow-disk",
    SlowDisk,
    begin,
    end,
    form=(FormField("times", "int", 10, 2, TIMES_MAX),),
    check=check,
    draw=draw,
    effect="slows-disk",
)
