"""Interpret a stored run's commands for What if. A talk keeps the roles of the actions before its recording."""

from __future__ import annotations

import logging
from collections.abc import Sequence

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.experiments.repeat.interpret import Recorded, interpret
from app.experiments.repeat.plan import COMMANDS_MAX, Role, Step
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
    except (LookupError, TypeError):  # An old run's state may lack a field. Its talk still plays.
        logging.getLogger(__name__).exception("The actions of run %s could not be interpreted", run)
        return ""
    kept = [KeptRoles(one.number, len(one.commands), one.roles, one.group, list(one.others)) for one in steps]
    return msgspec.json.encode(kept).decode()


def _with_kept(steps: list[Step], kept: list[KeptRoles]) -> list[Step]:
    """Restore the roles of the first steps, each of which has one command while its state is unknown."""
    by_number = {step.number: step for step in steps}
    merged_into: dict[int, int] = {}
    for one in kept:
        numbers = [number for number in range(one.number, one.number + one.count) if number in by_number]
        if one.number in by_number:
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
