"""Fold events into the part of the cluster state that the health model reads."""

from __future__ import annotations

from msgspec import Struct

from app.vocabulary.base import ClusterState, Event
from app.vocabulary.state import fold

TRACKED_TAGS = (
    "run-started",
    "machine-added",
    "machine-removed",
    "node-killed",
    "node-paused",
    "node-restarted",
    "node-resumed",
    "network-partitioned",
    "partition-healed",
    "link-cut",
    "link-healed",
    "network-changed",
    "fault-began",
    "fault-ended",
    "replica-blank",
    "replica-rejoined",
    "configuration-chosen",
    "configuration-in-force",
    "leadership-tallied",
)


class StateTracker(Struct):
    """Keeps `state` up to date for consumers that read events and have no full cluster state."""

    state: ClusterState = {}

    def apply(self, event: Event) -> None:
        """Apply an event whose tag is in `TRACKED_TAGS`."""
        fold(self.state, event.changes())
