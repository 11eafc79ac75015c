"""Check a student's attempt at an exercise by replaying its commands."""

from __future__ import annotations

from collections.abc import Sequence
from copy import copy
from functools import lru_cache
from itertools import groupby
from typing import Any, Literal

import msgspec
from msgspec import Struct

from app.checking.invariants import Checker
from app.teaching.lessons.checklist import Checklist, Turn
from app.teaching.lessons.lesson import LessonFile, parse_lesson
from app.teaching.lessons.recorder import ExerciseStart
from app.teaching.script.attempt import AttemptReplay, untrusted_inputs
from app.teaching.script.scene import Scene
from app.teaching.script.schema import Translations
from app.vocabulary.base import Entry
from app.vocabulary.ids import SECOND
from app.world.replay import Checkpoints, Inputs, ReplayCache, TimedCommand
from app.world.world import World

DURATION_MAX_US = 900 * SECOND
ENTRIES_PER_CHECK = 50_000
"""A check that has replayed this many entries returns, so that the other students' checks need not wait."""


class AttemptResult(Struct, frozen=True):
    """state: `checking` if the replay has not caught up yet, `failed` after a mistake, and `expired` after the time limit.

    met_us: the time at which each goal so far was met.
    turn: the progress on the next goal of an open attempt.
    mistake: why it has failed.
    """

    state: Literal["open", "checking", "solved", "failed", "expired"]
    met_us: list[int]
    turn: Turn | None = None
    mistake: Translations | None = None


class ExerciseReplay(AttemptReplay):
    """The lesson up to an exercise, followed by the student's commands."""

    def __init__(self, inputs: Inputs, file: LessonFile, start: ExerciseStart) -> None:
        self.checklist: Checklist | None = None
        self._step, self._start = file.lesson.steps[start.step], start
        self._scene, self._checker = Scene(), Checker()
        super().__init__(inputs, World(file.scenario, file.lesson.seed))
        self.start()

    def add(self, entries: list[Entry]) -> None:
        for _, instant in groupby(entries, lambda entry: entry.at_us):
            batch = list(instant)
            self._scene.apply_instant(batch, self._checker.on_entries(batch))
            if self.checklist is not None:
                self.checklist.update()
            elif batch[-1].seq >= self._start.seq:
                variables = dict(self._start.variables)
                self.checklist = Checklist(self._step, variables, self._scene, self._start.implied)

    def is_decided(self) -> bool:
        return self.checklist is not None and (self.checklist.solved or self.checklist.mistake is not None)


_STARTS: Checkpoints[ExerciseReplay] = Checkpoints()
"""The lessons just before their exercises, which all attempts have in common."""


def check_attempt(
    file: LessonFile,
    start: ExerciseStart,
    commands: Sequence[TimedCommand],
    until_us: int,
    replays: ReplayCache[ExerciseReplay],
) -> AttemptResult:
    """Check an attempt up to `until_us`. `commands` begins with those of the lesson before the exercise."""
    end_us = min(until_us, start.at_us + DURATION_MAX_US)
    inputs = untrusted_inputs(
        repr((file.lesson.seed, file.scenario, file.lesson.steps[start.step], start)), commands
    )
    replay = replays.take(inputs, end_us)
    if replay is None:
        shared = _STARTS.nearest(inputs, end_us)
        replay = _STARTS.restore(inputs, shared) if shared else ExerciseReplay(inputs, file, start)
    world, entries_max = replay.world, replay.entries + ENTRIES_PER_CHECK
    while replay.is_before(end_us) and replay.entries < entries_max and not replay.is_decided():
        replay.advance(
            min(end_us, world.now_us + SECOND, start.at_us if world.now_us < start.at_us else end_us)
        )
        if world.now_us == start.at_us and replay.checklist is None:
            _STARTS.save(replay)
    replays.put(replay)
    checklist = replay.checklist
    met_us = list(checklist.met_us) if checklist else []
    if checklist and replay.is_decided():
        return AttemptResult("solved" if checklist.solved else "failed", met_us, mistake=checklist.mistake)
    if replay.is_before(end_us):
        return AttemptResult("checking", met_us)
    if end_us < until_us:
        return AttemptResult("expired", met_us)
    return AttemptResult("open", met_us, copy(checklist.turn) if checklist else None)


_WORKER_REPLAYS: ReplayCache[ExerciseReplay] = ReplayCache(100)
_parse_once = lru_cache(maxsize=64)(parse_lesson)


def check_attempt_job(text: str, name: str, start: Any, commands: list[TimedCommand], until_us: int) -> Any:
    """Check an attempt in a worker process. `start` and the result are plain data."""
    file, exercise = _parse_once(text, name), msgspec.convert(start, ExerciseStart)
    return msgspec.to_builtins(check_attempt(file, exercise, commands, until_us, _WORKER_REPLAYS))
