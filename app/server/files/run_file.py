"""Save a run as a `.synod` file, and turn such a file into a script."""

from __future__ import annotations

import time
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from app.formats.talk import Talk, parse_talk
from app.history.archive import Archive, StoredCommand, StoredRun
from app.history.clock_anchors import ClockAnchors
from app.history.reader import Reader
from app.history.run_file import FORMAT, RunFile, RunFileError, TimedCommand, encode, read, sample_digests
from app.history.talks import Talks
from app.i18n import translate
from app.runs.acceptance import version_number
from app.runs.info import Origin
from app.runs.lane import BUSY_SLEEP_S
from app.runs.outcomes import UNKNOWN, Outcome
from app.runs.ports import Engine
from app.runs.registry import RunNotFoundError
from app.runs.report import ReplayPlan, ReplayReport
from app.scenarios import scenario_from
from app.server.common.offload import call_in_thread, parse_in_thread
from app.server.common.omissions import omitted_secrets
from app.server.common.scenario_text import text_of
from app.server.common.scripts import Script, adapted, as_replay, stored_outcomes, to_stored_commands
from app.server.control import RunControl
from app.server.runs.replays import Replays, report_fields
from app.vocabulary.commands import Acceptance
from app.vocabulary.ids import SECOND

SCENARIO_NAME_MAX = 200
"""The width of the database column. A longer name, such as a path, keeps its end."""


class SavedRun(NamedTuple):
    """The text of a `.synod` file, and the Secrets whose values it lacks."""

    text: str
    omitted_secrets: tuple[str, ...]


def save(
    archive: Archive,
    stored: StoredRun,
    cursor_us: int | None = None,
    include_secrets: bool = False,
    include_notes: bool = False,
) -> SavedRun:
    """Write a run as a file, up to the end of its stored log. Raises RunFileError if that file could not be opened."""
    commands = [
        item if include_secrets else replace(item, secrets={})
        for item in _read_commands(archive, stored.run)
        if item.seq <= stored.head_seq and item.at_us <= stored.head_us
    ]
    outcomes = stored_outcomes(Reader(archive.database), stored, commands)
    talk = Talks(archive.database).shared(stored.run, include_notes)
    file = RunFile(
        synod=FORMAT,
        run=stored.run,
        name=stored.scenario,
        seed=stored.seed,
        until_us=max(_end_us(stored), talk.steps[-1].at_us + 1 if talk else 0),
        behaviour=stored.core_version,
        digests=sample_digests(stored, archive.digests(stored.run)),
        commands=[_timed(item, outcomes.get(item.n, Outcome())) for item in commands],
        scenario=msgspec.json.decode(stored.scenario_text),
        cursor_us=cursor_us,
        run_name=stored.name,
        omitted_secrets=call_in_thread(lambda: omitted_secrets(commands)),
        clock=tuple(
            item for item in ClockAnchors(archive.database).of(stored.run) if item[0] <= stored.head_us
        ),
        talk=msgspec.to_builtins(talk),
    )
    return SavedRun(call_in_thread(lambda: encode(file)), file.omitted_secrets)


def _end_us(stored: StoredRun) -> int:
    """Return the time of a paused run, so that its file has the same report. A longer gap is an unfinished rebuild."""
    is_at_rest = not stored.playing and stored.state != "failed"
    return (
        stored.reached_us
        if is_at_rest and 0 < stored.reached_us - stored.head_us <= 2 * SECOND
        else stored.head_us + 1
    )


def _read_commands(archive: Archive, run: str) -> list[StoredCommand]:
    """Read a run's commands, in batches unless a replay may renumber them meanwhile. Raises RunNotFoundError."""
    commands = archive.commands(run, None if archive.replay_plan(run) else lambda: time.sleep(BUSY_SLEEP_S))
    if archive.get(run) is None:
        raise RunNotFoundError(translate("error-run-not-found", run=repr(run)))
    return commands


def _timed(item: StoredCommand, outcome: Outcome) -> TimedCommand:
    return TimedCommand(item.at_us, item.command, outcome.status, outcome.failed_objects, item.secrets)


def save_with_secrets(archive: Archive, stored: StoredRun) -> str:
    """Return the text of a run's file with its Secret values and speaker notes, to move it to another database."""
    return save(archive, stored, include_secrets=True, include_notes=True).text


def run_file_text(
    runs: RunControl,
    run: str,
    cursor_us: int | None = None,
    include_secrets: bool = False,
    include_notes: bool = False,
) -> str:
    """Return the text of a run's file, up to the current time. Raises RefusedError or RunFileError."""
    return save(runs.archive, runs.flush_run(run), cursor_us, include_secrets, include_notes).text


def _talk_of(file: RunFile) -> Talk | None:
    try:
        return None if file.talk is None else parse_talk(file.talk, file.until_us)
    except ValueError as error:
        raise RunFileError(translate("error-run-file-talk", problem=str(error))) from None


def parse_script(text: str, engine: Engine) -> Script:
    """Parse a file. Raises RunFileError or ScenarioError."""
    file = parse_in_thread(lambda: read(text), len(text))
    commands = to_stored_commands(
        {"at_us": item.at_us, "command": item.command, "secrets": item.secrets} for item in file.commands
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
        version=file.behaviour,
        talk=_talk_of(file),
    )
    outcomes = {
        n: Outcome(item.outcome, item.failed_objects)
        for n, item in enumerate(file.commands, 1)
        if item.outcome != UNKNOWN
    }
    report = ReplayReport(other_version=file.behaviour != engine.core_version, cursor_us=file.cursor_us)
    plan = ReplayPlan(file.digests, outcomes, report)
    script = parse_in_thread(lambda: as_replay(script, plan, engine.decode_command), len(text))
    if report.other_version and Acceptance(version_number(file.behaviour)).predates_schemas:
        # A newer file may replay identically, so it is adapted only if its commands turn out to have other effects.
        script = adapted(script)
    assert script.plan is not None
    if not report.other_version and (unknown := script.plan.report.not_reapplied):
        problem = unknown[0].fields["problem"]
        raise RunFileError(translate("error-file-command", number=unknown[0].number, problem=problem))
    return script


def open_file(runs: RunControl, replays: Replays, text: str) -> dict[str, Any]:
    """Replay a file as a new run. Return its metadata and its report. Raises RunFileError or ScenarioError."""
    meta = replays.execute(parse_script(text, runs.engine))
    return meta | report_fields(replays.report(meta["run"]))
