"""Group facts into steps, each of which stops while the stage shows its facts."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from msgspec import UNSET

from app.formats.talk import HIGHLIGHTS_MAX, NOTES_MAX, TalkStep
from app.i18n import without_full_stop
from app.teaching.drafts.facts import Fact, common_emphasis, sentence
from app.vocabulary.ids import MS, SECOND

CAPTION_CHARS = 300
"""The editor's limit, which fits on a slide."""
TOGETHER_US, SETTLE_US, LEAD_IN_US = 1_500 * MS, 600 * MS, 2 * SECOND
STEP_US_MAX = TOGETHER_US + SETTLE_US
"""A step stops at most this long after each of its facts."""
_SPACE_IN_CHINESE = re.compile("(?<=[\u4e00-\u9fff]) (?=[\u4e00-\u9fff])")


def caption_of(texts: Iterable[str]) -> str:
    caption = "".join(sentence("sentence", text=without_full_stop(text)) for text in dict.fromkeys(texts))
    return _SPACE_IN_CHINESE.sub("", caption).strip()


def group_facts(facts: Iterable[Fact]) -> list[list[Fact]]:
    groups: list[list[Fact]] = []
    for fact in sorted(facts, key=lambda one: (one.at_us, one.role != "action")):
        if groups and _belongs(fact, groups[-1]):
            groups[-1].append(fact)
        else:
            groups.append([fact])
    return groups


def _belongs(fact: Fact, group: list[Fact]) -> bool:
    return (
        fact.at_us - group[0].at_us <= TOGETHER_US
        and (fact.role != "action" or all(one.role == "action" for one in group))
        and all(one.until_us is None or fact.at_us < one.until_us for one in group)
        and (
            fact.at_us == group[-1].at_us or {fact.emphasis, group[0].emphasis} != {"consensus", "kubernetes"}
        )
        and len(caption_of(one.text for one in [*group, fact])) <= CAPTION_CHARS
    )


def step_of(group: Sequence[Fact], latest_us: int) -> TalkStep:
    """Stop shortly after the last fact, but by `latest_us` and before any of them ends."""
    ends_us = [fact.until_us - 1 for fact in group if fact.until_us is not None]
    at_us = max(group[-1].at_us, min(group[-1].at_us + SETTLE_US, latest_us, *ends_us))
    caption = caption_of(fact.text for fact in group)
    return TalkStep(
        at_us,
        caption if len(caption) <= CAPTION_CHARS else caption[: CAPTION_CHARS - 1] + "…",
        LEAD_IN_US,
        list(dict.fromkeys(node for fact in group for node in fact.nodes))[:HIGHLIGHTS_MAX],
        common_emphasis(group),
        caption_of(fact.notes for fact in group if fact.notes)[:NOTES_MAX],
        heading=next((fact.heading for fact in group if fact.heading), UNSET),
    )
