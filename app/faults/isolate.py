"""Isolation: one node cannot receive, cannot send, or both."""

from __future__ import annotations

from app.faults.base import FaultContext, FormField, Links, id_of, invalid_choice, of_role, unknown_address
from app.faults.partitions import make_partition_fault
from app.simulation.links import Mark
from app.simulation.network import Network
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import NodeId

DIRECTIONS = ("both", "deaf", "mute")


class IsolateNode(Command, frozen=True, tag="isolate-node"):
    """Isolate one node from all others.

    way: "deaf" (it receives nothing), "mute" (it sends nothing) or "both".
    """

    node: NodeId
    way: str = "both"


def links(context: FaultContext, command: IsolateNode) -> Links:
    node = command.node
    others = [other for other in context.machines if other != node]
    inbound = tuple((other, node) for other in others) if command.way != "mute" else ()
    outbound = tuple((node, other) for other in others) if command.way != "deaf" else ()
    return inbound + outbound


def isolations(network: Network, src: str, dst: str) -> list[Mark]:
    """Return the isolations that block a link. Their lists of links leave out the balancer, which is not a node."""
    marks = (f"{src}.both", f"{src}.mute", f"{dst}.both", f"{dst}.deaf")
    return [block.since for mark in marks if (block := network.link_blocks.get(id_of("isolate", mark)))]


def check(context: FaultContext, command: IsolateNode) -> Refused | None:
    return unknown_address(context, command.node) or invalid_choice("way", command.way, DIRECTIONS)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return IsolateNode(rng.pick(of_role(context, "storage")), rng.pick(DIRECTIONS))


FAULT = make_partition_fault(
    "isolate",
    IsolateNode,
    links,
    check,
    draw,
    form=(FormField("node", "node"), FormField("way", "choice", "both", choices=DIRECTIONS)),
    mark=lambda command: f"{command.node}.{command.way}",
    nodes=lambda command: (command.node,),
    effect="partitions",
)
