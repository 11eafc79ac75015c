"""A follower's commit index passes the last entry known to match the leader's."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.server import Server


class OvercommittingServer(Server):
    """Assumes that its whole log matches the leader's."""

    __slots__ = ()

    def committed(self, by_leader: int, shared: int) -> int:
        return min(by_leader, self.log.last)


SWITCH = PlantedBug(
    id="raft-commits-what-was-not-compared",
    sentence="A follower commits entries that are not known to match the leader's log.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), figure 2, "
    "AppendEntries 5: the index of the last new entry",
    caught_by=("equal-states", "applied", "agreement"),
    plants={"server": OvercommittingServer},
)
