"""Running, summarising and measuring simulations in a worker process."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import pytest

from app.experiments.execute import Summary, count_commands, execute, timed_commands
from app.experiments.replay_jobs import digests, entries, replay_wire_entries
from app.experiments.workers.client import Worker
from app.experiments.workers.interface import WorkerError
from app.scenarios import load_scenario
from app.scenarios.library import read_workload
from app.server.common.scenario_text import text_of
from app.vocabulary.commands import RestartNode
from app.world.runner import CommandRejectedError, Timed
from app.world.wire import Digest
from app.world.world import World

SECOND = 1_000_000
TEXT = text_of(load_scenario("classroom"))
COMMANDS = [
    {"at_us": 4 * SECOND, "command": {"type": "kill-node", "node": "s1"}},
    {"at_us": 4 * SECOND, "command": {"type": "submit-tasks", "count": 3, "duration_ms": 1_000}},
]


def test_a_summary_counts_what_happened() -> None:
    world, summary = World(load_scenario("classroom"), 42), Summary()
    timed = timed_commands(read_workload(json.dumps(COMMANDS), "here"))
    batches = list(execute(world, timed, 40 * SECOND))
    for batch in batches:
        summary.add_entries(batch)
    assert world.now_us == 40 * SECOND
    assert summary.decided > 50
    assert world.reporter.report(world.now_us).figures.performance.finished_tasks == 3
    assert summary.violations == 0
    assert summary.entries == sum(map(len, batches))


def test_batch_size_does_not_affect_digest() -> None:
    """Stopping early at the end of an instant leaves no trace in the log."""
    whole, digest = World(load_scenario("classroom"), 3), Digest()
    from app.world.wire import encode_entry

    for entry in whole.start() + whole.advance(10 * SECOND):
        digest.add(encode_entry(entry))
    summary = Summary()
    world = World(load_scenario("classroom"), 3)
    summary.add_entries(world.start())
    while world.now_us < 10 * SECOND:
        summary.add_entries(world.advance(10 * SECOND, 7))
    assert summary.digest.hex == digest.hex


def test_rejected_command_raises() -> None:
    world = World(load_scenario("classroom"), 1)
    with pytest.raises(CommandRejectedError) as raised:
        list(execute(world, [Timed(0, RestartNode("s1"), "line 1")], SECOND))
    assert raised.value.refused.code == "not-down"


@pytest.mark.parametrize(
    ("value", "count"),
    [([], 0), ([["put", "k", "1"]], 1), ([["put"], ["get"], ["cas"], ["more", 13]], 16)],
)
def test_commands_in_a_slot(value: Any, count: int) -> None:
    assert count_commands(value) == count


@pytest.fixture(scope="module")
def worker() -> Iterator[Worker]:
    worker = Worker()
    yield worker
    worker.close()


@pytest.mark.slow
def test_worker_matches_in_process_results(worker: Worker) -> None:
    job_args: dict[str, Any] = {"scenario": TEXT, "seed": 2, "commands": COMMANDS, "until_us": 8 * SECOND}
    local = digests(**job_args, seqs=[0, 500, 1_000])
    assert worker.call("digests", **job_args, seqs=[0, 500, 1_000]) == local
    assert set(local["digests"]) == {0, 500, 1_000}
    assert worker.call("entries", **job_args, from_seq=10, to_seq=12) == entries(
        **job_args, from_seq=10, to_seq=12
    )
    assert entries(**job_args, from_seq=10, to_seq=12) == list(replay_wire_entries(**job_args))[10:13]


@pytest.mark.slow
def test_worker_reports_exception_and_survives(worker: Worker) -> None:
    with pytest.raises(WorkerError, match="KeyError"):
        worker.call("nonsense")
    with pytest.raises(WorkerError, match="TypeError"):
        worker.call("digests")
    assert worker.call("digests", scenario=TEXT, seed=1, commands=[], until_us=1, seqs=[])["head_seq"] >= 0


@pytest.mark.slow
def test_dead_worker_is_replaced() -> None:
    worker = Worker()
    job_args = {"scenario": TEXT, "seed": 1, "commands": [], "until_us": 1, "seqs": []}
    worker.call("digests", **job_args)
    assert worker._process is not None
    worker._process.kill()
    worker._process.wait()
    assert worker.call("digests", **job_args)["head_seq"] >= 0
    worker.close()
    with pytest.raises(WorkerError, match="stopping"):
        worker.call("digests", **job_args)


@pytest.mark.slow
def test_curve_point_is_measured(worker: Worker) -> None:
    text = text_of(load_scenario("datacenter"))
    point = worker.call("scalability", scenario=text, seed=1, storage=3, compute=6)
    assert (point["storage"], point["compute"], point["tasks"]) == (3, 6, 60)
    assert point["virtual_per_s"] > 500
    assert point["wall_per_s"] > 0
    assert point["tasks_per_s"] > 1
