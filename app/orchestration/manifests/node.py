"""Node (v1): a compute machine as described, or changes of one that there is."""

from __future__ import annotations

from typing import Any

from app.orchestration.fields import (
    EFFECTS,
    Level,
    Shape,
    bad_value,
    boolean,
    label_value,
    list_of,
    one_of,
    qualified_name,
    quantities,
    text,
)
from app.orchestration.manifests.metadata import METADATA, named
from app.orchestration.objects.node import ZONE_LABEL, Node, NodeSpec, NodeStatus, Taint
from app.orchestration.objects.quantity import CPU, GPU, MEMORY, extended, extended_problem, parse_quantity
from app.vocabulary.effects import AddMachine

CPU_MILLI, MEMORY_MIB = 4_000, 8_192
"""Of a machine whose manifest does not say, as with the command `add-node`."""
_TAINT = Shape(
    Taint,
    {"key": qualified_name, "value": label_value, "effect": one_of(*EFFECTS)},
    required=("key", "effect"),
    harmless="timeAdded",
)
_SPEC = Shape(
    NodeSpec,
    {"taints": list_of(_TAINT, high=16), "unschedulable": boolean},
    harmless="podCIDR podCIDRs providerID externalID configSource",
)
_STATUS = Shape(
    NodeStatus,
    {"allocatable": quantities, "capacity": quantities},
    harmless="addresses conditions config daemonEndpoints declaredFeatures features images nodeInfo phase runtimeHandlers"
    " volumesAttached volumesInUse",
)
_LEVEL = Level(
    {"apiVersion": text, "kind": text, "metadata": METADATA, "spec": _SPEC, "status": _STATUS},
    required=("metadata",),
)


def read_node(document: Any) -> Node:
    """A Node (v1)."""
    found = _LEVEL(document, "")
    node = Node(
        named(Node, found["metadata"]), found.get("spec", NodeSpec()), found.get("status", NodeStatus())
    )
    offer = node.status.allocatable or node.status.capacity
    problem = extended_problem(_extended(offer))
    if problem is not None:
        _, value, allowed = problem
        raise bad_value("status.allocatable", value, allowed)
    return node


def machine_of(node: Node) -> AddMachine:
    """The machine that a manifest describes."""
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
        name: parse_quantity(amount, name) for name, amount in offer.items() if extended(name) and name != GPU
    }
