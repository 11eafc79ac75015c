"""The search checks what replicas claim, and so finds a wrong step before it does any harm."""

from __future__ import annotations

import pytest

from app.consensus import reads
from app.consensus.multipaxos.leader import Leader
from app.experiments.search import harness
from app.experiments.search.finding import describe_verdict, plant_bug
from app.experiments.search.inspector import is_inspected
from app.experiments.search.overrides import draw_overrides
from app.experiments.search.trial import replay, trial
from app.scenarios import load_scenario
from app.world.scenario import scenario_from, to_plain
from app.world.variants import in_protocol
from tests.support.found_seeds import first_found

SEARCH = load_scenario("search")
INITIAL = {
    "multipaxos": {"s1": {"promised": "1.s1", "leader": True}, "s2": {"promised": "1.s1"}},
    "raft": {"s1": {"term": 1, "leader": True}, "s2": {"term": 1}},
}


def first_false_claim(request, scenario, code):
    """Return an outcome that ends with this claim."""

    def attempt(seed):
        outcome = trial(scenario, seed)
        return outcome if outcome.violation and outcome.violation.code == code else None

    return first_found(request, range(1_000), attempt)


@pytest.mark.parametrize(
    ("switch", "is_checked"),
    [("", True), ("raft-without-pre-vote", True), ("answers-vote-before-disk", False)],
    ids=["correct", "harmless variant", "planted bug"],
)
def test_claims_are_checked_unless_a_bug_is_planted(switch, is_checked):
    assert is_inspected(plant_bug(SEARCH, switch)) is is_checked


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("bug", "code"),
    [
        ("answers-promise-before-disk", "claim-not-on-disk"),
        ("answers-vote-before-disk", "claim-not-on-disk"),
        ("raft-vote-before-disk", "claim-not-on-disk"),
        ("raft-entry-before-disk", "claim-not-on-disk"),
        ("reports-only-latest-vote", "claim-vote-omitted"),
        ("announces-others-slots", "claim-notice"),
        ("forgets-lease-on-restart", "claim-grant-broken"),
    ],
)
def test_planted_bug_makes_a_claim_false(bug, code, monkeypatch, request):
    monkeypatch.setattr(harness, "is_inspected", lambda scenario: True)
    verdict = first_false_claim(request, plant_bug(SEARCH, bug), code).violation
    assert verdict.check == "claims"
    assert describe_verdict(verdict).startswith(verdict.fields["node"])


@pytest.mark.slow
def test_lease_that_outlasts_its_grants_is_found(monkeypatch, request):
    monkeypatch.setattr(reads, "held_for_us", lambda granted_us, drift_ppm_max: 2 * granted_us)
    assert first_false_claim(request, in_protocol(SEARCH, "raft"), "claim-lease").violation.check == "claims"


@pytest.mark.slow
def test_false_claim_replays_and_ends_its_finding(monkeypatch, request):
    monkeypatch.setattr(Leader, "reconcile", lambda self, chosen, chosen_to: True)
    found = first_false_claim(request, SEARCH, "claim-notice")
    scenario = draw_overrides(SEARCH, found.seed).apply(SEARCH)
    assert replay(scenario, found.seed, found.steps, found.violated_us).violation == found.violation
    assert replay(scenario, found.seed, found.steps, found.violated_us - 1).violation is None


@pytest.mark.parametrize("protocol", ["multipaxos", "raft"])
def test_leader_of_an_initial_state_makes_no_false_claim(protocol):
    scenario = scenario_from({**to_plain(in_protocol(SEARCH, protocol)), "initial": INITIAL[protocol]})
    assert trial(scenario, 0).violations == ()
