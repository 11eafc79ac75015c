"""A state transfer rolls a replica back."""

from __future__ import annotations

from app.consensus.chosen import Snapshot
from app.consensus.multipaxos.maintenance import LogMaintenance
from app.consensus.planted_bug import PlantedBug


class AnySnapshotMaintenance(LogMaintenance):
    """Installs every snapshot it receives."""

    __slots__ = ()

    def is_newer(self, snapshot: Snapshot) -> bool:
        return True


SWITCH = PlantedBug(
    id="installs-older-state",
    sentence="A replica installs a snapshot that is older than its own state.",
    source="etcd-io/raft, raft.restore: a snapshot at or below the commit index is ignored; etcd issue 10166",
    caught_by=("recovery", "applied", "agreement"),
    plants={"upkeep": AnySnapshotMaintenance},
)
