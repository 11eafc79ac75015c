"""Faults paired with the commands that repair them, for `Runner.inject`."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from app.faults.base import FaultContext
from app.faults.clock_drift import DriftClock
from app.faults.heal import EndFault
from app.faults.hold_message import HoldMessage, ReleaseMessage
from app.faults.link_delay import DelayLink
from app.faults.link_duplication import DuplicateOnLink
from app.faults.link_loss import LoseOnLink
from app.faults.link_reordering import ReorderLink
from app.faults.wipe import WipeDisk
from app.vocabulary.base import Command
from app.vocabulary.commands import (
    CutLink,
    HealLink,
    HealNetwork,
    HealPartition,
    KillNode,
    Partition,
    PauseNode,
    RestartNode,
    ResumeNode,
)
from app.vocabulary.ids import NodeId


class FaultPair(NamedTuple):
    """The commands that start and end a fault."""

    fault: Command
    repair: Command


def kill(node: NodeId) -> FaultPair:
    return FaultPair(KillNode(node), RestartNode(node))


def pause(node: NodeId) -> FaultPair:
    return FaultPair(PauseNode(node), ResumeNode(node))


def wipe(node: NodeId) -> FaultPair:
    return FaultPair(WipeDisk(node), RestartNode(node))


def drift_clock(node: NodeId, ppm: int) -> FaultPair:
    return FaultPair(DriftClock(node, ppm), EndFault(f"clock-drift:{node}"))


def partition(context: FaultContext, *groups: Iterable[NodeId]) -> FaultPair:
    """Pair a partition with its own repair. Submit it before any other partition, because its ID is the next one."""
    return FaultPair(Partition(tuple(map(tuple, groups))), HealPartition(context.network.next_partition()))


def cut_link(src: NodeId, dst: NodeId, both: bool) -> FaultPair:
    return FaultPair(CutLink(src, dst, both), HealLink(src, dst, both))


def delay_link(src: NodeId, dst: NodeId, delay_us: int) -> FaultPair:
    return FaultPair(DelayLink(delay_us, src, dst), EndFault(f"link-delay:{src}>{dst}"))


def lose_between(one: NodeId, other: NodeId, ppm: int) -> FaultPair:
    return FaultPair(LoseOnLink(ppm, one, other, both=True), EndFault(f"link-loss:{one}-{other}"))


def duplicate_between(one: NodeId, other: NodeId, ppm: int) -> FaultPair:
    return FaultPair(DuplicateOnLink(ppm, one, other, both=True), EndFault(f"link-duplication:{one}-{other}"))


def reorder_between(one: NodeId, other: NodeId, ppm: int) -> FaultPair:
    return FaultPair(ReorderLink(ppm, one, other, both=True), EndFault(f"link-reordering:{one}-{other}"))


def hold_message(message: int) -> FaultPair:
    return FaultPair(HoldMessage(message), ReleaseMessage(message))


def until_network_heals(fault: Command) -> FaultPair:
    """Pair any network fault with the repair of the whole network. It needs no running simulation."""
    return FaultPair(fault, HealNetwork())
