"""Search a range of seeds for a rare situation, starting with the seed that had it last time.

`--rewrite` saves those seeds in `MODULE.seeds.json`. An outdated seed only makes its test slower.
"""

import json
from collections.abc import Callable, Sequence

import pytest


def first_found[T](
    request: pytest.FixtureRequest, seeds: Sequence[int], attempt: Callable[[int], T | None]
) -> T:
    """Return the first true result of `attempt`. Fail the test if no seed gives one."""
    path, test = request.path.with_suffix(".seeds.json"), request.node.name
    saved = json.loads(path.read_text("utf-8")) if path.exists() else {}
    for seed in sorted(seeds, key=lambda seed: seed != saved.get(test)):
        if found := attempt(seed):
            if request.config.getoption("--rewrite") and seed != saved.get(test, seeds[0]):
                path.write_text(json.dumps(saved | {test: seed}, indent=2, sort_keys=True) + "\n", "utf-8")
            return found
    pytest.fail(f"none of {len(seeds)} seeds has the situation")
