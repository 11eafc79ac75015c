"""The search checks what replicas claim, and so finds a wrong step before it does any harm."""

from __future__ import annotations

import pytest

from app.consensus import reads
from app.consensus.member import Member
from app.consensus.membership import IDENTITY, Membership
from app.consensus.multipaxos.leader import Leader
from app.consensus.raft.log import Log
from app.experiments.search import harness
from app.experiments.search.finding import describe_verdict, plant_bug
from app.experiments.search.inspector import is_inspected
from app.experiments.search.overrides import draw_overrides
from app.experiments.search.trial import replay, trial
from app.scenarios import load_scenario
from app.vocabulary.effects import DAMAGED
from app.world.scenario import scenario_from, to_plain
from app.world.variants import in_protocol

SEARCH = load_scenario("search")
LATE_SEEDS = ()
"""The seeds that find the rarer faults are tried first. An outdated one only makes its test slower."""
INITIAL = {
    "multipaxos": {"s1": {"promised": "1.s1", "leader": True}, "s2": {"promised": "1.s1"}},
    "raft": {"s1": {"term": 1, "leader": True}, "s2": {"term": 1}},
}


def first_false_claim(scenario, code):
    """Return the first outcome that ends with this claim."""
    seeds = sorted(range(5_000), key=lambda seed: seed not in LATE_SEEDS)
    outcomes = (trial(scenario, seed) for seed in seeds)
    return next(one for one in outcomes if one.violation is not None and one.violation.code == code)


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
        ("lease-counted-from-answer", "claim-lease"),
        ("forgets-lease-on-restart", "claim-grant-broken"),
    ],
)
def test_planted_bug_makes_a_claim_false(bug, code, monkeypatch):
    monkeypatch.setattr(harness, "is_inspected", lambda scenario: True)
    verdict = first_false_claim(plant_bug(SEARCH, bug), code).violation
    assert verdict.check == "claims"
    assert verdict.fields["node"] in describe_verdict(verdict)


def identity_despite_token(self, disk):
    return None if DAMAGED in disk else disk.get(IDENTITY)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "owner", "name", "fault", "code"),
    [
        ("multipaxos", Membership, "identity_on", identity_despite_token, "claim-identity"),
        (
            "raft",
            Member,
            "start_blank",
            lambda self, at: self.membership.remember_token(),
            "claim-stays-blank",
        ),
        ("raft", Log, "settled_to", lambda self: 0, "claim-configuration"),
        ("raft", reads, "held_for_us", lambda granted_us, drift: 2 * granted_us, "claim-lease"),
    ],
    ids=lambda one: one if isinstance(one, str) else "",
)
def test_wrong_recovery_or_lease_is_found(protocol, owner, name, fault, code, monkeypatch):
    monkeypatch.setattr(owner, name, fault)
    assert first_false_claim(in_protocol(SEARCH, protocol), code).violation.check == "claims"


@pytest.mark.slow
def test_false_claim_replays_and_ends_its_finding(monkeypatch):
    monkeypatch.setattr(Leader, "reconcile", lambda self, chosen, chosen_to: True)
    found = first_false_claim(SEARCH, "claim-notice")
    scenario = draw_overrides(SEARCH, found.seed).apply(SEARCH)
    assert replay(scenario, found.seed, found.steps, found.violated_us).violation == found.violation
    assert replay(scenario, found.seed, found.steps, found.violated_us - 1).violation is None


@pytest.mark.parametrize("protocol", ["multipaxos", "raft"])
def test_leader_of_an_initial_state_makes_no_false_claim(protocol):
    scenario = scenario_from({**to_plain(in_protocol(SEARCH, protocol)), "initial": INITIAL[protocol]})
    assert trial(scenario, 0).violations == ()
