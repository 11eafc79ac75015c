"""Determine what became of an accepted command, from the log and the API server's open requests."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from msgspec import Struct
from msgspec.structs import asdict

from app.i18n import format_rejection, run_label, translate_code
from app.runs.outcomes import FAILED, OK, OUTCOME_TAGS, UNKNOWN, Result, WriteLog
from app.runs.ports import StoredRun
from app.vocabulary.base import Command, Entry, Refused
from app.vocabulary.commands import Together
from app.vocabulary.events import CommandTaken
from app.world.dispatch import IMMEDIATE, REPLICATED, completion_of
from app.world.registry import decode_command, parts_of
from app.world.targets import needs_object
from app.world.world import World

PENDING, SUBMITTED = "pending", "submitted"
NOT_FOUND = "NotFound"


class CommandResult(Struct, frozen=True):
    """The result of the command at log entry `seq`.

    status: `ok`; `failed`; `pending` (a Kubernetes write that is not committed yet); `unknown` (the response to a write
        was lost); or `submitted` (a client operation, membership change or trace, whose result only the event log has).
    reason, message: why it failed, as in a Kubernetes Status.
    """

    seq: int
    command: str
    status: str
    reason: str = ""
    message: str = ""

    def describe(self, label: str, paused: bool = False) -> str:
        """Format the result as a message that names the run."""
        code = "paused" if paused and self.status == PENDING else self.status
        if self.reason == NOT_FOUND and self.message.startswith('nodes "'):
            # A node that was never added is rejected earlier, so this one is new or has just been deleted.
            code = "node-not-registered"
        return translate_code("result", code, {**asdict(self), "run_label": label})


def stored_run_label(stored: StoredRun) -> str:
    """Format a run on a server. One without a name is called after its scenario."""
    return run_label(stored.name or stored.scenario, stored.run)


def local_run_label(world: World) -> str:
    """Format a run that has no ID because it is not on a server: `"classroom" (seed 42)`."""
    return run_label(world.scenario.name, translate_code("result", "seed", {"seed": str(world.seed)}))


def rejection_message(refused: Refused, label: str) -> str:
    """Format a rejection. Those about something missing name the run."""
    return format_rejection(refused.code, {**refused.fields, "run_label": label})


def initial_status(command: Command) -> str:
    """Return the status of a command at the moment it is accepted."""
    kinds = {completion_of(part) for part in _parts(command)}
    return PENDING if REPLICATED in kinds else OK if kinds == {IMMEDIATE} else SUBMITTED


def result_of(
    seq: int, command: Command, responses: Sequence[Result], is_open: bool, lost: bool
) -> CommandResult:
    """Return the result of a command.

    responses: what the log has for it so far.
    is_open: the API server is still working on it.
    lost: the API server's memory since the command is unavailable, so the lack of an error proves nothing.
    """
    name = str(command.__struct_config__.tag)
    failures = [item for item in responses if item.status == FAILED]
    if failures:
        first = next((item for item in failures if item.reason == NOT_FOUND), failures[0])
        return CommandResult(seq, name, FAILED, first.reason, first.message)
    status = initial_status(command)
    if status == PENDING and not is_open:
        answered = name == "api-request" and bool(responses)
        if (lost and not answered) or any(item.status == UNKNOWN for item in responses):
            status = UNKNOWN
        else:
            tracked = all(completion_of(part) in (IMMEDIATE, REPLICATED) for part in _parts(command))
            status = OK if tracked else SUBMITTED
    return CommandResult(seq, name, status)


def _parts(command: Command) -> list[Command]:
    return parts_of(command) if type(command) is Together else [command]


class ResultTracker:
    """Follows the commands of a simulation that runs in this process. Each part of `together` counts separately.

    results: by the seq of the command.
    """

    def __init__(self, world: World) -> None:
        self.results: dict[int, CommandResult] = {}
        self._world = world
        self._commands: dict[int, Command] = {}
        self._pending: dict[int, Command] = {}
        self._log = WriteLog()
        self._seqs: list[int] = []

    def add(self, entries: Iterable[Entry]) -> list[CommandResult]:
        """Read the newest entries of the simulation, and return the results that they make final."""
        for entry in entries:
            event = entry.event
            if type(event) is CommandTaken:
                self._commands[entry.seq] = self._pending[entry.seq] = decode_command(event.command)
                self._seqs.append(entry.seq)
            elif self._pending and (tag := event.__struct_config__.tag) in OUTCOME_TAGS:
                self._log.add(str(tag), entry.seq, asdict(event))
        return self._update() if self._pending else []

    def problems(self) -> list[CommandResult]:
        """Return the results of the commands that failed or whose writes are not known to be committed."""
        return [item for item in self.results.values() if item.status not in (OK, SUBMITTED)]

    def missing_target_message(self, result: CommandResult) -> str:
        """Return an error message if the command names an object that does not exist, or "" if it does not."""
        command, label = self._commands[result.seq], local_run_label(self._world)
        if result.status != PENDING and result.reason != NOT_FOUND:
            return ""
        if refused := self._world.missing_target(command):
            return f"{result.command}: {rejection_message(refused, label)}"
        return result.describe(label) if result.status == FAILED else ""

    def needs_object(self, result: CommandResult) -> bool:
        """Return whether the command acts on an existing object, which is what `ignore_not_found` applies to."""
        return needs_object(self._commands[result.seq])

    def _update(self) -> list[CommandResult]:
        # Every command since the oldest pending one is a boundary, so that no response is attributed to another.
        open_seqs, responses = self._world.open_commands(), self._log.results(self._seqs)
        final = []
        for seq, command in list(self._pending.items()):
            lost = open_seqs is None or self._log.api_restarted_after(seq)
            result = result_of(seq, command, responses.get(seq, ()), seq in (open_seqs or ()), lost)
            self.results[seq] = result
            if result.status != PENDING:
                del self._pending[seq]
                final.append(result)
        if not self._pending:
            self._log, self._seqs = WriteLog(), []
        return final
