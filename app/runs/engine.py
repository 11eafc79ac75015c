"""The real engine: `app.world`, and the number of what a world does."""

from __future__ import annotations

import msgspec

from app.runs.ports import Engine, World
from app.world.behaviour import BEHAVIOUR


def core_version() -> str:
    """The behaviour of worlds, as it is kept with everything that was executed."""
    return f"b{BEHAVIOUR}"


def real_engine() -> Engine:
    """The engine that `app.world` offers."""
    from app.world.registry import decode_command
    from app.world.scenario import scenario_from
    from app.world.wire import Digest, encode_entry
    from app.world.world import World as RealWorld

    def build(scenario_text: str, seed: int) -> World:
        return RealWorld(scenario_from(msgspec.json.decode(scenario_text)), seed)

    return Engine(build, encode_entry, Digest, decode_command, core_version())
