"""The search finds unplanted bugs that need flexible quorums, tied ballots or a non-voter in the right place."""

from __future__ import annotations

import inspect
import sys
import textwrap

import pytest

from app.consensus.leadership import Leadership
from app.consensus.multipaxos.leader import Leader
from app.experiments.search.trial import trial
from app.scenarios import load_scenario

BUGS = {
    "majority-instead-of-quorum2": (
        "search",
        Leader.has_votes,
        ">= proposal.configuration.q2",
        "> len(proposal.configuration.members) // 2",
    ),
    "compares-only-rounds": (
        "search",
        Leader.prefers,
        "vote.ballot > known.ballot",
        "vote.ballot.round > known.ballot.round",
    ),
    "non-voter-renews-the-lease": (
        "search:raft",
        Leadership.renew_lease,
        "for node in current.nodes",
        "for node in contact",
    ),
}


def edit(monkeypatch, function, old, new):
    """Change a function's source text in place."""
    source = textwrap.dedent(inspect.getsource(function))
    source = source[source.index("def ") :]
    assert source.count(old) == 1
    scope = dict(vars(sys.modules[function.__module__]))
    exec(f"from __future__ import annotations\n{source.replace(old, new)}", scope)
    monkeypatch.setattr(function, "__code__", scope[function.__name__].__code__)


@pytest.mark.slow
@pytest.mark.parametrize("name", list(BUGS))
def test_bug_is_found_within_500_seeds(name, monkeypatch):
    scenario, *change = BUGS[name]
    edit(monkeypatch, *change)
    loaded = load_scenario(scenario)
    assert any(trial(loaded, seed).violation for seed in range(500))
