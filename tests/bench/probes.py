"""The measurements of `make bench-release`.

They use only the command line and the server's API, which every release keeps, so both checkouts get the same work.
"""

from __future__ import annotations

import json
import os
import random
import resource
import shlex
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path

from app import ROOT
from tests.bench import applying, downloads, frames, importing, what_if
from tests.bench.classroom import SANDBOXES
from tests.bench.measure import percentile
from tests.bench.readers import watch_all
from tests.bench.release import Cost, Probe
from tests.bench.servers import idle_server
from tests.nodes.rig import install

TIMER = """
import os, sys
from app.entry.program import main

def cpu_s(arguments):
    before = sum(os.times()[:4])
    try:
        status = main(arguments)
    except SystemExit as end:
        status = end.code
    assert not status, f"exit status {status}"
    return sum(os.times()[:4]) - before

separator = sys.argv.index("THEN")
cpu_s(sys.argv[1:separator])
print(cpu_s(sys.argv[separator + 1:]))
"""
"""Runs a short command to load the code, then prints the CPU time of a long one, including its child processes."""
HISTORY_OPERATIONS = 60_000
VIEWERS = 200


def run_python(checkout: Path, folder: Path, *arguments: str) -> str:
    """Run Python in a checkout, with default settings and a new database, and return the last line of its output."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("SYNOD_")}
    environment = inherited | {"SYNOD_DATABASE_URL": f"sqlite:///{folder / 'synod.sqlite'}"}
    done = subprocess.run(
        [sys.executable, *arguments], cwd=checkout, env=environment, capture_output=True, text=True
    )
    assert done.returncode == 0, f"{checkout}: {done.stderr}"
    return done.stdout.splitlines()[-1]


def command(what: str, line: str, short: str, long: str, checkout: Path) -> dict[str, Cost]:
    """Measure a command. In `line`, {size} stands for `short` or `long`, and {folder} for a temporary directory."""
    with tempfile.TemporaryDirectory() as name:
        folder = install(Path(name))
        if line.startswith("check"):
            for size in (short, long):
                (folder / f"{size}.jsonl").write_text("".join(register_history(int(size))))
        paths = {
            "folder": shlex.quote(name),
            "root": shlex.quote(str(ROOT)),
            "python": shlex.quote(sys.executable),
        }
        first, second = (shlex.split(line.format(size=size, **paths)) for size in (short, long))
        return {
            what: Cost(float(run_python(checkout, folder, "-c", TIMER, *first, "THEN", *second)), "s CPU")
        }


def register_history(operations: int) -> Iterator[str]:
    """Yield the lines of a linearizable history, in which groups of five reads and writes overlap."""
    rng, value = random.Random(1), None
    for _ in range(operations // 5):
        group = [(process, rng.choice(("read", "write")), rng.randrange(10)) for process in range(5)]
        for process, f, written in group:
            event = {"process": process, "type": "invoke", "f": f, "value": written if f == "write" else None}
            yield json.dumps(event) + "\n"
        for process, f, written in rng.sample(group, 5):
            value = written if f == "write" else value
            yield json.dumps({"process": process, "type": "ok", "f": f, "value": value}) + "\n"


def help_time(checkout: Path) -> dict[str, Cost]:
    """Measure the mean of five runs of `synod --help`."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    for _ in range(5):
        run_python(checkout, checkout, "-m", "synod", "--help")
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return {"synod --help": Cost((sum(after[:2]) - sum(before[:2])) / 5 * 1_000, "ms CPU")}


def kubernetes(checkout: Path) -> dict[str, Cost]:
    """Measure a server's startup, and then both ways to apply objects."""
    with idle_server(checkout) as server:
        costs = {
            "server: startup": Cost(frames.cpu_s(server), "s CPU"),
            "server: memory when idle": Cost(frames.memory_b(server) / 1e6, "MB"),
        }
        for name, apply in applying.METHODS.items():
            costs[f"{name}: 100 new, then changed"] = Cost(
                sum(applying.measure(server, apply)) / 1_000, "s CPU"
            )
    return costs


def cluster_import(checkout: Path) -> dict[str, Cost]:
    cost = importing.measure(checkout, 100, 1_200)
    return {
        "import 1,200 pods": Cost(cost.cpu_s, "s CPU"),
        "import 1,200 pods: peak memory": Cost(cost.memory_mb, "MB"),
    }


def viewers(checkout: Path) -> dict[str, Cost]:
    """Measure the latency for many viewers, and the speed of another run that plays as fast as it can."""
    with idle_server(checkout) as server:
        busy = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 2})["run"]
        server.set_playback(busy, playing=True, speed=100)
        virtual_s, cpu_s = frames.virtual_s(server, busy), frames.cpu_s(server)
        while (played_s := frames.virtual_s(server, busy) - virtual_s) < 200:
            time.sleep(0.5)
        live_ms = (frames.cpu_s(server) - cpu_s) / played_s * 1_000
        latencies_s = frames.measure(server, busy, VIEWERS).latencies_s
    p99_s = percentile([frames.LATE_S if one is None else one for one in latencies_s], 0.99)
    return {
        "live run: one virtual second": Cost(live_ms, "ms CPU"),
        f"{VIEWERS} viewers: click to frame, p99": Cost(p99_s * 1_000, "ms", resolution=50),
    }


def recorded(scenario: str, rate: int, seconds: int, checkout: Path) -> dict[str, Cost]:
    """Measure a server that records a run and updates its summary. rate: each client's operations per second."""
    with idle_server(checkout) as server:
        run = server.create_run(scenario=scenario, seed=1)
        body = {"id": "rate", "command": {"type": "set-rate", "per_1000_s": rate * 1_000}}
        server.request("POST", f"/api/v1/runs/{run}/commands", body)
        samples = []
        for span_s in (1, seconds):  # The first second loads the code.
            server.play_for(run, span_s)
            server.request("GET", f"/api/v1/runs/{run}/entries?limit=1")  # This flushes the log.
            while not server.request("GET", f"/api/v1/runs/{run}/summary")["complete"]:
                pass
            samples.append((frames.cpu_s(server), stored_bytes(server.environment()["SYNOD_DATABASE_URL"])))
    cpu_s, size = (after - before for before, after in zip(*samples, strict=True))
    what = f"record {scenario}, {rate}/s, {seconds} s"
    return {what: Cost(cpu_s, "s CPU"), f"{what}: storage": Cost(size / 1e6, "MB")}


def sandboxes(watched: bool, checkout: Path) -> dict[str, Cost]:
    """Measure a server on which many `classroom` runs play at 1x, each with a viewer if `watched`."""
    with idle_server(checkout) as server:
        runs = [server.create_run(scenario="classroom", seed=seed) for seed in range(SANDBOXES)]
        readers, stop = [frames.RawViewer(server.port, run) for run in runs if watched], threading.Event()
        watcher = threading.Thread(target=watch_all, args=(readers, stop), daemon=True)
        watcher.start()
        for run in runs:
            server.set_playback(run, playing=True)
        samples = []
        # The elections are over after the first span. The second has two updates of the summaries.
        for span_s in (5, 30):
            time.sleep(span_s)
            listed = server.request("GET", "/api/v1/runs")["runs"]
            samples.append((frames.cpu_s(server), sum(run["now_us"] for run in listed) / 1e6))
        stop.set()
        watcher.join()
    cpu_s, played_s = (after - before for before, after in zip(*samples, strict=True))
    what = f"{SANDBOXES} {'watched' if watched else 'unwatched'} sandboxes: one virtual second"
    return {what: Cost(cpu_s / played_s * 1_000, "ms CPU")}


def stored_bytes(url: str) -> int:
    """Return the size of a SQLite database's used pages, without snapshots, whose number depends on the machine."""
    with closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as database:
        query = """SELECT (page_count - freelist_count) * page_size - (SELECT TOTAL(LENGTH(data)) FROM snapshot)
            FROM pragma_page_count, pragma_freelist_count, pragma_page_size"""
        return int(database.execute(query).fetchone()[0])


SIMULATE = "simulate {} --until {{size}}"
WORKLOAD = "datacenter --commands {root}/app/scenarios/workloads/services.jsonl"
TEST = "test -w broadcast --time-limit {size} --output {folder}/results --bin {python} -- {folder}/broadcast.py correct"


def remedy_list(checkout: Path) -> dict[str, Cost]:
    """Measure What if's list for a leader that is killed under traffic, once the worker has started."""
    with idle_server(checkout) as server:
        assert server.process is not None
        for is_warm in (False, True):
            run = server.create_run(scenario="explore", seed=1 + is_warm)
            path = f"/api/v1/runs/{run}"
            story = ((12, {"type": "set-background", "on": True}), (19, {"type": "kill-node", "node": "s1"}))
            for length_s, command in story[not is_warm :]:
                server.play_for(run, length_s)
                server.request("POST", f"{path}/commands", {"id": str(length_s), "command": command})
            server.play_for(run, 15)
            what_if.summarise(server, run)
            started_s, status = (
                what_if.cpu_s(server.process.pid),
                server.request("POST", f"{path}/remedies", {}),
            )
            while status["state"] == "running":
                time.sleep(what_if.POLL_S)
                status = server.request("GET", f"{path}/remedies/{status['id']}")
            assert [row["verdict"] for row in status["rows"]] == ["better"], status
        cpu_s = what_if.cpu_s(server.process.pid) - started_s
    return {"What if for a killed leader, with traffic": Cost(cpu_s, "s CPU")}


PROBES: dict[str, Probe] = {
    "help": help_time,
    "paxos": partial(command, "simulate classroom, 5 min", SIMULATE.format("classroom"), "1s", "5m"),
    "raft": partial(command, "simulate raft, 5 min", SIMULATE.format("raft"), "1s", "5m"),
    "workload": partial(
        command, "simulate datacenter with services, 5 min", SIMULATE.format(WORKLOAD), "1s", "5m"
    ),
    "search": partial(command, "search 60 seeds", "search --workers 1 --seeds {size}", "1", "60"),
    "check": partial(
        command,
        f"check {HISTORY_OPERATIONS:,} operations",
        "check {folder}/{size}.jsonl --model register",
        "5",
        str(HISTORY_OPERATIONS),
    ),
    "programs": partial(command, "test a broadcast program, 20 s", TEST, "2", "20"),
    "recording": partial(recorded, "classroom", 2, 600),
    "recording-busy": partial(recorded, "etcd", 500, 6),
    "sandboxes": partial(sandboxes, False),
    "sandboxes-watched": partial(sandboxes, True),
    "what-if": remedy_list,
    "applying": kubernetes,
    "importing": cluster_import,
    "frames": viewers,
    "downloads": downloads.download_costs,
}
