"""Save a run as a `.synod` file, and turn such a file into a script."""

from __future__ import annotations

import time
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from app.history.archive import Archive, StoredCommand, StoredRun
from app.history.clock_anchors import ClockAnchors
from app.history.reader import Reader
from app.history.run_file import FORMAT, RunFile, RunFileError, TimedCommand, encode, read, sample_digests
from app.runs.about import Origin
from app.runs.outcomes import UNKNOWN, Outcome
from app.runs.ports import Engine
from app.runs.report import ReplayPlan, ReplayReport
from app.scenarios import scenario_from
from app.server.beside import beside
from app.server.errors import RefusedError
from app.server.omissions import omitted_secrets
from app.server.replays import report_fields
from app.server.scenario_text import text_of
from app.server.scripts import Script, as_replay, numbered, stored_outcomes
from app.server.service import Synod

REBUILT_S = 0.05
"""So often a new run is asked whether its record is whole."""
SCENARIO_NAME_MAX = 200
"""The width of the database column. A longer name, such as a path, keeps its end."""


class SavedRun(NamedTuple):
    """The text of a `.synod` file, and the Secrets whose values it lacks."""

    text: str
    omitted_secrets: tuple[str, ...]


def save(
    archive: Archive, stored: StoredRun, cursor_us: int | None = None, include_secrets: bool = False
) -> SavedRun:
    """Write a run as a file, up to the end of its stored log. Raises RunFileError if that file could not be opened."""
    commands = [
        one if include_secrets else replace(one, secrets={})
        for one in archive.commands(stored.run)
        if one.seq <= stored.head_seq and one.at_us <= stored.head_us
    ]
    outcomes = stored_outcomes(Reader(archive.database), stored, commands)
    file = RunFile(
        synod=FORMAT,
        run=stored.run,
        name=stored.scenario,
        seed=stored.seed,
        until_us=stored.head_us + 1,
        behaviour=stored.core_version,
        digests=sample_digests(stored, archive.digests(stored.run)),
        commands=[_timed(one, outcomes.get(one.n, Outcome())) for one in commands],
        scenario=msgspec.json.decode(stored.scenario_text),
        cursor_us=cursor_us,
        run_name=stored.name,
        omitted_secrets=omitted_secrets(commands),
        clock=tuple(one for one in ClockAnchors(archive.database).of(stored.run) if one[0] <= stored.head_us),
    )
    return SavedRun(encode(file), file.omitted_secrets)


def _timed(one: StoredCommand, outcome: Outcome) -> TimedCommand:
    return TimedCommand(one.at_us, one.command, outcome.status, outcome.failed_objects, one.secrets)


def save_with_secrets(archive: Archive, stored: StoredRun) -> str:
    """Return the text of a run's file with its Secret values, to move the run from one database to another."""
    return save(archive, stored, include_secrets=True).text


def saved(synod: Synod, run: str, cursor_us: int | None = None, include_secrets: bool = False) -> str:
    """A run as a file, up to now. Raises: RefusedError, RunFileError."""
    return save(synod.archive, _whole(synod, run), cursor_us, include_secrets).text


def _whole(synod: Synod, run: str) -> StoredRun:
    """The run as it is recorded; one whose commands are being executed for the first time is waited for."""
    until_s = time.monotonic() + synod.settings.api_timeout_s
    while synod.ask(lambda: _is_coming(synod, run)):
        if time.monotonic() > until_s:
            raise RefusedError("run-not-ready", 409, run=run)
        time.sleep(REBUILT_S)
    return synod.replays.require_finished(run)


def _is_coming(synod: Synod, run: str) -> bool:
    """One that is only brought back has its whole record already; a new branch has none of its own."""
    live, stored = synod.registry.live.get(run), synod.archive.get(run)
    if live is None or stored is None or not live.rebuilding:
        return False
    return live.body.tail.head_seq >= stored.head_seq or stored.head_seq == stored.forked_at_seq


def script_of(text: str, engine: Engine) -> Script:
    """Parse a file. Raises RunFileError or ScenarioError."""
    file = beside(lambda: read(text), len(text))
    commands = numbered(
        {"at_us": one.at_us, "command": one.command, "secrets": one.secrets} for one in file.commands
    )
    script = Script(
        file.name[-SCENARIO_NAME_MAX:],
        text_of(scenario_from(file.scenario)),
        file.seed,
        commands,
        file.until_us,
        Origin("file", {"run": file.run, "behaviour": file.behaviour}),
        name=file.run_name,
        clock=file.clock,
    )
    outcomes = {
        n: Outcome(one.outcome, one.failed_objects)
        for n, one in enumerate(file.commands, 1)
        if one.outcome != UNKNOWN
    }
    report = ReplayReport(other_version=file.behaviour != engine.core_version, cursor_us=file.cursor_us)
    plan = ReplayPlan(file.digests, outcomes, report)
    script = beside(lambda: as_replay(script, plan, engine.decode_command), len(text))
    assert script.plan is not None
    if not report.other_version and (unknown := script.plan.report.not_reapplied):
        problem = unknown[0].fields["problem"]
        raise RunFileError(f"Command {unknown[0].number} of this file cannot be given here: {problem}.")
    return script


def open_file(synod: Synod, text: str) -> dict[str, Any]:
    """Replay a file as a new run. Return its metadata and its report. Raises RunFileError or ScenarioError."""
    meta = synod.replays.execute(script_of(text, synod.engine))
    return meta | report_fields(synod.replays.report(meta["run"]))
