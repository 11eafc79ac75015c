"""Decide how long to simulate: shorten the quiet gaps of a long run, and reject what is still too much work."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import pairwise

from msgspec.structs import replace

from app.experiments.repeat.plan import ENTRIES_MAX, Plan, RepeatError, election_us
from app.teaching.script import queries
from app.vocabulary.base import ClusterState
from app.vocabulary.ids import SECOND

SETTLE_US_MIN = 20 * SECOND
UNSHORTENED_US_MAX = 180 * SECOND
ENTRIES_PER_REQUEST, ENTRIES_PER_OPERATION = 2, 30

Gap = tuple[int, int]


def settle_us(plans: Sequence[Plan]) -> int:
    """Return how long the effects of an action are given to appear."""
    return max(SETTLE_US_MIN, *(election_us(plan.scenario()) * 5 // 2 for plan in plans))


def quiet_gaps(
    plans: Sequence[Plan], events_us: Sequence[int], state_at: Callable[[int], ClusterState | None]
) -> list[Gap]:
    """Return the periods to leave out. Each begins after an action has had its effects, and ends at the next action.

    events_us: when the original's report notes anything. state_at: its state at a time, or None if that is unknown.
    """
    until_us, margin_us, gaps = plans[0].until_us, settle_us(plans), []
    if until_us <= UNSHORTENED_US_MAX:
        return []
    times = sorted({0, until_us, *(step.at_us for plan in plans for step in plan.steps if step.is_listed)})
    scenario = plans[0].scenario()
    events_us = [*events_us, scenario.objects_at_us, *(step.at_us for step in scenario.opening)]
    for from_us, to_us in pairwise(times):
        start_us = max([from_us, *(one for one in events_us if from_us < one < to_us)]) + margin_us
        while start_us + margin_us < to_us and _is_busy(state_at(start_us)):
            start_us += start_us - from_us
        if start_us + margin_us < to_us:
            gaps.append((start_us, to_us))
    return gaps


def _is_busy(state: ClusterState | None) -> bool:
    """Return whether something is in progress that the report does not mention until it ends."""
    if state is None:
        return False
    tasks = (pod for pod in queries.pods(state) if queries.JOB_LABEL in pod["metadata"].get("labels", {}))
    is_running = any(
        pod.get("status", {}).get("phase") == "Running" and queries.leader(state) for pod in tasks
    )
    return is_running or bool(state.get("CronJob") or state.get("nemesis"))


def without_gaps(plan: Plan, gaps: Sequence[Gap]) -> Plan:
    def shifted(at_us: int) -> int:
        return at_us - sum(min(at_us, to_us) - from_us for from_us, to_us in gaps if from_us < at_us)

    kept = (one for one in plan.steps if not any(from_us < one.at_us < to_us for from_us, to_us in gaps))
    steps = [replace(step, at_us=shifted(step.at_us)) for step in kept]
    return replace(plan, steps=steps, until_us=shifted(plan.until_us), is_exact=plan.is_exact and not gaps)


def estimate_entries(original: Plan, plan: Plan, entries_per_s: float) -> int:
    """Estimate the length of a plan's log from the original's rate. Raises RepeatError past the limit."""
    before, after = original.scenario(), plan.scenario()
    heartbeats_us = [getattr(one.consensus, "heartbeat_us", SECOND) for one in (before, after)]
    growth = max(1, len(after.machines) / len(before.machines), heartbeats_us[0] / heartbeats_us[1] / 2)
    added_per_s = max(0, _load_per_s(plan) - _load_per_s(original))
    entries = round((entries_per_s * growth + added_per_s) * plan.until_us / SECOND)
    if entries > ENTRIES_MAX:
        raise RepeatError("too-long", count=entries, most=ENTRIES_MAX)
    return entries


def _load_per_s(plan: Plan) -> float:
    commands = [step.commands[0] for step in plan.steps]
    requests = max((one.get("rate", 0) for one in commands), default=0)
    per_1000_s = max([plan.scenario().clients.per_1000_s, *(one.get("per_1000_s", 0) for one in commands)])
    return float(requests * ENTRIES_PER_REQUEST + per_1000_s * ENTRIES_PER_OPERATION / 1_000)
