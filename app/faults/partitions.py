"""Helpers shared by the partition shapes, which block a set of one-way links until the fault ends."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.faults.base import (
    Action,
    ActiveFault,
    Draw,
    Fault,
    FaultContext,
    FormField,
    Links,
    Location,
    already_active,
    id_of,
    of_role,
    record_start,
)
from app.simulation.links import LinkBlock
from app.vocabulary.base import Command, Refused
from app.vocabulary.fault_effects import FaultEffect
from app.vocabulary.ids import NodeId

DRAWN_MAX = 256
"""If a fault cuts more links than this, its event lists only the nodes."""


def both_ways(one: tuple[NodeId, ...], other: tuple[NodeId, ...]) -> Links:
    """Return all links between two groups, in both directions."""
    return tuple(link for a in one for b in other for link in ((a, b), (b, a)))


def too_few_replicas(context: FaultContext, least: int) -> Refused | None:
    """Return a rejection if there are fewer than `least` storage nodes."""
    count = len(of_role(context, "storage"))
    return None if count >= least else Refused("too-few-replicas", {"count": count, "least": least})


def _undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
    context.network.unblock_links(active.id)


def make_partition_fault(
    name: str,
    command: type[Command],
    links: Callable[[FaultContext, Any], Links],
    check: Callable[[FaultContext, Any], Refused | None],
    draw: Draw,
    *,
    effect: FaultEffect,
    form: tuple[FormField, ...] = (),
    mark: Callable[[Any], str] = lambda _: "",
    nodes: Callable[[Any], tuple[NodeId, ...]] = lambda _: (),
) -> Fault:
    """Build a fault that cuts `links`. `mark` distinguishes its instances, and `nodes` are those it centres on."""

    def check_begin(context: FaultContext, params: Any) -> Refused | None:
        return check(context, params) or already_active(context, name, mark(params))

    def begin(context: FaultContext, params: Any, cause: int) -> None:
        cut = links(context, params)
        context.network.block_links(
            id_of(name, mark(params)), LinkBlock(dict.fromkeys(cut), (context.now_us, context.seq))
        )
        drawn = cut if len(cut) <= DRAWN_MAX else ()
        where = Location(mark(params), nodes(params), drawn)
        seq = record_start(context, name, params, cause, where, inside=True)
        context.drop(context.network.remove_blocked(), seq)

    return Fault(
        name=name,
        group="network",
        effect=effect,
        begin=Action(command, check_begin, begin),
        end=None,
        sentence="fault-began",
        band="bad",
        form=form,
        draw=draw,
        network=True,
        undo=_undo,
    )
