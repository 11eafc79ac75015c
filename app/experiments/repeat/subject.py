"""The subject of a comparison: one episode, and what corresponds to it in a run with another design or seed."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import chain, pairwise

from msgspec import Struct

from app.experiments.repeat.plan import OPERATIONS, SLOWING_COMMANDS, SUBMISSIONS, Period, Plan
from app.vocabulary.ids import SECOND
from app.world.report.detectors.sustaining import is_about_kubernetes
from app.world.report.incidents import COSTS, by_incident, incident_key, is_routine, merged_periods, ranked
from app.world.report.model import Episode

CONSENSUS = "consensus"
GROUPS = {
    **dict.fromkeys(("no-leader", "no-quorum", "election-loop", "leader-stalled"), CONSENSUS),
    **dict.fromkeys(
        ("workload-not-started", "rollout-stalled", "pods-not-ready", "pods-terminating", "crash-loop"),
        "pods",
    ),
    **dict.fromkeys(("task-unschedulable", "task-interrupted", "task-backoff"), "tasks"),
}
"""Kinds that are forms of one problem, so that turning one into another cures nothing."""
_STALLS = ("leader-stalled", "clients-cut-off")
_PROLONGING = (*SLOWING_COMMANDS, *OPERATIONS, *SUBMISSIONS, "set-rate", "set-background")
"""The actions that cannot end a slowdown."""


class Subject(Struct, frozen=True):
    """The episode by which a comparison is judged.

    others: the keys of the run's other incidents that have a cause. Their episodes do not count.
    is_addressed: the change is a suggested remedy for it.
    asked: the subject of the question, if the remedy addresses another.
    is_slowdown: the episode is a brief stall of a cluster that is slow, so it is measured by latency.
    """

    episode: Episode
    is_addressed: bool = False
    asked: Subject | None = None
    others: list[str] = []
    is_slowdown: bool = False

    @property
    def cost(self) -> str:
        return COSTS.get(self.episode.kind, "")

    @property
    def is_outage(self) -> bool:
        """Whether its size is downtime. The pods of a crash loop also serve now and then."""
        has_other_size = self.cost or self.is_slowdown or self.episode.kind == "crash-loop"
        return self.episode.severity == "outage" and not has_other_size

    @property
    def has_slowing_cause(self) -> bool:
        return any(action.code in SLOWING_COMMANDS for action in self.episode.origins[:1])

    def among(self, episodes: Iterable[Episode]) -> list[Episode]:
        """Return the episodes that correspond to it."""
        return [one for one in episodes if _is_similar(self.episode, one) and self.may_own(one)]

    def may_own(self, episode: Episode) -> bool:
        """Return False for an episode of another incident. In another design, a contributing fault may suffice."""
        if not episode.origins:
            return True
        cause = episode.origins[0]
        has_part = not self.cost and any(one.key == cause.key for one in self.episode.origins)
        return cause.key not in self.others or (has_part and episode.kind == self.episode.kind)

    def size(self, episodes: Iterable[Episode], until_us: int) -> int:
        """Return its cost or its length in a run."""
        found = self.among(episodes)
        if self.cost:
            return sum(_cost(one, self.cost) for one in found)
        return sum(to_us - from_us for from_us, to_us in merged_periods(_periods(found, until_us)))

    def periods(self, episodes: Iterable[Episode], until_us: int) -> list[Period]:
        """Return when it can be seen in a run."""
        return merged_periods(_periods(self.among(episodes), until_us, SECOND))


def group_of(episode: Episode) -> str:
    if episode.kind == "clients-cut-off" and episode.severity == "outage":
        return CONSENSUS
    return GROUPS.get(episode.kind, episode.kind)


def worst_subject(plan: Plan, episodes: Sequence[Episode]) -> Subject | None:
    """Return the worst episode, or None for the user's work. A Job that only queues or retries is work."""
    for one in chain(*by_incident(episodes, plan.until_us)):
        if is_handover(one) and plan.slowed_us is not None and plan.slowed_us < one.from_us:
            continue  # It is the cure of a slowdown, which need not have an episode.
        is_shut_out = one.kind == "task-unschedulable" and any(
            action.code.endswith("-node") for action in one.actions
        )
        is_delay = one.kind != "task-interrupted" and one.severity == "warning" and not is_shut_out
        if not (is_delay and any(name.startswith("Job/") for name in one.affected)):
            return subject_of(one, episodes)
    return None


def is_handover(episode: Episode) -> bool:
    """Return whether an episode is the pause of a completed transfer of the leadership."""
    is_pause = episode.kind == "no-leader" and episode.to_us is not None
    return is_pause and [action.code for action in episode.origins[:1]] == ["transfer-leadership"]


def is_slowdown(plan: Plan, subject: Subject, episodes: Sequence[Episode]) -> bool:
    """Return whether a slowing fault caused the subject, and the cluster served most of the time meanwhile."""
    if subject.episode.kind not in _STALLS or not subject.has_slowing_cause:
        return False
    cause = subject.episode.origins[0]
    repairs_us = (
        step.at_us for step in plan.actions if step.at_us > cause.at_us and step.type not in _PROLONGING
    )
    end_us = next(repairs_us, plan.until_us)
    outages = (one for one in episodes if group_of(one) == CONSENSUS)
    down_us = sum(
        max(0, min(to_us, end_us) - max(from_us, cause.at_us))
        for from_us, to_us in merged_periods(_periods(outages, plan.until_us))
    )
    return 2 * down_us < end_us - cause.at_us


def subject_of(episode: Episode, episodes: Sequence[Episode]) -> Subject:
    """Leave out earlier actions of the same type and instant, because removing one gives its key to the next."""
    causes = [cause for one in episodes for cause in one.origins[:1]]
    for own in episode.origins[:1]:
        causes = [
            one for one in causes if (one.at_us, one.code) != (own.at_us, own.code) or one.seq > own.seq
        ]
    return Subject(episode, others=sorted({cause.key for cause in causes} - {incident_key(episode)}))


def opening(
    subject: Subject | None, sides: Sequence[Sequence[Episode]], until_us: int
) -> tuple[int, bool | None]:
    """Return the moment that best shows how two runs differ, and whether it concerns Kubernetes, if that is known."""
    others = {group_of(one): Subject(one) for one in reversed(ranked([*sides[0], *sides[1]], until_us))}
    candidates = [subject] if subject else []
    if subject is None or not subject.is_addressed:
        candidates += map(Subject, ranked((one.episode for one in others.values()), until_us))
    for candidate in candidates:
        periods = [candidate.periods(side, until_us) for side in sides]
        differing = _differing(periods)
        longest_us = max((to_us - from_us for from_us, to_us in differing), default=0)
        whole_us = max((to_us - from_us for side in periods for from_us, to_us in side), default=0)
        for from_us, to_us in differing if longest_us > min(whole_us // 5, 2 * SECOND) else ():
            if 2 * (to_us - from_us) >= longest_us:
                return _moment(candidate.episode, from_us, to_us, until_us)
    if subject is None:
        return until_us, None
    episode = subject.episode
    from_us, to_us = _periods(subject.among(sides[0]) or [episode], until_us, SECOND)[0]
    return _moment(episode, from_us, to_us, until_us)


def _moment(episode: Episode, from_us: int, to_us: int, until_us: int) -> tuple[int, bool]:
    """Stuck pods and drains are reported only after ten seconds."""
    length_us, is_late = to_us - from_us, group_of(episode) in ("pods", "drain-blocked")
    delay_us = min(length_us * 9 // 10, 12 * SECOND) if is_late else min(length_us // 2, 4 * SECOND)
    shows_kubernetes = is_about_kubernetes(episode) or episode.kind == "kubernetes-stopped"
    return min(from_us + delay_us, until_us), shows_kubernetes


def _cost(episode: Episode, name: str) -> int:
    if name == "unfinished_jobs":
        return int(episode.kind == "job-failed")
    api_requests = episode.cost.unanswered_api_requests if name == "unanswered_operations" else 0
    return int(getattr(episode.cost, name)) + api_requests


def _is_similar(episode: Episode, other: Episode) -> bool:
    """The names of nodes and Jobs differ between runs, but those of workloads and Services do not."""
    if is_routine(other) and not is_routine(episode):
        return False
    is_named = is_about_kubernetes(episode) and not episode.affected[0].startswith(("Job/", "Pod/", "Node/"))
    if is_named and episode.kind != "drain-blocked" and episode.affected[0] not in other.affected:
        return False
    if episode.kind in COSTS:
        return other.kind == episode.kind or _cost(other, COSTS[episode.kind]) > 0
    if group_of(episode) == "pods" and other.reason == "last-deleted" and other.to_us is not None:
        return False  # The gap between old and new pods says nothing about the new ones.
    if episode.kind == "crash-loop" and other.reason == "last-unready":
        return False  # Those pods keep running.
    is_worse_form = (group_of(episode), other.kind) in (
        ("workload-down", "workload-not-started"),
        ("workload-down", "crash-loop"),
        ("pods", "workload-down"),
        ("clients-cut-off", "no-quorum"),
    )
    return is_worse_form or group_of(other) == group_of(episode)


def _periods(episodes: Iterable[Episode], until_us: int, instant_us: int = 0) -> list[Period]:
    """instant_us: the length of an episode that is over at once."""
    ends = ((one.from_us, until_us if one.to_us is None else one.to_us) for one in episodes)
    return [(from_us, to_us if to_us > from_us else from_us + instant_us) for from_us, to_us in ends]


def _differing(sides: Sequence[Sequence[Period]]) -> list[Period]:
    """Return the periods that exactly one side covers. Every boundary begins or ends one."""
    times = sorted(time for side in sides for period in side for time in period)
    return list(pairwise(times))[::2]
