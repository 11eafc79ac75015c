"""Invariant checks have bounded memory. What they forget may make a verdict "unknown", but never wrong."""

from __future__ import annotations

from functools import cache

import pytest

from app.checking import logs, reads, sessions, slots, stale_reads, terms
from app.checking.invariants import Checker
from app.checking.verdict import UNKNOWN
from app.experiments.execute import execute
from app.experiments.search import counterexamples
from app.experiments.search.overrides import draw_overrides
from app.experiments.search.trial import trial
from app.scenarios import load_scenario
from app.world.world import World
from tests.support.seeds import wide

LIMITS = [
    (slots, "KEEP_SLOTS"),
    (slots, "KEEP_LABELS"),
    (terms, "KEEP_BALLOTS"),
    (logs, "KEEP_ENTRIES"),
    (sessions, "KEEP_SESSIONS"),
    (reads, "KEEP"),
    (stale_reads, "KEEP"),
    (stale_reads, "VERSIONS_MAX"),
]
SETTINGS = [[limit] for limit in LIMITS] + [LIMITS]


@cache
def log_of(scenario_name, seed):
    """Return the entries of one search trial of a correct protocol."""
    scenario = load_scenario(scenario_name)
    outcome = trial(scenario, seed)
    world = World(draw_overrides(scenario, seed).apply(scenario), seed, terse=True)
    return [entry for entries in execute(world, outcome.steps, outcome.until_us) for entry in entries]


def verdicts_on(entries):
    """Leave out the violations that a fault outside the fault model explains, since they accuse no protocol."""
    verdicts = Checker(check_progress=False).on_entries(entries)
    return [verdict for verdict in verdicts if not verdict.assumption]


@pytest.mark.sweep
@pytest.mark.parametrize("seeds", wide([3, 30], in_ci=1))
@pytest.mark.parametrize("scenario", ["search", "search:raft"])
def test_correct_protocol_is_never_accused(scenario, seeds, monkeypatch, format_verdict):
    unknown = set()
    for entries in [log_of(scenario, seed) for seed in range(seeds)]:
        assert verdicts_on(entries) == []
        for limits in SETTINGS:
            for value in (1, 4):
                with monkeypatch.context() as patch:
                    for module, name in limits:
                        patch.setattr(module, name, value)
                    verdicts = verdicts_on(entries)
                assert [verdict for verdict in verdicts if verdict.status != UNKNOWN] == [], (limits, value)
                assert len({verdict.check for verdict in verdicts}) == len(verdicts)
                assert not any("{" in format_verdict(verdict) for verdict in verdicts)
                unknown |= {verdict.check for verdict in verdicts}
    assert {"validity", "exactly-once", "equal-states"} <= unknown


@pytest.mark.sweep
@pytest.mark.parametrize("bug", counterexamples.names())
def test_missed_violation_is_reported_as_unknown(bug, monkeypatch):
    finding = counterexamples.load(bug)
    for module, name in LIMITS:
        monkeypatch.setattr(module, name, 1)
    outcome = counterexamples.replay_counterexample(finding)
    assert outcome.violations or finding.verdict.check in {verdict.check for verdict in outcome.unknown}
