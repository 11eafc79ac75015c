"""The clusters that are compared with etcd, and the samples that real etcd gives for them."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor
from math import ceil
from pathlib import Path
from statistics import median
from threading import Event

import msgspec
from msgspec import Struct
from urllib3.exceptions import HTTPError

from tests.differential.etcd_cluster import SETTLE_S, Design, EtcdCluster, etcd_cluster

RECORDED = Path(__file__).with_name("recorded_etcd.json")
RUNS = 8
WRITES = 7
OVERHEAD_WRITES = 60
DESIGNS = {
    "one-datacenter": Design(("us-east",) * 5),
    "three-regions": Design(
        ("us-east", "us-east", "us-west", "us-west", "europe"),
        {"us-east/us-west": 60, "us-east/europe": 80, "us-west/europe": 140},
    ),
    "other-timings": Design(
        ("us-east", "us-west", "europe"),
        {"us-east/us-west": 100, "us-east/europe": 50, "us-west/europe": 120},
        heartbeat_ms=150,
        election_ms=750,
    ),
    "long-round-trip": Design(
        ("us-east", "us-west", "europe"),
        {"us-east/us-west": 600, "us-east/europe": 600, "us-west/europe": 600},
        failover_share=0.25,
        watch_s=15,
    ),
    "slow-disk": Design(("us-east",) * 3, sync_ms=500, failover_share=0.25, watch_s=15),
    "long-stalls": Design(("us-east",) * 3, sync_ms=3_000, slow_every=20, failover_share=0, watch_s=60),
    "short-stalls": Design(("us-east",) * 3, sync_ms=600, slow_every=20, failover_share=0, watch_s=60),
}


class Run(Struct, frozen=True):
    """The measurements on one newly started cluster. Times are in milliseconds.

    write_ms: the leader's region -> the client's region -> the median latency.
    elections: the number of elections in `Design.watch_s` under load.
    """

    failover_ms: list[float]
    write_ms: dict[str, dict[str, float]]
    elections: int


class Samples(Struct, frozen=True):
    """The runs of every design.

    overhead_ms: the time of a write through a follower without added delays, which is the host's own share.
    """

    system: str
    overhead_ms: float
    runs: dict[str, list[Run]]


def sample_all(failovers: int) -> Samples:
    """Measure all designs at once, since they mostly wait."""
    interrupted = Event()

    def sample(design: Design) -> list[Run]:
        count = ceil(failovers * design.failover_share / RUNS)
        return [attempt(design, count) for _ in range(RUNS) if not interrupted.is_set()]

    def attempt(design: Design, count: int) -> Run:
        """Repeat a run once if its cluster breaks, for example because another one took its port."""
        try:
            return sample_run(design, count, interrupted)
        except (OSError, RuntimeError, HTTPError) as error:
            print(f"Repeating a run that did not finish: {error}", flush=True)
            return sample_run(design, count, interrupted)

    with ThreadPoolExecutor(len(DESIGNS)) as pool:
        try:
            runs = pool.map(sample, DESIGNS.values())
            with etcd_cluster(Design(("us-east",) * 3)) as cluster:
                system, overheads = f"etcd {cluster.version()}", []
                for _ in range(OVERHEAD_WRITES):
                    overheads.append(cluster.write_ms((cluster.wait_for_leader() + 1) % 3))
                    time.sleep(SETTLE_S)
            return Samples(system, round(median(overheads), 1), dict(zip(DESIGNS, runs, strict=True)))
        finally:
            interrupted.set()


def sample_run(design: Design, failovers: int, interrupted: Event) -> Run:
    with etcd_cluster(design) as cluster:
        write_ms = sample_writes(design, cluster)
        elections = cluster.elections_under_load()
        times = [round(cluster.failover_ms(), 1) for _ in range(failovers) if not interrupted.is_set()]
    return Run(times, write_ms, elections)


def sample_writes(design: Design, cluster: EtcdCluster) -> dict[str, dict[str, float]]:
    """Time writes. A client uses the first member of its region, which forwards writes unless it leads."""
    first = {region: design.regions.index(region) for region in design.regions}

    def median_ms(member: int) -> float:
        return round(median(cluster.write_ms(member) for _ in range(WRITES)), 1)

    if design.slow_every > 1 or not (design.sync_ms or design.round_trip_ms):
        return {}
    if design.failover_share < 1:
        # A transfer would time out. All members of these clusters are alike, so any leader will do.
        return {design.regions[0]: {design.regions[0]: median_ms(cluster.wait_for_leader())}}
    write_ms = {}
    for region, leader in first.items():
        cluster.move_leader(leader)
        write_ms[region] = {client: median_ms(member) for client, member in first.items()}
    return write_ms


def load(path: Path = RECORDED) -> Samples:
    return msgspec.json.decode(path.read_bytes(), type=Samples)


def save(path: Path, samples: Samples) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(msgspec.json.encode(samples) + b"\n")
