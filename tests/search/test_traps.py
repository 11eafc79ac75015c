"""The lease trap never reports a correct lease."""

from __future__ import annotations

import pytest

from app.experiments.search.traps.old_leader import READS
from app.experiments.search.trial import trial
from app.scenarios import load_scenario
from app.vocabulary.commands import GetKey
from app.world.scenario import scenario_from, to_plain

pytestmark = pytest.mark.slow

SEARCH = load_scenario("search")


def test_drift_aware_leases_are_not_reported() -> None:
    plain = to_plain(SEARCH)
    plain["consensus"] |= {"reads": "lease", "drift_ppm_max": 300_000}
    scenario, most = scenario_from(plain), 0
    for seed in range(308, 320):
        outcome = trial(scenario, seed)
        assert outcome.violations == (), seed
        most = max(most, sum(isinstance(step.command, GetKey) for step in outcome.steps))
    assert most >= 2 * READS, "some trap was set"
