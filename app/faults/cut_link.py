"""Cuts one direction of a link, so that a node may be able to send but not receive."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext, FormField, unknown_address
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import CutLink, HealLink
from app.vocabulary.events import LinkCut, LinkHealed
from app.vocabulary.ids import NodeId


def _directions(command: CutLink | HealLink) -> list[tuple[NodeId, NodeId]]:
    there = (command.src, command.dst)
    return [there, (command.dst, command.src)] if command.both else [there]


def check_cut(context: FaultContext, command: CutLink) -> Refused | None:
    """Check that the nodes exist and differ, and that at least one requested direction is not yet cut."""
    refused = unknown_address(context, command.src, command.dst)
    if refused is not None:
        return refused
    if command.src == command.dst:
        return Refused("link-to-itself", {"node": command.src})
    if all(direction in context.network.cuts for direction in _directions(command)):
        return Refused("already-cut", {"src": command.src, "dst": command.dst})
    return None


def cut(context: FaultContext, command: CutLink, cause: int) -> None:
    """Cut the link and drop the messages in flight on it."""
    for src, dst in _directions(command):
        if (src, dst) not in context.network.cuts:
            context.network.cut(src, dst, (context.now_us, context.seq))
            seq = context.emit(LinkCut(src, dst, context.now_us), cause)
            context.drop(context.network.remove_blocked(), seq)


def check_heal(context: FaultContext, command: HealLink) -> Refused | None:
    refused = unknown_address(context, command.src, command.dst)
    if refused is not None:
        return refused
    if not any(direction in context.network.cuts for direction in _directions(command)):
        return Refused("not-cut", {"src": command.src, "dst": command.dst})
    return None


def heal(context: FaultContext, command: HealLink, cause: int) -> None:
    for src, dst in _directions(command):
        if (src, dst) in context.network.cuts:
            context.network.heal_cut(src, dst)
            context.emit(LinkHealed(src, dst), cause)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    """Draw a cut of one of a replica's links, in one or both directions."""
    mixed = rng.shuffle(list(context.machines))
    replicas = [node for node in mixed if context.machines[node].spec.role == "storage"]
    if not replicas or len(mixed) < 2:
        return None
    peers = replicas[1:] if len(replicas) > 1 and rng.chance_ppm(700_000) else mixed
    other = next((node for node in peers if node != replicas[0]), mixed[0])
    ends = (replicas[0], other) if rng.chance_ppm(500_000) else (other, replicas[0])
    return CutLink(*ends, rng.chance_ppm(500_000))


def endings(context: FaultContext) -> list[Command]:
    return [HealLink(src, dst) for src, dst in context.network.cuts]


FAULT = Fault(
    name="cut-link",
    group="links",
    effect="cuts-links",
    begin=Action(CutLink, check_cut, cut),
    end=Action(HealLink, check_heal, heal),
    sentence="link-cut",
    band="bad",
    form=(FormField("src", "node"), FormField("dst", "node"), FormField("both", "bool", False)),
    draw=draw,
    endings=endings,
    network=True,
)
