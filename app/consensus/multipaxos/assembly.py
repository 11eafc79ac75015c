"""Builds replicas from the correct parts or with planted bugs. The protocol code is unaware of the bugs."""

from __future__ import annotations

from dataclasses import dataclass

from app.consensus.configuration import Configurations, first_of, quorum_error
from app.consensus.multipaxos.broken import CONTROLS, SWITCHES
from app.consensus.multipaxos.parts import Parts
from app.consensus.multipaxos.replica import Replica
from app.consensus.multipaxos.settings import Settings
from app.consensus.planted_bug import Assembly
from app.vocabulary.ids import NodeId


@dataclass(frozen=True, slots=True)
class AllParts(Parts):
    """The parts, plus the replica class that holds them."""

    replica: type[Replica] = Replica


PARTS = AllParts()
"""Multi-Paxos without planted bugs."""
_ASSEMBLY = Assembly(PARTS, (*SWITCHES, *CONTROLS), lambda parts: parts.replica)
parts_with, build = _ASSEMBLY.parts_with, _ASSEMBLY.build


def configurations(
    settings: Settings, members: tuple[NodeId, ...], switches: tuple[str, ...] = ()
) -> Configurations:
    """Return the initial configuration."""
    first = first_of(members, settings.quorum1, settings.quorum2)
    return parts_with(switches).configurations(settings.window, first)


def problem(settings: Settings, members: tuple[NodeId, ...]) -> str:
    """Return why the quorum sizes are invalid for these members, or ""."""
    return quorum_error(settings.quorum1, settings.quorum2, len(members)) if members else ""
