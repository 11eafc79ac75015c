"""The single-server membership change bug: the algorithm of Ongaro's dissertation without the fix of July 2015.

Two leaders of different terms each change the same configuration by one server. Each new majority overlaps the old one,
but the two need not overlap each other. The fix makes a leader commit an entry of its own term first, which stops the
other leader's change from ever winning an election. `control_change_on_append` is the same algorithm with the fix.
"""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.broken.control_change_on_append import AppendTimeElection, AppendTimeServer
from app.consensus.raft.leader import Leader
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect


class EarlyChangeServer(AppendTimeServer):
    """Accepts membership changes as soon as it is elected."""

    __slots__ = ()

    def lead(self, at: Moment, leader: Leader) -> list[Effect]:
        self.leading = True
        return super().lead(at, leader)

    def may_propose(self, leader: Leader) -> bool:
        return leader.elected


SWITCH = PlantedBug(
    id="raft-changes-members-too-early",
    sentence="A new leader appends and uses a membership change before it has committed an entry of its own term.",
    source="Ongaro, bug in single-server membership changes, raft-dev (July 2015), "
    "groups.google.com/g/raft-dev/c/t4xj6dJTP6E",
    caught_by=("leader-completeness", "agreement", "append-only"),
    plants={"server": EarlyChangeServer, "election": AppendTimeElection},
)
