"""The verdict on a state agrees with an enumeration of small clusters, which takes one protocol step at a time."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from itertools import combinations, combinations_with_replacement, permutations, product
from typing import Any

import pytest

from app.scenarios import load_shipped
from tests.support.checked_run import CheckedRun
from tests.support.given_states import verdict_of
from tests.support.seeds import wide

Nodes = tuple[Any, ...]


def reachable(start: Nodes, steps: Callable[[Nodes], Iterator[dict[int, Any]]]) -> set[Nodes]:
    """Return all states, with the nodes sorted. A step gives the nodes that it changes."""
    pending, seen = [start], {start}
    while pending:
        nodes = pending.pop()
        for changes in steps(nodes):
            if (after := tuple(sorted((dict(enumerate(nodes)) | changes).values()))) not in seen:
                seen.add(after)
                pending.append(after)
    return seen


def raft_steps(entries: int, terms: int, spare_terms: int, servers: Nodes) -> Iterator[dict[int, Any]]:
    """Yield the steps of three servers, each a (term, log, leads). The leaders of spare terms append nothing."""
    for (one, (term, log, leads)), (other, (other_term, other_log, _)) in permutations(enumerate(servers), 2):
        for later in range(term + 1, terms + spare_terms + 1):
            if not spare_terms:
                yield {one: (later, log, False)}
            if later > other_term and (log[-1:], len(log)) >= (other_log[-1:], len(other_log)):
                yield {one: (later, log, True), other: (later, other_log, False)}
        if leads and other_term <= term:
            for sent in (log[:index] for index in range(len(log) + 1)):
                yield {other: (term, other_log if other_log[: len(sent)] == sent else sent, False)}
        if leads and len(log) < entries and term <= terms:
            yield {one: (term, (*log, term), True)}


def logs_up_to(entries: int, term: int) -> list[tuple[int, ...]]:
    return sorted(
        log for size in range(entries + 1) for log in combinations_with_replacement(range(1, term + 1), size)
    )


@pytest.mark.slow
@pytest.mark.parametrize("terms", wide([3, 4], in_ci=1))
def test_raft_servers_are_possible_exactly_if_reachable(terms: int) -> None:
    entries = 2
    seen = reachable(((0, (), False),) * 3, partial(raft_steps, entries + 1, terms, 0))
    # A leader can restart as a follower.
    seen = {
        tuple(sorted(three))
        for servers in seen
        for three in product(*({one, (*one[:2], False)} for one in servers))
    }
    scenario = load_shipped("textbook-raft", {"replicas": 3})
    servers = [
        (term, log, leads)
        for term in range(terms + 1)
        for log in logs_up_to(entries, term)
        for leads in (False, True)
    ]
    for three in combinations_with_replacement(servers, 3):
        initial = {
            f"s{n}": dict(zip(("term", "log", "leader"), one, strict=True)) for n, one in enumerate(three, 1)
        }
        assert verdict_of(scenario, initial) == ("possible" if three in seen else "impossible"), initial


@pytest.mark.slow
def test_raft_logs_without_terms_are_possible_exactly_if_reachable() -> None:
    states = reachable(((0, (), False),) * 3, partial(raft_steps, 2, 4, 3))
    seen = {tuple(sorted(log for _, log, _ in servers)) for servers in states}
    scenario = load_shipped("textbook-raft", {"replicas": 3})
    for three in combinations_with_replacement(logs_up_to(2, 4), 3):
        initial = {f"s{n}": log for n, log in enumerate(three, 1)}
        assert verdict_of(scenario, initial) == ("possible" if three in seen else "impossible"), initial


def paxos_states(count: int, ballots: int, values: str) -> set[tuple[Nodes, str]]:
    """Return the reachable acceptors, each a (promised, accepted, value), with the chosen value or ""."""
    states: set[tuple[Nodes, str]] = {(((0, 0, ""),) * count, "")}
    for ballot in range(1, ballots + 1):
        for nodes, chosen in list(states):
            for roles in product(("absent", "promises", "accepts"), repeat=count):
                votes = [node[1:] for node, role in zip(nodes, roles, strict=True) if role != "absent"]
                allowed = {
                    value
                    for quorum in combinations(votes, count // 2 + 1)
                    for value in max(quorum)[1] or values
                }
                for value in allowed if "accepts" in roles else [""]:
                    after = [
                        {"absent": node, "promises": (ballot, *node[1:]), "accepts": (ballot, ballot, value)}[
                            role
                        ]
                        for node, role in zip(nodes, roles, strict=True)
                    ]
                    states.add(
                        (tuple(sorted(after)), value if roles.count("accepts") > count // 2 else chosen)
                    )
    return states


def acceptors_up_to(ballots: int, values: str) -> list[tuple[int, int, str]]:
    votes = [(0, ""), *product(range(1, ballots + 1), values)]
    return [(promised, *vote) for promised in range(ballots + 1) for vote in votes if vote[0] <= promised]


@pytest.mark.slow
@pytest.mark.parametrize("count", wide([3, 5], in_ci=1))
def test_acceptors_are_possible_exactly_if_reachable(count: int) -> None:
    ballots = 4 if count == 3 else 3
    seen = {nodes for nodes, _ in paxos_states(count, ballots, "XYZ")}
    scenario = load_shipped("textbook-singledecree", {"replicas": count})
    for nodes in combinations_with_replacement(acceptors_up_to(ballots, "XYZ"), count):
        initial = {
            f"a{n}": {"promised": promised, "accepted": ballot or None, "value": value or None}
            for n, (promised, ballot, value) in enumerate(nodes, 1)
        }
        expected = ["possible"] if nodes in seen else ["impossible", "between"]
        assert verdict_of(scenario, initial) in expected, initial


@pytest.mark.slow
def test_any_replica_may_have_learned_the_chosen_value_and_any_value_may_be_omitted() -> None:
    scenario = load_shipped("textbook-multipaxos", {"replicas": 3})
    for nodes, chosen in sorted(paxos_states(3, 3, "XY")):
        forms = [
            [*([f"{ballot} {value}", ballot] if ballot else [None]), *([f"{chosen}*"] if chosen else [])]
            for _, ballot, value in nodes
        ]
        for entries in product(*forms):
            initial = {
                f"s{n + 1}": {"promised": nodes[n][0], "log": [entry]} for n, entry in enumerate(entries)
            }
            assert verdict_of(scenario, initial) == "possible", initial


@pytest.mark.parametrize(
    ("protocol", "initial", "verdict"),
    [
        ("singledecree", {"a1": "1 X", "a2": "2 Y", "a3": "3 Z"}, "impossible"),
        ("multipaxos", {"s1": "1 a", "s2": "-, 1 c", "s3": "2 b, 2 d"}, "per-slot"),
        (
            "raft",
            {
                "s1": {"term": 1, "log": [1]},
                "s2": {"term": 3, "log": [1, 1]},
                "s3": {"term": 3, "log": [1, 2]},
            },
            "impossible",
        ),
        (
            "raft",
            {"s1": {"term": 2, "vote": "s2", "log": [1]}, "s2": {"term": 2}, "s3": {"term": 1}},
            "impossible",
        ),
    ],
)
def test_state_that_breaks_no_rule_gets_a_verdict_and_still_loads(
    protocol: str, initial: Any, verdict: str
) -> None:
    scenario = load_shipped(f"textbook-{protocol}", {"replicas": 3, "initial": initial})
    assert verdict_of(scenario, initial) == verdict


def test_replica_that_only_learned_a_value_applies_it_without_a_vote() -> None:
    initial = {"s1": {"promised": "1.s1", "log": ["x=2*"]}, "s2": ["2.s2 x=2"], "s3": ["2.s2 x=2"]}
    run = CheckedRun("textbook-multipaxos", {"replicas": 3, "initial": initial})
    assert (run.state["memory"]["s1"]["chosen"], list(run.state["vote"])) == (1, ["1/s2", "1/s3"])
    run.do("set-delivery", manual=False)
    run.advance(20)
    assert run.state["memory"]["s3"]["chosen"] >= 1
