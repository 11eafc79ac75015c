"""Check safety invariants after every instant of a random fault schedule, and compare folded events with node state.

Reproduce a run by seed: `pytest tests/consensus/test_random_faults.py -k "seed-17"`.
"""

from __future__ import annotations

import pytest

from tests.consensus.cluster import QUICK
from tests.support.fault_trial import Trial
from tests.support.seeds import wide


@pytest.mark.sweep
@pytest.mark.parametrize("size", [3, 5], ids=lambda size: f"{size}-replicas")
@pytest.mark.parametrize("seed", wide(range(25), in_ci=4), ids=lambda seed: f"seed-{seed}")
def test_safety_and_liveness_under_random_faults(seed: int, size: int) -> None:
    trial = Trial(seed, size)
    trial.run(faults=40)
    trial.recover()


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(10), in_ci=3), ids=lambda seed: f"seed-{seed}")
def test_safety_with_batching_eager_notices_and_small_window(seed: int) -> None:
    settings = {name: getattr(QUICK, name) for name in QUICK.__struct_fields__}
    settings |= {"window": 2, "batch_max": 4, "batch_us": 2_000, "eager_notices": True, "keep_slots": 5}
    trial = Trial(seed, 5, settings=type(QUICK)(**settings))
    trial.run(faults=40)
    trial.recover()
