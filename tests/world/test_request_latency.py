"""Latencies agree with an independent queueing simulation of 600,000 requests per case."""

import pytest

from app.scenarios import load_scenario, scenario_from, to_plain
from app.vocabulary.ids import SECOND
from tests.support.web_service import WebService, pods, service

POLICIES = ("random", "round-robin", "two-choices", "least-requests")
REFERENCE = [
    ((1, 1, 1, 1), 20, [(200, 914), (144, 663), (132, 585), (116, 527)]),
    ((1, 1, 1, 1), 32, [(499, 2326), (330, 1533), (231, 926), (195, 842)]),
    ((1, 1, 1, 0.5), 16, [(375, 3205), (256, 2075), (155, 817), (134, 698)]),
]
"""The pods' cores, requests per second, and each policy's mean and p99 in ms, for 100 ms of work."""
SPEEDUP = 25
"""Work and arrivals are this much faster, so that less time is spent on the idle control plane."""
# Busy pods need far more requests for the same precision.
CASES = [
    pytest.param(
        cores,
        rate,
        policy,
        expected,
        30_000 if rate == 20 else 400_000,
        marks=pytest.mark.slow if rate == 20 else pytest.mark.wide,
    )
    for cores, rate, row in REFERENCE
    for policy, expected in zip(POLICIES, row, strict=True)
]


@pytest.mark.in_ci(without="round-robin|two-choices")
@pytest.mark.parametrize(("cores", "rate", "policy", "expected", "count"), CASES)
def test_latency_matches_the_reference(cores, rate, policy, expected, count):
    plain = to_plain(load_scenario("classroom"))
    plain["network"] |= {"within_us": [1], "between_us": [1]}
    run = WebService(service(), *pods(cores), scenario=scenario_from(plain))
    run.send(rate=rate * SPEEDUP, work_ms=100 // SPEEDUP, timeout_ms=10_000 // SPEEDUP, policy=policy)
    for _ in range(count // (rate * SPEEDUP)):
        run.world.advance(run.world.now_us + SECOND)
    result = run.traffic
    assert result["mean_ms"] * SPEEDUP == pytest.approx(expected[0], rel=0.05)
    assert result["p99_ms"] * SPEEDUP == pytest.approx(expected[1], rel=0.1)
    assert result["failed"] < count / 1000
