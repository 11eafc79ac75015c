"""Stopping a server saves its runs and ends all its processes, whatever it is doing."""

from __future__ import annotations

import json
import random
import signal
import sqlite3
import subprocess
import sys
import threading
from collections.abc import Callable
from contextlib import closing, suppress
from http.client import HTTPException
from pathlib import Path

import psutil
import pytest

from app.server.jobs import job as kinds
from app.server.process.threads import ThreadHost
from app.server.service import Synod
from tests.patience import PATIENCE_S, eventually
from tests.support.permissions import API
from tests.support.required import needs_unix
from tests.support.seeds import wide
from tests.support.server import ROOT, ApiError, ServerProcess
from tests.web.conftest import settings

pytestmark = needs_unix("signals")

PYTHON = sys.executable, "-m"
HOSTS = {
    "synod": (*PYTHON, "app.entry.serve"),
    "gunicorn": (*PYTHON, "gunicorn", "--no-control-socket", "--bind", "127.0.0.1:{port}", "wsgi:app"),
    "flask": (*PYTHON, "flask", "--app", "wsgi", "run", "--port", "{port}"),
}
TALK = {"title": "Failover", "steps": [{"at_us": 14_000_000, "caption": "A new leader"}]}
DAY_US = 86_400_000_000
JOBS: dict[kinds.Kind, Callable[[str, dict], tuple]] = {
    kinds.IMPORT: lambda run, file: ("POST", "/openings", {"file": json.dumps(file | {"until_us": DAY_US})}),
    kinds.NEW_RUN: lambda run, file: ("POST", "/files", {"file": json.dumps(file | {"until_us": DAY_US})}),
    kinds.EXPORT: lambda run, file: ("GET", f"/runs/{run}/exports/run.sqlite"),
    kinds.VERIFICATION: lambda run, file: ("POST", f"/runs/{run}/verify", {}),
    kinds.MEASUREMENT: lambda run, file: ("POST", "/measurements", {"question": "failover", "seeds": 200}),
    kinds.SEEDS: lambda run, file: ("POST", f"/runs/{run}/remedies", {"seeds": 200}),
    kinds.SEARCH: lambda run, file: ("POST", "/searches", {}),
    kinds.SHRINK: lambda run, file: ("POST", "/searches", {"switch": "prepare-quorum-too-small"}),
    kinds.COMPARISON: lambda run, file: ("POST", "/comparisons", {"profiles": ["default", "binpack"]}),
    kinds.WHAT_IF: lambda run, file: ("POST", f"/runs/{run}/futures", {}),
    kinds.TALK_UPKEEP: lambda run, file: ("POST", f"/runs/{run}/talks", {"talk": TALK}),
    kinds.SCALABILITY: lambda run, file: ("GET", "/scalability"),
}
"""The request that starts each kind of job, given a run and its file."""


def test_every_kind_of_job_is_stopped_here() -> None:
    assert set(JOBS) == {value for value in vars(kinds).values() if isinstance(value, kinds.Kind)}


def test_runs_are_saved_before_anything_is_waited_for(tmp_path: Path, monkeypatch) -> None:
    synod, states = Synod(settings(tmp_path), ThreadHost()), []
    synod.start()
    run = synod.runs.registry.default
    for service, method in ((synod.jobs, "join"), (synod.processes, "close"), (synod._cleanup, "join")):
        monkeypatch.setattr(service, method, lambda: states.append(synod.runs.archive.get(run).state))
    assert synod.stop() == ""
    assert states == ["stored"] * 3


def is_running(process: psutil.Process) -> bool:
    with suppress(psutil.NoSuchProcess):
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
    return False


def begin(
    server: ServerProcess, failures: list[ApiError], method: str, path: str, body: object = None
) -> None:
    """Send a request, whose response may be a download or never come. A busy server may ask to repeat it."""
    try:
        server.request(method, API + path, body)
    except ApiError as error:
        if error.code == "run-not-ready":
            begin(server, failures, method, path, body)
        elif error.status != 503:
            failures.append(error)
    except OSError, HTTPException, ValueError:
        pass


@pytest.mark.slow
@pytest.mark.parametrize("host", HOSTS)
@pytest.mark.parametrize("seed", wide(range(2 * len(JOBS) + 1), in_ci=1))
def test_server_stops_at_any_moment_of_its_jobs(tmp_path: Path, host: str, seed: int) -> None:
    """Seed 0 has every kind of job at once, and each other seed has one."""
    draw, failures = random.Random(f"{host} {seed}"), []
    server = ServerProcess(tmp_path, {"SYNOD_SCALABILITY": "1", "SYNOD_SEARCH_WORKERS": "1"}, HOSTS[host])
    server.start()
    try:
        run = server.create_run(scenario="explore")
        file = server.request("GET", f"{API}/runs/{run}/file")
        server.play_to(run, 5)
        kill = {"id": "kill", "command": {"type": "kill-node", "node": "s1"}}
        server.request("POST", f"{API}/runs/{run}/commands", kill)
        server.play_to(run, 15)
        for kind in [list(JOBS)[seed % len(JOBS)]] if seed else JOBS:
            threading.Thread(target=begin, args=(server, failures, *JOBS[kind](run, file))).start()
        for _ in range(int(2 ** draw.uniform(0, 10)) if seed else 20):
            server.request("GET", f"{API}/runs/{run}")
        workers = psutil.Process(server.process.pid).children(recursive=True)
        server.process.send_signal(draw.choice([signal.SIGINT, signal.SIGTERM]))
        assert server.process.wait(PATIENCE_S) == 0, server.log_tail()
    finally:
        with suppress(ProcessLookupError):
            server.kill()
    assert "All runs are saved" in server.log_tail()
    assert ("Traceback" in server.log.read_text(), failures) == (False, []), server.log_tail()
    with closing(sqlite3.connect(tmp_path / "synod.sqlite")) as database:
        assert database.execute("SELECT state FROM run WHERE run = ?", [run]).fetchall() == [("halted",)]
    eventually(lambda: not any(map(is_running, workers)), "the workers exit")


STUCK_SERVER = """
from gevent import monkey
block = monkey.get_original("time", "sleep")
monkey.patch_all()
import sys, time, types
from app.experiments.workers.pool import LocalPool
from app.web import shutdown

shutdown.DEADLINE_S = float(sys.argv[1])
LocalPool(1).submit("scalability")
time.sleep(0)
stop = (lambda: sys.argv[2]) if sys.argv[2] else (lambda: block(1e6))
shutdown.Shutdown(types.SimpleNamespace(stop=stop)).on_signals(lambda status: status)
print("ready", flush=True)
while True:
    time.sleep(0.1)
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("deadline_s", "problem", "second", "status", "message"),
    [
        pytest.param(1e6, "", signal.SIGINT, 130, "without waiting", id="second Ctrl-C"),
        pytest.param(0.5, "", signal.SIGTERM, 1, "without waiting", id="deadline"),
        pytest.param(1e6, "The disk is full.", signal.SIGTERM, 1, "The disk is full.", id="not saved"),
    ],
)
def test_stop_that_cannot_finish_ends_the_process_and_its_workers(
    deadline_s: float, problem: str, second: int, status: int, message: str
) -> None:
    command = [sys.executable, "-c", STUCK_SERVER, str(deadline_s), problem]
    with subprocess.Popen(
        command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as server:
        assert server.stdout.readline() == "ready\n"
        workers = eventually(psutil.Process(server.pid).children, "the worker starts")
        server.send_signal(signal.SIGINT)
        assert server.stdout.readline() == "Stopping ...\n"
        server.send_signal(second)
        assert server.wait(PATIENCE_S) == status
        assert message in server.stdout.read()
    eventually(lambda: not any(map(is_running, workers)), "the worker exits")
