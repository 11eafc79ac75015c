"""Check how a run ends for the object of a subject, whatever became of the subject's own episode."""

from __future__ import annotations

from collections import Counter

from app.experiments.repeat.fairness import Pairs, is_lasting
from app.experiments.repeat.plan import Plan
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.trial import Outcome
from app.experiments.repeat.workloads import behind
from app.world.report.incidents import is_routine
from app.world.report.inventory import WORKLOADS
from app.world.report.model import Episode


def ends_broken(plan: Plan, subject: Subject, outcome: Outcome) -> bool:
    """Return whether the object ends down or failed, other than through another incident."""
    episodes = list(filter(subject.may_own, outcome.episodes))
    if job := job_of(subject.episode):
        return any(episode.kind == "job-failed" and job in episode.affected for episode in episodes)
    outages = [episode for episode in episodes if episode.to_us is None and episode.down_since_us is not None]
    return any(
        subject.among([outage]) or _workloads(plan, outage) & _workloads(plan, subject.episode)
        for outage in outages
    )


def lasting_kinds(pairs: Pairs, side: int) -> set[str]:
    """Return the kinds of episode with which a side ends in most seeds."""
    seeds = Counter[str]()
    for pair in pairs:
        ongoing = [episode for episode in pair[side].episodes if is_lasting(episode, pair[side])]
        seeds.update({episode.kind for episode in ongoing if not is_routine(episode)})
    return {kind for kind, count in seeds.items() if 2 * count > len(pairs)}


def job_of(episode: Episode) -> str:
    """Return the Job that an episode is about, or ""."""
    return next((name for name in episode.affected if name.startswith("Job/")), "")


def _workloads(plan: Plan, episode: Episode) -> set[str]:
    names = [name for name in episode.affected if name.startswith((*WORKLOADS, "Service/"))]
    return {*names, *behind(plan.actions, names)} if names else set()
