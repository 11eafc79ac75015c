"""Drive the jobs of `app.experiments.follow`, and supply what they need from the database."""

from __future__ import annotations

import math
import sys
from collections.abc import Callable
from typing import Any

import msgspec

from app.experiments.follow.jobs import Followed
from app.experiments.follow.recording import RecordedRun
from app.server.common.errors import RefusedError
from app.server.control import RunControl
from app.server.jobs.processes import Processes
from app.world.scenario import unknown_protocol

SLICES_PER_REQUEST = 8
"""Each slice queues for the worker again. After this number of slices, the response reports the progress."""


def run_job(
    runs: RunControl,
    processes: Processes,
    is_abandoned: Callable[[], bool],
    job: str,
    run: str,
    **arguments: Any,
) -> dict[str, Any]:
    """Work on the job "follow", "message" or "alternative" while its client waits. Raises RefusedError or WorkerError."""
    recorded = _recorded(runs, run)
    arguments["run"] = msgspec.structs.asdict(recorded)
    result, need = msgspec.to_builtins(Followed("replaying", 0)), None
    for _ in range(SLICES_PER_REQUEST):
        supplied = need and [need, _supply(runs, run, *need)]
        response = processes.call_unless(is_abandoned, job, supplied=supplied, **arguments)
        if response is None:
            break
        if problem := response.get("problem"):
            raise RefusedError(problem, 409 if problem == "run-other-code" else 404, run=run)
        result, need = response, response.pop("need", None)
        if result["state"] != "replaying":
            break
        # In a browser, the job shares its thread with the runs.
        runs.host.sleep(0)
    return {**result, "last_command": recorded.commands[-1]["seq"] if recorded.commands else -1}


def _recorded(runs: RunControl, run: str) -> RecordedRun:
    stored = runs.flush_run(run)
    if unknown_protocol(msgspec.json.decode(stored.scenario_text)):
        raise RefusedError("run-not-followed", 409, run=run)
    if stored.core_version != runs.engine.core_version:
        raise RefusedError("run-other-code", 409, run=run)
    # The commands are read last, so that they include all that the log and the snapshots have taken.
    snapshots = sorted({*runs.archive.snapshot_seqs(run), *_in_memory(runs, run)})
    commands = runs.archive.commands(run)
    plain = [{"at_us": item.at_us, "seq": item.seq, "command": item.command} for item in commands]
    logged_us = max(stored.head_us, commands[-1].at_us if commands else 0)
    head_us = max(logged_us, stored.reached_us)
    return RecordedRun(run, stored.scenario_text, stored.seed, plain, logged_us, head_us, snapshots)


def _in_memory(runs: RunControl, run: str) -> dict[int, bytes]:
    live = runs.registry.live.get(run)
    return {} if live is None else live.recent_snapshots


def _supply(runs: RunControl, run: str, kind: str, which: Any) -> object:
    if kind == "snapshot":
        return _in_memory(runs, run).get(which) or runs.archive.snapshot(run, which)
    reader = runs.reader
    events, _ = reader.landmarks(run, node=which, limit=sys.maxsize, budget=reader.throttle.begin(math.inf))
    stored = runs.stored(run)
    if stored.first_seq == 0:
        return 0, events
    return 1 + next((entry[1] for entry in reader.events_between(run)), stored.head_us), events
