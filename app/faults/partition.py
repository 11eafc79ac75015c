"""Network partitions: no messages pass between groups, in either direction. Partitions can overlap."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext, FormField, out_of_range, unknown_address
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import HealPartition, Partition
from app.vocabulary.events import NetworkPartitioned, PartitionHealed

PARTITIONS_MAX = 32
LABEL_MAX = 40


def check_partition(context: FaultContext, command: Partition) -> Refused | None:
    """Check that there are at least two non-empty groups and that no node is in two."""
    members = [node for group in command.groups for node in group]
    refused = unknown_address(context, *members)
    if refused is not None:
        return refused
    if len(command.groups) < 2 or not all(command.groups):
        return Refused("too-few-groups", {"groups": sum(1 for group in command.groups if group)})
    twice = next((node for index, node in enumerate(members) if node in members[:index]), None)
    if twice is not None:
        return Refused("node-in-two-groups", {"node": twice})
    if len(command.label) > LABEL_MAX:
        return out_of_range("length of label", len(command.label), 0, LABEL_MAX)
    if len(context.network.partitions) >= PARTITIONS_MAX:
        return Refused("too-many-partitions", {"limit": PARTITIONS_MAX})
    return None


def partition(context: FaultContext, command: Partition, cause: int) -> None:
    """Partition the network and drop the messages in flight between groups."""
    since = (context.now_us, context.seq)
    name = context.network.partition(command.groups, command.label, since)
    seq = context.emit(NetworkPartitioned(name, command.groups, command.label, context.now_us), cause)
    context.drop(context.network.remove_blocked(), seq)


def check_heal(context: FaultContext, command: HealPartition) -> Refused | None:
    if command.partition in context.network.partitions:
        return None
    names = ", ".join(context.network.partitions)
    return Refused("unknown-partition", {"partition": command.partition[:64], "allowed": names or "none"})


def heal(context: FaultContext, command: HealPartition, cause: int) -> None:
    split = context.network.heal_partition(command.partition)
    context.emit(PartitionHealed(command.partition, split.label), cause)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    """Draw a random split of all nodes into two groups."""
    mixed = rng.shuffle(list(context.machines))
    if len(mixed) < 2:
        return None
    cut = rng.uniform_int(1, len(mixed) - 1)
    return Partition((tuple(mixed[:cut]), tuple(mixed[cut:])), "random")


def endings(context: FaultContext) -> list[Command]:
    return [HealPartition(name) for name in context.network.partitions]


FAULT = Fault(
    name="partition",
    group="network",
    effect="partitions",
    begin=Action(Partition, check_partition, partition),
    end=Action(HealPartition, check_heal, heal),
    sentence="network-partitioned",
    band="bad",
    form=(FormField("groups", "groups"), FormField("label", "text", high=LABEL_MAX)),
    draw=draw,
    endings=endings,
    network=True,
)
