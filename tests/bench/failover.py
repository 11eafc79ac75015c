"""The CPU time of 1,000 failover trials, and how time and memory grow with the number of seeds."""

from __future__ import annotations

import gc
import time

import psutil

from app.experiments import measure
from app.scenarios import load_scenario
from tests.bench.measure import Row

SEEDS = 1_000
FACTOR = 4


def cost(seeds: int) -> tuple[float, float]:
    """Return the CPU seconds of a measurement, and the most resident memory that it was seen to use, in MB."""
    process, peak = psutil.Process(), 0

    def sample(done: int, total: int) -> None:
        nonlocal peak
        if done % 50 == 0:
            peak = max(peak, process.memory_info().rss)

    gc.collect()
    started_s = time.process_time()
    plan = measure.make_plan(
        "failover", load_scenario("datacenter:raft"), settings={"observe": 0}, seeds=seeds
    )
    measure.report(measure.run(plan, on_progress=sample))
    return time.process_time() - started_s, peak / 1e6


def run() -> list[Row]:
    cost(50)
    (cpu_s, peak_mb), (more_s, more_mb) = cost(SEEDS), cost(FACTOR * SEEDS)
    few, many = f"{SEEDS:,} trials", f"{FACTOR * SEEDS:,} trials"
    return [
        Row("failover", f"{few}, less is better", cpu_s, "CPU s"),
        Row("failover", f"{many}, less is better", more_s, "CPU s", more_s / cpu_s, few),
        Row("failover", f"memory, {many}", more_mb, "MB", more_mb / peak_mb, few),
    ]
