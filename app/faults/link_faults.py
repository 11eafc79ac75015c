"""Helpers shared by the lasting faults of one link, all links of a node, or all links."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.faults.base import (
    INSIDE,
    Action,
    ActiveFault,
    Draw,
    Fault,
    FaultContext,
    FormField,
    Location,
    Model,
    already_active,
    id_of,
    of_role,
    out_of_range,
    record_start,
    unknown_address,
)
from app.simulation.links import Impairment, LinkFault
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.fault_effects import FaultEffect

ENDS = (
    FormField("src", "any-node"),
    FormField("dst", "any-node"),
    FormField("both", "bool", False),
)
"""The fields that select links: from `src` to `dst` ("" for any node), and the reverse if `both`."""


def location_of(command: Any) -> Location:
    """Return the location of a link fault, marked like `s1>s2`, `*>s2` or `s1-s2` (both directions)."""
    src, dst = command.src, command.dst
    mark = f"{src or '*'}{'-' if command.both else '>'}{dst or '*'}"
    if src and dst:
        return Location(mark, links=((src, dst), (dst, src)) if command.both else ((src, dst),))
    return Location(mark, tuple(node for node in (src, dst) if node))


def _make_draw(command: Any, field: FormField) -> Draw:
    """Return a `Draw` with a strength near the form's default, for one link, a storage node's links, or all links."""

    def draw(context: FaultContext, rng: Stream) -> Command | None:
        usual = int(field.default)
        strength = rng.uniform_int(max(field.low, usual // 4), min(field.high, 2 * usual))
        src, dst, *_ = [*rng.shuffle(of_role(context, "storage")), "", ""]
        kind = rng.uniform_int(0, 3)
        ends = {0: ("", ""), 1: (src, "")}.get(kind, (src, dst))
        drawn: Command = command(strength, *ends, rng.chance_ppm(500_000))
        return drawn

    return draw


def _check_ends(context: FaultContext, params: Any) -> Refused | None:
    refused = unknown_address(context, *(node for node in (params.src, params.dst) if node))
    if refused is None and params.src and params.src == params.dst:
        return Refused("link-to-itself", {"node": params.src})
    return refused


def _undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
    context.network.remove_link_fault(active.id)


def make_link_fault(
    name: str,
    command: type[Command],
    impairment: Callable[[Any], Impairment],
    field: FormField,
    *,
    effect: FaultEffect,
    model: Model = INSIDE,
    needs: Callable[[FaultContext], Refused | None] | None = None,
    band: str = "beat",
    group: str = "links",
) -> Fault:
    """Build a fault that impairs links. `field` is its strength and first field, and `needs` an extra check."""

    def check(context: FaultContext, params: Any) -> Refused | None:
        refused = _check_ends(context, params)
        refused = refused or out_of_range(field.name, getattr(params, field.name), field.low, field.high)
        refused = refused or (needs(context) if needs is not None else None)
        return refused or already_active(context, name, location_of(params).mark)

    def begin(context: FaultContext, params: Any, cause: int) -> None:
        where = location_of(params)
        fault = LinkFault(params.src, params.dst, params.both, impairment(params))
        context.network.add_link_fault(id_of(name, where.mark), fault)
        record_start(context, name, params, cause, where, inside=FAULT.inside(context, params))

    FAULT = Fault(
        name=name,
        group=group,
        effect=effect,
        begin=Action(command, check, begin),
        end=None,
        sentence="fault-began",
        band=band,
        model=model,
        form=(field, *ENDS),
        draw=_make_draw(command, field),
        network=True,
        undo=_undo,
    )
    return FAULT
