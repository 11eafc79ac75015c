"""Measurements agree with the formulas that apply to them."""

from __future__ import annotations

import random

import pytest
from msgspec.structs import replace

from app.experiments.measure import replay, run
from app.experiments.measure.questions.quorum_formula import quorum_loss
from app.vocabulary.commands import KillNode
from app.vocabulary.ids import SECOND
from tests.support.measurements import measured, plan_of
from tests.support.seeds import wide

PROTOCOLS = ["datacenter", "datacenter:raft"]


@pytest.mark.slow
@pytest.mark.parametrize("replicas", wide([5, 3, 7], in_ci=1))
@pytest.mark.parametrize("scenario", PROTOCOLS)
def test_unbatched_throughput_reaches_the_leaders_queueing_bound(scenario, replicas):
    [row] = measured("throughput", scenario, replicas=replicas, batch_size=1, message_cost="50us")["rows"]
    # A request, its reply, and a message to and from each follower.
    bound = 1 / (2 * replicas * 50e-6)
    assert 0.97 * bound <= row["median"] <= 1.005 * bound
    assert row["leader_utilization"] > 0.99


@pytest.mark.slow
@pytest.mark.parametrize("scenario", PROTOCOLS)
def test_larger_groups_are_slower_and_batching_helps(scenario):
    rows = measured(
        "throughput", scenario, vary={"batch_size": [1, 64], "replicas": [3, 7]}, concurrency=512
    )["rows"]
    single, batched = [row["median"] for row in rows[:2]], [row["median"] for row in rows[2:]]
    assert batched == sorted(batched, reverse=True)
    assert all(2 * one < many < 1 / (2 * 20e-6) for one, many in zip(single, batched, strict=True))


@pytest.mark.slow
@pytest.mark.parametrize("scenario", PROTOCOLS)
def test_latency_rises_with_load_until_the_bound_overloads_the_leader(scenario):
    settings = {"replicas": 5, "batch_size": 1, "message_cost": "100us"}  # At most 1,000 ops/s.
    rows = measured("latency", scenario, 2, vary={"load": [100, 900, 1_200]}, **settings)["rows"]
    assert 1.1 * rows[0]["median"] < rows[1]["median"]
    assert (rows[2]["median"], rows[2]["p99"], rows[2]["censored"]) == (None, None, 2)


@pytest.mark.slow
def test_latency_from_a_distant_region_adds_its_round_trip():
    [row] = measured("latency", "three-regions", 2, placement="3+0", round_trip="80ms")["rows"]
    near, far = (region["median"] for region in row["regions"])
    assert far - near == pytest.approx(0.080, abs=0.002)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "reads", "trips"), [("raft", "lease", 0), ("multipaxos", "read-index", 1)]
)
def test_latency_is_the_round_trip_to_the_leader_plus_that_to_its_quorum(protocol, reads, trips):
    times_ms = {"us-east/us-west": 40, "us-east/europe": 90, "us-west/europe": 120}
    settings = {
        "protocol": protocol,
        "reads": reads,
        "round_trip": {pair: f"{ms}ms" for pair, ms in times_ms.items()},
    }
    [row] = measured("latency", "three-regions", placement="1+1+1", **settings)["rows"]
    assert len(row["paths"]) == 3 * 3 * 2
    for path in row["paths"]:
        near_ms = {pair: ms for pair, ms in times_ms.items() if path["leader"] in pair}
        client_ms = sum(
            ms for pair, ms in near_ms.items() if path["region"] in pair.replace(path["leader"], "")
        )
        # A ReadIndex read first waits for the heartbeat that is under way.
        low, high = (1, 1) if path["operation"] == "write" else (trips, 2 * trips)
        quorum_ms = min(near_ms.values())
        assert client_ms + low * quorum_ms - 3 < 1_000 * path["median"] < client_ms + high * quorum_ms + 6


def test_quorum_loss_is_the_binomial_tail():
    assert quorum_loss(3, 2, 2, 9, 1) == pytest.approx(0.1**3 + 3 * 0.1**2 * 0.9)


def test_quorum_loss_with_a_large_election_quorum_agrees_with_a_random_walk():
    rng, up, leader, lost = random.Random(1), [True] * 4, 0, 0
    for _ in range(100_000):
        node = rng.randrange(4)
        up[node] = rng.random() < 0.75
        if leader is None or not up[leader] or sum(up) < 2:
            leader = up.index(True) if sum(up) >= 3 else None
        lost += leader is None
    assert lost / 100_000 == pytest.approx(quorum_loss(4, 3, 2, 3, 1), rel=0.05)


@pytest.mark.parametrize(("replicas", "quorum_s"), [(1, 43_739), (3, 181.8), (5, 0.84)])
def test_yearly_downtime_is_the_time_without_a_quorum_plus_an_election_for_each_crashed_leader(
    replicas, quorum_s
):
    shown = measured("availability", "etcd", 2, replicas=replicas, mtbf="30d", mttr="1h", duration="1s")
    [row] = shown["rows"]
    assert row["quorum_loss_per_year"] == pytest.approx(quorum_s, rel=0.01)
    assert 0.8 < row["election"] < 2.5
    assert row["downtime_per_year"] == pytest.approx(quorum_s + 365 / 30 * row["election"], rel=0.01)
    assert row["availability"] < 1
    assert "100%" not in str(shown["table"])


@pytest.mark.slow
@pytest.mark.parametrize(("scenario", "replicas"), [("datacenter", 3), ("datacenter:raft", 5)])
def test_availability_matches_the_binomial_formula_less_the_elections(scenario, replicas):
    settings = {"replicas": replicas, "mtbf": "60s", "mttr": "30s", "duration": "120s"}
    [row] = measured("availability", scenario, 30, **settings)["rows"]
    low, high = row["availability_interval"]
    assert row["quorum_probability"] == pytest.approx(
        1 - quorum_loss(replicas, *[replicas // 2 + 1] * 2, 2, 1)
    )
    # The formula ignores elections: about two per minute here, of at most a second each.
    assert low < row["quorum_probability"] < high + 2 / 60
    assert high - low < 0.2


def time_without_quorum_s(trial):
    """Return how long a majority was down in a trial's measured part, from its crashes and restarts alone."""
    down, last_us, total_us = 0, trial.from_us, 0
    changes = [(one.at_us, 1 if type(one.command) is KillNode else -1) for one in trial.commands]
    for at_us, change in [*changes, (trial.until_us, 0)]:
        if at_us > last_us:
            total_us += (at_us - last_us) * (2 * down > len(trial.scenario.members()))
            last_us = at_us
        down += change
    return total_us / SECOND


@pytest.mark.slow
@pytest.mark.parametrize("scenario", PROTOCOLS)
def test_downtime_is_the_time_without_a_quorum_plus_elections(scenario):
    plan = plan_of("availability", scenario, mtbf="60s", mttr="30s", duration="120s")
    trials = [replay(plan, 0, seed) for seed in range(1, 6)]
    assert any(map(time_without_quorum_s, trials))
    for trial in trials:
        assert 0 <= round(trial.value - time_without_quorum_s(trial), 6) < 0.05 * 120


@pytest.mark.slow
def test_slow_elections_keep_availability_below_the_formula():
    [row] = measured("availability", seeds=15, mtbf="60s", mttr="1s", election_timeout="5s-10s")["rows"]
    assert row["availability_interval"][1] < 0.99 < row["quorum_probability"]


@pytest.mark.slow
def test_intervals_of_separate_measurements_cover_the_median_of_all():
    plan = plan_of("failover", "datacenter:raft", 400, replicas=3, observe=0)
    overall = run(plan).rows[0].summary.median
    parts = [
        run(replace(plan, seeds=10, first_seed=1_000 + 10 * n)).rows[0].summary.interval for n in range(40)
    ]
    assert sum(low <= overall <= high for low, high in parts) >= 36
