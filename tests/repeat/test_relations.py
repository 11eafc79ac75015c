"""What holds for every comparison, over seeded stories."""

from __future__ import annotations

from random import Random

import pytest

from app.experiments.repeat.change import Change
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.subject import CONSENSUS, group_of
from tests.stories.table import STORIES, apply, host
from tests.support.repetition import WhatIf, kill, scripted
from tests.support.sampled_comparison import each_sample, sampled
from tests.support.seeds import wide
from tests.support.web_service import deployment

pytestmark = pytest.mark.slow
MIRRORED = {"better": "worse", "shorter": "longer", "gone": "new"}
MIRRORED |= {new: old for old, new in MIRRORED.items()}
SETTINGS = [{"replicas": 1}, {"replicas": 3}, {"replicas": 7}, {"compute_nodes": 1}, {"protocol": "raft"}]


def lasting(outcome):
    """Return the problems at the end. A workload that is down lacks pods too."""
    groups = {group_of(episode) for episode in outcome.episodes if episode.to_us is None}
    return groups | {"pods"} if "workload-down" in groups else groups


@pytest.mark.parametrize("seed", wide(range(60), in_ci=3))
def test_verdict_is_fair_and_mirrored(seed):
    rng = Random(seed)
    story = rng.choice([one for one in STORIES.values() if one.actions])
    what_if = WhatIf(scripted(story.actions, story.until_s, story.settings))
    removal = Change(remove=[rng.choice(what_if.question.plan.actions).number])
    found = what_if.compare(rng.choice([removal, removal, *map(Change, SETTINGS)]), 10)
    swapped = Judgement(found.plans[::-1], found.subject, [pair[::-1] for pair in found.pairs])
    assert swapped.main.trend == MIRRORED.get(found.main.trend, found.main.trend)
    if found.is_futile or swapped.is_futile:  # A side that ends down can be worse, but not better.
        futile, reverse = (found, swapped) if found.is_futile else (swapped, found)
        assert futile.verdict == ("unclear" if reverse.verdict == "worse" else reverse.verdict)
    else:
        assert swapped.verdict == MIRRORED.get(found.verdict, found.verdict)
        assert found.subject is None or swapped.fate == MIRRORED.get(found.fate, found.fate)
    for judgement in (found, swapped):
        for old, new in judgement.pairs if judgement.verdict == "better" else ():
            assert lasting(new) <= lasting(old) or CONSENSUS in lasting(old)
            for number in old.results.keys() & new.results.keys():
                assert (old.results[number].status, new.results[number].status) != ("repeated", "skipped")


@pytest.mark.parametrize(
    "name",
    wide(
        ["write-kill", "website-kill", "returning-follower", "large-task", "task-kill", "blocked-drain"],
        in_ci=2,
    ),
)
@pytest.mark.parametrize("wait_s", [0.5, 60, 400])
@each_sample
def test_waiting_longer_before_asking_never_hides_a_gain(name, wait_s, seeds):
    actions = STORIES[name].actions
    what_if = WhatIf(scripted(actions, actions[-1][0] + wait_s))
    assert sampled(what_if, what_if.suggestions[0].change, seeds).verdict == "better"


@pytest.mark.parametrize("until_s", wide([240, 30, 170, 600], in_ci=1))
@each_sample
def test_slow_eviction_is_simulated_to_its_end(until_s, seeds):
    settings = {"clients.per_1000_s": 0, "replicas": 1}
    what_if = WhatIf(scripted([apply(deployment(1)), kill(20, host("web"))], until_s, settings, "datacenter"))
    found = sampled(
        what_if, next(one.change for one in what_if.suggestions if one.code == "toleration"), seeds
    )
    old_us, new_us = found.main.means
    assert (found.fate, found.main.open, round((old_us - new_us) / 1e6)) == ("shorter", [0, 0], 270)
