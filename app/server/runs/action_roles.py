"""Interpret a stored run's commands for What if. A talk or a trimmed run keeps the roles of its earlier actions."""

from __future__ import annotations

import logging
from collections.abc import Sequence

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.experiments.repeat.interpret import Recorded, interpret
from app.experiments.repeat.plan import COMMANDS_MAX, Role, Step
from app.history.database import DatabaseUnavailableError
from app.history.talks import Talks
from app.server.control import RunControl
from app.vocabulary.base import ClusterState
from app.vocabulary.cursor import StateCursor


class KeptRoles(Struct, frozen=True, omit_defaults=True):
    """What a `Step` of `count` commands takes from the cluster state. Stored in `Run.early_roles`."""

    number: int
    count: int
    roles: dict[str, Role] = {}
    group: Role | None = None
    others: list[str] = []


class RoleKeeper:
    """Stores the roles in a run's actions before retention removes the states from which they are read."""

    def __init__(self, runs: RunControl) -> None:
        self._runs = runs
        self._stored_seqs: dict[str, int] = {}
        self._wanted: set[str] = set()

    def stored_seq(self, run: str) -> int:
        """Return the last command whose roles are stored. The next `update` stores those of any later ones."""
        self._wanted.add(run)
        return self._stored_seqs.get(run, -1)

    def update(self) -> None:
        """Raises DatabaseUnavailableError."""
        runs = self._runs
        for run in list(self._wanted):
            stored = runs.archive.get(run)
            last_seq = min(runs.archive.last_command_seq(run), stored.head_seq) if stored else -1
            if last_seq > self._stored_seqs.get(run, -1):
                if roles := early_roles(runs, run, last_seq):
                    Talks(runs.database).set_early_roles(run, roles)
                self._stored_seqs[run] = last_seq
            self._wanted.discard(run)


def steps_of(runs: RunControl, run: str, commands: Sequence[Recorded]) -> list[Step]:
    """Return the steps for a run's first commands."""
    budget = runs.reader.throttle.begin()
    cursor: StateCursor | None = None

    def state_before(seq: int) -> ClusterState | None:
        nonlocal cursor
        budget.checkpoint()
        cursor = runs.reader.cursor(run, seq - 1, budget=budget, previous=cursor)
        return cursor.state if cursor.seq < seq else None

    kept = msgspec.json.decode(Talks(runs.database).early_roles(run) or "[]", type=list[KeptRoles])
    return _with_kept(interpret(commands, state_before), kept)


def early_roles(runs: RunControl, run: str, first_seq: int) -> str:
    """Return `Run.early_roles` for a recording of a run that begins at an entry."""
    if not first_seq:
        return ""
    commands = runs.archive.commands(run, runs.reader.throttle.begin().checkpoint)
    early = [
        Recorded(one.at_us, one.seq, one.command, one.command) for one in commands if one.seq <= first_seq
    ]
    try:
        steps = steps_of(runs, run, early) if len(early) <= COMMANDS_MAX else []
    except DatabaseUnavailableError:
        raise
    except (
        Exception
    ):  # An old run's state may lack a field. Its talk still plays, and it can still be trimmed.
        logging.getLogger(__name__).exception("The actions of run %s could not be interpreted", run)
        return ""
    kept = [KeptRoles(one.number, len(one.commands), one.roles, one.group, list(one.others)) for one in steps]
    return msgspec.json.encode(kept).decode() if kept else ""


def are_valid_roles(text: str) -> bool:
    """Check a `Run.early_roles` from a file."""
    try:
        kept = msgspec.json.decode(text or "[]", type=list[KeptRoles])
    except msgspec.DecodeError:
        return False
    return all(0 < one.count <= COMMANDS_MAX for one in kept) and len(kept) <= COMMANDS_MAX


def _with_kept(steps: list[Step], kept: list[KeptRoles]) -> list[Step]:
    """Restore the roles of the first steps, each of which has one command while its state is unknown."""
    by_number = {step.number: step for step in steps}
    unknown = {step.number for step in steps if step.group == Role("unknown")}
    merged_into: dict[int, int] = {}
    for one in kept:
        if one.number not in unknown:  # A branch has other actions after its fork.
            continue
        numbers = [number for number in range(one.number, one.number + one.count) if number in by_number]
        parts = [by_number.pop(number) for number in numbers]
        commands = [command for part in parts for command in part.commands]
        by_number[one.number] = replace(
            parts[0], commands=commands, roles=one.roles, group=one.group, others=one.others
        )
        merged_into |= dict.fromkeys(numbers, one.number)

    def renumbered(step: Step) -> Step:
        roles = {
            name: replace(one, step=merged_into.get(one.step, one.step)) for name, one in step.roles.items()
        }
        return replace(step, roles=roles)

    return [renumbered(by_number[number]) for number in sorted(by_number)]
