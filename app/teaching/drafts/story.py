"""Choose the part of a run to tell, and frame its steps with the cluster's state before and after."""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Sequence
from itertools import takewhile

import msgspec
from msgspec import Struct
from msgspec.structs import asdict, replace

from app.checking.health import leader_of
from app.formats.talk import StepSubject, Talk
from app.i18n import has_message, translate_code
from app.teaching.drafts.facts import Fact, Plain, common_emphasis, sentence
from app.teaching.drafts.narration import describe_state, episode_facts, is_notable, line_facts
from app.teaching.drafts.outcomes import Outcomes, configuration_of, is_single_decree, nodes_of
from app.teaching.drafts.selection import select_facts
from app.teaching.drafts.steps import CAPTION_CHARS, caption_of, group_facts, step_of
from app.vocabulary.base import ClusterState
from app.vocabulary.cursor import StateCursor
from app.vocabulary.ids import SECOND
from app.world.report.model import Episode, Report
from app.world.report.publisher import is_current
from app.world.report.text import cost_texts

QUIET_US = 600 * SECOND
"""A draft tells the latest actions, back to a pause of this length."""
ENTRIES_MAX, LISTED_MAX = 300_000, 4
CALM_US = 12 * SECOND
"""After this long, the stage's rates no longer include the last failure."""
_TITLES = (
    "election-loop",
    "two-leaders",
    "no-quorum",
    "crash-loop",
    "rollout-stalled",
    "workload-down",
    "kubernetes-stopped",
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
    times = sorted({at_us for at_us in actions_us if at_us <= until_us})
    start_us = times[-1] if times else until_us
    for at_us in reversed(times):
        if start_us - at_us <= QUIET_US:
            start_us = at_us
    return max(0, start_us - 1)


def draft_talk(report: Report, protocol: str, log: Log, from_us: int, until_us: int) -> Draft:
    """Draft a talk about a time range, in the current language. The report must cover that range."""
    actions_us = [line.at_us for line in report.lines if line.kind == "action"]
    end_us = min(until_us, max([from_us, *actions_us]) + QUIET_US)
    outcomes = _read(log, protocol, from_us, end_us)
    episodes = [one for one in report.episodes if one.to_us is None or one.to_us > from_us]
    facts = _facts(report, outcomes, from_us, end_us)
    told = select_facts(facts, episodes, end_us)
    groups = group_facts(told)
    if groups and not _ongoing(episodes, end_us):
        end_us = min(end_us, max(fact.at_us for fact in facts) + CALM_US)
    is_cut = any(at_us > end_us for at_us in [*actions_us, *(one.to_us or one.from_us for one in episodes)])

    before, after = log(from_us).state, log(end_us).state
    opening = _frame(
        from_us, facts, _introduction(before, facts), _condition(before, outcomes, episodes, from_us)
    )
    first, last = ([], [sentence("continues")]) if is_cut else ([sentence("end")], [])
    if not is_cut and _are_totals_known(report, episodes, from_us, end_us):
        last.append(_totals(report, episodes, from_us))
    closing = _frame(
        end_us, facts, first + _leader(after, facts), _condition(after, outcomes, episodes, end_us), last
    )
    groups = [opening, *groups, *([closing] if groups else [])]
    # A step stops before the next event, even one that is not told.
    times_us = sorted({fact.at_us for fact in facts} | {end_us + 1})
    limits_us = [times_us[bisect_right(times_us, group[-1].at_us)] - 1 for group in groups]
    limits_us = list(map(min, limits_us, [*(group[0].at_us - 1 for group in groups[1:]), end_us]))
    steps = list(map(step_of, groups, limits_us))
    if steps[0].emphasis == "both" and nodes_of(before, "compute"):  # A slide would omit idle nodes.
        steps[0] = replace(steps[0], subject=StepSubject(parts=["replicas", "compute"]))
    talk = Talk(_title(episodes), steps)
    return Draft(talk, is_cut or len(told) < sum(fact.role != "detail" for fact in facts))


def _frame(
    at_us: int,
    facts: list[Fact],
    first: list[str],
    condition: tuple[list[str], list[str]],
    last: Sequence[str] = (),
) -> list[Fact]:
    """Describe a state in one step. The problems that do not fit, or that read like another, are counted."""
    values, wrong = condition
    distinct = list(dict.fromkeys(wrong))
    for count in range(min(len(distinct), LISTED_MAX), -1, -1):
        rest = [sentence("more-problems", count=len(wrong) - count)] if count < len(wrong) else []
        texts = [*first, *values, *distinct[:count], *rest, *last]
        if len(caption_of(texts)) <= CAPTION_CHARS:
            break
    return [Fact(at_us, text, common_emphasis(facts)) for text in texts]


def _read(log: Log, protocol: str, from_us: int, to_us: int) -> Outcomes:
    """Read the first entries of a story. The report alone tells the rest."""
    cursor = log(from_us or -1)
    outcomes = Outcomes(cursor.state, protocol)
    for count, entry in enumerate(takewhile(lambda one: one.at_us <= to_us, cursor.remaining())):
        if count == ENTRIES_MAX:
            outcomes.facts = [fact for fact in outcomes.facts if fact.at_us < entry.at_us]
            break
        outcomes.read(entry)
    return outcomes


def _facts(report: Report, outcomes: Outcomes, from_us: int, to_us: int) -> list[Fact]:
    facts = list(line_facts(report.lines, outcomes))
    actions = [fact for fact in facts if fact.role == "action"]
    for episode in filter(is_notable, report.episodes):
        facts += (
            replace(one, episode=episode.number)
            for one in episode_facts(episode, actions, report, outcomes, to_us)
        )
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
    leader = leader_of(state)
    return [sentence("leader", node=leader)] if leader and common_emphasis(facts) != "kubernetes" else []


def _condition(
    state: ClusterState, outcomes: Outcomes, episodes: list[Episode], at_us: int
) -> tuple[list[str], list[str]]:
    """Describe the keys of the story, and what is wrong."""
    texts, keys = [], state.get("key", {})
    if values := [f"{key}={keys[key]['value']}" for key in outcomes.keys if key in keys][:LISTED_MAX]:
        texts.append(sentence("values", values=values))
    ongoing = sorted(_ongoing(episodes, at_us), key=lambda one: one.severity != "outage")
    then = state.get("episode", {}) if is_current(state) else {}
    wrong = [describe_state(msgspec.convert(then.get(str(one.number), one), Episode)) for one in ongoing]
    wrong += [_fault_text(one) for key, one in state.get("problem", {}).items() if not key.isdecimal()]
    return texts, wrong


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
    stops = [episode for episode in episodes if episode.kind == "kubernetes-stopped"]
    if stopped_us := sum((stop.to_us or report.to_us) - stop.from_us for stop in stops):
        parts.append(sentence("without-kubernetes", length_us=stopped_us))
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
