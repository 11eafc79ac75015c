"""Restart a run with the same cluster, seed and initial workload."""

from __future__ import annotations

from typing import Any

import msgspec

from app.orchestration.settings import SERVICE_MODEL
from app.runs.info import Origin
from app.scenarios import shipped
from app.scenarios.design import SET
from app.server.common.scenario_text import scenario_text
from app.server.common.scripts import to_plain_commands
from app.server.control import RunControl
from app.server.runs.replays import Replays

WORKLOAD_ORIGINS = ("cluster", "trace")
"""Origins of runs whose first commands load their workload."""


def restart_run(runs: RunControl, replays: Replays, run: str) -> dict[str, Any]:
    """Create the new run and start playing it. Raises RefusedError, ScenarioError, TooManyRunsError or WorkerError."""
    stored = runs.stored(run)
    text = stored.scenario_text
    origin = msgspec.json.decode(stored.origin, type=Origin) if stored.origin else None
    built_in = stored.scenario.partition(":")[0] in shipped() and SET not in stored.scenario
    built_in = built_in and (origin is None or origin.code != "cluster")
    # A run that resumed after an upgrade has the current version, but its original model.
    has_old_model = msgspec.json.decode(text).get("kube", {}).get("service_model") != SERVICE_MODEL
    if built_in and (has_old_model or stored.core_version != runs.engine.core_version):
        text = scenario_text(stored.scenario)
    commands = runs.archive.commands(run) if origin is not None and origin.code in WORKLOAD_ORIGINS else []
    if origin is None or not commands:
        # A run that was slowed down to be watched stays so.
        return runs.create_run(
            stored.scenario, text, stored.seed, speed=stored.speed if stored.speed < 1 else None
        )
    last_us = int(origin.fields.get("loaded_us", commands[0].at_us))
    first = to_plain_commands(command for command in commands if command.at_us <= last_us)
    meta = replays.record(stored.scenario, text, stored.seed, first, last_us + 1, origin)
    return runs.set_pace(meta["run"], True, None, None)
