"""C30: a configuration takes effect before its window has passed."""

from __future__ import annotations

from app.consensus.configuration import Configurations
from app.consensus.planted_bug import PlantedBug


class NoWindowConfigurations(Configurations):
    """Activates a configuration in the next slot, while the open slots in the window still use the old one."""

    __slots__ = ()

    def first_slot_of(self, slot: int) -> int:
        return slot + 1


SWITCH = PlantedBug(
    id="configuration-before-its-window",
    number="C30",
    sentence="A new configuration applies to slots that were already open when it was chosen.",
    source="Lamport, Paxos Made Simple (2001), section 3: the state after command i for instance i + alpha; "
    "Ongaro, raft-dev (2015), bug in single-server membership changes; etcd issues 5004, 7625, 2397",
    caught_by=("configurations", "quorums", "agreement", "applied"),
    plants={"configurations": NoWindowConfigurations},
)
