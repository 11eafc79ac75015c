"""C29: the log is trimmed before the snapshot that replaces it is on disk."""

from __future__ import annotations

from typing import Any

from app.consensus.chosen import Snapshot
from app.consensus.multipaxos.maintenance import SNAPSHOT, LogMaintenance
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Emit, Persist


class TrimFirstMaintenance(LogMaintenance):
    """Trims first and writes the snapshot afterwards."""

    __slots__ = ()

    def write(self, snapshot: Snapshot, trims: tuple[tuple[str, Any], ...], trimmed: Emit) -> Persist:
        return Persist(trims, (trimmed, Persist(((SNAPSHOT, snapshot),))))


SWITCH = PlantedBug(
    id="truncates-before-snapshot",
    number="C29",
    sentence="A replica discards votes before the snapshot that replaces them is on disk.",
    source="Chandra et al., Paxos Made Live (2007), section 5.5, snapshots; etcd-io/raft, the contract of Ready",
    caught_by=("recovery", "agreement", "applied"),
    plants={"upkeep": TrimFirstMaintenance},
)
