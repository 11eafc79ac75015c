"""Compare the `etcd` scenario with real etcd: failover, write latency, and elections under load."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from math import sqrt
from statistics import mean, median, quantiles, stdev
from typing import Any, NamedTuple

from app import ROOT
from app.consensus.client import OperationEnded
from app.consensus.commands import TransferLeadership
from app.consensus.log_events import LeaderElected, LeaderReady
from app.scenarios import load_scenario, with_settings
from app.simulation.randomness import stream
from app.vocabulary.commands import KillNode, PutKey
from app.vocabulary.ids import MS, SECOND
from app.world.runner import Runner
from app.world.scenario import Scenario
from app.world.world import World
from tests.differential import etcd_samples
from tests.differential.etcd_cluster import SETTLE_S, WRITE_GAP_MS, Design
from tests.differential.etcd_samples import DESIGNS, RUNS, WRITES, Run, Samples

LAST_RUN = ROOT / ".build" / "differential" / "etcd.json"
SIMULATED_RUNS = 32
T_QUANTILE = 5.41
"""Student's t for `RUNS` - 1 degrees of freedom, which chance exceeds in one comparison of 1,000."""
OVERHEAD_MS_MAX = 25
P90_TRIALS_MIN = 10
SYNC_QUANTILES = 200


class Figure(NamedTuple):
    name: str
    real: float
    simulated: float
    tolerance: float

    @property
    def agrees(self) -> bool:
        return abs(self.simulated - self.real) <= self.tolerance


def scenario_for(design: Design) -> Scenario:
    """Return the `etcd` scenario with a design's members and timings, and no load."""
    regions = list(dict.fromkeys(design.regions))
    settings: dict[str, object] = {
        "placement": "+".join(str(design.regions.count(region)) for region in regions),
        "heartbeat": f"{design.heartbeat_ms}ms",
        "election_timeout": f"{design.election_ms}ms",
        "compute_nodes": 0,
        "clients.per_1000_s": 0,
    }
    if design.round_trip_ms:
        round_trips = {pair: f"{ms}ms" for pair, ms in design.round_trip_ms.items()}
        settings |= {"regions": regions, "round_trip": round_trips}
    if design.sync_ms:
        slow = SYNC_QUANTILES // design.slow_every
        settings["disk.fsync_us"] = [MS] * (SYNC_QUANTILES - slow) + [(1 + design.sync_ms) * MS] * slow
    return with_settings(load_scenario("etcd"), settings)


def failover_ms(scenario: Scenario, seed: int) -> float:
    """Simulate the procedure of `EtcdCluster.failover_ms`."""
    runner, leader = _with_leader(scenario, seed)
    runner.run(runner.now_us + stream(seed, "kill").uniform_int(0, 2 * scenario.consensus.heartbeat_us))
    killed_us = runner.now_us
    runner.submit(KillNode(leader))
    _wait_for(runner, LeaderElected)
    return (runner.now_us - killed_us) / MS


def write_ms(scenario: Scenario, seed: int, leader_region: str, client_region: str) -> list[float]:
    """Simulate consecutive writes without retries. The first, which has to find the leader, is left out."""
    scenario = with_settings(scenario, {"clients.session.retry_us": scenario.clients.session.timeout_us})
    nodes = {(machine.role, machine.zone): machine.node for machine in reversed(scenario.machines)}
    runner, leader = _with_leader(scenario, seed)
    zones = {machine.node: machine.zone for machine in scenario.machines}
    if not scenario.network.regions:
        nodes["client", client_region] = "w1"
    elif zones[leader] != leader_region:
        runner.submit(TransferLeadership(nodes["storage", leader_region]))
        assert _wait_for(runner, LeaderReady).node == nodes["storage", leader_region]
    latencies = []
    for _ in range(1 + WRITES):
        runner.submit(PutKey(nodes["client", client_region], "k", "v"))
        latencies.append(_wait_for(runner, OperationEnded).latency_us / MS)
    return latencies[1:]


def _with_leader(scenario: Scenario, seed: int) -> tuple[Runner, str]:
    runner = Runner(World(scenario, seed, terse=True))
    runner.start()
    leader = _wait_for(runner, LeaderReady).node
    runner.run(runner.now_us + SETTLE_S * SECOND)
    return runner, leader


def _wait_for(runner: Runner, kind: type[Any]) -> Any:
    entry = runner.run_until(kind, runner.now_us + 60 * SECOND)
    assert entry is not None, f"no {kind.__name__} with seed {runner.world.seed}"
    return entry.event


def elections_under_load(scenario: Scenario, seed: int, watch_s: int) -> int:
    """Simulate the procedure of `EtcdCluster.elections_under_load`."""
    runner, _ = _with_leader(scenario, seed)
    until_us, elections = runner.now_us + watch_s * SECOND, 0
    for after_us in range(0, watch_s * SECOND, WRITE_GAP_MS * MS):
        runner.submit_after(after_us, PutKey("w1", "k", "v"))
    while runner.run_until(LeaderElected, until_us):
        elections += 1
    return elections


def simulate_run(design: Design, scenario: Scenario, like: Run, number: int) -> Run:
    """Simulate a run with as many measurements as a real one."""
    count = len(like.failover_ms)
    return Run(
        [failover_ms(scenario, number * count + trial) for trial in range(count)],
        {
            leader: {client: median(write_ms(scenario, number, leader, client)) for client in clients}
            for leader, clients in like.write_ms.items()
        },
        elections_under_load(scenario, number, design.watch_s) if design.watch_s else 0,
    )


def summarise(design: Design, run: Run) -> dict[str, float]:
    """Return the figures of one run, by name."""
    values = {"failover, median (ms)": median(run.failover_ms)} if run.failover_ms else {}
    if len(run.failover_ms) >= P90_TRIALS_MIN:
        values["failover, p90 (ms)"] = quantiles(run.failover_ms, n=10, method="inclusive")[-1]
    for leader, clients in run.write_ms.items():
        values |= {f"write from {client}, leader in {leader} (ms)": ms for client, ms in clients.items()}
    if design.watch_s:
        values["elections per minute under load"] = run.elections * 60 / design.watch_s
    return values


def figures(name: str, real: Samples, runs: int, scenario: Scenario | None = None) -> Iterator[Figure]:
    """Compare each figure's mean over etcd's runs with its mean over `runs` simulated ones."""
    design, like = DESIGNS[name], real.runs[name][0]
    scenario = scenario or scenario_for(design)
    measured = [summarise(design, run) for run in real.runs[name]]
    simulated = [summarise(design, simulate_run(design, scenario, like, number)) for number in range(runs)]
    for figure in measured[0]:
        values = [run[figure] for run in measured]
        # If the two systems agree, they have the same spread. Synod's own is not used, so it cannot widen the tolerance.
        tolerance = T_QUANTILE * stdev(values) * sqrt(1 / len(values) + 1 / runs)
        tolerance += real.overhead_ms if figure.endswith("(ms)") else 0
        yield Figure(figure, mean(values), mean(run[figure] for run in simulated), tolerance)


def compare_etcd(options: argparse.Namespace) -> bool:
    """Print each figure of both systems. Return False if any differs by more than its tolerance."""
    if options.etcd and options.replay:
        real = etcd_samples.load(options.replay)
    else:
        print(f"Measuring {len(DESIGNS)} etcd clusters {RUNS} times each.", flush=True)
        real = etcd_samples.sample_all(options.failovers)
    is_starved = real.overhead_ms > OVERHEAD_MS_MAX
    etcd_samples.save(etcd_samples.RECORDED if options.record and not is_starved else LAST_RUN, real)
    print(f"A write without added delays takes {real.overhead_ms} ms on this host.")
    if is_starved:
        print(
            f"Above {OVERHEAD_MS_MAX} ms, the tolerances are too wide to prove anything. Use an idle machine."
        )
        return False
    agrees = True
    for name in DESIGNS:
        print(f"{name}: {real.system}, Synod, tolerance")
        for figure in figures(name, real, SIMULATED_RUNS):
            values = f"{figure.real:>7.1f} {figure.simulated:>7.1f} {figure.tolerance:>7.1f}"
            print(f"  {figure.name:<44} {values} {'' if figure.agrees else 'DIFFERS'}", flush=True)
            agrees &= figure.agrees
    return agrees
