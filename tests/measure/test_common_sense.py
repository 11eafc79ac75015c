"""Properties that hold across the questions, on designs drawn from a seed."""

from __future__ import annotations

import random
import re

import pytest

from app.experiments.measure import report, run
from app.experiments.measure.estimates import NEVER
from app.experiments.measure.plan import unused_settings
from app.experiments.measure.questions.throughput import PROBES_MAX, TOLERANCE, Probe, next_sessions
from tests.support.measurements import measured, plan_of

SLOWER = {
    "disk_sync": ["500us", "6ms"],
    "message_cost": ["200us", "300us"],
    "network.between_us": ["[400us, 600us]", "[2500us, 3500us]"],
}


@pytest.fixture(autouse=True)
def _short_probes(monkeypatch):
    monkeypatch.setattr("app.experiments.measure.questions.throughput.REQUESTS_MIN", 400)


def design(seed, *omitted):
    """Return a small design whose leader batches, and saturates below 2,500 requests per second."""
    rng = random.Random(seed)
    protocol = rng.choice(["raft", "multipaxos"])
    settings = {
        "protocol": protocol,
        "replicas": rng.choice([3, 5]),
        "reads": rng.choice(["log", "read-index", "lease"]),
        "batch_size": rng.choice([8, 16]),
        "message_cost": "200us",
        "consensus.ahead_max" if protocol == "raft" else "consensus.window": rng.choice([4, 8]),
    }
    return {name: value for name, value in settings.items() if name not in omitted}


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "setting"), list(enumerate(SLOWER)))
def test_slower_hardware_never_raises_the_throughput(seed, setting):
    vary = {setting: SLOWER[setting]}
    fast, slow = measured("throughput", vary=vary, latency="100ms", **design(seed, setting))["rows"]
    assert 0 < slow["median"] * (1 - TOLERANCE) <= fast["median"] * (1 + TOLERANCE)


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "setting"), list(enumerate(2 * list(SLOWER))))
def test_slower_hardware_never_lowers_the_latency(seed, setting):
    load = random.Random(seed).randrange(500, 1_000)
    fast, slow = measured("latency", vary={setting: SLOWER[setting]}, load=load, **design(seed, setting))[
        "rows"
    ]
    for before, after in zip(fast["paths"], slow["paths"], strict=True):
        assert before["median"] * (1 - TOLERANCE) <= after["median"] * (1 + TOLERANCE)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [10, 11])
def test_latency_meets_the_limit_below_the_throughput_and_not_above_it(seed):
    rate = measured("throughput", latency="100ms", **design(seed))["rows"][0]["median"]
    below, above = measured("latency", vary={"load": [int(0.85 * rate), int(1.2 * rate)]}, **design(seed))[
        "rows"
    ]
    assert below["p99"] <= 0.1 < (above["p99"] or NEVER)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_needless_elections_and_downtime_without_faults_go_together(seed):
    settings = design(seed, "consensus.ahead_max") | {
        "election_timeout": "150ms",
        "network.loss_ppm": seed % 2 * 150_000,
    }
    [failover] = measured("failover", seeds=3, observe="10s", **settings)["rows"]
    [yearly] = measured("availability", seeds=3, mtbf="365d", duration="10s", **settings)["rows"]
    assert bool(failover["needless_elections"]) == (yearly["downtime_per_year"] > 60) == bool(seed % 2)


@pytest.mark.slow
def test_estimate_for_rare_crashes_agrees_with_their_simulation():
    settings = {"replicas": 3, "mttr": "2s", "election_timeout": "5s", "heartbeat": "2s"}
    [simulated] = measured("availability", "datacenter:raft", 12, mtbf="500s", duration="25min", **settings)[
        "rows"
    ]
    [estimated] = measured("availability", "datacenter:raft", 30, mtbf="501s", duration="1s", **settings)[
        "rows"
    ]
    assert (simulated["election"], estimated["election"] > 0) == (None, True)
    (low, high), (other_low, other_high) = simulated["downtime_interval"], estimated["downtime_interval"]
    assert max(low, other_low) < min(high, other_high)


@pytest.mark.parametrize("seed", range(40))
def test_search_finds_the_best_rate_of_a_queueing_model(seed):
    rng = random.Random(seed)
    capacity, idle_s = rng.uniform(500, 30_000), rng.uniform(0.001, 0.2)
    limit_us, collapse = round(1e6 * idle_s * rng.uniform(1.5, 10)), capacity * idle_s * rng.uniform(3, 20)

    def probe(sessions):
        latency_s = idle_s + sessions / capacity
        return (
            Probe(sessions)
            if sessions > collapse
            else Probe(sessions, sessions / latency_s, int(1e6 * latency_s))
        )

    def best(probes):
        return max(one.rate for one in probes if one.latency_us <= limit_us)

    probes = [probe(min(16_000, int(0.8 * capacity * min(0.2, limit_us / 1e6))))]
    while len(probes) < PROBES_MAX and (sessions := next_sessions(probes, limit_us, capacity, 16_000)):
        probes.append(probe(sessions))
    highest = min(16_000, int(collapse), int((limit_us / 1e6 - idle_s) * capacity))
    assert best(probes) >= (1 - 2 * TOLERANCE) * probe(highest).rate


BRIEF = {
    "failover": {"observe": "1s", "replicas": 3},
    "latency": {"replicas": 3, "load": 200},
    "throughput": {"replicas": 3, "concurrency": 1},
    "availability": {"replicas": 3, "mtbf": "2s", "mttr": "100ms", "duration": "8s"},
}
VALUES = {
    "compute_nodes": [1, 2],
    "kube.lease_us": ["5s", "10s"],
    "network.within_us": ["[1ms]", "[3ms]"],
    "network.between_us": ["[1ms]", "[3ms]"],
    "network.reorder_us": ["[1ms]", "[3ms]"],
    "network.authentication": [True, False],
    "disk.checksums": [True, False],
    "disk.write_us": ["1us", "1ms"],
    "message_cost": ["10us", "500us"],
    "clients.per_1000_s": [1, 9_000],
    "clients.sessions": [1, 9],
    "clients.keys": [1, 9],
    "clients.closed_loop": [True, False],
    "consensus.read_lease_us": ["100ms", "200ms"],
    "reads": ["log", "read-index"],
    "about": ["one", "two"],
}


@pytest.mark.sweep
@pytest.mark.parametrize("question", BRIEF)
def test_varied_setting_changes_the_result_or_gets_a_warning(question):
    for name, values in VALUES.items():
        plan = plan_of(question, "three-zones", vary={name: values}, **BRIEF[question])
        if name not in unused_settings(plan):
            one, other = run(plan).rows
            assert one.summary != other.summary, name


@pytest.mark.parametrize(
    ("question", "request_", "advice"),
    [
        (
            "latency",
            {"scenario": "three-regions", "vary": {"network.between_us": ["[1ms]", "[9ms]"]}},
            "round_trip",
        ),
        (
            "latency",
            {"scenario": "three-regions", "placement": 3, "vary": {"round_trip": ["1ms", "9ms"]}},
            "placement",
        ),
        (
            "availability",
            {"failure": "region", "seeds": 3, "vary": {"mttr": ["1s", "1h"]}},
            "failure=crashes",
        ),
        ("availability", {"vary": {"replicas": [3, 5], "batch_size": [1, 8]}}, "Use load"),
        ("throughput", {"clients.sessions": 1}, "Use concurrency"),
        ("throughput", {"concurrency": 8, "latency": "5ms"}, "concurrency=auto"),
        ("failover", {"vary": {"batch_size": [1, 8]}}, "Use load"),
        ("failover", {"kube.lease_us": "5s"}, "tasks"),
    ],
)
def test_warning_names_the_setting_to_use(question, request_, advice):
    (warning,) = report(run(plan_of(question, **request_), cancelled=lambda: True))["warnings"]
    assert re.search(f"does not depend on.*{advice}", warning)


def test_setting_that_only_some_rows_use_is_accepted():
    assert plan_of("availability", seeds=3, vary={"failure": ["crashes", "region"]}, mttr="1s").trials == 6


def test_unused_part_of_a_design_is_reported():
    shown = measured("failover", observe=0, compute_nodes=9, replicas=5)
    assert shown["warnings"] == [
        "This measurement does not depend on compute_nodes. Only the question tasks has compute nodes."
    ]
