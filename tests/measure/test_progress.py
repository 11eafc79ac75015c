"""A measurement shows its progress, and spends little on probes that cannot win."""

import msgspec
import pytest

from app.experiments.measure.plan import make_plan, row_setup
from app.experiments.measure.questions.throughput import (
    NEAR_CEILING,
    TOLERANCE,
    Completions,
    Probe,
    _probe,
    next_sessions,
    rate_ceiling,
)
from app.experiments.measure.trial import Trial
from app.experiments.workers.jobs import collect_result, run_job
from app.scenarios import load_scenario

S = 1_000_000


@pytest.fixture
def plan():
    return make_plan("throughput", load_scenario("one-datacenter"), settings={"concurrency": 64}, seeds=1)


def test_trial_reports_rising_progress(plan):
    shares = []
    run_job("measure", {"plan": msgspec.to_builtins(plan), "row": 0, "first": 1, "count": 1}, shares.append)
    assert shares == sorted(shares)
    assert 0 < shares[0] < 0.5 < shares[-1] <= 1


@pytest.mark.slow
def test_only_a_probe_that_cannot_win_is_abandoned(plan):
    def probe(best_rate):
        shares = []
        return collect_result(
            _probe(Trial(row_setup(plan, 0).scenario, 1), S, best_rate), shares.append
        ).rate, shares[-1]

    rate, _ = probe(0)
    assert probe(rate) == (rate, 1)
    assert probe(3 * rate) < (0, 0.5)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["multipaxos", "raft"])
def test_first_probe_does_not_overload_the_leader(protocol):
    plan = make_plan("throughput", load_scenario("datacenter"), settings={"protocol": protocol}, seeds=1)
    scenario = row_setup(plan, 0).scenario
    first = collect_result(_probe(Trial(scenario, 1), S), lambda share: None)
    assert first.rate > NEAR_CEILING * rate_ceiling(scenario)


@pytest.mark.slow
@pytest.mark.parametrize(("concurrency", "is_shortened"), [(800, True), (16, False)])
def test_only_a_probe_at_the_ceiling_shortens_its_warm_up(monkeypatch, concurrency, is_shortened):
    settings = {"replicas": 5, "batch_size": 8, "concurrency": concurrency}
    plan = make_plan("throughput", load_scenario("one-datacenter"), settings=settings, seeds=1)

    def probe():
        trial = Trial(row_setup(plan, 0).scenario, 1)
        return collect_result(_probe(trial, S), lambda share: None), trial.from_us

    short, short_from_us = probe()
    monkeypatch.setattr(Completions, "_shorten_warm_up", lambda self: None)
    full, full_from_us = probe()
    assert (short_from_us < full_from_us) == is_shortened
    assert short.rate == pytest.approx(full.rate, rel=TOLERANCE / 2)
    assert short.latency_us == pytest.approx(full.latency_us, rel=TOLERANCE)


def test_search_ends_when_a_saturated_leader_has_nothing_to_gain():
    probes = [Probe(3_764, 22_486, 171_000, S, S), Probe(4_705), Probe(1_882, 21_518, 87_000, S, S)]
    assert next_sessions(probes, S, 23_529, 16_000) is None
