"""AppendEntries without the consistency check."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.log import Log


class UncheckedLog(Log):
    """Checks that the preceding entry exists, but not its term."""

    __slots__ = ()

    def matches(self, index: int, term: int) -> bool:
        return index <= self.last


SWITCH = PlantedBug(
    id="raft-appends-without-comparing",
    sentence="A follower appends entries although the preceding entry does not match the leader's.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), section 5.3 and "
    "figure 2, AppendEntries 2",
    caught_by=("log-matching", "quorums", "equal-states", "applied", "agreement"),
    plants={"log": UncheckedLog},
)
