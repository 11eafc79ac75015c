"""Each balancing policy's choice among endpoints with known loads."""

from collections import Counter

import pytest

from app.simulation.randomness import stream
from app.world.services.endpoints import Endpoint
from app.world.services.policies import POLICIES, Chooser

ENDPOINTS = [Endpoint(f"default/web-{n}", f"uid-{n}", "c1", 80) for n in range(3)]
DRAWS = 1_000


@pytest.fixture
def chooser():
    return Chooser(stream(1, "balancer"))


@pytest.mark.parametrize(
    ("policy", "loads", "shares"),
    [
        *((policy, [4], [1]) for policy in POLICIES),
        *((policy, [0, 0, 0], [1 / 3] * 3) for policy in POLICIES),
        ("random", [9, 0, 1], [1 / 3] * 3),
        ("round-robin", [9, 0, 1], [1 / 3] * 3),
        ("least-requests", [9, 0, 1], [0, 1, 0]),
        ("least-requests", [1, 2, 1], [1 / 2, 0, 1 / 2]),
        ("two-choices", [1, 0], [0, 1]),
        # The idle pod wins two of the three pairs, and the busiest pod none.
        ("two-choices", [9, 0, 1], [0, 2 / 3, 1 / 3]),
    ],
)
def test_share_of_each_endpoint(chooser, policy, loads, shares):
    endpoints, counts = ENDPOINTS[: len(loads)], Counter()
    chooser.active = {one.uid: load for one, load in zip(endpoints, loads, strict=True)}
    for _ in range(DRAWS):
        chosen = chooser.choose(policy, endpoints)
        chooser.release(chosen)
        counts[chosen] += 1
    assert [counts[one] / DRAWS for one in endpoints] == pytest.approx(shares, rel=0.15)


@pytest.mark.parametrize(("policy", "repeats"), [("round-robin", True), ("random", False)])
def test_only_round_robin_keeps_its_order(chooser, policy, repeats):
    chosen = [chooser.choose(policy, ENDPOINTS) for _ in range(30)]
    assert (chosen == chosen[:3] * 10) == repeats


def test_request_counts_until_it_is_released(chooser):
    first, second = (chooser.choose("random", ENDPOINTS[:1]) for _ in range(2))
    assert chooser.load(first) == 2
    chooser.release(first)
    assert chooser.load(first) == 1
    chooser.release(second)
    assert chooser.active == {}
