"""A state transfer loses key versions, which no response exposes."""

from __future__ import annotations

from typing import Any

from app.consensus.planted_bug import PlantedBug
from app.consensus.state import SessionTable


class VersionlessTable(SessionTable):
    """Resets every key to version 1 when it restores a snapshot."""

    __slots__ = ()

    def restore(self, snapshot: Any) -> None:
        epoch, sessions, (keys, *others) = snapshot
        fresh = tuple([(key, (value, 1, slot)) for key, (value, _, slot) in keys])
        super().restore((epoch, sessions, (fresh, *others)))


SWITCH = PlantedBug(
    id="snapshot-without-versions",
    sentence="A replica restored from a snapshot loses the version number of each key.",
    source="Schneider, Implementing Fault-Tolerant Services Using the State Machine Approach (1990), section 2: "
    "equal states; Chandra et al., Paxos Made Live (2007), section 6.2, checksums of replicated data",
    caught_by=("equal-states",),
    plants={"sessions": VersionlessTable},
)
