"""The lease trap finds an overlong lease within a few seeds, and never reports a correct one."""

from __future__ import annotations

import pytest

from app.experiments.search.finding import plant_bug
from app.experiments.search.trial import trial
from app.scenarios import load_scenario
from app.vocabulary.commands import GetKey
from app.world.scenario import scenario_from, to_plain

pytestmark = pytest.mark.slow

SEARCH = load_scenario("search")


def test_a_lease_that_ignores_drift_is_found() -> None:
    scenario = plant_bug(SEARCH, "lease-ignores-drift")
    found = (trial(scenario, seed).violation for seed in range(30))
    verdict = next(verdict for verdict in found if verdict is not None)
    assert verdict.check in ("one-leader", "reads", "linearizability")


def test_drift_aware_leases_are_not_reported() -> None:
    plain = to_plain(SEARCH)
    plain["consensus"] |= {"reads": "lease", "drift_ppm_max": 300_000}
    scenario, most = scenario_from(plain), 0
    for seed in range(300, 320):
        outcome = trial(scenario, seed)
        assert outcome.violations == (), seed
        most = max(most, sum(isinstance(step.command, GetKey) for step in outcome.steps))
    assert most > 100, "some trap was set"
