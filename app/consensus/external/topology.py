"""The neighbours that the broadcast workload suggests to each node."""

from __future__ import annotations

from math import isqrt

from app.vocabulary.ids import NodeId

CHILDREN = {"tree": 2, "tree2": 2, "tree3": 3, "tree4": 4, "line": 1}


def neighbours(topology: str, nodes: tuple[NodeId, ...]) -> dict[NodeId, list[NodeId]]:
    """Return each node's neighbours. Every link goes both ways."""
    width = isqrt(len(nodes) - 1) + 1

    def linked(low: int, high: int) -> bool:
        if topology == "grid":
            return high - low == width or (high - low == 1 and high % width != 0)
        return topology == "total" or (high - 1) // CHILDREN[topology] == low

    return {
        node: [peer for j, peer in enumerate(nodes) if i != j and linked(min(i, j), max(i, j))]
        for i, node in enumerate(nodes)
    }
