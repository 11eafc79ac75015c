"""Repeat a run whose log is in memory."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple, cast

import msgspec

from app.experiments.repeat.change import Change, both_sides
from app.experiments.repeat.inputs import meaning
from app.experiments.repeat.interpret import Recorded, interpret
from app.experiments.repeat.plan import Plain, Plan
from app.experiments.repeat.player import Player
from app.experiments.repeat.text import problem_text
from app.experiments.repeat.trial import with_seed
from app.i18n import translate
from app.runs.preconditions import adapt
from app.vocabulary.base import ClusterState, Entry
from app.vocabulary.events import CommandTaken
from app.vocabulary.state import fold
from app.world.runner import Runner
from app.world.scenario import to_plain
from app.world.world import World


class _Command(NamedTuple):
    n: int
    at_us: int
    seq: int
    command: Plain
    id: str = ""
    secrets: dict[str, str] = {}


def plan_of(world: World, entries: Sequence[Entry]) -> Plan:
    """Return the plan of a simulation with this log."""
    state: ClusterState = {}
    position = 0

    def state_before(seq: int) -> ClusterState:
        nonlocal position
        for entry in entries[position:seq]:
            fold(state, entry.changes())
        position = seq
        return state

    taken = [
        _Command(one.event.number, one.at_us, one.seq, one.event.command)
        for one in entries
        if type(one.event) is CommandTaken
    ]
    pairs = zip(taken, adapt(taken, {}), strict=True)
    steps = interpret(
        [Recorded(one.at_us, one.seq, one.command, other) for one, other in pairs], state_before
    )
    return Plan(msgspec.json.encode(to_plain(world.scenario)).decode(), world.seed, steps, world.now_us, True)


def changed_plan(world: World, entries: Sequence[Entry], settings: Mapping[str, Any], seed: int) -> Plan:
    """Raises SettingError."""
    return with_seed(both_sides(plan_of(world, entries), Change(cast(Plain, settings)))[1], seed)


def play(plan: Plan, world: World, on_entries: Callable[[list[Entry]], object]) -> list[str]:
    """Apply a plan to a simulation that has just started. Return a sentence about each action that failed."""

    def read(entries: list[Entry]) -> None:
        on_entries(entries)
        player.read(entries)

    runner = Runner(world, read)
    player = Player(plan, runner)
    runner.run(plan.until_us)
    return [
        translate(
            "repeat-not-repeated", action=meaning(step), time_us=step.at_us, problem=problem_text(result)
        )
        for step in plan.steps
        if (result := player.results[step.number]).status in ("partial", "skipped")
    ]
