"""Save a run as a `.synod` file, and turn such a file into a script.

A file opens from its recording. It is replayed when its run is continued, branched or verified, and at once only if it
has no recording or its inputs were edited. These hold for every file:

- Nothing is stored unless the whole file is valid and within its limits. Saving applies the same checks.
- A file that cannot hold its recording says why. If this code would replay another run in its place, it is not saved.
- A recording never yields a score or "identical". Both come only from executing the commands, and
  verification says that it compared only the entries.
- A recording has only the log, which everyone who may save the run can read. Secret values and all notes are
  in other fields, and only on request. No field has a token.
"""

from __future__ import annotations

import re
import time
from functools import partial
from hashlib import blake2b
from itertools import pairwise
from typing import Any

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from app.formats.talk import Talk, TalkPast
from app.history.archive import Archive, StoredCommand, StoredRun
from app.history.clock_anchors import ClockAnchors
from app.history.fingerprints import next_commands, step_fingerprints
from app.history.notes import Notes
from app.history.reader import Reader
from app.history.recording import (
    UNPACKED_BYTES_MAX,
    CheckedRecording,
    RecordingError,
    describe_problem,
    limits,
    pack,
    read_recording,
    unpack,
)
from app.history.run_file import (
    FORMAT,
    RECORDING_FORMAT,
    SEMINAR_FORMAT,
    SLIDES_FORMAT,
    RunFile,
    RunFileError,
    RunNotSavedError,
    TimedCommand,
    encode,
    inputs_checksum,
    read,
    sample_digests,
)
from app.history.talks import Talks
from app.history.whole_reader import EntriesLostError, WholeReader
from app.i18n import translate
from app.runs.acceptance import version_number
from app.runs.engine import core_version
from app.runs.info import Origin, is_talk, script_of
from app.runs.lane import BUSY_SLEEP_S
from app.runs.outcomes import UNKNOWN, Outcome
from app.runs.ports import Engine
from app.runs.registry import RunNotFoundError
from app.runs.report import ReplayPlan, ReplayReport
from app.scenarios import stored_scenario
from app.server.common.offload import call_in_thread, parse_in_thread
from app.server.common.omissions import omitted_secrets
from app.server.common.scenario_text import text_of
from app.server.common.scripts import (
    Script,
    adapted,
    as_replay,
    digests_until,
    stored_outcomes,
    to_stored_commands,
)
from app.server.common.talk_actions import parse_talk_with_actions
from app.server.common.talk_past import SlideCharts, checked_past
from app.server.control import RunControl
from app.server.files.legacy import holds_only_talk
from app.server.runs.action_roles import are_valid_roles
from app.server.runs.replays import Replays, report_fields
from app.vocabulary.commands import Acceptance
from app.vocabulary.ids import SECOND

SCENARIO_NAME_MAX = 200
"""The width of the database column. A longer name, such as a path, keeps its end."""


def save(
    archive: Archive,
    stored: StoredRun,
    cursor_us: int | None = None,
    include_secrets: bool = False,
    include_notes: bool = False,
    include_recording: bool = True,
) -> str:
    """Return the text of a run's file. Raises RunFileError if that file could not be opened, or EntriesLostError."""
    reader, held = Reader(archive.database), Talks(archive.database).get(stored.run)
    talk = held.shared(include_notes)
    last_seq, until_us, digests = _extent(archive, reader, stored, talk)
    commands = _commands_until(archive, stored, last_seq, include_secrets)
    outcomes = stored_outcomes(reader, replace(stored, head_seq=last_seq), commands)
    anchors = ClockAnchors(archive.database).of(stored.run)
    file = RunFile(
        synod=_format_of(talk),
        run=stored.run,
        name=stored.scenario,
        seed=stored.seed,
        until_us=until_us,
        behaviour=stored.core_version,
        digests=sample_digests(digests),
        commands=[_timed(item, outcomes.get(item.n, Outcome())) for item in commands],
        scenario=msgspec.json.decode(stored.scenario_text),
        kind="talk" if talk and _is_recording(stored) else "run",
        cursor_us=cursor_us,
        run_name=stored.name,
        omitted_secrets=call_in_thread(lambda: omitted_secrets(commands)),
        clock=tuple(item for item in anchors if item[0] <= min(stored.head_us, until_us)),
        talk=msgspec.to_builtins(talk),
        talk_past=_past_of(archive, reader, held.run, talk) if talk else None,
        fingerprints=step_fingerprints(reader, held.run, talk) if talk else {},
        next_commands=next_commands(talk, commands) if talk else {},
    )
    if include_recording and talk and held.run != stored.run and _lacks_steps(reader, stored, talk, file):
        file = replace(file, omitted_recording="incomplete")
    elif include_recording:
        file = _with_recording(archive, stored, file, talk, last_seq, [item.seq for item in commands])
    WholeReader(reader, stored).require(stored.run, 0)
    return call_in_thread(partial(encode, _with_notes(archive, file) if include_notes else file))


def _past_of(archive: Archive, reader: Reader, run: str, talk: Talk) -> TalkPast | None:
    if (recording := archive.get(run)) is None:
        raise EntriesLostError
    charts = SlideCharts(archive, reader, recording)
    return charts.past_of(talk, min(charts.start_us, talk.first_us)) or None


def _with_notes(archive: Archive, file: RunFile) -> RunFile:
    notes = tuple(Notes(archive.database).of(file.run))
    return replace(file, synod=SEMINAR_FORMAT, notes=notes) if notes else file


def _lacks_steps(reader: Reader, stored: StoredRun, talk: Talk, file: RunFile) -> bool:
    """The talk that a run leads to has its own recording, which may have events that the run lacks."""
    return step_fingerprints(reader, stored.run, talk) != file.fingerprints


def _commands_until(
    archive: Archive, stored: StoredRun, last_seq: int, include_secrets: bool
) -> list[StoredCommand]:
    return [
        item if include_secrets else replace(item, secrets={})
        for item in _read_commands(archive, stored.run)
        if item.seq <= last_seq and item.at_us <= stored.head_us
    ]


def _with_recording(
    archive: Archive, stored: StoredRun, file: RunFile, talk: Talk | None, last_seq: int, seqs: list[int]
) -> RunFile:
    """Add the recording to a file, or else the reason why it could not be opened. Raises RunNotSavedError."""
    digests = archive.digests(stored.run) | file.digests
    try:
        recording = read_recording(Reader(archive.database), stored, last_seq, digests, seqs)
        packed = call_in_thread(lambda: replace(pack(recording), inputs=inputs_checksum(file)))
        checked = call_in_thread(lambda: unpack(packed))
        _check_belongs(checked, file, talk)
    except RecordingError as error:
        if error.problem not in limits():
            return replace(file, omitted_recording="incomplete")
        if stored.core_version != core_version():
            reason = translate("error-recording-needed", problem=describe_problem(error.problem))
            raise RunNotSavedError(translate("error-cannot-save", run=file.run, problem=reason)) from None
        return replace(file, omitted_recording=error.problem)
    if checked.run["head_seq"] != last_seq:  # Retention has trimmed the run meanwhile.
        return replace(file, omitted_recording="incomplete")
    return replace(file, synod=max(file.synod, RECORDING_FORMAT), recording=packed)


def _check_belongs(recording: CheckedRecording, file: RunFile, talk: Talk | None) -> None:
    """Raise RecordingError unless a recording has the file's commands and the moments of its talk."""
    seqs, run = recording.command_seqs, recording.run
    times = {
        seq: item.at_us for seq, item in zip(seqs, file.commands, strict=False) if seq >= run["first_seq"]
    }
    if (
        len(seqs) != len(file.commands)
        or not times.items() <= recording.command_times.items()
        or run["head_us"] > file.until_us
        or file.digests.get(run["head_seq"], run["digest"]) != run["digest"]
        or max(file.digests) > run["head_seq"]
        or (talk is not None and talk.first_us < recording.start_us)
        or not re.fullmatch(r"[\w.+-]{1,32}", file.behaviour, re.ASCII)
        or not are_valid_roles(run["early_roles"])
    ):
        raise RecordingError("other")


def _format_of(talk: Talk | None) -> int:
    """Return the oldest format that can hold a talk. Older releases reject `text_only` even if it is false."""
    steps = talk.steps if talk else []
    fields = [(step.format, step.image, step.chart, step.diagram, step.actions) for step in steps]
    if any(field is not UNSET for row in fields for field in row):
        return SEMINAR_FORMAT
    if any(step.seq is not UNSET for step in steps):
        return RECORDING_FORMAT
    is_reordered = any(one.at_us > other.at_us for one, other in pairwise(steps))
    return SLIDES_FORMAT if is_reordered or any(step.text_only is not UNSET for step in steps) else FORMAT


def _is_recording(stored: StoredRun) -> bool:
    return is_talk(stored.origin) or bool(script_of(stored.origin))


def _extent(
    archive: Archive, reader: Reader, stored: StoredRun, talk: Talk | None
) -> tuple[int, int, dict[int, str]]:
    """Return a file's last entry, its end and its digests. A talk ends at its latest step, and a run with its log."""
    if _is_recording(stored):
        until_us = talk.end_us if talk else stored.reached_us
        last_seq = reader.seq_at(stored.run, until_us - 1)
        if last_seq >= 0:
            return last_seq, until_us, digests_until(archive, reader, stored, last_seq)
    digests = {seq: one for seq, one in archive.digests(stored.run).items() if seq < stored.head_seq}
    until_us = max(end_us_of(stored), talk.end_us if talk else 0)
    return stored.head_seq, until_us, digests | {stored.head_seq: stored.digest}


def end_us_of(stored: StoredRun) -> int:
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


def run_file_text(
    runs: RunControl,
    run: str,
    cursor_us: int | None = None,
    include_secrets: bool = False,
    include_notes: bool = False,
    include_recording: bool = True,
) -> str:
    """Return the text of a run's file, up to the current time. Raises RefusedError or RunFileError."""
    stored = runs.flush_run(run)
    return save(
        runs.archive, stored, cursor_us, include_secrets, include_notes, include_recording=include_recording
    )


def _talk_of(file: RunFile) -> Talk | None:
    if file.talk is None:
        return None
    try:
        talk = parse_talk_with_actions(file.talk, file.until_us)
        return replace(talk, past=checked_past(file.talk_past, talk)) if file.talk_past else talk
    except ValueError as error:
        raise RunFileError(translate("error-run-file-talk", problem=str(error))) from None


def _origin_of(file: RunFile, talk: Talk | None, text: str) -> Origin:
    """Return the origin of the new run. The talk in a run's file gets a recording of its own afterwards."""
    fields: dict[str, str | int] = {"run": file.run, "behaviour": file.behaviour}
    if talk:
        fields["file"] = parse_in_thread(
            lambda: blake2b(text.encode(), digest_size=16).hexdigest(), len(text)
        )
    return Origin("talk" if talk and holds_only_talk(file, talk.end_us) else "file", fields)


def _outcomes_of(file: RunFile) -> dict[int, Outcome]:
    return {
        n: Outcome(item.outcome, item.failed_objects)
        for n, item in enumerate(file.commands, 1)
        if item.outcome != UNKNOWN
    }


def parse_script(text: str, engine: Engine) -> Script:
    """Parse a file. Raises RunFileError or ScenarioError."""
    file = parse_in_thread(lambda: read(text), len(text))
    script = _script_of(file, text)
    report = ReplayReport(
        other_version=file.behaviour != engine.core_version,
        cursor_us=file.cursor_us,
        omitted_recording=file.omitted_recording,
    )
    plan = ReplayPlan(file.digests, _outcomes_of(file), report)
    script = parse_in_thread(lambda: as_replay(script, plan, engine.decode_command), len(text))
    assert script.plan is not None
    if (unknown := script.plan.report.not_reapplied) and not report.other_version:
        problem = unknown[0].fields["problem"]
        raise RunFileError(translate("error-file-command", number=unknown[0].number, problem=problem))
    if (packed := file.recording) and file.synod >= RECORDING_FORMAT:
        # A few bytes can unpack to many, so the length of the text does not decide where this runs.
        recording = parse_in_thread(lambda: unpack(packed), UNPACKED_BYTES_MAX)
        is_edited = packed.inputs != parse_in_thread(lambda: inputs_checksum(file), len(text))
        if not (unknown or is_edited):
            _check_belongs(recording, file, script.talk)
            return _as_recorded(script, script.plan.report, recording)
    if report.other_version and Acceptance(version_number(file.behaviour)).predates_schemas:
        # A newer file may replay identically, so it is adapted only if its commands turn out to have other effects.
        return adapted(script)
    return script


def _script_of(file: RunFile, text: str) -> Script:
    commands = to_stored_commands(
        {"at_us": item.at_us, "command": item.command, "secrets": item.secrets} for item in file.commands
    )
    talk = _talk_of(file)
    origin = _origin_of(file, talk, text)
    return Script(
        file.name[-SCENARIO_NAME_MAX:],
        text_of(stored_scenario(file.scenario)),
        file.seed,
        commands,
        file.until_us,
        origin,
        name="" if origin.code == "talk" else file.run_name,
        notes=() if origin.code == "talk" else file.notes,
        clock=file.clock,
        version=file.behaviour,
        talk=talk,
        fingerprints=file.fingerprints,
        next_commands=file.next_commands,
    )


def _as_recorded(script: Script, report: ReplayReport, recording: CheckedRecording) -> Script:
    pairs = zip(script.commands, recording.command_seqs, strict=True)
    commands = [replace(item, seq=seq) for item, seq in pairs]
    plan = ReplayPlan(report=replace(report, recorded=True))
    origin = script.origin if script.origin.code == "talk" else script.origin.as_recorded()
    return replace(script, commands=commands, origin=origin, plan=plan, recording=recording)


def open_file(runs: RunControl, replays: Replays, text: str) -> dict[str, Any]:
    """Open a file as a new run. Return its metadata and its report. Raises RunFileError or ScenarioError."""
    meta = replays.execute(parse_script(text, runs.engine))
    return meta | report_fields(replays.report(meta["run"]))
