"""Group episodes into incidents: one for each cause, with its effects."""

from __future__ import annotations

from collections.abc import Iterable

from app.vocabulary.background import is_background_name
from app.world.report.model import Cost, Episode, Incident

COSTS = {
    "requests-failing": "failed_requests",
    "unanswered": "unanswered_operations",
    "stale-read": "stale_reads",
    "write-overwritten": "overwritten_writes",
    "forgery-accepted": "accepted_forgeries",
    "task-failed": "failed_tasks",
    "job-failed": "unfinished_jobs",
    "task-rerun": "rerun_tasks",
}
"""The kinds that are measured by a cost. The others are measured by their length."""
_SEVERITIES = ("warning", "error", "outage")


def is_routine(episode: Episode) -> bool:
    """Return whether an episode concerns only tasks of the background traffic, which differ from seed to seed."""
    names = [name.partition("/")[2] for name in episode.affected if name.startswith(("Job/", "Pod/"))]
    return bool(names) and all(map(is_background_name, names))


def ranked(episodes: Iterable[Episode], until_us: int) -> list[Episode]:
    """Sort episodes, the worst first. A cause comes before its effects, which last a little longer."""

    def weight(one: Episode) -> tuple[int, ...]:
        length_us = (until_us if one.to_us is None else one.to_us) - one.from_us
        is_cause = one.kind not in COSTS if one.severity == "outage" else one.kind in COSTS
        severity = _SEVERITIES.index(one.severity)
        return (
            one.kind == "forgery-accepted",
            not is_routine(one),
            severity,
            one.to_us is None,
            is_cause,
            one.kind == "job-failed",
            length_us * (2 if one.kind == "no-quorum" else 1),
        )

    return sorted((one for one in episodes if one.from_us <= until_us), key=weight, reverse=True)


def incident_key(episode: Episode) -> str:
    """Return what the episodes of one incident share. Without a cause, that is their object, or being about tasks."""
    if episode.origins:
        return episode.origins[0].key
    name = next((name for name in episode.affected if "/" in name), "")
    return "tasks" if name.startswith(("Job/", "Pod/")) else name.partition("/")[2]


def merged_periods(periods: Iterable[tuple[int, int]]) -> list[tuple[int, int]]:
    """Sort periods, and join those that overlap."""
    merged: list[tuple[int, int]] = []
    for from_us, to_us in sorted(periods):
        if merged and from_us <= merged[-1][1]:
            merged[-1] = merged[-1][0], max(merged[-1][1], to_us)
        else:
            merged.append((from_us, to_us))
    return merged


def by_incident(episodes: Iterable[Episode], until_us: int) -> list[list[Episode]]:
    """Return each incident's `ranked` episodes. What continues comes first, then what hurt users for longest."""

    def weight(group: list[Episode]) -> tuple[int, ...]:
        own = [one for one in group if not is_routine(one)]
        hurting = [one for one in own if _hurts_users(one)]
        periods = ((one.from_us, until_us if one.to_us is None else one.to_us) for one in hurting)
        return (
            group[0].kind == "forgery-accepted",  # It is over at once, but nothing can be trusted after it.
            any(one.to_us is None for one in hurting),
            any(one.to_us is None for one in own),
            sum(to_us - from_us for from_us, to_us in merged_periods(periods)),
        )

    groups: dict[str, list[Episode]] = {}
    for episode in ranked(episodes, until_us):
        groups.setdefault(incident_key(episode), []).append(episode)
    return sorted(groups.values(), key=weight, reverse=True)


def _hurts_users(episode: Episode) -> bool:
    return episode.severity == "outage" or episode.kind in COSTS


def incidents_of(episodes: Iterable[Episode], until_us: int) -> list[Incident]:
    """Return the incidents, the worst first. Of two that contribute to each other, only the later says so."""
    groups = by_incident(episodes, until_us)
    origins = [one.origins for group in groups for one in group]
    named_pairs = {(other.seq, one[0].seq) for one in origins for other in one[1:] if other.seq < one[0].seq}
    return [_incident(group, named_pairs) for group in groups]


def cost_of(episodes: list[Episode]) -> dict[str, int]:
    """Add up the failures. Downtimes can overlap, so they are left out."""
    totals = {name: sum(getattr(one.cost, name) for one in episodes) for name in Cost.__struct_fields__}
    return {name: count for name, count in totals.items() if count and name != "downtime_us"}


def restarted_tasks(episodes: list[Episode]) -> int:
    """Count the tasks that an incident made start over. A task that fails by itself does so again and again."""
    has_own_failure = any(
        one.kind == "task-failed" and one.reason in ("exit-code", "status") for one in episodes
    )
    return 0 if has_own_failure else sum(one.cost.rerun_tasks for one in episodes)


def _incident(episodes: list[Episode], named_pairs: set[tuple[int, int]]) -> Incident:
    """A task that starts over was also interrupted, and waited. Those episodes are part of that one effect."""
    has_reruns = restarted_tasks(episodes) > 0
    effects: dict[str, list[int]] = {}
    for one in episodes:
        is_retry = has_reruns and one.kind.startswith("task-") and one.to_us is not None
        effects.setdefault("task-rerun" if is_retry else one.kind, []).append(one.number)
    cause, first = next(iter(episodes[0].origins), None), min(episodes, key=lambda one: one.from_us)
    seq, at_us = (cause.seq, cause.at_us) if cause else (first.seq, first.from_us)
    others = {
        each.seq: each for one in episodes for each in one.origins[1:] if (seq, each.seq) not in named_pairs
    }
    contributing, key = [others[seq] for seq in sorted(others)], incident_key(episodes[0])
    return Incident(seq, at_us, cause, contributing, [*effects.values()], cost_of(episodes), key=key)
