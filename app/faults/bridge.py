"""A bridge partition: the storage nodes are split into two halves, and one node still reaches both."""

from __future__ import annotations

from app.faults.base import FaultContext, FormField, Links, not_storage, of_role
from app.faults.partitions import both_ways, make_partition_fault, too_few_replicas
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import NodeId


class MakeBridge(Command, frozen=True, tag="make-bridge"):
    """Split the storage nodes into two halves that are connected only through one bridge node.

    node: the bridge.
    """

    node: NodeId


def links(context: FaultContext, command: MakeBridge) -> Links:
    others = tuple(node for node in of_role(context, "storage") if node != command.node)
    middle = len(others) // 2
    return both_ways(others[:middle], others[middle:])


def check(context: FaultContext, command: MakeBridge) -> Refused | None:
    """Check that the bridge is a storage node and that each half has at least one node."""
    return not_storage(context, command.node) or too_few_replicas(context, 3)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return MakeBridge(rng.pick(of_role(context, "storage")))


FAULT = make_partition_fault(
    "bridge",
    MakeBridge,
    links,
    check,
    draw,
    form=(FormField("node", "storage"),),
    mark=lambda command: str(command.node),
    nodes=lambda command: (command.node,),
    effect="cuts-links",
)
