"""Runs the nemesis inside the simulation, so that a copy gets exactly the same faults as the original.

The nemesis injects and ends random faults, on average `per_1000_s` times per 1,000 virtual seconds. `item[1]` is the
unique number of a scheduled loop item, so the items of a replaced nemesis are ignored.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec

from app.faults import ACTIONS, HEALER
from app.faults.events import NemesisActed, NemesisSet
from app.faults.heal import HealEverything
from app.faults.nemesis import Nemesis
from app.simulation.loop import Item

if TYPE_CHECKING:
    from app.world.host import Host

_PERFORM = {action.command: action.perform for action in ACTIONS}
_SEED_MULTIPLIER = 1_000_003


class ActiveNemesis:
    """A running nemesis. `item` is its next loop item, and `seq` the entry that started it and causes its actions."""

    __slots__ = ("item", "nemesis", "seq")

    def __init__(self, nemesis: Nemesis, seq: int) -> None:
        self.nemesis = nemesis
        self.seq = seq
        self.item = 0


def replace_nemesis(
    host: Host, per_1000_s: int, faults: tuple[str, ...], seed: int, only_inside: bool, cause: int
) -> None:
    """Replace the nemesis, or remove it if `per_1000_s` is 0."""
    seed += host.rules.seed * _SEED_MULTIPLIER
    nemesis = Nemesis(seed, faults, per_1000_s, only_inside) if per_1000_s else None
    host.active_nemesis = ActiveNemesis(nemesis, host.seq) if nemesis is not None else None
    host.emit(NemesisSet(per_1000_s, nemesis.faults if nemesis is not None else ()), cause)
    _arm(host)


def _arm(host: Host) -> None:
    active_nemesis = host.active_nemesis
    if active_nemesis is not None:
        active_nemesis.item = host.loop.at(
            host.now_us + active_nemesis.nemesis.wait_us(), NEMESIS, None, None
        )


def inject_next(host: Host, item: Item) -> None:
    """Draw and execute the nemesis's next command."""
    active_nemesis = host.active_nemesis
    if active_nemesis is None or active_nemesis.item != item[1]:
        return
    command = active_nemesis.nemesis.draw(host)
    if command is not None:
        seq = host.emit(NemesisActed(msgspec.to_builtins(command)), active_nemesis.seq)
        if type(command) is HealEverything:
            HEALER.heal_all(host, seq)
        else:
            _PERFORM[type(command)](host, command, seq)
    _arm(host)


NEMESIS = 3
