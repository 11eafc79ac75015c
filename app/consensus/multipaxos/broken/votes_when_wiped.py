"""A wiped replica votes without rejoining."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.consensus.membership import IDENTITY, Membership
from app.consensus.planted_bug import PlantedBug


class WipeIgnoringMembership(Membership):
    """Treats a blank disk as that of a new replica."""

    __slots__ = ()

    def identity_on(self, disk: Mapping[str, Any]) -> int | None:
        incarnation: int = disk.get(IDENTITY, 0)
        return incarnation


SWITCH = PlantedBug(
    id="wiped-replica-votes",
    sentence="A replica whose disk was wiped votes immediately, although it has lost its promises and votes.",
    source="Chandra et al., Paxos Made Live (2007), section 5.1, handling disk corruption; Michael et al., "
    "Recovering Shared Objects Without Stable Storage (2017)",
    caught_by=("promises", "votes", "votes-safe", "agreement", "one-value-per-ballot", "recovery", "applied"),
    plants={"membership": WipeIgnoringMembership},
)
