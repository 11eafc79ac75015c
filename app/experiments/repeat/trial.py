"""Simulate a plan with one seed, and read the outcome from its report. This is a worker job."""

from __future__ import annotations

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.experiments.execute import complete_report
from app.experiments.repeat.plan import ENTRIES_MAX, Figures, Period, Plain, Plan
from app.experiments.repeat.player import Player, StepResult
from app.experiments.repeat.skipping import Skips
from app.experiments.repeat.subject import Subject, group_of, worst_subject
from app.experiments.repeat.timing import (
    PATIENCE_US,
    UNSHORTENED_US_MAX,
    Outlook,
    Wait,
    initial_wait,
    settle_us,
)
from app.experiments.repeat.usage import SAMPLE_US, Usage, sample_usage
from app.vocabulary.base import Entry
from app.world.registry import EVENTS
from app.world.report.detectors.sustaining import is_about_kubernetes
from app.world.report.figures import figures_of
from app.world.report.model import Episode, Report
from app.world.runner import Runner
from app.world.world import World

EXTENSION_ENTRIES_MAX = 150_000


class Trial(Struct, frozen=True):
    """skips: quiet periods are counted instead of simulated.

    settles: it continues past the plan's end until the subject, by default the worst, has ended or cannot end.
        Work that is progressing may finish too.
    slack_us: it then continues this much longer, because other seeds may be slower.
    is_brief: the outcome has no commands, and no causes but the `origins`.
    skips_wait: most of a long wait before the first action is counted, even without `skips`.
    awaits_outages: it settles for every outage as for the subject, because one can take the place of another.
    """

    plan: Plan
    skips: bool = False
    settles: bool = False
    subject: Subject | None = None
    slack_us: int = 0
    is_brief: bool = False
    skips_wait: bool = False
    awaits_outages: bool = False

    def awaited_outages(self, episodes: list[Episode]) -> list[Episode]:
        return [one for one in episodes if self.awaits_outages and one.severity == "outage"]


class Outcome(Struct, omit_defaults=True):
    """All times are those of the plan, except in `commands`.

    figures: the report's, and the mean latency of operations before the first fault (`healthy_operation_us`) and after
        `Plan.slowed_us` (`slowed_operation_us`). It is empty if the log grew past the limit.
    unsettled: "consensus" and "pods", if these could still change at the end.
    doubts: what the request model may get wrong, as in `Backends`.
    commands: `{at_us, command}` as they were applied.
    usage: by workload. Results of earlier releases have none.
    """

    figures: Figures
    results: dict[int, StepResult]
    until_us: int
    episodes: list[Episode] = []
    unsettled: list[str] = []
    entries: int = 0
    gaps: list[Period] = []
    doubts: dict[str, list[str]] = {}
    commands: list[Plain] = []
    usage: dict[str, Usage] = {}

    def is_pending(self, subject: Subject | None) -> bool:
        """Return whether a subject, or else the user's work, has not ended but still can."""
        if subject and any(one.to_us is None for one in subject.among(self.episodes)):
            return ("pods" if is_about_kubernetes(subject.episode) else "consensus") in self.unsettled
        is_work = subject is None or group_of(subject.episode).startswith("task")
        return is_work and bool(self.figures.get("unfinished_jobs")) and "pods" in self.unsettled

    def brief(self) -> Outcome:
        episodes = [replace(one, cause=None, sustained_by=[], details={}) for one in self.episodes]
        return replace(self, episodes=episodes, commands=[])


def simulate(trial: Trial) -> Outcome:
    """Raises SimulationFailedError."""
    outcome = _Simulation(trial).run()
    return outcome.brief() if trial.is_brief else outcome


def with_seed(plan: Plan, seed: int) -> Plan:
    return replace(plan, seed=seed, is_exact=plan.is_exact and seed == plan.seed)


def seed_trial(plan: Plan, seed: int) -> Trial:
    """Return one of the trials on which a verdict rests."""
    return Trial(with_seed(plan, seed), plan.until_us > UNSHORTENED_US_MAX, is_brief=True, skips_wait=True)


def repeat_job(trial: bytes) -> bytes:
    """Return the outcome of a trial, both as JSON."""
    return msgspec.json.encode(simulate(msgspec.json.decode(trial, type=Trial)))


def counted_figures(report: Report) -> Figures:
    """Return the figures as counts. Without a quorum, no replica may fail, however many are missing."""
    figures = report.figures.flat().items()
    return {name: None if value is None else max(0, int(value)) for name, value in figures}


class _Simulation:
    def __init__(self, trial: Trial) -> None:
        self._trial, self._plan = trial, trial.plan
        self._world = world = World(trial.plan.scenario(), trial.plan.seed)
        world.reporter.keeps_history = True
        world.reporter.publisher = None  # Nobody watches a trial.
        world.omit_display()
        self._context, self._margin_us = world.reporter.context, settle_us(world.scenario)
        self._checker = Checker(LiveHistory())
        self._runner = Runner(world, self._read)
        self._player = Player(trial.plan, self._runner)
        self._skips = Skips(self._context)
        self._entries = self._acted_us = 0
        self._finished: tuple[int, int | None] = 0, None
        self._healthy_us: int | None = None
        self._before_slowdown: tuple[int, int] | None = None
        self._usage: dict[str, Usage] = {}

    def run(self) -> Outcome:
        runner, context, is_healthy = self._runner, self._context, True
        runner.start()
        self._sample()
        wait = initial_wait(self._plan) if self._trial.skips_wait else None
        slowed_us, actions_us = self._plan.slowed_us, {step.at_us for step in self._plan.actions}
        for at_us in [*sorted(actions_us if slowed_us is None else {*actions_us, slowed_us}), None]:
            if wait and wait.to_us == at_us and self._before_slowdown is None:
                self._skip_wait(wait)
            self._advance(self._plan.until_us if at_us is None else at_us)
            if is_healthy := is_healthy and not context.faults and not context.downtime.count:
                self._healthy_us = figures_of(context, runner.now_us).performance.operation_mean_us
            if at_us is not None and at_us == slowed_us:
                self._before_slowdown = self._skips.operations()
            runner.run(runner.now_us)
            self._acted_us = self._acted_us if at_us is None else at_us
        return self._settle() if self._trial.settles else self._outcome()

    @property
    def _now_us(self) -> int:
        return self._skips.plan_us(self._runner.now_us)

    def _sample(self) -> None:
        sample_usage(self._world, self._usage)
        self._runner.schedule(SAMPLE_US, self._sample)

    def _outlook(self) -> Outlook:
        return Outlook(self._world, self._plan, self._now_us - self._acted_us, self._finished[1])

    def _advance(self, until_us: int) -> None:
        """Run up to a time of the plan, but not the actions that are due then."""
        runner, step_us = self._runner, self._margin_us // 2
        while self._trial.skips and not runner.stopped and until_us - self._now_us > 3 * step_us:
            runner.run(runner.now_us + step_us)
            quiet_us, left_us = self._skips.observe(runner.now_us), until_us - self._now_us
            # The rate at which a problem's cost grows takes longer to measure, so only long ones are skipped.
            is_known = not self._context.episodes.open or (
                quiet_us >= 6 * step_us and left_us > UNSHORTENED_US_MAX
            )
            if (
                quiet_us
                and is_known
                and not self._player.is_waiting
                and not self._outlook().anything_may_change()
            ):
                self._skip_to(until_us)
        runner.run_before(runner.now_us + until_us - self._now_us)

    def _skip_wait(self, wait: Wait) -> None:
        """Skip the wait before the first action, if the cluster is healthy and at rest by then."""
        runner, context = self._runner, self._context
        quiet_us = 0
        for at_us in (wait.measured_from_us, wait.from_us):
            runner.run(runner.now_us + at_us - self._now_us)
            quiet_us = self._skips.observe(runner.now_us)
        if not quiet_us or not context.leader or context.episodes.open or context.rates:
            return
        # There has been no action whose effects could still appear.
        outlook = Outlook(self._world, self._plan, self._margin_us, self._finished[1])
        if not outlook.anything_may_change():
            self._skip_to(wait.to_us, is_idle=not wait.has_load)

    def _skip_to(self, at_us: int, is_idle: bool = False) -> None:
        self._skips.skip(at_us - self._now_us, is_idle)
        self._player.skip_to(at_us)  # This clears the agenda.
        self._runner.schedule(SAMPLE_US, self._sample)

    def _settle(self) -> Outcome:
        runner, trial, step_us = self._runner, self._trial, self._margin_us // 2
        runner.run(runner.now_us + max(0, self._acted_us + self._margin_us - self._now_us))
        limit_us, entries_max = self._now_us + PATIENCE_US, self._entries + EXTENSION_ENTRIES_MAX
        unextended, due_us = replace(self._plan, until_us=self._now_us), None
        while True:
            outcome, now_us = self._outcome(), self._now_us
            subject = trial.subject or worst_subject(unextended, outcome.episodes)
            outages = trial.awaited_outages(outcome.episodes)
            if self._must_continue(outcome, subject, outages):
                due_us = now_us + 2 * step_us
            elif due_us is None:
                awaited = outages + (subject.among(outcome.episodes) if subject else [])
                due_us = max((episode.to_us or 0 for episode in awaited), default=0) + trial.slack_us
            if now_us >= min(due_us, limit_us) or self._entries > entries_max or runner.stopped:
                return outcome
            runner.run(runner.now_us + step_us)

    def _must_continue(self, outcome: Outcome, subject: Subject | None, outages: list[Episode]) -> bool:
        outlook = self._outlook()
        if outcome.is_pending(subject) or outlook.is_work_progressing():
            return True
        if subject and subject.is_addressed and outlook.may_queue_grow():
            return True
        return any(outcome.is_pending(Subject(outage)) for outage in outages if outage.to_us is None)

    def _slowed_operation_us(self) -> int | None:
        if self._before_slowdown is None:
            return None
        (count, total_us), (earlier, earlier_us) = self._skips.operations(), self._before_slowdown
        return (total_us - earlier_us) // (count - earlier) if count > earlier else None

    def _outcome(self) -> Outcome:
        runner, skips, outlook = self._runner, self._skips, self._outlook()
        report = complete_report(self._world, runner.now_us)
        figures = skips.figures(counted_figures(report), runner.now_us) | {
            "healthy_operation_us": self._healthy_us,
            "slowed_operation_us": self._slowed_operation_us(),
        }
        results = self._player.results
        planned_us = {
            results[one.number].at_us: one.at_us for one in self._plan.steps if one.number in results
        }
        return Outcome(
            {} if runner.stopped else figures,
            {number: replace(one, at_us=skips.plan_us(one.at_us)) for number, one in results.items()},
            self._now_us,
            [skips.episode(one, planned_us) for one in report.episodes],
            ["consensus"] * outlook.consensus_may_change() + ["pods"] * outlook.pods_may_change(),
            self._entries,
            skips.gaps,
            {name: about for doubts in report.doubts.values() for name, about in doubts.items()},
            [{"at_us": one.at_us, "command": msgspec.to_builtins(one.command)} for one in runner.steps],
            self._usage,
        )

    def _read(self, entries: list[Entry]) -> None:
        if entries:
            self._world.reporter.add_verdicts(self._checker.on_entries(entries), entries)
            self._player.read(entries)
            if (count := self._context.lines.total("tasks-finished")) > self._finished[0]:
                ends_us = (
                    one.at_us for one in reversed(entries) if type(one.event) is EVENTS["container-finished"]
                )
                self._finished = count, next(ends_us, entries[0].at_us)
            self._entries = entries[-1].seq
            self._runner.stopped = self._entries > 2 * ENTRIES_MAX
