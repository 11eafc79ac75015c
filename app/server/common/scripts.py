"""Everything that a new run is made from when its commands are known in advance."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from itertools import islice
from typing import Any

import msgspec
from msgspec.structs import replace

from app.formats.note import Note
from app.formats.talk import Talk
from app.history.archive import Archive, StoredCommand, StoredRun
from app.history.clock_anchors import Anchor
from app.history.reader import EntryFilter, Reader
from app.history.recording import CheckedRecording
from app.orchestration.manifests.legacy import without_checksums
from app.runs.acceptance import mark_accepted, version_number
from app.runs.info import Origin
from app.runs.outcomes import OUTCOME_TAGS, Outcome, WriteLog, is_write
from app.runs.ports import Shared
from app.runs.preconditions import adapt
from app.runs.replay import rejected
from app.runs.report import NotReapplied, ReplayPlan, ReplayReport
from app.server.common.offload import parse_in_thread
from app.server.common.omissions import omitted_secrets, truncated_objects
from app.vocabulary.base import Command, Refused
from app.world.wire import Digest, entry_as_dict

Plain = dict[str, Any]
UNASSIGNED = -1
"""The seq of a command that has not been replayed yet."""
_PAGE = 10_000


class Script(msgspec.Struct, frozen=True):
    """A run to be executed up to `until_us` and paused there. Files, branches and generated runs all start as one.

    scenario, text: the scenario's name and its stored form.
    shared: another run whose log begins like this one's.
    name: what the user calls the run. notes: those of its file.
    plan: None if every command is known to be accepted as entry `seq`; otherwise the run is a replay.
    clock: the anchors of the original run, so that objects keep their timestamps.
    version: the simulation version that executed the commands before, until they have been `adapted`.
    talk: the captions that were written for the original run. fingerprints: of what its steps showed there.
    next_commands: see `RunFile`.
    recording: the original log, which is stored in place of a replay.
    """

    scenario: str
    text: str
    seed: int
    commands: list[StoredCommand]
    until_us: int
    origin: Origin
    shared: Shared | None = None
    name: str = ""
    plan: ReplayPlan | None = None
    clock: Sequence[Anchor] = ()
    version: str | None = None
    talk: Talk | None = None
    fingerprints: dict[int, dict[str, str]] = {}
    next_commands: dict[int, int] = {}
    recording: CheckedRecording | None = None
    notes: Sequence[Note] = ()


def script_command_id(number: int) -> str:
    """Return the ID of a script's command, which keeps it even if a replay skips earlier ones."""
    return f"script-{number}"


def to_stored_commands(commands: Iterable[Plain]) -> list[StoredCommand]:
    """Convert `{at_us, command}`, with optional `seq` and `secrets`, to the stored form."""
    return [
        StoredCommand(
            n,
            script_command_id(n),
            item["at_us"],
            item.get("seq", UNASSIGNED),
            item["command"],
            item.get("secrets", {}),
        )
        for n, item in enumerate(commands, 1)
    ]


def to_plain_commands(commands: Iterable[StoredCommand]) -> list[Plain]:
    """Convert stored commands to the input of `to_stored_commands`. The result holds Secret values."""
    return [
        {"at_us": item.at_us, "seq": item.seq, "command": item.command, "secrets": item.secrets}
        for item in commands
    ]


def inherited_commands(commands: list[StoredCommand]) -> list[StoredCommand]:
    """Return a run's commands as the script of its branch, in which they keep their time of day and their sender."""
    return [
        replace(scripted, sent_at=sent.sent_at, sender=sent.sender, student=sent.student)
        for scripted, sent in zip(to_stored_commands(to_plain_commands(commands)), commands, strict=True)
    ]


def as_replay(script: Script, plan: ReplayPlan, decode: Callable[[Any], Command]) -> Script:
    """Prepare the commands of an earlier execution for a replay, and report what is known to be missing."""
    commands, unknown = _decodable(script.commands, decode)
    report: ReplayReport = replace(
        plan.report,
        not_reapplied=tuple(unknown),
        omitted_secrets=omitted_secrets(commands),
        truncated_objects=truncated_objects(commands),
    )
    commands = [replace(item, seq=UNASSIGNED, command=without_checksums(item.command)) for item in commands]
    return replace(script, commands=commands, plan=replace(plan, report=report))


def adapted(script: Script) -> Script:
    """Prepare a replay for code that behaves differently, so that its writes keep their original outcomes."""
    assert script.plan is not None, "it is the result of `as_replay`"
    plan, version, outcomes = script.plan, version_number(script.version or ""), script.plan.outcomes or {}
    removed: list[str] = []

    def adapt_all() -> tuple[list[StoredCommand], tuple[str, ...]]:
        commands = [
            replace(item, command=mark_accepted(command, outcomes.get(item.n, Outcome()), version, removed))
            for item, command in zip(script.commands, adapt(script.commands, outcomes), strict=True)
        ]
        return commands, truncated_objects(commands)

    commands, truncated = parse_in_thread(adapt_all, _text_size(script.commands))
    report = replace(plan.report, truncated_objects=truncated, removed_fields=tuple(dict.fromkeys(removed)))
    return replace(script, commands=commands, plan=replace(plan, report=report), version=None)


def _text_size(commands: Iterable[StoredCommand]) -> int:
    return sum(len(msgspec.json.encode(item.command)) for item in commands)


def _decodable(
    commands: Iterable[StoredCommand], decode: Callable[[Any], Command]
) -> tuple[list[StoredCommand], list[NotReapplied]]:
    known, unknown = [], []
    for item in commands:
        try:
            decode(item.command)
            known.append(item)
        except (msgspec.ValidationError, RecursionError) as error:
            unknown.append(rejected(item, Refused("command-malformed", {"problem": str(error)})))
    return known, unknown


def digests_until(archive: Archive, reader: Reader, stored: StoredRun, last_seq: int) -> dict[int, str]:
    """Return a run's digests up to an entry. That entry's own may be unknown if the run has been trimmed."""
    digests = {seq: one for seq, one in archive.digests(stored.run).items() if seq <= last_seq}
    if last_seq not in digests and not stored.first_seq:
        digest = Digest()
        for wire in islice(reader.wire_entries(stored.run, 0, reader.throttle.begin()), last_seq + 1):
            digest.add(wire)
        digests[last_seq] = digest.hex
    if not digests and (keyframe := reader.keyframe(stored.run, last_seq)).digest:
        digests[keyframe.seq] = keyframe.digest
    return digests


def stored_outcomes(
    reader: Reader, stored: StoredRun, commands: Sequence[StoredCommand]
) -> dict[int, Outcome]:
    """Read the outcomes of a run's writes from its log, by command number."""
    from_seq = next((item.seq for item in commands if is_write(item.command)), None)
    return read_write_log(reader, stored, from_seq).outcomes(commands, stored.first_seq)


def read_write_log(reader: Reader, stored: StoredRun, from_seq: int | None) -> WriteLog:
    """Read the responses to writes from a run's log, starting at `from_seq`. None reads nothing."""
    log = WriteLog()
    while from_seq is not None:
        entry_filter = EntryFilter(max(from_seq, 0), stored.head_seq, tags=OUTCOME_TAGS)
        entries, from_seq = reader.entries(stored.run, entry_filter, _PAGE, reader.throttle.begin())
        for event in map(entry_as_dict, entries):
            log.add(event["type"], event["seq"], event)
    return log
