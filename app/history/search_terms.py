"""Choose the index terms of summary lines, and parse search queries into conditions.

A topic such as `#kill` is derived from a line's code, not from its text. The messages `summary-words-*` list what
people type for each topic, and a query may use those of any language.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache

from msgspec import Struct

from app.faults import commands_with
from app.i18n import translate_code
from app.i18n.language import LANGUAGES, use_locale
from app.vocabulary.fault_effects import DISCONNECTING
from app.world.report.lines import Line

EVENT_TOPICS = {
    "kill": ("node-killed",),
    "pause": ("node-paused",),
    "restart": ("node-restarted", "restart-rollout"),
    "partition": commands_with(*DISCONNECTING),
    "heal": ("heal-network", "heal-partition", "heal-link", "heal-everything", "end-fault"),
    "election": ("leader",),
    "failover": ("failover",),
    "outage": ("outage",),
    "unanswered": ("unanswered",),
    "violation": ("violation",),
    "rerun": ("tasks-rerun",),
    "finish": ("tasks-finished",),
    "evict": ("pods-evicted", "pods-preempted", "evict-pod"),
    "preempt": ("pods-preempted",),
    "write": ("put-key", "append-key", "compare-and-set", "delete-key", "transact"),
    "rollout": ("set-image", "restart-rollout", "undo-rollout"),
    "twice": ("repeated", "task-repeated"),
    "lost-write": ("never",),
}
"""Topic -> the codes or kinds of its lines. Each of these in a query begins another condition."""
CAUSE_TOPICS = ("no-quorum", "no-leader", "overloaded")
ROLE_TOPICS = ("leader", "follower", "compute")
NODE_TOPICS = ("#kill", "#pause", "#restart")
COMPARISONS = {"more": ">", "least": ">=", "fewer": "<", "most": "<="}
UNITS_US = {"ms": 1_000, "seconds": 1_000_000, "minutes": 60_000_000}
_HAN = "\u4e00-\u9fff"
_WORD = rf"[^\W_{_HAN}]"
_NUMBER = r"[0-9]{1,9}(?:\.[0-9]+)?"


class Condition(Struct):
    """Selects the runs that have lines with all `terms`.

    count: compared with how often that happened. length_us: compared with the length of each outage or, with
    `is_total`, of all together.
    """

    terms: list[str] = []
    count: tuple[str, int] | None = None
    length_us: tuple[str, int] | None = None
    is_total: bool = False


def index_words(line: Line, texts: Iterable[str]) -> str:
    """Return a line's topics and words, each between spaces."""
    codes = {line.code, line.kind, "failover" if line.fields.get("first") is False else ""}
    if line.code == "resumed":  # The same leader continues, without an election.
        codes = set()
    topics = [topic for topic, known in EVENT_TOPICS.items() if codes.intersection(known)]
    topics += [*line.fields.get("causes", ()), line.fields.get("role", line.kind)]
    if line.kind == "outage" and {"no-leader", "no-quorum"}.intersection(topics):
        topics.append("no-leader")
    text = " ".join((line.code, line.fields.get("check", ""), *texts)).lower()
    words = re.findall(rf"[{_HAN}]+|{_WORD}+", text)
    return f" {' '.join(dict.fromkeys([*(f'#{topic}' for topic in topics), *words]))} "


def term_pattern(term: str) -> str:
    """Return what the indexed words must contain. A word matches other forms of itself, but `s1` does not match `s10`."""
    if re.match(f"[{_HAN}]", term):
        return term
    if not term.isalpha():
        return f" {term} "
    return " " + re.sub(r"(?<=.{3})(?:(?<=([pt]))\1)?(?:ing|ed|es|(?<!s)s)$", "", term)


def parse_query(query: str) -> list[Condition]:
    """Parse a query such as "two leaders killed and an outage over 5 s"."""
    conditions, comparison, tokens = [Condition()], "", _tokens(query)
    for token, following in zip(tokens, [*tokens[1:], ""], strict=False):
        name = token.removeprefix("#") if token.startswith("#") else ""
        if name == "and":
            conditions.append(Condition())
        elif name in COMPARISONS:
            comparison = COMPARISONS[name]
        elif re.fullmatch(_NUMBER, token):
            _add_number(conditions, float(token), comparison, following)
            comparison = ""
        elif name == "downtime":
            _add_term(conditions, "#outage")
            conditions[-1].is_total = True
        elif name not in (*UNITS_US, "plus"):
            _add_term(conditions, token)
    for condition in conditions:
        if condition.terms == ["#leader"] and condition.count and condition.count[1]:
            # "two leaders" may be the start of "two leaders killed", and such a run has had a third.
            comparison, count = condition.count
            condition.terms, condition.count = (
                ["#election"],
                (">=" if comparison == "=" else comparison, count),
            )
    return [condition for condition in conditions if condition.terms]


def _add_number(conditions: list[Condition], number: float, comparison: str, following: str) -> None:
    if unit_us := UNITS_US.get(following[1:]):
        _add_term(conditions, "#outage")
        conditions[-1].length_us = comparison or ">=", round(number * unit_us)
        return
    if conditions[-1].count or (_event_of(conditions[-1]) and (_is_event(following) or not number)):
        conditions.append(Condition())
    conditions[-1].count = ">=" if following == "#plus" else comparison or "=", int(number)


def _add_term(conditions: list[Condition], term: str) -> None:
    last = conditions[-1]
    event = _event_of(last)
    if term in NODE_TOPICS and last.terms == ["#outage", "#no-leader"]:
        conditions[-1] = Condition(["#leader"], ("=", 0))  # "no leader killed"
    elif term[1:] in CAUSE_TOPICS:
        _add_term(conditions, "#outage")
    elif event and event != term and _is_event(term):
        conditions.append(Condition())
        after = last.terms.index(event) + 1
        if term in NODE_TOPICS and last.terms[after:] and (after > 1 or event not in NODE_TOPICS):
            # In "partition two leaders killed", the words between the events belong to the second.
            conditions[-1].terms, last.terms = last.terms[after:], last.terms[:after]
            if after == 1:
                conditions[-1].count, last.count = last.count, None
    if term not in conditions[-1].terms:
        conditions[-1].terms.append(term)


def _is_event(term: str) -> bool:
    return term.startswith("#") and term[1:] in (*EVENT_TOPICS, "downtime")


def _event_of(condition: Condition) -> str:
    return next(filter(_is_event, condition.terms), "")


def _tokens(query: str) -> list[str]:
    return [token for _, meaning in phrases_of(query) for token in meaning.split()]


def phrases_of(query: str) -> list[tuple[str, str]]:
    """Split a query into known phrases and other words, each with its tokens."""
    meanings, pattern = _vocabulary()
    spaced = re.sub(rf"(?<!{_WORD})({_NUMBER})(ms|s|sec|min)\b", r"\1 \2", " ".join(query.lower().split()))
    spaced = re.sub(r"\bx([0-9]+)\b|\b([0-9]+)x\b", r"\1\2", spaced)
    found = pattern.findall(re.sub(r"['’]s\b", "", spaced))
    return [(word, meanings.get(word, word)) for word in found]


@cache
def synonyms(name: str) -> frozenset[str]:
    """Return the phrases of `summary-words-NAME` in all languages."""
    phrases: list[str] = []
    for language in LANGUAGES:
        with use_locale(language):
            phrases += translate_code("summary", f"words-{name}").split("|")
    return frozenset(map(str.strip, phrases))


@cache
def _vocabulary() -> tuple[dict[str, str], re.Pattern[str]]:
    """Return the tokens for each known phrase, and the pattern that splits a query."""
    names = (*EVENT_TOPICS, *CAUSE_TOPICS, *ROLE_TOPICS, *COMPARISONS, *UNITS_US, "and", "plus", "downtime")
    tokens = {name: f"#{name}" for name in names} | {str(number): str(number) for number in range(11)}
    tokens |= {"ignored": "", "several": "#least 2", "failed-request": "request failed"}
    meanings = {phrase: token for name, token in tokens.items() for phrase in synonyms(name)}
    phrases = "|".join(map(re.escape, sorted(meanings, key=len, reverse=True)))
    # A phrase must not end inside a word. Checking that once per phrase would take a second to compile.
    known = f"(?:{phrases})(?!(?<={_WORD}){_WORD})"
    return meanings, re.compile(rf"{known}|{_NUMBER}(?!{_WORD})|{_WORD}+|(?:(?!{known})[{_HAN}])+")
