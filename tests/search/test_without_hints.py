"""The search finds every planted bug without hints, and reports no harmless variant."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from app.experiments.search.finding import SEARCHABLE_PROTOCOLS, plant_bug
from app.experiments.search.trial import trial
from app.protocols import PROTOCOLS
from app.scenarios import load_scenario
from tests.mutation.__main__ import harmless_mutants
from tests.mutation.mutants import all_mutants
from tests.support.found_seeds import first_found
from tests.support.seeds import wide

SEARCH = load_scenario("search")
BUGS = [bug for name in SEARCHABLE_PROTOCOLS for bug in PROTOCOLS[name].switches]
CONTROLS = [control for name in SEARCHABLE_PROTOCOLS for control in PROTOCOLS[name].controls]


def test_planted_bugs_carry_no_hints():
    assert [bug.id for bug in BUGS if bug.settings or bug.replicas] == []


@pytest.mark.slow
@pytest.mark.parametrize("bug", BUGS, ids=lambda bug: bug.id)
def test_planted_bug_is_found_within_500_seeds(bug, request):
    scenario = plant_bug(SEARCH, bug.id)
    verdict = first_found(request, range(500), lambda seed: trial(scenario, seed).violation)
    assert verdict.check in bug.caught_by


@pytest.mark.slow
@pytest.mark.parametrize("control", CONTROLS, ids=lambda control: control.id)
@pytest.mark.parametrize("seeds", wide([8, 40], in_ci=1))
def test_harmless_variant_is_not_reported(control, seeds):
    scenario = plant_bug(SEARCH, control.id)
    assert [trial(scenario, seed).violation for seed in range(seeds)] == [None] * seeds


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="mutants run in forked processes")
def test_bug_that_is_not_planted_is_found_within_500_seeds():
    mutant = "raft Server.on_start: drop statement `self.grants.begin(at.now_us)`"
    command = [sys.executable, "-m", "tests.mutation", "--seconds", "200", "--match", mutant]
    output = subprocess.check_output(command, text=True, cwd=Path(__file__).parents[2])
    assert "Killed 1 of 1" in output
    assert int(output.split()[1]) <= 500


@pytest.mark.slow
def test_every_harmless_mutant_exists():
    assert harmless_mutants().keys() <= {mutant.name for mutant in all_mutants()}
