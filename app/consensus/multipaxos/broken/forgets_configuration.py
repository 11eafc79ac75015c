"""The configuration is not restored from snapshots."""

from __future__ import annotations

from typing import Any

from app.consensus.configuration import Configurations
from app.consensus.planted_bug import PlantedBug


class UnsavedConfigurations(Configurations):
    """Keeps the initial configuration after starting from a snapshot."""

    __slots__ = ()

    def restore(self, snapshot: tuple[Any, ...]) -> None:
        pass


SWITCH = PlantedBug(
    id="snapshot-without-configuration",
    sentence="A replica restored from a snapshot loses the configuration and uses the initial set of voters.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 5.1: the latest configuration in the snapshot",
    caught_by=("progress", "equal-states", "configurations", "quorums", "agreement", "applied", "one-leader"),
    plants={"configurations": UnsavedConfigurations},
)
