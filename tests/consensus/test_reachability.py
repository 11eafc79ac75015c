"""The bounded search that the checks of initial states share."""

import pytest

from app.consensus.reachability import Budget, depth_first


@pytest.mark.parametrize(
    ("goals", "steps", "found", "is_spent"),
    [
        ({""}, 0, "", False),
        ({"b", "ab"}, 3, "ab", False),
        ({"ab"}, 2, None, True),
        (set(), 7, None, False),
        (set(), 6, None, True),
    ],
)
def test_search_goes_deep_first_and_may_use_its_whole_budget(goals, steps, found, is_spent):
    budget = Budget(steps)

    def successors(path):
        budget.spend(1)
        return (path + letter for letter in "ab" if len(path) < 2)

    assert (depth_first("", successors, goals.__contains__), budget.is_spent) == (found, is_spent)
