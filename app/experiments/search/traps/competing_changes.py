"""A trap for membership changes: two leaders remove different members, and the two new majorities do not overlap.

Source: Ongaro, "bug in single-server membership changes", raft-dev, July 2015 (the case of two removals).
"""

from __future__ import annotations

from typing import Any

from app.consensus.commands import AddReplica, RemoveReplica
from app.experiments.search.traps.base import WAIT_ELECTIONS, Trap
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class CompetingChanges(Trap):
    """Isolate the leader with an uncommitted removal. When a successor is elected, split the group in half and remove the
    old leader. Each half is then a majority of one of the two configurations."""

    def start(self, leader: NodeId) -> None:
        def isolate_soon(event: Any) -> None:
            # A successor changes nothing until it knows that the previous change is committed.
            self.harness.schedule(self.election_us // 2, lambda: self._isolate(leader))

        members = self._members()
        spares = self.others(*members)
        if len(members) % 2 == 0:
            self._isolate(leader)
        elif spares and self.harness.submit(AddReplica(spares[0])):
            # Only an even-sized group has two changes with disjoint majorities.
            self.when(("configuration-in-force",), isolate_soon, lambda event: True)

    def _members(self) -> tuple[NodeId, ...]:
        members: tuple[NodeId, ...] = self.harness.group.configurations[-1].members
        return members

    def _remove(self, node: NodeId) -> bool:
        return self.harness.may_remove() and self.harness.submit(RemoveReplica(node))

    def _isolate(self, leader: NodeId) -> None:
        followers = [node for node in self.others(leader) if node in self._members()]
        if len(followers) < 3 or not self._remove(followers[0]):
            return
        end_isolation = self._partition([leader])

        def split(event: Any) -> None:
            # The member that the old leader removed is of no use to it, so it joins the successor.
            half = list(dict.fromkeys([event.node, *followers]))[: (len(followers) + 1) // 2]
            self._partition(half)
            self._remove(leader)
            self.harness.submit(end_isolation)

        self.when(("leader-elected",), split, lambda event: event.node != leader)

    def _partition(self, nodes: list[NodeId]) -> Command:
        """Cut these replicas off from the others for a while. Return the command that ends it sooner."""
        pair = self.partition(nodes, self.others(*nodes))
        self.harness.inject(pair, WAIT_ELECTIONS * self.election_us)
        return pair.repair
