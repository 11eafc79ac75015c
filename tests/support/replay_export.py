"""The recorded run from which tests export an offline page."""

from __future__ import annotations

from functools import cache
from typing import Any

import msgspec

from app.experiments.replay_jobs import replay_wire_entries
from app.history.exports import RunSegment
from app.scenarios import load_scenario
from app.server.common.scenario_text import text_of
from app.vocabulary.state import fold
from app.world.registry import EVENTS

S = 1_000_000
KILLED_S = 12

ABOUT = {"run": "r1", "scenario": "classroom", "seed": 7, "state": "stored", "now_us": 30 * S}


@cache
def entries() -> list[Any]:
    """Return 30 s of a run in which tasks are submitted and a node is killed."""
    commands = [
        {"at_us": 8 * S, "command": {"type": "submit-tasks", "count": 6, "name": "hello"}},
        {"at_us": KILLED_S * S, "command": {"type": "kill-node", "node": "s1"}},
    ]
    text = text_of(load_scenario("classroom"))
    return [msgspec.msgpack.decode(wire) for wire in replay_wire_entries(text, 7, commands, 30 * S)]


def time_range(from_s: int, to_s: int) -> RunSegment:
    """Build a time range as the database returns it."""
    known = {"playing": False, "speed": 1.0, "true_speed": 0.0, "head_seq": len(entries()) - 1}
    about = ABOUT | known | {"now_us": to_s * S}
    state, seq = state_before(from_s * S)
    until = [entry for entry in entries()[seq + 1 :] if entry[1] <= to_s * S]
    return RunSegment(about, state, seq, from_s * S, until)


def state_before(us: int) -> tuple[dict[str, Any], int]:
    state: dict[str, Any] = {}
    before = [entry for entry in entries() if entry[1] < us]
    for entry in msgspec.msgpack.decode(msgspec.msgpack.encode(before)):
        fold(state, entry[4])
    return state, len(before) - 1


def count_key_events(after_s: int, to_s: int) -> int:
    """Count the key events in a time range."""
    between = [entry for entry in entries() if after_s * S < entry[1] <= to_s * S]
    return sum(EVENTS[entry[3][0]].LANDMARK for entry in between)
