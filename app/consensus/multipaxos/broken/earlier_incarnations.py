"""A leader that counts the promise of a wiped replica for the replica's new incarnation."""

from __future__ import annotations

from app.consensus.configuration import Configuration
from app.consensus.multipaxos.leader import Leader
from app.consensus.planted_bug import PlantedBug


class LenientLeader(Leader):
    """Accepts a promise from any incarnation up to the member's current one, and so skips phase 1 after a rejoin."""

    __slots__ = ()

    def has_promises(self, configuration: Configuration) -> bool:
        members = configuration.members
        promises = [
            member for member in members if 0 <= self.promised.get(member.node, -1) <= member.incarnation
        ]
        return len(promises) >= configuration.q1


SWITCH = PlantedBug(
    id="counts-earlier-incarnations",
    sentence="A leader counts a promise from an earlier incarnation of a wiped replica, which has lost that promise.",
    source="Michael et al., Recovering Shared Objects Without Stable Storage (2017)",
    caught_by=("quorums",),
    plants={"leader": LenientLeader},
)
