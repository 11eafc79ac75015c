"""Search coverage: which commands were tried in which node states."""

from __future__ import annotations

from collections import Counter

import pytest

from app.experiments.search.coverage import summarize
from app.experiments.search.trial import trial
from app.scenarios import load_scenario


def test_every_command_is_counted_by_target_state() -> None:
    outcome = trial(load_scenario("search"), 1)
    assert sum(outcome.coverage.values()) == len(outcome.steps)
    states = {pair.split()[0] for pair in outcome.coverage}
    assert states <= {
        "leader",
        "candidate",
        "follower",
        "blank",
        "down",
        "paused",
        "client",
        "led",
        "leaderless",
    }


@pytest.mark.slow
def test_neighbouring_seeds_cover_different_pairs() -> None:
    seeds = [set(trial(load_scenario("search"), seed).coverage) for seed in range(12)]
    covered = set().union(*seeds)
    assert len(covered) > 2 * sum(map(len, seeds)) / len(seeds)


def test_rarest_pairs_are_reported() -> None:
    reached = Counter({"leader kill-node": 9, "blank cut-link": 1, "down restart-node": 8, "led put-key": 2})
    assert summarize(reached) == {
        "pairs": 4,
        "seldom": {"blank cut-link": 1, "led put-key": 2, "down restart-node": 8},
    }
