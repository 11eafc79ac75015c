"""A delayed AppendEntries removes later entries."""

from __future__ import annotations

from collections.abc import Sequence

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.log import Log
from app.consensus.raft.messages import Entry


class ShrinkingLog(Log):
    """Truncates after the last entry of each message, even without a conflict."""

    __slots__ = ()

    def take(self, entries: Sequence[Entry]) -> tuple[list[int], list[Entry]]:
        cut, fresh = super().take(entries)
        if entries and not fresh and entries[-1].index < self.last and entries[-1].index > self.base_index:
            cut = self.cut(entries[-1].index + 1)
        return cut, fresh


SWITCH = PlantedBug(
    id="raft-late-message-shortens-log",
    sentence="A follower truncates its log after the entries of a delayed message, although none of them conflict.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), figure 2, "
    "AppendEntries 3: only if an existing entry conflicts with a new one",
    caught_by=(
        "append-only",
        "quorums",
        "leader-completeness",
        "agreement",
        "applied",
        "votes-safe",
        "equal-states",
    ),
    plants={"log": ShrinkingLog},
)
