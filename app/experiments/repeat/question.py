"""Turn a question about a run into two plans over one period, and their subject."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from app.experiments.repeat.change import Change, both_sides, validated
from app.experiments.repeat.plan import Plan, RepeatError
from app.experiments.repeat.subject import Subject, is_slowdown, subject_of, worst_subject
from app.experiments.repeat.suggestions import suggest
from app.experiments.repeat.text import problem_text
from app.experiments.repeat.timing import UNSHORTENED_US_MAX, entry_rate, require_within_limit, settle_us
from app.experiments.repeat.trial import Outcome, Trial
from app.experiments.workers.tasks import Task
from app.vocabulary.ids import SECOND
from app.world.report.model import Episode

WHOLE_ENTRIES_MAX = 100_000
"""A side with a longer log skips its quiet periods even when it is watched."""
BASELINE_ENTRIES_MAX = 40_000
"""The same for the baseline, which the first figures of a list wait for."""

Simulate = Callable[[Trial], Task[Outcome]]


class Baseline(NamedTuple):
    """The unchanged side, until its subject has ended or cannot end. episodes: those of the original."""

    plan: Plan
    subject: Subject | None
    episodes: list[Episode]
    outcome: Outcome


class Question(Struct, frozen=True):
    """episodes: those of the original's report. number: the one that is asked about.

    settles: the sides may run longer than the original. busy_us: see `timing.busy_us`.
    """

    plan: Plan
    episodes: list[Episode]
    number: int | None = None
    settles: bool = True
    entries_per_s: float = 0
    busy_us: int = 0

    def is_long(self, plan: Plan, entries_max: int = WHOLE_ENTRIES_MAX) -> bool:
        entries = entry_rate(self.plan, plan, self.entries_per_s) * self.plan.until_us / SECOND
        return self.plan.until_us > UNSHORTENED_US_MAX and entries > entries_max

    def check(self, change: Change) -> None:
        """Raise RepeatError or SettingError for a validated change that cannot be simulated."""
        plan = both_sides(self.plan, change)[1]
        extra_us = self._settled_us(plan) - plan.until_us
        require_within_limit(entry_rate(self.plan, plan, self.entries_per_s), self.busy_us + extra_us)

    def baseline(self, simulate: Simulate) -> Task[Baseline]:
        plan, is_long = self.plan, self.is_long(self.plan, BASELINE_ENTRIES_MAX)
        selected = (subject_of(one, self.episodes) for one in self.episodes if one.number == self.number)
        subject = next(selected, worst_subject(plan, self.episodes) if is_long else None)
        outcome = yield from simulate(
            Trial(plan, is_long, self.settles, subject, settle_us(plan.scenario()) // 2)
        )
        plan = replace(plan, until_us=outcome.until_us)
        episodes = self.episodes if is_long and subject else outcome.episodes
        if subject and not is_long:  # The original may have continued with other actions.
            known = subject.episode
            matches = [one for one in episodes if (one.kind, one.from_us) == (known.kind, known.from_us)]
            matches.sort(key=lambda one: one.affected[:1] != known.affected[:1])
            subject = subject_of(matches[0], episodes) if matches else subject
        unextended = replace(plan, until_us=min(plan.until_us, self._settled_us(self.plan)))
        subject = subject or worst_subject(unextended, episodes) or worst_subject(plan, episodes)
        return Baseline(plan, subject and _measured(subject, plan, outcome), episodes, outcome)

    def addressed_episode(self, baseline: Baseline, change: Change) -> Episode | None:
        """Return the episode for which a validated change is suggested, so that Watch agrees with the list."""
        if not self.settles:
            return None
        for suggestion in suggest(baseline.plan, baseline.subject, baseline.episodes):
            with suppress(RepeatError):
                if validated(self.plan, suggestion.change) == change:
                    return suggestion.episode
        return None

    def focused(self, baseline: Baseline, episode: Episode | None, simulate: Simulate) -> Task[Baseline]:
        """Return the baseline for a remedy that addresses an episode, which may be another than the list's."""
        if episode is None or baseline.subject is None:
            return baseline
        if episode == baseline.subject.episode or baseline.subject.among([episode]):
            return baseline._replace(subject=replace(baseline.subject, is_addressed=True))
        plan, outcome = baseline.plan, baseline.outcome
        subject = replace(subject_of(episode, baseline.episodes), is_addressed=True, asked=baseline.subject)
        if outcome.is_pending(subject):
            is_long = self.is_long(plan, BASELINE_ENTRIES_MAX)
            outcome = yield from simulate(Trial(plan, is_long, self.settles, subject))
        plan = replace(plan, until_us=outcome.until_us)
        return Baseline(plan, _measured(subject, plan, outcome), baseline.episodes, outcome)

    def sides(
        self, baseline: Baseline, change: Change, simulate: Simulate
    ) -> Task[tuple[list[Plan], Outcome]]:
        """Return both plans, and an outcome of the second. Raises RepeatError if an edited action is rejected."""
        plans = both_sides(baseline.plan, change)
        episodes = baseline.subject.among(baseline.outcome.episodes) if baseline.subject else []
        # A recovery at the last moment would look the same as an outage that never ends.
        stays_down = any(episode.to_us is None and episode.severity == "outage" for episode in episodes)
        slack_us = settle_us(plans[1].scenario()) // 2 if stays_down else 0
        skips = plans[1].until_us > UNSHORTENED_US_MAX
        outcome = yield from simulate(
            Trial(plans[1], skips, self.settles, baseline.subject, slack_us, awaits_outages=stays_down)
        )
        for number in change.edit:
            before, after = baseline.outcome.results.get(number), outcome.results.get(number)
            if before and after and after.rejection and not before.rejection:
                raise RepeatError("edit", number=number, problem=problem_text(after))
        return [replace(plan, until_us=outcome.until_us) for plan in plans], outcome

    def _settled_us(self, plan: Plan) -> int:
        """Return the earliest end of the comparison."""
        last_us = max((step.at_us for step in plan.actions), default=0)
        return max(plan.until_us, last_us + settle_us(plan.scenario())) if self.settles else plan.until_us


def _measured(subject: Subject, plan: Plan, outcome: Outcome) -> Subject:
    """Return a subject that says whether latency measures it. That takes operations that were answered."""
    has_latency = bool(outcome.figures.get("slowed_operation_us"))
    return replace(subject, is_slowdown=has_latency and is_slowdown(plan, subject, outcome.episodes))
