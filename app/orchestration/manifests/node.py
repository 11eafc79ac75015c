"""Node (v1). A manifest either adds a compute machine or updates an existing Node."""

from __future__ import annotations

from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.fields import bad_value
from app.orchestration.objects.node import ZONE_LABEL, Node
from app.orchestration.objects.quantity import CPU, GPU, MEMORY, extended_error, is_extended, parse_quantity
from app.vocabulary.effects import AddMachine

CPU_MILLI, MEMORY_MIB = 4_000, 8_192
"""Default capacity, the same as for the `add-node` command."""


def _node(node: Node, where: str, written: Document) -> Node:
    problem = extended_error(_extended(node.status.allocatable or node.status.capacity))
    if problem is not None:
        _, value, allowed = problem
        raise bad_value("status.allocatable", value, allowed)
    return node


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
        extended=tuple(sorted(_extended(offer).items())),
        cordoned=node.spec.unschedulable,
    )


def _extended(offer: dict[str, str]) -> dict[str, int]:
    return {
        name: parse_quantity(amount, name)
        for name, amount in offer.items()
        if is_extended(name) and name != GPU
    }


CHECKS: Checks = {Node: _node}
