"""Store the recording of a lesson or demo file as one run, which all its readers share."""

from __future__ import annotations

import time

from app.history.database import call_with_retry
from app.runs.info import Origin, code_of, script_of
from app.runs.lane import BUSY_SLEEP_S
from app.runs.registry import new_run_id
from app.scenarios import Scenario
from app.server.common.scenario_text import text_of
from app.server.common.scripts import to_stored_commands
from app.server.control import RunControl
from app.teaching.recordings.lessons import RecordedScript


def store_recording(
    runs: RunControl, scenario: Scenario, seed: int, origin: Origin, recorded: RecordedScript
) -> str:
    """Return a recording's run. Unless it exists, such as after a restart, copy it into the database."""
    archive, version, log = runs.archive, runs.engine.core_version, recorded.log
    text, until_us = text_of(scenario), recorded.recording.until_us

    def find() -> str:
        commands = [(item["at_us"], item["command"]) for item in log.commands]
        for run in archive.runs(owner=""):
            if (
                (run.seed, run.reached_us, run.scenario_text) == (seed, until_us, text)
                and (run.first_seq, run.core_version, run.digest) == (0, version, log.chunks[-1].digest)
                and run.state != "failed"
                and (code_of(run.origin), script_of(run.origin))
                == (origin.code, origin.fields.get("script", ""))
                and [(item.at_us, item.command) for item in archive.commands(run.run)] == commands
            ):
                return run.run
        return ""

    def store() -> str:
        run = new_run_id()
        archive.create(run, scenario.name, text, seed, version, origin.serialize(), hidden=True)
        commands = to_stored_commands(log.commands)
        archive.store_commands(run, commands, until_us, pause=lambda: time.sleep(BUSY_SLEEP_S), log=log)
        return run

    return call_with_retry(lambda: find() or store(), only_transient=True)
