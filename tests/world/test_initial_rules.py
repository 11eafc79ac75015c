"""Which initial states are rejected, and how omitted values are filled in."""

from __future__ import annotations

import json
import random
from collections.abc import Iterator
from typing import Any

import pytest
import yaml

from app.consensus.initial import State
from app.i18n.language import use_locale
from app.scenarios import ScenarioError, load_shipped, parse_scenario, to_plain
from tests.support.given_states import examine, verdict_of
from tests.support.seeds import wide

FIGURE_7 = [
    {"log": [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], "leader": True},
    [1, 1, 1, 4, 4, 5, 5, 6, 6],
    [1, 1, 1, 4],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    [1, 1, 1, 4, 4, 4, 4],
    [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
]
FIGURE_8C = [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]]


def state_of(protocol: str, replicas: list[Any]) -> State:
    """Examine replicas that are given in order, each as its fields or only its log."""
    prefix = "a" if protocol == "singledecree" else "s"
    initial = {
        f"{prefix}{n}": {"log": one} if isinstance(one, list) else one for n, one in enumerate(replicas, 1)
    }
    return examine(load_shipped(f"textbook-{protocol}", {"replicas": len(replicas)}), initial)


@pytest.mark.parametrize(
    "logs",
    [
        FIGURE_7,
        [[1, 2], [1, 2], [1], [1], [1]],
        [[1, 2], [1, 2], [1], [1], [1, 3]],
        FIGURE_8C,
        [[1, 2], [1, 2], [1, 2], [1], [1, 3]],
        [[1, 3], [1, 3], [1, 3], [1, 3], [1, 3]],
        [{"log": [1, 2, 4], "commit": 3}, [1, 2, 4], [1, 2, 4], [1], [1, 3]],
        [[1, 2], {"log": [1, 3], "leader": True}, [1, 2]],
        [[1, 1, 3, 3, 5]],
        [[1, 1, 3, 3, 5], [], [], [], [], []],
    ],
)
def test_figures_of_the_raft_paper_pass_with_logs_only(logs: list[Any]) -> None:
    scenario = load_shipped("textbook-raft", {"replicas": len(logs)})
    assert verdict_of(scenario, {f"s{n}": log for n, log in enumerate(logs, 1)}) == "possible"


def test_omitted_terms_votes_and_values_agree_with_the_logs() -> None:
    replicas = state_of("raft", FIGURE_7).replicas
    assert {one.promised.round for one in replicas.values()} == {8}
    assert [one.promised.node for one in replicas.values()] == ["s1", "s1", "s1", "", "", "s1", "s1"]
    one, other = state_of("raft", [[1, "2 x=5"], [1, 2]]).replicas.values()
    assert one.log == other.log
    assert [entry.value for entry in other.log.values()] == ["a1", "x=5"]


def vote(accepted: Any, value: str, promised: Any = None) -> dict[str, Any]:
    return {"accepted": accepted, "value": value, "promised": promised}


LEADER = {"term": 2, "leader": True}
BROKEN: list[tuple[str, list[Any], str, set[tuple[str, int | str]]]] = [
    ("raft", [[1, 3, 2]], "raft-terms-decrease", {("s1", 2), ("s1", 3)}),
    ("raft", [[1, None, 1]], "raft-hole", {("s1", 2)}),
    ("raft", [["one"]], "raft-bad-entry", {("s1", 1)}),
    ("raft", [[f"1 {'x' * 41}"]], "bad-value", {("s1", 1)}),
    ("raft", [{"promised": 1}], "unknown-field", {("s1", "promised")}),
    ("raft", [{"vote": "s7"}], "unknown-node", {("s1", "vote")}),
    ("raft", [{"log": [1], "commit": 2}], "commit-beyond-log", {("s1", "commit"), ("s1", 2)}),
    ("raft", [{"term": 1, "log": [1, 2]}], "raft-above-term", {("s1", 2), ("s1", "term")}),
    ("raft", [[1, 3], [2, 3], []], "raft-log-matching", {("s1", 1), ("s2", 1), ("s1", 2), ("s2", 2)}),
    ("raft", [["1 a"], ["1 b"]], "raft-two-values", {("s1", 1), ("s2", 1)}),
    ("raft", [[1, 3], [1, 1, 3], []], "raft-term-starts", {("s1", 2), ("s2", 2), ("s2", 3)}),
    ("raft", [LEADER, LEADER, []], "raft-two-leaders", {("s1", "leader"), ("s2", "leader")}),
    ("raft", [LEADER | {"vote": "s2"}, [], []], "raft-leader-vote", {("s1", "leader"), ("s1", "vote")}),
    ("raft", [LEADER, [2], []], "raft-leader-lacks-own", {("s1", "leader"), ("s1", 1), ("s2", 1)}),
    (
        "raft",
        [LEADER, {"log": [1], "commit": 1}, [1]],
        "raft-leader-lacks-committed",
        {("s1", "leader"), ("s1", 1), ("s2", 1)},
    ),
    ("raft", [{"term": 2, "vote": "s2"}, {"term": 1}], "raft-vote-term", {("s1", "vote"), ("s2", "term")}),
    (
        "raft",
        [{"term": 2, "vote": "s2"}, {"term": 2, "vote": "s1"}],
        "raft-vote-candidate",
        {("s1", "vote"), ("s2", "vote")},
    ),
    ("raft", [LEADER, [1], {"term": 1}], "raft-no-election", {("s1", "leader"), ("s2", 1), ("s3", "term")}),
    ("raft", [[1], [2, 4], [3]], "raft-branches", {("s1", 1), ("s2", 1)}),
    (
        "raft",
        [{"log": [1], "commit": 1}, {"log": [2], "commit": 1}, []],
        "raft-commits-differ",
        {("s1", 1), ("s2", 1)},
    ),
    (
        "raft",
        [{"log": [1], "commit": 1}, [1], [], []],
        "raft-commit-minority",
        {("s1", 1), ("s2", 1), ("s1", "commit")},
    ),
    (
        "raft",
        [{"log": [1, 2, 4], "commit": 2}, *FIGURE_8C[1:]],
        "raft-commit-unsafe",
        {("s1", 2), ("s2", 2), ("s3", 2), ("s1", "commit"), ("s5", 2)},
    ),
    ("singledecree", [vote("3.x", "x")], "paxos-bad-ballot", {("a1", 1)}),
    ("singledecree", [vote(3, "x", 2)], "paxos-above-promise", {("a1", 1), ("a1", "promised")}),
    ("singledecree", [vote(3.1, "x"), vote("3.p1", "y")], "paxos-two-values", {("a1", 1), ("a2", 1)}),
    ("singledecree", [vote(3, "x"), {"promised": 0}], "paxos-not-prepared", {("a1", 1), ("a2", "promised")}),
    (
        "singledecree",
        [vote(1, "x"), vote(1, "x"), vote(2, "y")],
        "paxos-contradicts-chosen",
        {("a1", 1), ("a2", 1), ("a3", 1)},
    ),
    (
        "singledecree",
        [vote(1, "x"), {"promised": 1}, vote(2, "y")],
        "paxos-not-adopted",
        {("a1", 1), ("a3", 1)},
    ),
    ("multipaxos", [["1 x *"], [], []], "paxos-not-chosen", {("s1", 1)}),
    ("multipaxos", [{"promised": "2.s2"}, {"promised": 0}], "paxos-own-ballot", {("s2", "promised")}),
    (
        "multipaxos",
        [{"promised": "2.s2", "leader": True}, []],
        "paxos-leader",
        {("s1", "leader"), ("s1", "promised")},
    ),
]


@pytest.mark.parametrize(("protocol", "replicas", "rule", "cells"), BROKEN, ids=[case[2] for case in BROKEN])
def test_broken_rule_is_named_with_its_cells(
    protocol: str, replicas: list[Any], rule: str, cells: set[Any]
) -> None:
    problem = state_of(protocol, replicas).problems[0]
    assert (problem.rule, set(problem.cells)) == (rule, cells)
    english = problem.sentence()
    with use_locale("zh"):
        assert (english[-1], problem.sentence()[-1]) == (".", "。")


def test_falling_term_does_not_hide_the_problems_of_other_logs() -> None:
    problems = state_of("raft", [[1, 1, 3, 3], [1, 2, 3], [1, 3, 2]]).problems
    assert [problem.rule for problem in problems] == ["raft-terms-decrease", "raft-log-matching"]


def test_chosen_value_needs_no_ballot() -> None:
    state = state_of("multipaxos", [["mov *", None, "2.3 add"], ["1.2 mov"], []])
    assert (state.problems, list(state.chosen), list(state.replicas["s1"].log)) == ((), [1], [1, 3])


def test_scenario_file_names_the_line_of_the_broken_entry() -> None:
    text = "extends: raft\ninitial:\n  s1: {term: 4, log: [1, 1, 4]}\n  s2: {term: 3, log: [1, 1, 2, 3]}\n"
    assert parse_scenario(text).initial["s2"].term == 3
    with pytest.raises(ScenarioError, match=r"line 4: .*Entry 4 of s2 has term 2, after an entry of term 3"):
        parse_scenario(text.replace("2, 3]", "3, 2]"))


@pytest.mark.parametrize("complete", [False, True], ids=["extends", "complete"])
@pytest.mark.parametrize("node", ["s1", "s2", "s3"])
@pytest.mark.parametrize("mistake", ["lgo: [1]", "term: x", "log: three"])
def test_malformed_field_is_reported_with_its_server_and_line(
    complete: bool, node: str, mistake: str
) -> None:
    head = (
        yaml.safe_dump(json.loads(json.dumps(to_plain(load_shipped("raft")))))
        if complete
        else "extends: raft\n"
    )
    servers = "".join(f"  {one}: {{{mistake if one == node else 'term: 1'}}}\n" for one in ("s1", "s2", "s3"))
    line = head.count("\n") + 1 + int(node[1])
    with pytest.raises(ScenarioError, match=rf"line {line}: .*initial\.{node}\b"):
        parse_scenario(f"{head}initial:\n{servers}")


def paper_states(rng: random.Random, count: int) -> Iterator[list[dict[str, Any]]]:
    """Yield the states of Raft as in the paper's figure 2, which Synod's no-op at the start of a term would hide."""
    servers: list[dict[str, Any]] = [
        {"term": 0, "vote": "", "log": [], "commit": 0, "leader": False} for _ in range(count)
    ]
    for _ in range(60):
        number = rng.choice([n for n, one in enumerate(servers) for _ in range(1 + 12 * one["leader"])])
        own = servers[number]
        peers = [one for one in servers if one is own or rng.random() < 0.55]
        if not own["leader"]:
            own |= {"term": own["term"] + 1, "vote": f"s{number + 1}"}
        peers = [one for one in peers if one["term"] <= own["term"]]
        for peer in (one for one in peers if one["term"] < own["term"]):
            peer |= {"term": own["term"], "vote": "", "leader": False}
        log = own["log"]
        if not own["leader"]:
            for peer in peers:
                if not peer["vote"] and (log[-1:], len(log)) >= (peer["log"][-1:], len(peer["log"])):
                    peer["vote"] = own["vote"]
            own["leader"] = sum(peer["vote"] == own["vote"] for peer in peers) > count // 2
        elif rng.random() < 0.4:
            own["log"] = [*log, own["term"]]
        else:
            index = rng.randint(0, len(log))
            for peer in peers:
                peer["log"] = peer["log"] if peer["log"][:index] == log[:index] else log[:index]
                peer["commit"] = max(peer["commit"], min(own["commit"], index))
            if len(peers) > count // 2 and log[:index][-1:] == [own["term"]]:
                own["commit"] = max(own["commit"], index)
        yield [dict(one) for one in servers]
        own["leader"] &= rng.random() < 0.7


@pytest.mark.sweep
@pytest.mark.parametrize("seed", wide(range(12), in_ci=4))
def test_states_of_the_papers_raft_pass_whatever_is_omitted(seed: int) -> None:
    rng, count = random.Random(seed), 3 + seed % 4
    scenario = load_shipped("textbook-raft", {"replicas": count})
    for servers in paper_states(rng, count):
        for kept in (
            "term vote commit leader",
            "term commit leader",
            "term",
            "commit",
            "commit leader",
            "vote leader",
            "",
        ):
            names = ("log", *kept.split())
            initial = {f"s{n}": {name: one[name] for name in names} for n, one in enumerate(servers, 1)}
            assert examine(scenario, initial).problems == (), (initial, servers)
            if rng.random() < 0.1:
                assert verdict_of(scenario, initial) != "impossible", initial
