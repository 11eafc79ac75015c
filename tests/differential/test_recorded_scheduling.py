"""On more than 50 nodes, Synod decides as the real scheduler did."""

import pytest

from tests.differential import scheduling

RECORDED = scheduling.load()


@pytest.mark.sweep
@pytest.mark.parametrize("seed", RECORDED)
def test_real_choices_are_among_the_best_nodes(seed):
    assert list(scheduling.disagreements(seed, RECORDED[seed])) == []


@pytest.mark.slow
def test_a_worse_choice_is_noticed():
    seed, choices = next(iter(RECORDED.items()))
    assert list(scheduling.disagreements(seed, ["n00"] * len(choices)))
