"""Create a run from the recording in a file, without simulating it."""

from __future__ import annotations

from contextvars import copy_context
from functools import partial

import msgspec

from app.history.archive import command_batches
from app.history.clock_anchors import ClockAnchors
from app.history.excerpts import copy_commands
from app.history.finished_log import store_recorded_log
from app.history.notes import Notes
from app.server.common.offload import call_in_thread
from app.server.common.scripts import Script
from app.server.control import RunControl


def store_recording(runs: RunControl, run: str, script: Script) -> None:
    """Store a run as its own simulation version left it. A talk stays hidden until it is published.

    Raises SandboxQuotaError.
    """
    recording, archive, budget = script.recording, runs.archive, runs.reader.throttle.begin()
    assert recording is not None
    assert script.plan is not None
    report, is_talk = script.plan.report, script.origin.code == "talk"
    if owner := archive.new_owner():
        runs.registry.require_sandbox_quota(owner, 1)
    batches = call_in_thread(partial(copy_context().run, command_batches, run, script.commands))
    inputs = script.scenario, script.text, script.seed, script.version or ""
    archive.create(run, *inputs, script.origin.serialize(), hidden=True)
    copy_commands(runs.database, run, batches, -1, budget)
    Notes(runs.database).add(run, script.notes)
    if script.clock:
        ClockAnchors(runs.database).add(run, script.clock)
    values = recording.run | {"reached_us": script.until_us, "playing": False, "name": script.name}
    values |= {"replay_warnings": report.warnings} | ({} if is_talk else {"state": "stored"})
    encoded = msgspec.json.encode(report).decode()
    store_recorded_log(
        runs.database, run, recording.rows, recording.verdicts, values, encoded, budget.checkpoint
    )
    if not is_talk:
        archive.retention.account(recording.run["bytes"])
