"""Parsing of run search queries, and the search terms of summary lines."""

import pytest

from app.history.run_filters import ACTIONS
from app.history.run_search import _kinds_named
from app.history.search_terms import Condition, index_words, parse_query, term_pattern
from app.history.search_text import as_query, describe_conditions, query_notes
from app.i18n.language import LANGUAGES, use_locale
from app.world.registry import COMMANDS, EVENTS
from app.world.report.lines import Line

KILLED = ["#leader", "#kill"]


@pytest.mark.parametrize(
    ("query", "conditions"),
    [
        ("show me the runs", []),
        ("Two  LEADERS killed", [Condition(KILLED, ("=", 2))]),
        ("leader's death x3", [Condition(KILLED, ("=", 3))]),
        ("leader killed 3x", [Condition(KILLED, ("=", 3))]),
        ("no leader killed", [Condition(KILLED, ("=", 0))]),
        ("two leaders", [Condition(["#election"], (">=", 2))]),
        ("at most two leaders", [Condition(["#election"], ("<=", 2))]),
        ("3+ kills", [Condition(["#kill"], (">=", 3))]),
        ("several kills", [Condition(["#kill"], (">=", 2))]),
        ("over 2 kills 3 pauses", [Condition(["#kill"], (">", 2)), Condition(["#pause"], ("=", 3))]),
        ("kill without outage", [Condition(["#kill"]), Condition(["#outage"], ("=", 0))]),
        ("s1 and s2", [Condition(["s1"]), Condition(["s2"])]),
        ("lost quorum", [Condition(["#outage", "#no-quorum"])]),
        ("1.5s", [Condition(["#outage"], length_us=(">=", 1_500_000))]),
        ("outage under 20ms", [Condition(["#outage"], length_us=("<", 20_000))]),
        ("downtime over 2 min", [Condition(["#outage"], length_us=(">", 120_000_000), is_total=True)]),
        ("partition two leaders killed", [Condition(["#partition"]), Condition(KILLED, ("=", 2))]),
        ("killed s1 paused s2", [Condition(["#kill", "s1"]), Condition(["#pause", "s2"])]),
        ("s1 killed s2 paused", [Condition(["s1", "#kill"]), Condition(["s2", "#pause"])]),
    ],
)
def test_query_is_parsed(query, conditions):
    assert parse_query(query) == conditions
    for language in LANGUAGES:
        with use_locale(language):
            assert parse_query(", ".join(map(as_query, conditions))) == conditions


@pytest.mark.parametrize(
    ("query", "conditions", "notes"),
    [
        ("two leaders killed", ["Leader · Node killed · count = 2"], []),
        ("downtime at least 10 s", ["Outage · total ≥ 10 s"], []),
        ("disk full", ["Text “disk full”"], ["plain text: “disk” and “full”"]),
        ("disk filled twice", ["Text “disk filled” · count = 2"], ["plain text: “disk” and “filled”"]),
        ("3 replicas", [], ["Ignored: “3” and “replicas”", "only names"]),
        ("没有故障", ["Node killed · count = 0"], []),
        ("split brain", ["Partition, isolation or cut link"], ["any partition"]),
        ("killed a follower", ["Node killed · Follower"], ["Ignored: “a”", "while there is a leader"]),
        ("failed requests", ["Text “request failed”"], ["timed out"]),
        ("killed or paused", ["Node killed · Text “or”", "Node paused"], ["Not understood: “or”"]),
        ("leader not killed", ["Leader · Node killed · Text “not”"], ["Not understood: “not”"]),
        ("kill before outage", ["Node killed", "Outage"], ["Not understood: “before”"]),
        ("over kill", ["Node killed"], ["Ignored: “over”"]),
    ],
)
def test_search_says_what_it_understood(query, conditions, notes):
    assert [one["text"] for one in describe_conditions(query)] == conditions
    for expected, note in zip(notes, query_notes(query), strict=True):
        assert expected in note


def test_actions_name_existing_commands_and_events():
    assert {code for codes in ACTIONS.values() for code in codes} <= {*COMMANDS, *EVENTS}


@pytest.mark.parametrize(
    ("term", "pattern"),
    [
        ("s1", " s1 "),
        ("#kill", " #kill "),
        ("节点", "节点"),
        ("stopped", " stop"),
        ("draining", " drain"),
        ("pods", " pod"),
        ("loss", " loss"),
        ("ring", " ring"),
    ],
)
def test_words_match_by_their_stem_and_names_exactly(term, pattern):
    assert term_pattern(term) == pattern


@pytest.mark.parametrize(
    ("kind", "code", "fields", "words"),
    [
        ("fault", "node-killed", {"role": "leader"}, "#kill #leader node killed"),
        ("leader", "leader", {"first": True}, "#election #leader leader"),
        ("leader", "leader", {"first": False}, "#election #failover #leader leader"),
        ("leader", "resumed", {"first": False}, "#leader resumed"),
        ("outage", "no-quorum", {"causes": ["no-quorum"]}, "#outage #no-quorum #no-leader no quorum"),
        ("outage", "stalled", {"causes": ["stalled"]}, "#outage #stalled stalled"),
        ("violation", "stale", {"check": "Reads"}, "#violation stale reads"),
    ],
)
def test_line_is_indexed_by_topics_and_distinct_words(kind, code, fields, words):
    assert index_words(Line(1, 1, 0, kind, code, fields), ["S1", "节点s1"]) == f" {words} s1 节点 "


@pytest.mark.parametrize(
    ("query", "kinds"),
    [
        ("stale reads", ["stale-read"]),
        ("伪造", ["forgery-accepted"]),
        ("retried task", ["task-rerun"]),
        ("no forgery", []),
        ("two leaders", []),
        ("", []),
    ],
)
def test_plain_text_also_matches_the_labels_of_episodes(query, kinds):
    assert _kinds_named(query) == kinds
