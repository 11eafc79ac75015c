"""Everything that a new run is made from when its commands are known in advance."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any

import msgspec
from msgspec.structs import replace

from app.history.archive import StoredCommand, StoredRun
from app.history.clock_anchors import Anchor
from app.history.reader import Reader, Wanted
from app.runs.about import Origin
from app.runs.outcomes import OUTCOME_TAGS, Outcome, WriteLog, is_write
from app.runs.ports import Shared
from app.runs.preconditions import adapt
from app.runs.replay import rejected
from app.runs.report import NotReapplied, ReplayPlan, ReplayReport
from app.server.omissions import omitted_secrets, truncated_objects
from app.vocabulary.base import Command, Refused
from app.world.wire import by_name

Plain = dict[str, Any]
UNASSIGNED = -1
"""The seq of a command that has not been replayed yet."""
_PAGE = 10_000


class Script(msgspec.Struct, frozen=True):
    """A run to be executed up to `until_us` and paused there. Files, branches and generated runs all start as one.

    scenario, text: the scenario's name and its stored form.
    shared: another run whose log begins like this one's.
    name: what the user calls the run.
    plan: None if every command is known to be accepted as entry `seq`; otherwise the run is a replay.
    clock: the anchors of the original run, so that objects keep their timestamps.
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


def numbered(commands: Iterable[Plain]) -> list[StoredCommand]:
    """Convert `{at_us, command}`, with optional `seq` and `secrets`, to the stored form."""
    return [
        StoredCommand(
            n, f"script-{n}", one["at_us"], one.get("seq", UNASSIGNED), one["command"], one.get("secrets", {})
        )
        for n, one in enumerate(commands, 1)
    ]


def plain(commands: Iterable[StoredCommand]) -> list[Plain]:
    """Convert stored commands to the input of `numbered`. The result holds Secret values."""
    return [
        {"at_us": one.at_us, "seq": one.seq, "command": one.command, "secrets": one.secrets}
        for one in commands
    ]


def as_replay(script: Script, plan: ReplayPlan, decode: Callable[[Any], Command]) -> Script:
    """Prepare the commands of an earlier execution for a replay, and report what is known to be missing."""
    commands, unknown = _decodable(script.commands, decode)
    if plan.report.other_version:
        adapted = adapt(commands, plan.outcomes or {})
        commands = [replace(one, command=command) for one, command in zip(commands, adapted, strict=True)]
    report: ReplayReport = replace(
        plan.report,
        not_reapplied=tuple(unknown),
        omitted_secrets=omitted_secrets(commands),
        truncated_objects=truncated_objects(commands),
    )
    commands = [replace(one, seq=UNASSIGNED) for one in commands]
    return replace(script, commands=commands, plan=replace(plan, report=report))


def _decodable(
    commands: Iterable[StoredCommand], decode: Callable[[Any], Command]
) -> tuple[list[StoredCommand], list[NotReapplied]]:
    known, unknown = [], []
    for one in commands:
        try:
            decode(one.command)
            known.append(one)
        except (msgspec.ValidationError, RecursionError) as error:
            unknown.append(rejected(one, Refused("command-malformed", {"problem": str(error)})))
    return known, unknown


def stored_outcomes(
    reader: Reader, stored: StoredRun, commands: Sequence[StoredCommand]
) -> dict[int, Outcome]:
    """Read the outcomes of a run's writes from its log, by command number."""
    log = WriteLog()
    from_seq = next((one.seq for one in commands if is_write(one.command)), None)
    while from_seq is not None:
        wanted = Wanted(max(from_seq, 0), stored.head_seq, tags=OUTCOME_TAGS)
        entries, from_seq = reader.entries(stored.run, wanted, _PAGE, reader.breaks.begin())
        for event in map(by_name, entries):
            log.add(event["type"], event["seq"], event)
    return log.outcomes(commands, stored.first_seq)
