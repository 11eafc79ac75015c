"""The search finds unplanted bugs that need flexible quorums, tied ballots, a late reply or a non-voter."""

from __future__ import annotations

import pytest

from app.consensus.leadership import Leadership
from app.consensus.multipaxos.leader import Leader
from app.consensus.raft.server import Server
from app.experiments.search.trial import trial
from app.scenarios import load_scenario
from tests.support.found_seeds import first_found
from tests.support.source_edits import edit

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
    "non-voter-counts-for-check-quorum": (
        "search:raft",
        Leadership.replied_us,
        "self._reached_by_quorum(times)",
        "self._reached_by_quorum(times), *[self.replies[node][1] for node in self.replies if node not in current.nodes]",
    ),
    "lease-guards-only-later-terms": (
        "search:raft",
        Server.must_defer,
        "self.voter.may_vote(ballot)",
        "ballot.round > self.voter.promised.round",
    ),
    "counts-replies-of-earlier-terms": (
        "search:raft",
        Server._on_append_reply,
        "message.ballot != leader.ballot",
        "False",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", list(BUGS))
def test_bug_is_found_within_500_seeds(name, monkeypatch, request):
    scenario, *change = BUGS[name]
    edit(monkeypatch, *change)
    loaded = load_scenario(scenario)
    assert first_found(request, range(500), lambda seed: trial(loaded, seed).violation)
