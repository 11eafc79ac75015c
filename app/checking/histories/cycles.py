"""Finds cycles in a transaction dependency graph. A cycle means that no serial order exists.

A. Adya, "Weak consistency: a generalized theory and optimistic implementations for distributed transactions"
(1999).
K. Kingsbury, P. Alvaro, "Elle: inferring isolation anomalies from experimental observations" (2020).
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator

WW, WR, RW, REAL_TIME, JUNCTION = 1, 2, 4, 8, 16
"""Edge kinds, as bits: write-write, write-read, read-write and real-time order.

JUNCTION is an edge out of a junction, which is not a transaction (`Graph.junction`).
"""
EDGE_LABELS = {
    WW: "is overwritten by",
    WR: "is read by",
    RW: "did not see",
    REAL_TIME: "ended before",
    JUNCTION: "",
}
TRIES_MAX = 100
"""The number of RW edges tried per component when looking for G-single. Beyond that it may be reported as G2-item."""

Cycle = list[tuple[int, int]]
"""The (transaction, kind of edge to the next one) pairs around a cycle."""


class Graph:
    """A dependency graph over transaction numbers.

    antidependencies: False for models that allow stale reads and lost updates. RW edges are then left out.
    """

    def __init__(self, size: int, antidependencies: bool = True) -> None:
        self.antidependencies = antidependencies
        self.successors: list[dict[int, int]] = [{} for _ in range(size)]

    def junction(self) -> int:
        """Add and return a helper vertex that connects two sets of transactions with a linear number of edges."""
        self.successors.append({})
        return len(self.successors) - 1

    def add(self, source: int, target: int, kind: int) -> None:
        """Add an edge: `source` must precede `target`."""
        if source != target and (kind != RW or self.antidependencies):
            self.successors[source][target] = self.successors[source].get(target, 0) | kind


def anomalies(graph: Graph) -> Iterator[tuple[str, Cycle]]:
    """Yield (anomaly name, cycle) for the strongly connected components."""
    if not components(graph, WW | WR | RW | REAL_TIME | JUNCTION):
        return
    for name, cycle in _classify_cycles(graph, JUNCTION | REAL_TIME):
        yield name, [(vertex, kind) for vertex, kind in cycle if kind != JUNCTION]


def _classify_cycles(graph: Graph, extra_kinds: int) -> Iterator[tuple[str, Cycle]]:
    for name, allowed_kinds, kind in (("G0", WW, WW), ("G1c", WW | WR, WR)):
        for component in components(graph, allowed_kinds | extra_kinds):
            edge = next(_edges(graph, component, kind), None)
            if edge is not None:
                yield name, _shortest_cycle(graph, component, edge, allowed_kinds | extra_kinds, kind)
    for component in components(graph, WW | WR | RW | extra_kinds):
        cycle: Cycle = []
        for tried, edge in enumerate(_edges(graph, component, RW)):
            cycle = _shortest_cycle(graph, component, edge, WW | WR | extra_kinds, RW)
            if cycle or tried >= TRIES_MAX:
                break
        edge = next(_edges(graph, component, RW), None)
        if edge is not None:
            cycle = cycle or _shortest_cycle(graph, component, edge, WW | WR | RW | extra_kinds, RW)
            yield ("G-single" if [kind for _, kind in cycle].count(RW) == 1 else "G2-item"), cycle


def _strongest_kind(kinds: int) -> int:
    """Return the strongest of several edge kinds."""
    return kinds & -kinds


def _edges(graph: Graph, component: dict[int, None], kind: int) -> Iterator[tuple[int, int]]:
    for source in component:
        for target, kinds in graph.successors[source].items():
            if target in component and _strongest_kind(kinds) == kind:
                yield source, target


def _shortest_cycle(
    graph: Graph, component: dict[int, None], edge: tuple[int, int], allowed_kinds: int, kind: int
) -> Cycle:
    """Return the shortest cycle through `edge` using the edge kinds in `allowed_kinds`, or [] if there is none."""
    origin, start = edge
    parents: dict[int, int] = {start: origin}
    queue = deque([start])
    while queue and origin not in parents:
        vertex = queue.popleft()
        for successor, kinds in graph.successors[vertex].items():
            if kinds & allowed_kinds and successor in component and successor not in parents:
                parents[successor] = vertex
                queue.append(successor)
    if origin not in parents:
        return []
    reversed_cycle: Cycle = []
    at = origin
    while at != start:
        before = parents[at]
        reversed_cycle.append((before, _strongest_kind(graph.successors[before][at] & allowed_kinds)))
        at = before
    return [(origin, kind), *reversed(reversed_cycle)]


def components(graph: Graph, allowed_kinds: int) -> list[dict[int, None]]:
    """Return the non-trivial strongly connected components over the edge kinds in `allowed_kinds` (iterative Tarjan)."""
    order: dict[int, int] = {}
    low: dict[int, int] = {}
    path: dict[int, None] = {}
    found: list[dict[int, None]] = []
    for root in range(len(graph.successors)):
        if root in order:
            continue
        work = [(root, iter(graph.successors[root].items()))]
        order[root] = low[root] = len(order)
        path[root] = None
        while work:
            vertex, edges = work[-1]
            for successor, kinds in edges:
                if not kinds & allowed_kinds:
                    continue
                if successor not in order:
                    order[successor] = low[successor] = len(order)
                    path[successor] = None
                    work.append((successor, iter(graph.successors[successor].items())))
                    break
                if successor in path:
                    low[vertex] = min(low[vertex], order[successor])
            else:
                work.pop()
                if work:
                    low[work[-1][0]] = min(low[work[-1][0]], low[vertex])
                if low[vertex] == order[vertex]:
                    found.append(_pop_component(path, vertex))
    return [dict.fromkeys(sorted(component)) for component in found if len(component) > 1]


def _pop_component(path: dict[int, None], until: int) -> dict[int, None]:
    """Pop and return the end of the path, down to `until`."""
    component: dict[int, None] = {}
    while until not in component:
        component[path.popitem()[0]] = None
    return component
