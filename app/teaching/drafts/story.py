"""Choose the part of a run to tell, and frame its steps with the cluster's state before and after."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from itertools import takewhile

import msgspec
from msgspec import Struct
from msgspec.structs import asdict, replace

from app.formats.talk import Talk
from app.i18n import has_message, translate_code
from app.teaching.drafts.facts import Fact, Plain, common_emphasis, sentence
from app.teaching.drafts.narration import describe_state, episode_facts, is_notable, line_facts
from app.teaching.drafts.outcomes import Outcomes, configuration_of, is_single_decree, nodes_of
from app.teaching.drafts.steps import group_facts, step_of
from app.vocabulary.base import ClusterState
from app.vocabulary.cursor import StateCursor
from app.vocabulary.ids import SECOND
from app.world.report.model import Episode, Report
from app.world.report.publisher import is_current
from app.world.report.text import cost_texts

QUIET_US, ACTIONS_MAX = 600 * SECOND, 30
"""A draft tells the latest actions, back to a pause of this length."""
STEPS_MAX, ENTRIES_MAX, LISTED_MAX = 40, 300_000, 4
CALM_US = 12 * SECOND
"""After this long, the stage's rates no longer include the last failure."""
_TITLES = (
    "two-leaders",
    "no-quorum",
    "rollout-stalled",
    "workload-down",
    "job-failed",
    "task-interrupted",
    "task-rerun",
)

Log = Callable[[int], StateCursor]
"""Returns a new cursor at a time."""


class Draft(Struct):
    """shortened: the run has actions or episodes that the talk leaves out."""

    talk: Talk
    shortened: bool


def story_start_us(actions_us: Sequence[int], until_us: int) -> int:
    """Return the moment before the latest series of actions."""
    times = sorted({at_us for at_us in actions_us if at_us <= until_us})[-ACTIONS_MAX:]
    start_us = times[-1] if times else until_us
    for at_us in reversed(times):
        if start_us - at_us <= QUIET_US:
            start_us = at_us
    return max(0, start_us - 1)


def draft_talk(report: Report, protocol: str, log: Log, from_us: int, until_us: int) -> Draft:
    """Draft a talk about a time range, in the current language. The report must cover that range."""
    actions_us = [line.at_us for line in report.lines if line.kind == "action"]
    outcomes, end_us = _read(log, protocol, from_us, min(until_us, max([from_us, *actions_us]) + QUIET_US))
    facts = _facts(report, outcomes, from_us, end_us)
    groups = group_facts(facts)
    if len(groups) > STEPS_MAX:
        groups = group_facts(fact for fact in facts if fact.role != "detail")
    if len(groups) > STEPS_MAX:
        groups, end_us = (
            groups[:STEPS_MAX],
            max(groups[STEPS_MAX - 1][-1].at_us, groups[STEPS_MAX][0].at_us - 1),
        )
    episodes = [one for one in report.episodes if one.to_us is None or one.to_us > from_us]
    if groups and not _ongoing(episodes, end_us):
        end_us = min(end_us, groups[-1][-1].at_us + CALM_US)
    is_cut = any(at_us > end_us for at_us in [*actions_us, *(one.to_us or one.from_us for one in episodes)])

    def framing(at_us: int, texts: list[str]) -> list[list[Fact]]:
        return group_facts(Fact(at_us, text, common_emphasis(facts)) for text in texts)

    before, after = log(from_us).state, log(end_us).state
    opening = [*_introduction(before, facts), *_condition(before, outcomes, episodes, from_us)]
    closing = [*_leader(after, facts), *_condition(after, outcomes, episodes, end_us)]
    if is_cut:
        closing.append(sentence("continues"))
    else:
        closing.insert(0, sentence("end"))
    if not is_cut and _are_totals_known(report, episodes, from_us, end_us):
        closing.append(_totals(report, episodes, from_us))
    groups = [*framing(from_us, opening), *groups, *(framing(end_us, closing) if groups else [])]
    limits_us = [*(group[0].at_us - 1 for group in groups[1:]), end_us]
    talk = Talk(_title(episodes), list(map(step_of, groups, limits_us)))
    return Draft(talk, is_cut)


def _read(log: Log, protocol: str, from_us: int, to_us: int) -> tuple[Outcomes, int]:
    """Return the outcomes, and the time up to which they are complete."""
    cursor = log(from_us or -1)
    outcomes = Outcomes(cursor.state, protocol)
    for count, entry in enumerate(takewhile(lambda one: one.at_us <= to_us, cursor.remaining())):
        if count == ENTRIES_MAX:
            return outcomes, max(from_us, entry.at_us - 1)
        outcomes.read(entry)
    return outcomes, to_us


def _facts(report: Report, outcomes: Outcomes, from_us: int, to_us: int) -> list[Fact]:
    facts = list(line_facts(report.lines, outcomes))
    actions = [fact for fact in facts if fact.role == "action"]
    for episode in filter(is_notable, report.episodes):
        facts += episode_facts(episode, actions, report, outcomes)
    facts += outcomes.facts
    facts = [
        fact
        for fact in facts
        if (from_us or -1) < fact.at_us <= to_us and (fact.until_us is None or fact.at_us < fact.until_us)
    ]
    emphasis = common_emphasis(facts)
    return [replace(fact, emphasis=fact.emphasis or emphasis) for fact in facts]


def _ongoing(episodes: list[Episode], at_us: int) -> list[Episode]:
    return [one for one in episodes if one.overlaps(at_us)]


def _introduction(state: ClusterState, facts: list[Fact]) -> list[str]:
    emphasis, compute, texts = common_emphasis(facts), nodes_of(state, "compute"), []
    if emphasis != "kubernetes" and (quorum := configuration_of(state).get("q2")):
        texts.append(
            sentence(
                "acceptors" if is_single_decree(state) else "storage",
                count=len(nodes_of(state, "storage")),
                quorum=quorum,
            )
        )
    if emphasis != "consensus" and compute:
        texts.append(sentence("compute", count=len(compute)))
    return texts + _leader(state, facts) or [sentence("start")]


def _leader(state: ClusterState, facts: list[Fact]) -> list[str]:
    leader = state.get("tally", {}).get("leadership", {}).get("leader")
    return [sentence("leader", node=leader)] if leader and common_emphasis(facts) != "kubernetes" else []


def _condition(state: ClusterState, outcomes: Outcomes, episodes: list[Episode], at_us: int) -> list[str]:
    """Describe the keys of the story, and what is wrong."""
    texts, keys = [], state.get("key", {})
    if values := [f"{key}={keys[key]['value']}" for key in outcomes.keys if key in keys][:LISTED_MAX]:
        texts.append(sentence("values", values=values))
    ongoing = sorted(_ongoing(episodes, at_us), key=lambda one: one.severity != "outage")
    then = state.get("episode", {}) if is_current(state) else {}
    wrong = [describe_state(msgspec.convert(then.get(str(one.number), one), Episode)) for one in ongoing]
    wrong += [_fault_text(one) for key, one in state.get("problem", {}).items() if not key.isdecimal()]
    if len(wrong) > LISTED_MAX:
        wrong[LISTED_MAX - 1 :] = [sentence("more-problems", count=len(wrong) - LISTED_MAX + 1)]
    return texts + wrong


def _fault_text(problem: Plain) -> str:
    arguments = problem["details"] | {"affected": problem["affected"]}
    if has_message(f"episode-fault-{problem['kind']}"):
        return translate_code("episode", f"fault-{problem['kind']}", arguments)
    return sentence("fault", **arguments)


def _are_totals_known(report: Report, episodes: list[Episode], from_us: int, end_us: int) -> bool:
    """An episode's cost cannot be divided between the story and the rest of the run."""
    continues = _ongoing(episodes, end_us) and report.to_us > end_us + 1
    if report.figures.availability.uptime_ppm is None:
        return False
    is_partial = report.omitted_lines or report.omitted_episodes or report.partial
    return not (is_partial or continues or any(one.from_us < from_us for one in episodes))


def _totals(report: Report, episodes: list[Episode], from_us: int) -> str:
    costs = sum((Counter(asdict(one.cost)) for one in episodes), Counter[str]())
    outages = (line for line in report.lines if line.kind == "outage" and line.at_us >= from_us)
    downtime_us = sum(line.length_us(report.to_us) for line in outages)
    code = "no-complete-outage" if costs["failed_requests"] else "no-outage"
    parts = [sentence("downtime", length_us=downtime_us) if downtime_us else sentence(code)]
    parts += cost_texts({**costs, "downtime_us": 0})
    if report.figures.availability.successful_requests and not costs["failed_requests"]:
        parts.append(sentence("no-failed-request"))
    if count := report.figures.consistency.violated_checks:
        parts.append(translate_code("summary", "headline-violated", {"count": count}))
    return sentence("totals", costs=parts)


def _title(episodes: list[Episode]) -> str:
    kinds = [one.kind for one in episodes if is_notable(one)]
    kind = next((one for one in [*_TITLES, *kinds] if one in kinds), None)
    return translate_code("episode", f"name-{kind}") if kind else sentence("untitled")
