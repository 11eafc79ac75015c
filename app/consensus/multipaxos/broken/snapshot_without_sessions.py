"""Snapshots omit the client sessions."""

from __future__ import annotations

from typing import Any

from app.consensus.planted_bug import PlantedBug
from app.consensus.state import SessionTable


class TruncatedTable(SessionTable):
    """Snapshots the stores but not the session records."""

    __slots__ = ()

    def snapshot(self) -> tuple[Any, ...]:
        epoch, _, states = super().snapshot()
        return (epoch, (), states)


SWITCH = PlantedBug(
    id="snapshot-without-sessions",
    sentence="Snapshots omit client sessions, so a restored replica cannot detect duplicate commands.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), sections 5.1 and 6.3: sessions are part of the state",
    caught_by=("equal-states", "exactly-once", "linearizability"),
    plants={"sessions": TruncatedTable},
)
