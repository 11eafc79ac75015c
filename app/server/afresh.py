"""A run once more from its start: the same cluster and seed, and what it was begun with."""

from __future__ import annotations

from typing import Any

import msgspec

from app.runs.about import Origin
from app.scenarios import shipped
from app.server.scenario_text import scenario_text
from app.server.scripts import plain
from app.server.service import Synod

BROUGHT = ("cluster", "trace")
"""Origins of runs whose first commands bring what they are about."""


def afresh(synod: Synod, run: str) -> dict[str, Any]:
    """The new run plays at once. Raises: NoSuchRun, ScenarioError, TooManyRuns, WorkerFailed."""
    stored = synod.stored(run)
    text = stored.scenario_text
    if stored.core_version != synod.engine.core_version and stored.scenario.partition(":")[0] in shipped():
        text = scenario_text(stored.scenario)
    origin = msgspec.json.decode(stored.origin, type=Origin) if stored.origin else None
    commands = synod.archive.commands(run) if origin is not None and origin.code in BROUGHT else []
    if origin is None or not commands:
        return synod.create_run(stored.scenario, text, stored.seed)
    begun_us = commands[0].at_us
    first = plain(one for one in commands if one.at_us == begun_us)
    meta = synod.record(stored.scenario, text, stored.seed, first, begun_us + 1, origin)
    return synod.set_pace(meta["run"], True, None, None)
