"""Simulate a plan with one seed, and read the outcome from its report. These are worker jobs."""

from __future__ import annotations

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.experiments.execute import complete_report
from app.experiments.repeat.plan import ENTRIES_MAX, Plain, Plan
from app.experiments.repeat.player import Player, StepResult
from app.vocabulary.base import Entry
from app.vocabulary.ids import MS
from app.world.report.model import Report
from app.world.runner import Runner
from app.world.world import World

SAMPLES_MAX, SAMPLE_US_MIN = 400, 250 * MS
_COUNTED = ("stale_reads", "overwritten_writes", "accepted_forgeries", "unanswered_operations")


class Outcome(Struct):
    """figures: the report's. It is empty if the log grew past the limit.

    doubts: what the request model may get wrong, as in `Backends`.
    commands: `{at_us, command}` as they were applied.
    samples: what a viewer would see, at intervals of `sample_us`.
    """

    figures: dict[str, int | None]
    results: dict[int, StepResult]
    doubts: dict[str, list[str]] = {}
    commands: list[Plain] = []
    samples: list[str] = []


def sample_us(until_us: int) -> int:
    return max(SAMPLE_US_MIN, until_us // SAMPLES_MAX)


def simulate(plan: Plan) -> Outcome:
    """Raises SimulationFailedError."""
    return _Trial(plan).run()


def with_seed(plan: Plan, seed: int) -> Plan:
    return replace(plan, seed=seed, is_exact=plan.is_exact and seed == plan.seed)


def repeat_job(plans: bytes, seed: int | None = None) -> bytes:
    """Return the outcomes of plans, both as JSON. With a seed, they have no commands or samples."""
    decoded = msgspec.json.decode(plans, type=list[Plan])
    if seed is None:
        return msgspec.json.encode([simulate(plan) for plan in decoded])
    return msgspec.json.encode(
        [replace(simulate(with_seed(one, seed)), commands=[], samples=[]) for one in decoded]
    )


class _Trial:
    def __init__(self, plan: Plan) -> None:
        self._until_us = plan.until_us
        self._world = World(replace(plan.scenario(), show_election_timers=False), plan.seed)
        self._world.reporter.keeps_history = True
        self._checker = Checker(LiveHistory())
        self._runner = Runner(self._world, self._read)
        self._player = Player(plan, self._runner)

    def run(self) -> Outcome:
        runner = self._runner
        runner.start()
        runner.run(self._until_us)
        report = complete_report(self._world, self._until_us)
        return Outcome(
            {} if runner.stopped else _figures(report),
            self._player.results,
            {name: about for doubts in report.doubts.values() for name, about in doubts.items()},
            [{"at_us": one.at_us, "command": msgspec.to_builtins(one.command)} for one in runner.steps],
            _samples(report),
        )

    def _read(self, entries: list[Entry]) -> None:
        if entries:
            self._world.reporter.add_verdicts(self._checker.on_entries(entries), entries)
            self._player.read(entries)
            self._runner.stopped = entries[-1].seq > 2 * ENTRIES_MAX


def _figures(report: Report) -> dict[str, int | None]:
    """Return the figures as counts. Without a quorum, no replica may fail, however many are missing."""
    figures = report.figures.flat().items()
    return {name: None if value is None else max(0, int(value)) for name, value in figures}


def _samples(report: Report) -> list[str]:
    step_us = sample_us(report.to_us)
    shown: list[set[str]] = [set() for _ in range(0, report.to_us, step_us)]

    def during(from_us: int, to_us: int | None) -> list[set[str]]:
        return shown[-(-from_us // step_us) : None if to_us is None else -(-to_us // step_us)]

    for episode in report.episodes:
        for names in during(episode.from_us, episode.to_us):
            names.add(episode.kind)
        for cost in _COUNTED:
            for names in during(episode.from_us, None) if getattr(episode.cost, cost) else ():
                names.add(cost)
    for line in report.lines:
        for names in during(line.at_us, line.until_us) if line.kind == "outage" else ():
            names.add("down")
    return ["down" if "down" in names else " ".join(sorted(names)) for names in shown]
