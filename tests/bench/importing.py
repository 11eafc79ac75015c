"""The cost of importing a cluster, until all its Deployments are ready, and the delay that other users notice."""

from __future__ import annotations

import threading
import time
from pathlib import Path
from typing import NamedTuple

import psutil
import urllib3

from tests.bench.measure import Row
from tests.bench.servers import idle_server
from tests.patience import PATIENCE_S
from tests.scenarios.small_clusters import as_text, deployment, item, node
from tests.support.server import ROOT, ServerProcess

REPLICAS = 10


class Cost(NamedTuple):
    """CPU time and peak memory include worker processes. delay_ms: the slowest request about another run."""

    cpu_s: float
    memory_mb: float
    delay_ms: float


def dump(nodes: int, pods: int) -> str:
    """Return a cluster of Deployments, each with a ReplicaSet and a Service."""
    items = [node(f"n{number}", "abc"[number % 3]) for number in range(nodes)]
    for number in range(pods // REPLICAS):
        name = f"app{number}"
        places = " ".join(f"n{(number * REPLICAS + replica) % nodes}" for replica in range(REPLICAS))
        items += deployment(name, places, cpu="100m")
        items.append(item("Service", name, spec={"selector": {"app": name}, "ports": [{"port": 80}]}))
    return as_text(items)


def _family(server: ServerProcess) -> list[psutil.Process]:
    assert server.process is not None
    process = psutil.Process(server.process.pid)
    return [process, *process.children(recursive=True)]


def _cpu_s(server: ServerProcess) -> float:
    return sum(sum(process.cpu_times()[:4]) for process in _family(server))


def _observe(server: ServerProcess, done: threading.Event, samples: list[tuple[float, float]]) -> None:
    """Sample the memory in use, and the latency of a request that the run loop answers."""
    path = f"/api/v1/runs/{server.request('GET', '/api/v1/runs')['default']}"
    while not done.wait(0.25):
        started_s = time.monotonic()
        server.request("GET", path)
        delay_ms = (time.monotonic() - started_s) * 1_000
        try:
            samples.append((sum(process.memory_info().rss for process in _family(server)) / 1e6, delay_ms))
        except psutil.NoSuchProcess:
            continue


def _all_ready(server: ServerProcess, run: str, count: int) -> bool:
    response = urllib3.request("GET", f"{server.url}/k8s/{run}/apis/apps/v1/deployments", timeout=PATIENCE_S)
    return [one["status"].get("readyReplicas") for one in response.json().get("items", [])] == [
        REPLICAS
    ] * count


def measure(checkout: Path, nodes: int, pods: int) -> Cost:
    with idle_server(checkout) as server:
        done, text = threading.Event(), dump(nodes, pods)
        samples: list[tuple[float, float]] = []
        observer = threading.Thread(target=_observe, args=(server, done, samples), daemon=True)
        before_s = _cpu_s(server)
        observer.start()
        url = f"{server.url}/api/v1/clusters"
        run = urllib3.request("POST", url, json={"objects": text}, timeout=PATIENCE_S).json()["run"]
        imported = len(samples)
        while not _all_ready(server, run, pods // REPLICAS):
            time.sleep(2)  # Polling costs the server CPU time too.
        cpu_s = _cpu_s(server) - before_s
        done.set()
        observer.join()
        return Cost(cpu_s, max(mb for mb, _ in samples), max(ms for _, ms in samples[: imported + 1]))


def run() -> list[Row]:
    """Import a small and a large cluster."""
    rows = []
    for nodes, pods in ((100, 1_200), (500, 10_000)):
        cost, what = measure(ROOT, nodes, pods), f"{nodes} nodes, {pods:,} pods"
        rows += [
            Row("importing", what, cost.cpu_s, "s of CPU"),
            Row("importing", f"{what}, peak memory", cost.memory_mb, "MB"),
            Row("importing", f"{what}, longest delay for others", cost.delay_ms, "ms"),
        ]
    return rows
