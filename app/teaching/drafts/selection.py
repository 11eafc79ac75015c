"""Shorten a long story to its worst episodes, each from its cause to its recovery."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from app.teaching.drafts.facts import Fact
from app.teaching.drafts.steps import group_facts
from app.world.report.model import Episode

STEPS_MAX, SHORTENED_STEPS = 12, 10
"""Without the first and the last step: a story of up to 12 is told whole, and a longer one in 10."""


def select_facts(facts: list[Fact], episodes: list[Episode], end_us: int) -> list[Fact]:
    """Return the facts to tell, in their order."""
    main = [fact for fact in facts if fact.role != "detail"]
    for whole in (facts, main):
        if len(group_facts(whole)) <= STEPS_MAX:
            return whole
    chosen: set[int] = set()

    def add(indexes: set[int], most: int) -> None:
        if len(group_facts(main[index] for index in sorted(chosen | indexes))) <= most:
            chosen.update(indexes)

    for episode in _worst_first(episodes, end_us):
        add(set(_arc(episode, main)), SHORTENED_STEPS)
    # If little went wrong, the story is what was done, without repetitions.
    if len(group_facts(main[index] for index in chosen)) < SHORTENED_STEPS // 2:
        for index in sorted(range(len(main)), key=lambda one: main[one].at_us):
            if main[index].episode is None and all(main[one].text != main[index].text for one in chosen):
                add({index}, SHORTENED_STEPS)
    return [main[index] for index in sorted(chosen)]


def _worst_first(episodes: list[Episode], end_us: int) -> list[Episode]:
    """Order by severity and length, but put the worst of each kind before the others of that severity."""
    seen, ranked = Counter[str](), []
    for one in sorted(episodes, key=lambda one: one.from_us - (end_us if one.to_us is None else one.to_us)):
        ranked.append(((one.severity == "warning", seen[one.kind], -one.cost.downtime_us), one))
        seen[one.kind] += 1
    return [one for _, one in sorted(ranked, key=lambda pair: pair[0])]


def _arc(episode: Episode, facts: list[Fact]) -> Iterator[int]:
    """Yield the indexes of an episode's own facts, its causes, their last repairs, and what ended it."""
    own = [index for index, fact in enumerate(facts) if fact.episode == episode.number]
    if not own:
        return
    causes = []
    for cause in filter(None, (episode.cause, *episode.sustained_by[:3])):
        found = [index for index, fact in enumerate(facts) if fact.line and fact.at_us == cause.at_us]
        fits_one_step = len(group_facts(facts[index] for index in found)) == 1
        causes += [index for index in found if fits_one_step or facts[index].seq == cause.seq] or found
    ends = [index for index, fact in enumerate(facts) if fact.line and fact.at_us == episode.to_us]
    repairs = [
        index
        for index, fact in enumerate(facts)
        if episode.from_us < fact.at_us <= (episode.to_us or 0)
        and any(_undoes(fact, facts[one]) for one in causes)
    ]
    repaired_us = facts[repairs[-1]].at_us if repairs else None
    ends += [index for index, fact in enumerate(facts) if (fact.line, fact.at_us) == ("repair", repaired_us)]
    yield from own + causes + repairs[-1:] + ends


def _undoes(fact: Fact, cause: Fact) -> bool:
    """Return whether an action repairs the nodes of a cause, or changes the workloads again."""
    if cause.nodes:
        return fact.line == "repair" and (not fact.nodes or not set(fact.nodes).isdisjoint(cause.nodes))
    return fact.line in ("action", "repair") and not fact.nodes and fact.emphasis == cause.emphasis
