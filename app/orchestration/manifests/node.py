"""Node (v1). A manifest either adds a compute machine or updates an existing Node."""

from __future__ import annotations

from app.orchestration.objects.node import ZONE_LABEL, Node
from app.orchestration.objects.quantity import CPU, GPU, MEMORY, is_extended, parse_quantity
from app.vocabulary.effects import AddMachine

CPU_MILLI, MEMORY_MIB = 4_000, 8_192
"""Default capacity, the same as for the `add-node` command."""


def machine_of(node: Node) -> AddMachine:
    """Return the request to add the machine that a Node manifest describes."""
    offer, labels = node.status.allocatable or node.status.capacity, node.metadata.labels
    return AddMachine(
        node.key,
        labels.get(ZONE_LABEL, ""),
        parse_quantity(offer.get(CPU, ""), CPU) or CPU_MILLI,
        parse_quantity(offer.get(MEMORY, ""), MEMORY) // (1 << 20) or MEMORY_MIB,
        parse_quantity(offer.get(GPU, ""), GPU) // 1_000,
        tuple(sorted(labels.items())),
        tuple((taint.key, taint.value, taint.effect) for taint in node.spec.taints),
        extended=tuple(sorted(extended_resources(offer).items())),
        cordoned=node.spec.unschedulable,
    )


def extended_resources(offer: dict[str, str]) -> dict[str, int]:
    return {
        name: parse_quantity(amount, name)
        for name, amount in offer.items()
        if is_extended(name) and name != GPU
    }
