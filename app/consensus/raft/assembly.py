"""Builds servers from the correct parts or with planted bugs. The protocol code is unaware of the bugs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any, cast

from app.consensus.configuration import Configurations, first_of
from app.consensus.planted_bug import overridden, planted
from app.consensus.raft.blocking_disk import BlockingServer
from app.consensus.raft.broken import CONTROLS, SWITCHES
from app.consensus.raft.parts import Parts
from app.consensus.raft.server import Server
from app.consensus.raft.settings import Settings
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import RandomSource, StateMachine


@dataclass(frozen=True, slots=True)
class AllParts(Parts):
    """The parts, plus the server class that holds them."""

    server: type[Server] = Server


PARTS = AllParts()
"""Raft without planted bugs."""


@cache
def parts_with(switches: tuple[str, ...] = ()) -> AllParts:
    """Return the parts with these bugs planted (IDs from `broken.SWITCHES` or `broken.CONTROLS`)."""
    return planted(PARTS, (*SWITCHES, *CONTROLS), switches)


def build(
    node: NodeId,
    peers: tuple[NodeId, ...],
    settings: Settings,
    disk: Mapping[str, Any],
    rng: RandomSource,
    machine: StateMachine,
    switches: tuple[str, ...] = (),
) -> Server:
    """Build a server from the contents of its disk. See `Server` for the arguments."""
    parts = parts_with(switches)
    settings = overridden(settings, (*SWITCHES, *CONTROLS), switches)
    server = parts.server(node, peers, settings, disk, rng, machine, parts)
    return cast(Server, BlockingServer(server)) if settings.blocking_disk else server


def configurations(
    settings: Settings, members: tuple[NodeId, ...], switches: tuple[str, ...] = ()
) -> Configurations:
    """Return the initial configuration. Changes take effect from the next entry."""
    return parts_with(switches).configurations(1, first_of(members))


def problem(settings: Settings, members: tuple[NodeId, ...]) -> str:
    """Accept any members, since Raft always uses majorities."""
    return ""
