"""Exhaustive exploration of Raft with three servers and two elections."""

from __future__ import annotations

import pytest

from app.consensus.raft.instance import Instance
from app.experiments.search.exhaustive import explore, reachable_states

pytestmark = pytest.mark.slow


def test_all_orders_commit_one_value_at_each_index() -> None:
    instance = Instance()
    states = committing = 0
    for state in reachable_states(instance):
        states += 1
        decided = instance.decided(state)
        assert len(decided) <= 1, instance.account(state)
        committing += bool(decided)
    # The state count changes only when the protocol or its messages change.
    assert states == 1_051
    assert committing > states // 2, "most orders commit an entry"


@pytest.mark.parametrize(
    ("bug", "description"),
    [
        ("raft-votes-twice-in-a-term", "s1 committed entry 1 in term 1, s2 committed entry 1 in term 1"),
        ("raft-forgets-vote-on-restart", "s1 committed entry 1 in term 1, s2 committed entry 1 in term 1"),
        (
            "raft-votes-without-comparing-logs",
            "s1 committed entry 1 in term 1, s2 committed entry 1 in term 2",
        ),
    ],
)
def test_planted_bug_yields_shortest_counterexample(bug: str, description: str) -> None:
    explored = explore("raft", (bug,))
    assert explored.violations > 0
    assert description in explored.sentences[0]
