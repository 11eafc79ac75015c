"""Find wrong attempts that an exercise accepts, by leaving out, reordering and hurrying the commands of its solution."""

from __future__ import annotations

import json
import pickle
from collections.abc import Iterator, Sequence
from itertools import pairwise

from app.teaching.lessons.attempt import ExerciseReplay
from app.teaching.lessons.lesson import LessonFile
from app.teaching.lessons.recorder import MOVE_PAUSE_US, RecordedGoal, Recording
from app.teaching.script.attempt import untrusted_inputs
from app.teaching.script.errors import ScriptError
from app.vocabulary.ids import SECOND
from app.world.replay import TimedCommand

EXTRA_WAIT_US = 10 * SECOND
"""A wrong attempt gets this much longer than the solution needs."""


def find_shortcuts(file: LessonFile, recording: Recording) -> Iterator[ScriptError]:
    """Yield a description, with file and line, of each wrong attempt that solves an exercise."""
    for start in recording.exercises:
        check = recording.steps[start.step].check
        assert check is not None
        before = [item for item in recording.commands if item["seq"] <= start.seq]
        replay = ExerciseReplay(untrusted_inputs("", before), file, start)
        replay.advance(start.at_us + 1)
        # Restoring the replay is much faster than playing the lesson again for every attempt.
        saved = pickle.dumps(replay)
        for shortcut, commands in _wrong_attempts(check.goals):
            replay = pickle.loads(saved)
            end_us = max([check.until_us, *(item["at_us"] for item in commands)]) + EXTRA_WAIT_US
            replay.inputs = untrusted_inputs("", [*before, *commands])
            replay.advance(end_us)
            if replay.checklist is not None and replay.checklist.solved:
                yield file.source.locate(shortcut.at("steps", start.step, "goals"))


def _wrong_attempts(goals: Sequence[RecordedGoal]) -> Iterator[tuple[ScriptError, list[TimedCommand]]]:
    """The order within one goal's solution is free, but the order of the goals matters."""
    moves = [move for goal in goals for move in goal.solution]
    yield ScriptError("script-shortcut-nothing"), []
    for move in moves if len(moves) > 1 else ():
        command = json.dumps({name: value for name, value in move["command"].items() if value})
        yield ScriptError("script-shortcut-omitted", command=command), [m for m in moves if m is not move]
    active = [(number, goal) for number, goal in enumerate(goals, 1) if goal.solution]
    for number, goal in active[1:]:
        first = _shifted(goal.solution, moves[0]["at_us"] - goal.solution[0]["at_us"])
        others = _shifted([move for move in moves if move not in goal.solution], _duration_us(goal))
        yield ScriptError("script-shortcut-early", goal=number), [*first, *others]
    if any(later["at_us"] - move["at_us"] > 3 * MOVE_PAUSE_US for move, later in pairwise(moves)):
        for pause_us in (0, MOVE_PAUSE_US):
            hurried = [move | {"at_us": moves[0]["at_us"] + n * pause_us} for n, move in enumerate(moves)]
            yield ScriptError("script-shortcut-hurried", seconds=f"{pause_us / SECOND:g}"), hurried


def _shifted(moves: Sequence[TimedCommand], by_us: int) -> list[TimedCommand]:
    return [move | {"at_us": move["at_us"] + by_us} for move in moves]


def _duration_us(goal: RecordedGoal) -> int:
    first_us: int = goal.solution[0]["at_us"]
    return max(goal.met_us, int(goal.solution[-1]["at_us"])) - first_us + MOVE_PAUSE_US
