"""Builds servers from the correct parts or with planted bugs. The protocol code is unaware of the bugs."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, cast

from app.consensus.configuration import Configurations, first_of
from app.consensus.planted_bug import Assembly
from app.consensus.raft.blocking_disk import BlockingServer
from app.consensus.raft.broken import CONTROLS, SWITCHES
from app.consensus.raft.parts import Parts
from app.consensus.raft.server import Server
from app.consensus.raft.settings import Settings
from app.vocabulary.ids import NodeId


@dataclass(frozen=True, slots=True)
class AllParts(Parts):
    """The parts, plus the server class that holds them."""

    server: type[Server] = Server


PARTS = AllParts()
"""Raft without planted bugs."""
_ASSEMBLY = Assembly(PARTS, (*SWITCHES, *CONTROLS), lambda parts: parts.server)
parts_with = _ASSEMBLY.parts_with


def build(*arguments: Any, **options: Any) -> Server:
    """Build a server as `Assembly.build` does, with a blocking disk if its settings ask for one."""
    server = _ASSEMBLY.build(*arguments, **options)
    return cast(Server, BlockingServer(server)) if server.settings.blocking_disk else server


def configurations(
    settings: Settings, members: tuple[NodeId, ...], switches: tuple[str, ...] = ()
) -> Configurations:
    """Return the initial configuration. Changes take effect from the next entry."""
    return parts_with(switches).configurations(1, first_of(members))


def problem(settings: Settings, members: tuple[NodeId, ...]) -> str:
    """Accept any members, since Raft always uses majorities."""
    return ""
