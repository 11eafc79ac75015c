"""Split a range of seeds between CI and `make test-seeds`."""

from collections.abc import Iterable

import pytest


def wide(seeds: Iterable[object], in_ci: int) -> list[object]:
    """Return seeds as parameters, of which CI runs the first `in_ci`. If one finds a bug, store its actions.

    The values must repeat one check, as seeds and sizes do. Cases of different behaviours all belong in CI.
    """
    return [
        pytest.param(seed, marks=() if index < in_ci else pytest.mark.wide)
        for index, seed in enumerate(seeds)
    ]
