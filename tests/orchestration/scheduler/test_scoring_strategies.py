"""The arithmetic of the scoring strategies, and switching between them."""

import pytest

from app.orchestration.scheduler.configuration import default_profile
from app.orchestration.scheduler.plugins import strategies
from app.orchestration.scheduler.scoring_switch import with_scoring


@pytest.mark.parametrize(
    ("parts", "least", "most", "ratio"),
    [
        ([(1, 0, 1)], 0, 0, 0),
        ([(1, 3, 1), (1, 0, 9)], 66, 33, 33),
        ([(5, 4, 1)], 0, 100, 100),
        ([(1, 4, 1), (2, 4, 3)], (75 + 3 * 50) // 4, (25 + 3 * 50) // 4, 44),
        ([(0, 4, 1), (2, 4, 1)], 75, 25, 50),
    ],
)
def test_score_is_a_weighted_mean(parts, least, most, ratio):
    assert (strategies.least_allocated(parts), strategies.most_allocated(parts)) == (least, most)
    assert strategies.requested_to_capacity_ratio(((0, 0), (100, 100)), parts) == ratio


@pytest.mark.parametrize(("at", "score"), [(0, 20), (11, 22), (40, 100), (41, 98), (99, 30)])
def test_shape_is_clamped_and_its_slope_truncated(at, score):
    assert strategies.broken_linear(((10, 20), (40, 100), (70, 30)), at) == score


@pytest.mark.parametrize(
    ("scoring", "expected"),
    [("spread", ("LeastAllocated", True, True)), ("pack", ("MostAllocated", False, False))],
)
def test_switch_leaves_the_configured_profile_unchanged(scoring, expected):
    def scores(plugins):
        return (
            plugins["NodeResourcesFit"].strategy,
            "NodeResourcesBalancedAllocation" in plugins,
            bool(plugins["PodTopologySpread"].defaults),
        )

    profile = default_profile()
    assert scores(with_scoring(profile, scoring).plugins) == expected
    assert scores(profile.plugins) == ("LeastAllocated", True, True)
