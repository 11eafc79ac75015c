"""Simulate a plan with one seed, and read the outcome from its report. These are worker jobs."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.experiments.repeat.plan import ENTRIES_MAX, Plain, Plan
from app.experiments.repeat.player import Player, StepResult
from app.vocabulary.base import Entry
from app.vocabulary.ids import MS
from app.world.runner import Runner
from app.world.world import World

SAMPLES_MAX, SAMPLE_US_MIN = 400, 250 * MS
_COUNTED = ("stale_reads", "overwritten_writes", "accepted_forgeries", "unanswered_operations")


class Outcome(Struct):
    """figures: the report's, and those of `_Trial._figures`. It is empty if the log grew past the limit.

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
        self._reporter, self._checker = self._world.reporter, Checker(LiveHistory())
        self._runner = Runner(self._world, self._read)
        self._player = Player(plan, self._runner)
        self._nodes_used = 0

    def run(self) -> Outcome:
        runner, context, samples = self._runner, self._reporter.context, []
        runner.start()
        for at_us in range(0, self._until_us, sample_us(self._until_us)):
            runner.run(at_us)
            samples.append(self._sample())
            self._nodes_used = max(self._nodes_used, sum(map(bool, context.running.values())))
        runner.run(self._until_us)
        return Outcome(
            {} if runner.stopped else self._figures(),
            self._player.results,
            {name: about for doubts in context.doubts.values() for name, about in doubts.items()},
            [{"at_us": one.at_us, "command": msgspec.to_builtins(one.command)} for one in runner.steps],
            samples,
        )

    def _read(self, entries: list[Entry]) -> None:
        if entries:
            self._reporter.add_verdicts(self._checker.on_entries(entries), entries)
            self._player.read(entries)
            self._runner.stopped = entries[-1].seq > 2 * ENTRIES_MAX

    def _sample(self) -> str:
        context = self._reporter.context
        if context.downtime.sources:
            return "down"
        kinds = {one.kind for one in context.episodes.open.values()}
        return " ".join(sorted(kinds | {name for name in _COUNTED if context.counts.get(name)}))

    def _figures(self) -> dict[str, int | None]:
        now_us, context = self._until_us, self._reporter.context
        figures = self._reporter.report(now_us).figures.flat()
        jobs: list[Any] = list(self._world.objects.objects.get("Job", {}).values())
        spans_us = [(job.status.completion_time or now_us) - job.metadata.creation_timestamp for job in jobs]
        pods = context.inventory.pods.values()
        stuck = {pod.owner for pod in pods if pod.problem and not (pod.is_task or pod.has_ended)}
        is_down = bool(context.downtime.sources)
        if context.first_leader_us is None and hasattr(self._world.scenario.consensus, "election_us_max"):
            # The report measures from the first leader on. A design that never elects one must not look best.
            figures["downtime_us"], is_down = now_us, True
        return {name: None if value is None else int(value) for name, value in figures.items()} | {
            "may_fail": figures["may_fail"] and max(0, figures["may_fail"]),
            "is_down": int(is_down),
            "job_us": max(spans_us, default=None),
            "unfinished_jobs": sum(not job.status.completion_time for job in jobs),
            "nodes_used": self._nodes_used,
            "unserved_requests": sum(
                one.tally.sent - one.tally.ok for one in self._world.traffic.balancers.values()
            ),
            "is_failing": int(any(one.kind == "requests-failing" for one in context.episodes.open.values())),
            "stuck_workloads": len(stuck | self._rolling_out()),
        }

    def _rolling_out(self) -> set[str]:
        subjects = self._reporter.context.inventory.subjects
        return {name for name, one in subjects.items() if one.is_rolling_out and one.wants_pods}
