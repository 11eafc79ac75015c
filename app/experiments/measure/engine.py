"""Run a plan's trials, in this process or on workers, and replay single trials."""

from __future__ import annotations

import time
from collections.abc import Callable, Generator, Iterator
from concurrent.futures import Future
from functools import partial
from typing import Any

import msgspec
from msgspec import Struct

from app.experiments.measure import trial as trials
from app.experiments.measure.plan import SEED_MAX, row_label, row_setup, unused_settings
from app.experiments.measure.questions import QUESTIONS
from app.experiments.measure.questions.base import delay_range_us, rescaled
from app.experiments.measure.results import METHODS, Plan, Result, Row, Summary
from app.experiments.measure.tally import Tally
from app.experiments.measure.trial import MeasureError, Outcome, Setup, Trial, TrialTooLongError
from app.experiments.measure.units import plain
from app.experiments.workers.interface import WorkerPool
from app.experiments.workers.jobs import collect_result
from app.experiments.workers.tasks import Task, complete
from app.i18n import translate
from app.scenarios.setting_values import parse_count
from app.world.runner import Timed
from app.world.scenario import Scenario, to_plain

CHUNK_S = 0.5
"""The intended duration of a job: long compared with its overhead, and short enough for smooth progress."""


class Replay(Struct, frozen=True):
    """One trial as a run: `(scenario, seed, commands)` reproduce it.

    from_us: where the measured part begins.
    value: what it measured, in the question's unit, or None if it was censored.
    """

    scenario: Scenario
    seed: int
    commands: list[Timed]
    until_us: int
    from_us: int
    value: float | None


class Trials:
    """The trials of a plan. `result` has those that have finished, however `task` ends.

    done: how many have finished. worker_s: the time that workers have spent on them.
    on_progress: called with `done` and the total, several times a second.
    """

    def __init__(
        self,
        plan: Plan,
        on_progress: Callable[[int, int], object] = lambda done, total: None,
        cancelled: Callable[[], bool] = lambda: False,
    ) -> None:
        self.plan, self.done, self.worker_s = plan, 0, 0.0
        self._on_progress, self._cancelled = on_progress, cancelled
        self._setups = [row_setup(plan, row) for row in range(len(plan.rows))]
        self._running: dict[tuple[int, int], float] = {}
        self._unused = unused_settings(plan)
        self._tallies = [Tally(QUESTIONS[plan.question].unit == "ops/s") for _ in self._setups]

    @property
    def share(self) -> float:
        """The share of the work that is done, including that of the unfinished trials."""
        return (self.done + sum(list(self._running.values()))) / self.plan.trials

    def task(self, pool: WorkerPool) -> Task[None]:
        """Keep the workers busy until all trials are done or `cancelled()`. Raises MeasureError or WorkerError."""
        plan, total = self.plan, self.plan.trials
        sizes, document = [1] * len(self._setups), msgspec.to_builtins(plan)
        chunks = _chunks(plan, sizes)
        pending: dict[Future[Any], tuple[int, int]] = {}
        try:
            while self.done < total and not self._cancelled():
                while len(pending) <= pool.size and (chunk := next(chunks, None)):
                    row, first, count = chunk
                    report = partial(self._running.__setitem__, (row, first))
                    future = pool.submit(
                        "measure", plan=document, row=row, first=first, count=count, on_progress=report
                    )
                    pending[future] = row, first
                yield tuple(pending)
                # Take the results before a failure ends the task.
                for future in sorted(filter(Future.done, pending), key=lambda one: bool(one.exception())):
                    row, first = pending.pop(future)
                    self._running.pop((row, first), None)
                    sizes[row] = self._add_chunk(row, first, future.result())
                self._on_progress(self.done, total)
        finally:
            for future in pending:
                future.cancel()

    def run_here(self) -> None:
        """Like `task`, but simulate in this process."""
        plan = self.plan
        for seed in range(plan.first_seed, plan.first_seed + plan.seeds):
            for row, setup in enumerate(self._setups):
                if self._cancelled():
                    return
                self._add(row, seed, collect_result(_outcome(plan, setup, seed), lambda share: None))
                self._on_progress(self.done, len(self._setups) * plan.seeds)

    def result(self) -> Result:
        """Summarise the trials that have finished."""
        plan = self.plan
        rows = [_row(plan, row, self._setups[row], tally) for row, tally in enumerate(self._tallies)]
        return Result(plan, tuple(rows), self.done == plan.trials, self._unused, METHODS)

    def _add_chunk(self, row: int, first: int, response: dict[str, Any]) -> int:
        """Add the response of `trials_job`, and return the number of seeds for the row's next job."""
        outcomes = msgspec.msgpack.decode(response["outcomes"], type=list[Outcome | None])
        self.worker_s += response["wall_s"]
        for seed, outcome in enumerate(outcomes, first):
            self._add(row, seed, outcome)
        fitting = int(len(outcomes) * CHUNK_S / max(response["wall_s"], 0.001))
        return max(1, min(fitting, 8 * len(outcomes)))

    def _add(self, row: int, seed: int, outcome: Outcome | None) -> None:
        if outcome is None:
            raise _too_long(self.plan, row)
        self._tallies[row].add(seed, outcome)
        self.done += 1


def run(
    plan: Plan,
    pool: WorkerPool | None = None,
    on_progress: Callable[[int, int], object] = lambda done, total: None,
    cancelled: Callable[[], bool] = lambda: False,
) -> Result:
    """Run all trials, or those that finish before `cancelled()`. Raises MeasureError or WorkerError.

    pool: None runs them in this process. The result is the same either way.
    """
    running = Trials(plan, on_progress, cancelled)
    if pool is None:
        running.run_here()
    else:
        complete(running.task(pool))
    return running.result()


def _too_long(plan: Plan, row: int) -> MeasureError:
    names = list(dict.fromkeys([*plan.vary, *plan.settings, *QUESTIONS[plan.question].parameters]))
    fields = {"label": row_label(plan, row), "limit": trials.EVENTS_MAX, "settings": names}
    return MeasureError(names[0], translate("measure-error-too-long", **fields))


def _outcome(plan: Plan, setup: Setup, seed: int) -> Generator[float, None, Outcome | None]:
    try:
        return (yield from QUESTIONS[plan.question].run_in_steps(Trial(setup.scenario, seed), setup.values))
    except TrialTooLongError:
        return None


def _chunks(plan: Plan, sizes: list[int]) -> Iterator[tuple[int, int, int]]:
    """Yield (row, first seed, count), always for the row that is furthest behind. The caller adjusts `sizes`."""
    issued = [0] * len(sizes)
    while (first := min(issued)) < plan.seeds:
        row = issued.index(first)
        count = min(sizes[row], plan.seeds - first)
        issued[row] += count
        yield row, plan.first_seed + first, count


def _row(plan: Plan, row: int, setup: Setup, tally: Tally) -> Row:
    question, scenario = QUESTIONS[plan.question], setup.scenario
    shortest_us, longest_us = delay_range_us(scenario)
    conditions = setup.values | {
        "message_us": scenario.cpu.message_us,
        "delay_min_us": shortest_us,
        "delay_max_us": longest_us,
        "fsync_min_us": scenario.disk.fsync_us[0],
        "fsync_max_us": scenario.disk.fsync_us[-1],
        "loss_ppm": scenario.network.loss_ppm,
    }

    def summary(part: Tally) -> Summary:
        return part.summary(question.figures(setup, part), question.error_percent)

    zones = [*scenario.zones(), ""]
    paths = sorted(
        tally.paths,
        key=lambda path: (zones.index(path.leader), zones.index(path.region), path.operation == "read"),
    )
    cdf = tally.cdf() if question.chart == "cdf" else ()
    return Row(
        row_label(plan, row),
        conditions,
        summary(tally),
        {zone or "-": summary(tally.regions[zone]) for zone in zones if zone in tally.regions},
        cdf,
        tuple(tally.seeds[value] for value, _ in cdf),
        tuple((path, summary(tally.paths[path])) for path in paths),
    )


def slowest_trial(result: Result, row: int | None = None) -> tuple[int, int]:
    """Return (row, seed) of the worst trial in a row, or in all rows. There must be one. Raises SettingError."""
    rows = range(len(result.rows)) if row is None else [parse_count("row", row, 0, len(result.rows) - 1)]
    found = {index: slowest for index in rows if (slowest := result.rows[index].summary.slowest)}
    worst = min if QUESTIONS[result.plan.question].unit == "ops/s" else max
    row = worst(found, key=lambda index: found[index][0])
    return row, found[row][1]


def replay(plan: Plan, row: int, seed: int) -> Replay:
    """Repeat one trial, and return it as a run. Raises SettingError."""
    setup = row_setup(plan, parse_count("row", row, 0, len(plan.rows) - 1))
    try:
        trial = Trial(setup.scenario, parse_count("seed", seed, 0, SEED_MAX))
        outcome = QUESTIONS[plan.question].run(trial, setup.values)
    except TrialTooLongError:
        raise _too_long(plan, row) from None
    trial = trial.shown or trial
    return Replay(trial.scenario, seed, trial.runner.steps, trial.now_us, trial.from_us, plain(outcome.value))


def trials_job(
    plan: dict[str, Any], row: int, first: int, count: int
) -> Generator[float, None, dict[str, Any]]:
    """Run consecutive seeds of one row, as a worker job. Its progress is a number of trials."""
    decoded = msgspec.convert(plan, Plan)
    setup, started_s = row_setup(decoded, row), time.perf_counter()
    outcomes = []
    for index in range(count):
        outcomes.append((yield from rescaled(_outcome(decoded, setup, first + index), index)))
    return {"outcomes": msgspec.msgpack.encode(outcomes), "wall_s": time.perf_counter() - started_s}


def replay_job(plan: dict[str, Any], row: int, seed: int) -> dict[str, Any]:
    """Run `replay` as a worker job. The scenario is JSON text, and each command is `{at_us, command}`."""
    found = replay(msgspec.convert(plan, Plan), row, seed)
    return msgspec.structs.asdict(found) | {
        "scenario": msgspec.json.encode(to_plain(found.scenario)).decode(),
        "commands": [
            {"at_us": one.at_us, "command": msgspec.to_builtins(one.command)} for one in found.commands
        ],
    }
