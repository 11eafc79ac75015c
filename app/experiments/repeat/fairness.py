"""Compare like with like: the figures of the work that both sides attempted, and what only one side had to face."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from app.experiments.repeat.plan import OPERATIONS, SUBMISSIONS, Figures, Plan, Step
from app.experiments.repeat.subject import CONSENSUS, Subject, group_of, is_handover
from app.experiments.repeat.trial import Outcome
from app.experiments.repeat.workloads import at, behind, objects_of, workload_names
from app.vocabulary.ids import SECOND
from app.world.report.incidents import COSTS, is_routine
from app.world.report.inventory import WORKLOADS
from app.world.report.model import Episode

Pairs = Sequence[Sequence[Outcome]]
PROBLEM = "problem:"
"""The prefix of a figure for a `Problem`: 0 if it had no episode, 1 if all have ended, and else `ONGOING`."""
ONGOING = 2
SLOWDOWN = "episode_latency_us"
"""The figure that measures a slowdown: the mean latency of the operations since it began."""
SKIPPED_SHARE_MAX = 0.2
_NODE_LOSSES = ("last-node-down", "last-node-paused", "last-no-route")
_PASSING_US = {"no-leader": 10 * SECOND, "requests-failing": 5 * SECOND}
_NEED_A_LEADER = ("two-leaders", "clients-cut-off")


class Advantage(NamedTuple):
    """Why one side faced another test.

    reason: it "skipped" the step, the step "missed" or came too "early", or it did "less-work".
    seeds: in how many it skipped the step.
    """

    reason: str
    step: Step
    seeds: int = 0


class Problem(NamedTuple):
    """A group of episodes of one object. target: `Kind/namespace/name`, or "" if the name differs between runs."""

    group: str
    target: str = ""

    @property
    def name(self) -> str:
        return self.target.rpartition("/")[2]

    @property
    def figure(self) -> str:
        return f"{PROBLEM}{self.group} {self.target}".rstrip()


def given_names(plans: Sequence[Plan]) -> set[str]:
    """Return the Jobs and other objects that the actions of both sides name."""
    sides = [set[str](), set[str]()]
    for names, plan in zip(sides, plans, strict=True):
        for step in plan.actions:
            names.update(workload_names(step))
            if step.type in SUBMISSIONS and not step.job_prefix:
                names.add(f"Job/default/{step.commands[0]['name']}")
    return sides[0] & sides[1]


def problem_of(episode: Episode, names: set[str]) -> Problem:
    """names: the result of `given_names`."""
    target = next(iter(episode.affected), "")
    is_stable = target in names or target.startswith((*WORKLOADS, "Service/"))
    return Problem(group_of(episode), target if is_stable else "")


def subject_figure(subject: Subject) -> str:
    return "episode_cost" if subject.cost else "episode_us"


def paired_figures(
    plans: Sequence[Plan], subject: Subject | None, pair: Sequence[Outcome], names: set[str]
) -> tuple[Figures, Figures]:
    """Return the figures of both sides for one seed. names: the result of `given_names`."""
    sides = [dict(one.figures) for one in pair]
    by_latency = subject is None or subject.is_slowdown
    pauses = [added_handovers(plans, side, pair[side]) if by_latency else [] for side in (0, 1)]
    problems = _problems(pair, names, pauses)
    for side, (figures, outcome) in enumerate(zip(sides, pair, strict=True)):
        own, other = problems[side], problems[1 - side]
        figures |= {problem.figure: own[problem] for problem in own | other}
        figures["is_blocked"] = any(own[problem] == ONGOING > other[problem] for problem in own)
        figures["is_pending"] = outcome.is_pending(subject)
        figures["handover_us"] = sum(episode.cost.downtime_us for episode in pauses[side])
        if _counts_latency(plans, subject, pair):
            figures[SLOWDOWN] = figures.get("slowed_operation_us")
        if subject and not subject.is_slowdown:
            figures[subject_figure(subject)] = subject.size(outcome.episodes, outcome.until_us)
            figures["is_ongoing"] = any(one.to_us is None for one in subject.among(outcome.episodes))
        for step in unmatched(plans[side], plans[1 - side]):
            if step.type in OPERATIONS:
                _discount(figures, outcome.results[step.number].latency_us)
    return sides[0], sides[1]


def _counts_latency(plans: Sequence[Plan], subject: Subject | None, pair: Sequence[Outcome]) -> bool:
    """Return whether a slowing fault caused the subject or, without one, slowed the user's only work.

    A longer timeout can turn an outage into a slowdown, which is no plain gain.
    """
    if subject and subject.is_slowdown:
        return True
    if plans[0].slowed_us != plans[1].slowed_us or not pair[0].figures.get("slowed_operation_us"):
        return False
    if subject:
        return subject.has_slowing_cause
    return not any(side.figures.get(name) for side in pair for name in ("job_us", "successful_requests"))


def added_handovers(plans: Sequence[Plan], side: int, outcome: Outcome) -> list[Episode]:
    """Return the pauses of the transfers that only one side makes. They are its price, and not a failure."""
    handovers = list(filter(is_handover, outcome.episodes))
    steps = unmatched(plans[side], plans[1 - side]) if handovers else []
    return [one for one in handovers if any(step.may_be(one.origins[0]) for step in steps)]


def advantage_of(side: int, plans: Sequence[Plan], pairs: Pairs) -> Advantage | None:
    """Return what keeps a side from being simply better, whatever its figures are."""
    own, other = plans[side], plans[1 - side]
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


def skipped_action(side: int, plans: Sequence[Plan], pairs: Pairs, lead: int) -> Advantage | None:
    """Return the first action that a side skipped often enough to explain a result that rests on `lead` seeds."""
    for step in plans[side].actions:
        own, other = (sum(_was_skipped(pair[index], step) for pair in pairs) for index in (side, 1 - side))
        if own - other > SKIPPED_SHARE_MAX * lead:
            return Advantage("skipped", step, own)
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
    cause = episode.cause
    causes = [step for step in earlier if (step.may_be(cause) if cause else step.at_us == episode.from_us)]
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
    if episode.to_us is not None:
        return _is_permanent(episode)
    return outcome.until_us - episode.from_us >= _PASSING_US.get(episode.kind, 0)


def _is_permanent(episode: Episode) -> bool:
    """Return whether a Job, or a pod without a controller, has failed. Nothing retries either."""
    return episode.kind == "job-failed" or (
        episode.kind == "task-failed" and episode.affected[0].startswith("Pod/")
    )


def _problems(
    pair: Sequence[Outcome], names: set[str], ignored: Sequence[list[Episode]]
) -> list[Counter[Problem]]:
    found = [Counter[Problem](), Counter[Problem]()]
    for levels, outcome, pauses in zip(found, pair, ignored, strict=True):
        for episode in outcome.episodes:
            is_problem = (
                episode.kind not in COSTS or episode.kind == "requests-failing" or _is_permanent(episode)
            )
            if is_problem and not is_routine(episode) and episode not in pauses:
                problem = problem_of(episode, names)
                levels[problem] = max(levels[problem], ONGOING if is_lasting(episode, outcome) else 1)
    for own, other in (found, found[::-1]):
        for problem, level in other.items():
            if problem.group == "pods" and level == own[Problem("workload-down", problem.target)] == ONGOING:
                own[problem] = ONGOING  # A workload that is down lacks pods too.
    if any(levels[Problem(CONSENSUS)] == ONGOING for levels in found):
        for levels in found:  # Having no leader at all is no cure for these.
            for group in _NEED_A_LEADER:
                del levels[Problem(group)]
    return found
