"""After an action that the exercise has no button for, an attempt has failed or can still be solved."""

from __future__ import annotations

import random
from typing import Any

import pytest

from app.teaching.lessons import builtin_lessons
from app.teaching.lessons.attempt import check_attempt
from app.vocabulary.ids import SECOND
from app.world.replay import ReplayCache, TimedCommand
from tests.support.recorded_lessons import recording_of
from tests.support.seeds import wide

FAULTS = ("kill-node", "pause-node", "isolate-node", "wipe-disk", "remove-replica")


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(30), 6))
@pytest.mark.parametrize("name", ["late-accepts", "possible-logs", "earlier-terms", "changing-members"])
def test_healed_fault_does_not_leave_the_solution_without_a_result(name: str, seed: int) -> None:
    file = next(file for file in builtin_lessons() if file.lesson.id == name)
    recording, rng = recording_of(name), random.Random(seed)
    start, check = recording.exercises[0], next(step.check for step in recording.steps if step.check)
    moves: list[Any] = [move["command"] for goal in check.goals for move in goal.solution]
    fault = {"type": rng.choice(FAULTS), "node": rng.choice(file.scenario.of_role("storage"))}
    place = rng.randrange(len(moves))
    moves[place:place] = [fault, {"type": "heal-everything"}]
    commands: list[TimedCommand] = [one for one in recording.commands if one["at_us"] <= start.at_us]
    commands += [{"at_us": start.at_us + 6 * n * SECOND, "command": move} for n, move in enumerate(moves, 1)]
    result = check_attempt(file, start, commands, commands[-1]["at_us"] + 20 * SECOND, ReplayCache(1))
    assert result.state in ("solved", "failed"), (fault, place, result)
