"""Fault injection: the `FAULTS` registry and the commands that start, end and heal faults."""

from __future__ import annotations

from app.faults import (
    authentication,
    bit_rot,
    bridge,
    clock_drift,
    clock_skew,
    clock_step,
    cut_link,
    delay_message,
    deliver_message,
    drop_message,
    duplicate_message,
    edit_message,
    failing_disk,
    forge,
    forge_message,
    full_disk,
    hold_message,
    isolate,
    kill,
    link_bandwidth,
    link_corruption,
    link_delay,
    link_duplication,
    link_loss,
    link_reordering,
    lost_fsync,
    majority,
    missing_image,
    network_conditions,
    partition,
    pause,
    registry_down,
    reorder_message,
    replay,
    replay_message,
    ring,
    set_delivery,
    slow_disk,
    tamper,
    torn_write,
    wipe,
)
from app.faults.base import Action, Fault
from app.faults.events import EVENTS as EVENTS
from app.faults.heal import Healer
from app.faults.set_nemesis import act as nemesis_action
from app.vocabulary.fault_effects import FaultEffect

FAULTS: tuple[Fault, ...] = (
    kill.FAULT,
    pause.FAULT,
    partition.FAULT,
    cut_link.FAULT,
    majority.FAULT,
    isolate.FAULT,
    ring.FAULT,
    bridge.FAULT,
    network_conditions.FAULT,
    link_delay.FAULT,
    link_loss.FAULT,
    link_duplication.FAULT,
    link_reordering.FAULT,
    link_bandwidth.FAULT,
    link_corruption.FAULT,
    hold_message.FAULT,
    drop_message.FAULT,
    duplicate_message.FAULT,
    delay_message.FAULT,
    reorder_message.FAULT,
    edit_message.FAULT,
    clock_step.FAULT,
    clock_skew.FAULT,
    clock_drift.FAULT,
    slow_disk.FAULT,
    full_disk.FAULT,
    failing_disk.FAULT,
    lost_fsync.FAULT,
    torn_write.FAULT,
    bit_rot.FAULT,
    wipe.FAULT,
    registry_down.FAULT,
    missing_image.FAULT,
    forge.FAULT,
    forge_message.FAULT,
    tamper.FAULT,
    replay_message.FAULT,
    replay.FAULT,
    authentication.FAULT,
)
"""All faults, in the order in which the dashboard lists them."""

HEALER = Healer(FAULTS)
DRAWABLE: tuple[str, ...] = tuple(fault.name for fault in FAULTS if fault.draw is not None)
"""The names of the faults that a nemesis can start."""

ACTIONS: tuple[Action, ...] = tuple(
    {
        action.command: action
        for action in (
            *(action for fault in FAULTS for action in (fault.begin, fault.end) if action is not None),
            *HEALER.actions(),
            deliver_message.ACTION,
            set_delivery.ACTION,
            nemesis_action(DRAWABLE),
        )
    }.values()
)
"""All commands of this package, without duplicates."""


def commands_with(*effects: FaultEffect) -> tuple[str, ...]:
    """Return the types of the commands that start a fault with one of these effects."""
    return tuple(fault.begin_tag for fault in FAULTS if fault.effect in effects)
