"""Figure 8: an entry from an earlier term is committed by counting replicas."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.leader import Leader


class CountingLeader(Leader):
    """Commits any entry that a majority has, regardless of its term."""

    __slots__ = ()

    def may_commit(self, index: int) -> bool:
        return True


SWITCH = PlantedBug(
    id="raft-commits-older-terms",
    sentence="A leader commits an entry from an earlier term because it is stored on a majority.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), section 5.4.2 and "
    "figure 8",
    caught_by=("quorums", "agreement", "leader-completeness", "applied"),
    plants={"leader": CountingLeader},
)
