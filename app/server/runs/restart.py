"""Restart a run with the same cluster, seed and initial workload."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec

from app.formats.scenario_label import SET
from app.history.archive import StoredRun
from app.runs.capacity import is_recording
from app.runs.info import Origin, is_talk
from app.scenarios import shipped
from app.server.common.permissions import writes
from app.server.common.scenario_text import scenario_text
from app.server.common.scripts import to_plain_commands
from app.server.control import POLL_S, RunControl
from app.server.runs.replays import Replays
from app.vocabulary.ids import SECOND

WORKLOAD_ORIGINS = ("cluster", "trace")
"""Origins of runs whose first commands load their workload."""
CLEAN_US = 10 * SECOND
"""Until a new run is this old, another reset of the run that it replaced is taken for a duplicate."""
_resetting: dict[str, object] = {}
"""The runs that are being reset. A lock for each would block a browser's only thread."""


def restart_run(runs: RunControl, replays: Replays, run: str, replaces: bool = False) -> dict[str, Any]:
    """Create the new run and start playing it. Raises RefusedError, ScenarioError, TooManyRunsError or WorkerError."""
    stored = runs.stored(run)
    text = stored.scenario_text
    origin = msgspec.json.decode(stored.origin, type=Origin) if stored.origin else None
    built_in = stored.scenario.partition(":")[0] in shipped() and SET not in stored.scenario
    built_in = built_in and (origin is None or origin.code != "cluster")
    if built_in and stored.core_version != runs.engine.core_version:
        text = scenario_text(stored.scenario)
    commands = runs.archive.commands(run) if origin is not None and origin.code in WORKLOAD_ORIGINS else []
    # Whether a class follows its lecturer to a run depends on where that came from.
    names_source = replaces or (runs.settings.class_mode and not runs.archive.new_owner())
    mark: dict[str, str | int] = {"replaces": run} if names_source else {}
    if origin is None or not commands:
        # A run that was slowed down to be watched stays so.
        speed = stored.speed if stored.speed < 1 else None
        return runs.create_run(
            stored.scenario, text, stored.seed, Origin("reset", mark) if mark else None, speed
        )
    origin = Origin(origin.code, origin.fields | mark)
    last_us = _loaded_us(origin, commands[0].at_us)
    first = to_plain_commands(command for command in commands if command.at_us <= last_us)
    meta = replays.record(stored.scenario, text, stored.seed, first, last_us + 1, origin)
    return runs.set_pace(meta["run"], True, None, None)


def _loaded_us(origin: Origin, first_command_us: int) -> int:
    """Return the time of the last command that loads a run's initial workload."""
    return int(origin.fields.get("loaded_us", first_command_us))


@writes
def reset_run(
    runs: RunControl, replays: Replays, run: str, before_move: Callable[[str, str], None]
) -> dict[str, Any]:
    """Restart a run, and let the new one take its viewers and its place as the default. The old one is paused.

    A duplicate request gets the same new run. A recording and a run of another owner are only restarted. Nothing here
    waits for a rebuild. before_move: called with both runs before the viewers move.
    """
    stored, turn = runs.stored(run), object()
    if is_recording(stored.origin) or is_talk(stored.origin) or stored.owner != runs.archive.new_owner():
        return restart_run(runs, replays, run)
    while _resetting.setdefault(run, turn) is not turn:
        runs.host.sleep(POLL_S)
    try:
        return _earlier_result(runs, run) or _replace(runs, replays, stored, before_move)
    finally:
        del _resetting[run]


def _earlier_result(runs: RunControl, run: str) -> dict[str, Any] | None:
    """Return the run that an earlier reset has made, if it has only just begun and nobody has touched it."""
    runs.meta(run)  # This stores any entries since the earlier reset.
    successor = runs.archive.successor(run)
    if successor is None or successor.name:
        return None
    first_command = runs.archive.first_command(successor.run, -1)
    start_us = _loaded_us(Origin.parse(successor.origin), first_command[0]) if first_command else 0
    meta = runs.call_in_loop(lambda: runs.registry.meta_of(successor), run=successor.run)
    is_clean = meta["playing"] and meta["speed"] <= 1 and meta["now_us"] <= start_us + CLEAN_US
    return meta if is_clean else None


def _replace(
    runs: RunControl, replays: Replays, stored: StoredRun, before_move: Callable[[str, str], None]
) -> dict[str, Any]:
    run, registry = stored.run, runs.registry
    meta = restart_run(runs, replays, run, replaces=True)
    before_move(run, meta["run"])

    def take_over() -> None:
        if registry.default == run:
            registry.set_default(meta["run"])
        runs.hub.replace(run, meta["run"], stored.owner)

    def retire() -> None:
        registry.retire(run)
        runs.archive.record_reset(run, meta["run"])

    runs.call_in_loop(take_over)
    runs.call_in_loop(retire, run=run)
    return meta
