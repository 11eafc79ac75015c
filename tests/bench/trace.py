"""Replay the whole production trace until every pod is bound: 1,523 nodes, 8,152 pods, arrivals at most 10 ms apart."""

from __future__ import annotations

import resource
import time
from pathlib import Path

from app.experiments.execute import execute
from app.experiments.placement.balance import Balance
from app.orchestration.protocol.events import PodBound
from app.scenarios import load_scenario, with_compute
from app.scenarios.trace import TraceScaling, read_nodes, read_pods
from app.world.runner import Timed
from app.world.world import World
from tests.bench.measure import Row

SECOND = 1_000_000
START_US = 3 * SECOND
AFTER_US = 60 * SECOND
"""The time limit after the last arrival. A few pods have to wait for others to finish."""


def run() -> list[Row]:
    """Measure pods bound and virtual seconds per CPU second."""
    data = Path(__file__).parents[3] / "shared" / "data"
    if not data.is_dir():
        return []  # The trace is not part of the repository.
    nodes = read_nodes((data / "openb_node_list_all_node.csv").read_text("utf-8"))
    pods = read_pods(
        (data / "openb_pod_list_default.csv").read_text("utf-8"), TraceScaling(gap_max_us=10_000)
    )
    last_us = START_US + max(row[1] for row in pods.rows)
    world, balance, entries = World(with_compute(load_scenario("datacenter"), nodes), 42), Balance(), 0
    started_s, bound = time.process_time(), 0
    for batch in execute(world, [Timed(START_US, pods)], last_us + AFTER_US):
        entries += len(batch)
        for entry in batch:
            bound += type(entry.event) is PodBound
            balance.on_entry(entry)
        if bound == len(pods.rows):
            break
    took_s = time.process_time() - started_s
    assert balance.metrics()["bound"] == len(pods.rows), f"{len(pods.rows) - bound} pods were not scheduled"
    memory_mb = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1_024
    what = "whole trace"
    return [
        Row("trace", f"{bound:,} pods on {len(nodes):,} nodes", bound / took_s, "pods/s"),
        Row("trace", what, world.now_us / SECOND / took_s, "virtual s/s"),
        Row("trace", what, entries / took_s, "entries/s"),
        Row("trace", what, entries, "entries"),
        Row("trace", what, memory_mb, "MB peak"),
    ]
