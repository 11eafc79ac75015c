"""The checkers' independent record of the voters and quorum sizes for each slot, built from the log.

A replica that loses its disk rejoins as a new incarnation, which counts as a different voter. `q1` and `q2` are the
phase-1 and phase-2 quorum sizes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from app.checking.verdict import Verdict
from app.vocabulary.ids import NodeId


class Group:
    """A configuration: its members (node -> incarnation), quorum sizes and first slot."""

    __slots__ = ("from_slot", "members", "q1", "q2")

    def __init__(self, members: Mapping[NodeId, int], q1: int, q2: int, from_slot: int) -> None:
        self.members = dict(members)
        self.q1, self.q2 = q1, q2
        self.from_slot = from_slot


class Groups:
    """The configurations of a run, and each node's current incarnation.

    If the log has no configuration events, a quorum is a majority of the non-spare storage nodes.
    """

    __slots__ = ("groups", "handlers", "incarnations")

    def __init__(self) -> None:
        self.groups = [Group({}, 1, 1, 1)]
        self.incarnations: dict[NodeId, int] = {}
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "run-started": self._on_run_started,
            "configuration-in-force": self._on_in_force,
            "configuration-chosen": self._on_chosen,
            "replica-rejoined": self._on_rejoined,
        }

    def _on_run_started(self, seq: int, event: Any) -> list[Verdict]:
        nodes = [
            machine.node for machine in event.machines if machine.role == "storage" and not machine.spare
        ]
        majority = len(nodes) // 2 + 1
        self.groups = [Group(dict.fromkeys(nodes, 0), majority, majority, 1)]
        return []

    def _on_in_force(self, seq: int, event: Any) -> list[Verdict]:
        if event.number == 0:
            self.groups = []
            return self._on_chosen(seq, event)
        return []

    def _on_chosen(self, seq: int, event: Any) -> list[Verdict]:
        members = dict(zip(event.members, event.incarnations, strict=True))
        self.groups.append(Group(members, event.q1, event.q2, event.from_slot))
        return []

    def _on_rejoined(self, seq: int, event: Any) -> list[Verdict]:
        self.incarnations[event.node] = event.incarnation
        return []

    def at(self, slot: int) -> Group:
        """Return the configuration that governs a slot."""
        latest = self.groups[-1]
        if latest.from_slot <= slot:
            return latest
        for group in reversed(self.groups):
            if group.from_slot <= slot:
                return group
        return self.groups[0]

    def may_vote(self, node: NodeId, group: Group) -> bool:
        """Return whether the node's current incarnation is a member."""
        return group.members.get(node, -1) == self.incarnations.get(node, 0)

    def count(self, nodes: Iterable[NodeId], group: Group) -> int:
        """Return how many of these nodes are members in their current incarnation."""
        return sum(1 for node in nodes if self.may_vote(node, group))
