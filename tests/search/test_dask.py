"""A search on a real Dask cluster with one scheduler and two workers."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import pytest

from app.experiments.search.campaign import Campaign, Tally
from app.experiments.search.finding import plant_bug
from app.experiments.workers.interface import WorkerError
from app.experiments.workers.pool import DaskPool, LocalPool, WorkerPoolError, create_pool
from app.scenarios import load_scenario
from tests.patience import PATIENCE_S, eventually

ROOT = Path(__file__).parent.parent.parent
BUG_ID = "forgets-promise-on-restart"


def start(*arguments: str) -> subprocess.Popen[bytes]:
    environment = {**os.environ, "PYTHONPATH": str(ROOT), "PYTHONWARNINGS": "ignore"}
    command = [sys.executable, "-m", "distributed.cli.dask_scheduler", *arguments]
    if arguments[0] == "worker":
        command = [sys.executable, "-m", "distributed.cli.dask_worker", *arguments[1:]]
    return subprocess.Popen(
        command, cwd=ROOT, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    )


@pytest.fixture(scope="module")
def scheduler(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    pytest.importorskip("distributed")
    folder = tmp_path_factory.mktemp("dask")
    file = folder / "scheduler.json"
    common = ["--scheduler-file", str(file), "--no-dashboard"]
    processes = [start("--host", "127.0.0.1", "--port", "0", *common)]
    try:
        for number in range(2):
            options = ["--nthreads", "1", "--no-nanny", "--local-directory", str(folder / str(number))]
            processes.append(start("worker", *common, *options))
        yield _address(file)
    finally:
        for process in processes:
            process.kill()
            process.wait()


def _address(file: Path, workers: int = 2) -> str:
    """Wait for the workers to join and return the scheduler's address."""
    import json

    from distributed import Client

    eventually(lambda: file.exists() and file.read_text(), "the Dask scheduler has started")
    address = str(json.loads(file.read_text())["address"])
    client = Client(address, timeout=PATIENCE_S, set_as_default=False)  # type: ignore[no-untyped-call]
    client.wait_for_workers(workers, timeout=PATIENCE_S)  # type: ignore[no-untyped-call]
    client.close()  # type: ignore[no-untyped-call]
    return address


def campaign(seeds: int, until_found: bool) -> Campaign:
    scenario = plant_bug(load_scenario("search"), BUG_ID)
    return Campaign(scenario, Tally(0, seeds, 0), until_found, "search", BUG_ID)


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore")
def test_dask_search_matches_local_search(scheduler: str) -> None:
    pool = DaskPool(scheduler)
    try:
        assert pool.size == 2
        on_dask = campaign(12, until_found=False)
        on_dask.run(pool)
    finally:
        pool.close()
    on_local = campaign(12, until_found=False)
    local = LocalPool(1)
    try:
        on_local.run(local)
    finally:
        local.close()
    assert on_dask.tally.seeds_done == on_local.tally.seeds_done == 12
    assert on_dask.tally.violations == on_local.tally.violations > 0
    assert on_dask.findings == on_local.findings


@pytest.mark.filterwarnings("ignore")
def test_unreachable_scheduler_is_reported(monkeypatch: pytest.MonkeyPatch, closed_address: str) -> None:
    pytest.importorskip("distributed")
    monkeypatch.setattr(DaskPool, "CONNECT_TIMEOUT_S", 1)
    with pytest.raises(
        WorkerPoolError,
        match="Cannot reach the Dask scheduler",
    ):
        create_pool(f"tcp://{closed_address}", 1)


@pytest.mark.slow
def test_exception_in_a_dask_job_is_a_worker_error(scheduler: str) -> None:
    with closing(DaskPool(scheduler)) as pool, pytest.raises(WorkerError, match="KeyError: 'no-such-job'"):
        pool.submit("no-such-job").result()


@pytest.mark.slow
def test_search_that_loses_its_scheduler_fails_and_can_be_resumed(tmp_path: Path) -> None:
    file = tmp_path / "scheduler.json"
    common = ["--scheduler-file", str(file), "--no-dashboard"]
    command = [sys.executable, "-m", "synod", "search", "--database", f"sqlite:///{tmp_path / 'synod.db'}"]
    with ExitStack() as stack:

        def track(process: subprocess.Popen[Any]) -> subprocess.Popen[Any]:
            stack.enter_context(process)
            stack.callback(process.kill)
            return process

        def search(*options: str, scheduler: str = "") -> subprocess.Popen[str]:
            environment = os.environ | {"SYNOD_DASK_SCHEDULER": scheduler}
            pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
            return track(
                subprocess.Popen([*command, *options], cwd=ROOT, env=environment, text=True, **pipes)
            )

        dask = track(start("--host", "127.0.0.1", "--port", "0", *common))
        track(start("worker", *common, "--nthreads", "1", "--no-nanny", "--local-directory", str(tmp_path)))
        first = search("--seeds", "3000", scheduler=_address(file, 1))
        assert "of 3,000 seeds" in first.stderr.readline()
        dask.kill()
        lines = [line for line in first.stderr if "of 3,000 seeds" not in line]
        assert (first.wait(), first.stdout.read(), len(lines)) == (4, "", 2), lines
        assert "lost the connection to the Dask scheduler" in lines[0]
        assert lines[1].endswith(" --resume\n")
        assert "of 3,000 seeds" in search("--resume", "--workers", "1").stderr.readline()
