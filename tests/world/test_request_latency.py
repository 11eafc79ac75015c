"""Latencies agree with an independent queueing simulation of 600,000 requests per case."""

import pytest

from app.scenarios import load_scenario, scenario_from, to_plain
from app.vocabulary.ids import SECOND
from tests.support.seeds import wide
from tests.support.web_service import WebService, pods, service

POLICIES = ("random", "round-robin", "two-choices", "least-requests")
REFERENCE = {
    20: ((1, 1, 1, 1), [(200, 914), (144, 663), (132, 585), (116, 527)]),
    32: ((1, 1, 1, 1), [(499, 2326), (330, 1533), (231, 926), (195, 842)]),
    16: ((1, 1, 1, 0.5), [(375, 3205), (256, 2075), (155, 817), (134, 698)]),
}
"""Requests per second -> the pods' cores, and each policy's mean and p99 in ms, for 100 ms of work."""
SPEEDUP = 25
"""Work and arrivals are this much faster, so that less time is spent on the idle control plane."""


@pytest.mark.slow
@pytest.mark.parametrize("policy", POLICIES)
@pytest.mark.parametrize("rate", wide(REFERENCE, in_ci=1))
def test_latency_matches_the_reference(rate, policy):
    cores, latencies = REFERENCE[rate]
    expected = latencies[POLICIES.index(policy)]
    # Busy pods need far more requests for the same precision.
    count = 30_000 if rate == 20 else 400_000
    plain = to_plain(load_scenario("classroom"))
    plain["network"] |= {"within_us": [1], "between_us": [1], "request_us": [1]}
    run = WebService(service(), *pods(cores), scenario=scenario_from(plain))
    run.send(rate=rate * SPEEDUP, work_ms=100 // SPEEDUP, timeout_ms=10_000 // SPEEDUP, policy=policy)
    for _ in range(count // (rate * SPEEDUP)):
        run.world.advance(run.world.now_us + SECOND)
    result = run.traffic
    assert result["mean_ms"] * SPEEDUP == pytest.approx(expected[0], rel=0.05)
    assert result["p99_ms"] * SPEEDUP == pytest.approx(expected[1], rel=0.1)
    assert result["failed"] < count / 1000
