"""A majority partition: the storage nodes are split into two groups, and only the larger can make progress."""

from __future__ import annotations

from app.faults.base import FaultContext, FormField, Links, invalid_choice, of_role
from app.faults.partitions import both_ways, make_partition_fault, too_few_replicas
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused

SIDES = ("majority", "minority")


class SplitMajority(Command, frozen=True, tag="split-majority"):
    """Partition the storage nodes into a bare majority and a minority.

    leader: the side that gets the current leader, "majority" or "minority".
    """

    leader: str = "minority"


def links(context: FaultContext, command: SplitMajority) -> Links:
    nodes = of_role(context, "storage")
    leaders = [node for node in nodes if getattr(context.machines[node].process, "leading", False)]
    last = [node for node in nodes if node not in leaders]
    order = leaders + last if command.leader == "majority" else last + leaders
    majority = len(nodes) // 2 + 1
    return both_ways(tuple(order[:majority]), tuple(order[majority:]))


def check(context: FaultContext, command: SplitMajority) -> Refused | None:
    return invalid_choice("leader", command.leader, SIDES) or too_few_replicas(context, 3)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    return SplitMajority(rng.pick(SIDES))


FAULT = make_partition_fault(
    "majority",
    SplitMajority,
    links,
    check,
    draw,
    form=(FormField("leader", "choice", "minority", choices=SIDES),),
    effect="partitions",
)
