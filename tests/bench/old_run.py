"""The CPU time to follow a new write in a day-old run. The target is at most twice that in a one-minute run."""

from __future__ import annotations

import statistics
from pathlib import Path
from tempfile import TemporaryDirectory

import psutil

from app.browser.host import BrowserHost
from app.browser.pools import JobWorker
from app.environment.config import Settings
from app.runs.info import Origin
from app.server.common.scenario_text import scenario_text
from app.server.service import Synod
from app.vocabulary.ids import SECOND
from tests.bench.measure import Row
from tests.support.host_contract import followed
from tests.support.hosts import ServerClient
from tests.support.server import ServerProcess

DAY_S, WRITES = 24 * 3_600, 7
IDLE_S = 200
"""The virtual time between writes, so that they have different distances from the last snapshot."""


def run() -> list[Row]:
    """Record the run, which takes a few minutes, and measure it."""
    with TemporaryDirectory() as folder:
        return measure(Path(folder), record(Path(folder)))


def record(folder: Path) -> str:
    """Store a day of the default scenario where a `ServerProcess` finds it, and return the run's ID."""
    settings = Settings(
        database_url=f"sqlite:///{folder / 'synod.sqlite'}", key_file=str(folder / "snapshots.key")
    )
    synod = Synod(settings, BrowserHost(JobWorker(lambda job: None, lambda: None)))
    synod.start()
    meta = synod.replays.record(
        "explore", scenario_text("explore"), 1, [], DAY_S * SECOND, Origin("trace", {})
    )
    synod.stop()
    return str(meta["run"])


def measure(folder: Path, old: str) -> list[Row]:
    """Alternate between the old run and new ones. Nothing prepares the worker for a write."""
    server = ServerProcess(folder)
    server.start()
    try:
        server.pause_all()
        host, young_ms, old_ms = ServerClient(server), [], []
        follow_ms(host, host.paused_run("explore", 10))
        for seed in range(100, 100 + WRITES):
            young = host.post("/runs", scenario="explore", seed=seed)["run"]
            server.play_to(young, 60)
            young_ms.append(follow_ms(host, young))
            server.play_for(old, IDLE_S)
            old_ms.append(follow_ms(host, old))
    finally:
        server.stop()
    base = statistics.median(young_ms)
    figures = {
        "one minute": base,
        "one day, median": statistics.median(old_ms),
        "one day, slowest": max(old_ms),
    }
    return [Row("old_run", what, ms, "ms of CPU", ms / base, "one minute") for what, ms in figures.items()]


def follow_ms(host: ServerClient, name: str) -> float:
    """Write a key, and return the CPU time that the server and its workers need for it and its steps."""
    assert host.server.process is not None
    process = psutil.Process(host.server.process.pid)

    def cpu_s() -> float:
        return float(sum(sum(one.cpu_times()[:2]) for one in (process, *process.children())))

    before_s = cpu_s()
    seq = host.command(name, type="put-key", client="w1", key="x", value="7")["seq"]
    assert followed(host, name, f"command={seq}")["state"] == "finished"
    return 1_000 * (cpu_s() - before_s)
