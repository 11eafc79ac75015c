"""A ring partition: each storage node reaches only its two neighbours."""

from __future__ import annotations

from app.faults.base import FaultContext, Links, of_role
from app.faults.partitions import both_ways, make_partition_fault, too_few_replicas
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused


class MakeRing(Command, frozen=True, tag="make-ring"):
    """Cut all links between storage nodes except those that form a ring, in scenario order."""


def links(context: FaultContext, command: MakeRing) -> Links:
    """Return all links except those between neighbours. The first and last nodes are neighbours."""
    nodes = of_role(context, "storage")
    cut: Links = ()
    for index, node in enumerate(nodes):
        for other in range(index + 2, len(nodes)):
            if (index, other) != (0, len(nodes) - 1):
                cut += both_ways((node,), (nodes[other],))
    return cut


def check(context: FaultContext, command: MakeRing) -> Refused | None:
    """Check that there are at least four storage nodes. Three already form a ring."""
    return too_few_replicas(context, 4)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return MakeRing()


FAULT = make_partition_fault("ring", MakeRing, links, check, draw, effect="cuts-links")
