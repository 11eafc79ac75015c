"""Compare like with like: the figures of the work that both sides attempted, and what only one side had to face."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from app.experiments.repeat.plan import OPERATIONS, SUBMISSIONS, Figures, Plan, Step
from app.experiments.repeat.subject import CONSENSUS, COSTS, Subject, group_of, is_routine
from app.experiments.repeat.trial import Outcome
from app.experiments.repeat.workloads import at, behind, objects_of, workload_names
from app.vocabulary.ids import SECOND
from app.world.report.model import Episode

Pairs = Sequence[Sequence[Outcome]]
PROBLEM = "problem:"
"""The prefix of a figure for a group of episodes: 0 if there was none, 1 if all have ended, and else `ONGOING`."""
ONGOING = 2
_NODE_LOSSES = ("last-node-down", "last-node-paused", "last-no-route")
_PASSING_US = {"no-leader": 10 * SECOND, "requests-failing": 5 * SECOND}
_NEED_A_LEADER = ("two-leaders", "clients-cut-off")


class Advantage(NamedTuple):
    """Why one side faced another test.

    reason: it "skipped" the step, the step "missed" or came too "early", or it did "less-work".
    """

    reason: str
    step: Step


def subject_figure(subject: Subject) -> str:
    return "episode_cost" if subject.cost else "episode_us"


def paired_figures(
    plans: Sequence[Plan], subject: Subject | None, pair: Sequence[Outcome]
) -> tuple[Figures, Figures]:
    """Return the figures of both sides for one seed."""
    sides, problems = [dict(one.figures) for one in pair], _problems(pair)
    for side, (figures, outcome) in enumerate(zip(sides, pair, strict=True)):
        own, other = problems[side], problems[1 - side]
        figures |= {PROBLEM + group: own[group] for group in own | other}
        gave_up = own["job-failed"] > other["job-failed"]
        figures["is_blocked"] = gave_up or any(own[group] == ONGOING > other[group] for group in own)
        figures["is_pending"] = outcome.is_pending(subject)
        if subject:
            figures[subject_figure(subject)] = subject.size(outcome.episodes, outcome.until_us)
            figures["is_ongoing"] = any(one.to_us is None for one in subject.among(outcome.episodes))
        for step in unmatched(plans[side], plans[1 - side]):
            if step.type in OPERATIONS:
                _discount(figures, outcome.results[step.number].latency_us)
    return sides[0], sides[1]


def advantage_of(side: int, plans: Sequence[Plan], pairs: Pairs) -> Advantage | None:
    """Return what keeps a side from being simply better, whatever its figures are."""
    own, other = plans[side], plans[1 - side]
    if skipped := skipped_action(side, plans, pairs):
        return skipped
    names = {name for step in own.actions for name in workload_names(step)}
    for step in unmatched(other, own):
        if step.type in (*OPERATIONS, *SUBMISSIONS, "replay-trace", "set-background") or not names.issuperset(
            workload_names(step)
        ):
            return Advantage("less-work", step)
        if own.scenario_text != other.scenario_text:  # Otherwise, leaving it out is the question.
            return Advantage("skipped", step)
    dropped = dropped_rollouts(side, plans, pairs)
    if dropped and all(_has_working_pods(pair[1 - side]) for pair in pairs):
        return Advantage("less-work", dropped[0])
    for field in ("rate", "per_1000_s", "count", "pieces"):
        loads = [[step.commands[0].get(field, 0) for step in plan.actions] for plan in (own, other)]
        if sum(loads[0]) < sum(loads[1]):
            return Advantage("less-work", other.actions[loads[1].index(max(loads[1]))])
    return None


def skipped_action(side: int, plans: Sequence[Plan], pairs: Pairs) -> Advantage | None:
    """Return the first action that a side skipped in more seeds than the other."""
    for step in plans[side].actions:
        if sum(_was_skipped(pair[side], step) - _was_skipped(pair[1 - side], step) for pair in pairs) > 0:
            return Advantage("skipped", step)
    return None


def early_action(side: int, plans: Sequence[Plan], pairs: Pairs) -> Advantage | None:
    """Return the first action that, in most seeds, came before the first election on this side only."""
    for step in plans[side].actions:
        results = [[pair[index].results.get(step.number) for pair in pairs] for index in (side, 1 - side)]
        own, other = (sum(result.is_early for result in found if result) for found in results)
        if all(results[1]) and 2 * (own - other) > len(pairs):
            return Advantage("early", step)
    return None


def missed_action(plans: Sequence[Plan], episode: Episode) -> Advantage | None:
    """Return the action that explains why a workload keeps its pods when only nodes are added.

    A cordon leaves the new nodes open, and a fault that follows another workload hits this one only by chance.
    """
    old_count, new_count = (len(plan.scenario().of_role("compute")) for plan in plans)
    if episode.reason not in _NODE_LOSSES or new_count <= old_count or plans[0].steps != plans[1].steps:
        return None
    earlier = [step for step in plans[0].actions if step.at_us <= episode.from_us]
    if cordons := [step for step in earlier if step.type == "cordon-node"]:
        return Advantage("missed", cordons[0])
    caused_us = episode.cause.at_us if episode.cause else episode.from_us
    causes = [step for step in earlier if step.at_us == caused_us]
    targets = {role.about: step for step in causes for role in step.roles.values() if role.kind == "holder"}
    if targets and targets.keys().isdisjoint(behind(earlier, episode.affected)):
        return Advantage("missed", next(iter(targets.values())))
    return None


def dropped_rollouts(side: int, plans: Sequence[Plan], pairs: Pairs) -> list[Step]:
    """Return the actions that deploy a new version only on the other side."""
    rolled_out = {name for name, usage in pairs[0][1 - side].usage.items() if usage.rollout_us}
    rolled_out &= pairs[0][side].usage.keys()
    dropped = []
    for step in unmatched(plans[1 - side], plans[side]):
        revised = {name for name, document in objects_of(step).items() if at(document, "spec", "template")}
        if step.type == "set-image" or revised & rolled_out:
            dropped.append(step)
    return dropped


def _has_working_pods(outcome: Outcome) -> bool:
    if outcome.figures["stuck_workloads"] or outcome.figures["is_failing"]:
        return False
    return not any(group_of(episode) == "pods" for episode in outcome.episodes)


def _was_skipped(outcome: Outcome, step: Step) -> bool:
    """A fault that hits a busy node instead of an idle one is no easier, nor is having nothing to roll back."""
    result = outcome.results.get(step.number)
    if (
        result is None
        or step.type == "undo-rollout"
        or (result.status, result.missing) == ("partial", "idle")
    ):
        return False
    return result.status in ("partial", "skipped") or bool(result.message)


def unmatched(plan: Plan, other: Plan) -> list[Step]:
    """Return the actions that the other plan lacks. One at another time is still there."""
    excess = Counter(step.type for step in plan.actions) - Counter(step.type for step in other.actions)
    kept = {(step.number, step.at_us) for step in other.actions}
    times = {(step.type, step.at_us) for step in other.actions}
    found = []
    for step in sorted(
        plan.actions, key=lambda one: ((one.type, one.at_us) in times, (one.number, one.at_us) in kept)
    ):
        if excess[step.type]:
            excess[step.type] -= 1
            found.append(step)
    return found


def _discount(figures: Figures, latency_us: int | None) -> None:
    """Take one operation out of the figures. See `StepResult.latency_us`."""
    answered, mean_us = figures["answered_operations"] or 0, figures["operation_mean_us"] or 0
    if latency_us is None:
        figures["unanswered_operations"] = max(0, (figures["unanswered_operations"] or 0) - 1)
    elif latency_us and answered:
        figures["answered_operations"] = answered - 1
        figures["operation_mean_us"] = (
            (answered * mean_us - latency_us) // (answered - 1) if answered > 1 else None
        )


def is_lasting(episode: Episode, outcome: Outcome) -> bool:
    """Return whether a side ends with a problem, other than one that passes by itself and has only just begun."""
    return episode.to_us is None and outcome.until_us - episode.from_us >= _PASSING_US.get(episode.kind, 0)


def _problems(pair: Sequence[Outcome]) -> list[Counter[str]]:
    found = [Counter[str](), Counter[str]()]
    for levels, outcome in zip(found, pair, strict=True):
        for one in outcome.episodes:
            if is_routine(one):
                continue
            if one.kind not in COSTS or one.kind in ("requests-failing", "job-failed"):
                levels[group_of(one)] = max(levels[group_of(one)], ONGOING if is_lasting(one, outcome) else 1)
    for side in (0, 1):
        lacking_pods = _ending_with(pair[1 - side], "pods")
        if lacking_pods and lacking_pods <= _ending_with(pair[side], "workload-down"):
            found[side]["pods"] = ONGOING  # A workload that is down lacks pods too.
    if any(levels[CONSENSUS] == ONGOING for levels in found):
        for levels in found:  # Having no leader at all is no cure for these.
            for group in _NEED_A_LEADER:
                del levels[group]
    return found


def _ending_with(outcome: Outcome, group: str) -> set[str]:
    """Return the objects that still have a problem of this group at the end."""
    ongoing = [episode for episode in outcome.episodes if episode.to_us is None]
    return {episode.affected[0] for episode in ongoing if group_of(episode) == group}
