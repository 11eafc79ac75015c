"""A run restored from a snapshot is identical to one replayed from the start."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import msgspec
import pytest
from sqlalchemy import delete, select, update

from app.history.models import Snapshot
from app.history.reader import Reader
from app.history.signing import SnapshotSigner
from app.runs.live import LiveRun
from app.runs.snapshot import MIN_SAVED_S, Snapshots
from app.vocabulary.commands import KillNode, RestartNode
from tests.runs.conftest import RegistryHarness

LONG_S = 1_000.0


def take_snapshot(harness: RegistryHarness, run: LiveRun) -> int:
    """Force a snapshot and return the seq of its last entry."""
    run.run_state.cpu_since_snapshot_s = LONG_S
    run.turn(harness.now_s)
    assert run.run_state.cpu_since_snapshot_s < LONG_S
    return run.run_state.tail.head_seq


@pytest.fixture(scope="module")
def killed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Path, LiveRun, int]]:
    """Return the database, run and snapshot seq of a killed server.

    Faults were injected both before and after the snapshot.
    """
    path = tmp_path_factory.mktemp("killed") / "runs.sqlite"
    harness = RegistryHarness(f"sqlite:///{path}")
    run = harness.new(seed=9)
    run.set_pace(speed=100)
    harness.advance(0.15)
    run.submit("c0", KillNode("s1"))
    harness.advance(0.15)
    snapshot_seq = take_snapshot(harness, run)
    run.submit("c1", KillNode("s2"))
    harness.advance(0.15)
    run.submit("c2", RestartNode("s1"))
    harness.advance(0.1)
    run.set_pace(playing=False)
    run.flush()
    harness.database.dispose()
    yield path, run, snapshot_seq
    harness.database.dispose()


@pytest.fixture
def run(killed: tuple[Path, LiveRun, int]) -> LiveRun:
    return killed[1]


@pytest.fixture
def snapshot_seq(killed: tuple[Path, LiveRun, int]) -> int:
    return killed[2]


@pytest.fixture
def server(killed: tuple[Path, LiveRun, int], tmp_path: Path) -> Iterator[Callable[..., RegistryHarness]]:
    """Return a function that starts a server on a copy of the killed server's database, with an optional seal."""
    started: list[RegistryHarness] = []

    def start(*seal: SnapshotSigner) -> RegistryHarness:
        path = shutil.copy(killed[0], tmp_path / f"{len(started)}.sqlite")
        started.append(RegistryHarness(f"sqlite:///{path}", *seal))
        return started[-1]

    yield start
    for harness in started:
        harness.database.dispose()


def restore(harness: RegistryHarness, run: LiveRun) -> LiveRun:
    """Restore the run and check that it is unchanged. `harness.slices.entries` counts the replayed entries."""
    restored = harness.registry.open(run.run)
    while not restored.ready and not restored.error:
        harness.registry.turn()
    assert restored.error == ""
    assert restored.run_state.digest == run.run_state.digest
    assert restored.run_state.world.now_us == run.run_state.world.now_us
    assert restored.frames.keyframe().view == run.frames.keyframe().view
    return restored


@pytest.mark.parametrize(("machines", "worked_s"), [(5, 0.25), (1_500, 12.0), (3_500, 28.0)])
def test_first_snapshot_is_delayed_by_cluster_size(machines: int, worked_s: float) -> None:
    """Taking a snapshot of a large cluster holds up its run."""
    body: Any = SimpleNamespace(machines=machines)
    monitor: Any = None
    snapshots = Snapshots(body, monitor)
    body.cpu_since_snapshot_s = 0.9 * worked_s
    assert not snapshots.due()
    body.cpu_since_snapshot_s = 1.1 * worked_s
    assert snapshots.due()


def test_only_entries_after_the_snapshot_are_replayed(
    server: Callable[..., RegistryHarness], run: LiveRun, snapshot_seq: int
) -> None:
    harness = server()
    restored = restore(harness, run)
    assert harness.slices.entries == run.run_state.tail.head_seq - snapshot_seq
    assert restored.submit("c0", KillNode("s1")) == run.submit("c0", KillNode("s1"))


def test_reconnecting_viewer_catches_up(
    server: Callable[..., RegistryHarness], run: LiveRun, snapshot_seq: int
) -> None:
    """This includes entries from before the snapshot."""
    seen_seq = snapshot_seq - 2_000
    frame = restore(server(), run).frames.catch_up(seen_seq, run.run_state.digest_at(seen_seq))
    assert frame is not None
    assert list(frame.entries) == run.run_state.tail.after(seen_seq)


OTHER_KEY = SnapshotSigner(b"their key", "today's sources")
OTHER_SOURCES = SnapshotSigner(b"our key", "tomorrow's sources")


@pytest.mark.slow
@pytest.mark.parametrize(
    "seal",
    [
        pytest.param(OTHER_KEY, id="untrusted key"),
        pytest.param(OTHER_SOURCES, id="different source code"),
    ],
)
def test_snapshot_with_another_seal_is_ignored(
    server: Callable[..., RegistryHarness], run: LiveRun, seal: SnapshotSigner
) -> None:
    """The run continues identically whether it was replayed from the start or restored from the snapshot."""
    digests = set()
    for harness in (server(seal), server()):
        restored = restore(harness, run)
        restored.submit("c3", KillNode("s3"))
        restored.set_pace(playing=True)
        harness.advance(0.2)
        digests.add((restored.run_state.tail.head_seq, restored.run_state.digest))
    assert len(digests) == 1


@pytest.mark.slow
def test_corrupt_snapshot_is_ignored(server: Callable[..., RegistryHarness], run: LiveRun) -> None:
    harness = server()
    with harness.database.durable.begin() as connection:
        data = connection.execute(select(Snapshot.data)).scalar_one()
        damaged = data[:5_000] + bytes([data[5_000] ^ 1]) + data[5_001:]
        connection.execute(update(Snapshot).values(data=damaged))
    assert harness.archive.snapshot(run.run) is None
    restore(harness, run)


def test_snapshot_of_another_run_is_ignored(server: Callable[..., RegistryHarness], run: LiveRun) -> None:
    harness = server()
    other = harness.new()
    with harness.database.durable.begin() as connection:
        connection.execute(update(Snapshot).values(run=other.run))
    assert harness.archive.snapshot(other.run) is None


@pytest.mark.slow
def test_closed_run_reopens_without_replay(server: Callable[..., RegistryHarness], run: LiveRun) -> None:
    harness = server()
    restore(harness, run).run_state.cpu_since_snapshot_s = MIN_SAVED_S
    harness.registry.close(run.run)
    before = harness.slices.entries
    restore(harness, run)
    assert harness.slices.entries == before


@pytest.mark.slow
def test_rebuild_progress_is_saved_in_snapshots(server: Callable[..., RegistryHarness], run: LiveRun) -> None:
    """If the server is killed during a rebuild, the next one does not start over."""
    harness = server()
    with harness.database.durable.begin() as connection:
        connection.execute(delete(Snapshot))
    restored = harness.registry.open(run.run)
    while restored.run_state.tail.head_seq < 3_000:
        harness.registry.turn()
    assert restored.rebuilding
    so_far = take_snapshot(harness, restored)
    del harness.registry.live[run.run]
    before = harness.slices.entries
    restore(harness, run)
    assert harness.slices.entries - before == run.run_state.tail.head_seq - so_far


@pytest.mark.slow
def test_branch_starts_from_the_parents_snapshot(
    server: Callable[..., RegistryHarness], run: LiveRun, snapshot_seq: int
) -> None:
    """A branch from before the snapshot replays from the start. Both kinds match a run that shares no entries."""
    harness = server()
    known = harness.archive.commands(run.run)
    wires = list(Reader(harness.database).wire_entries(run.run))
    for at_seq in (len(wires) - 500, snapshot_seq - 200):
        at_us = msgspec.msgpack.decode(wires[at_seq])[1] + 1
        before = [one for one in known if one.at_us < at_us]
        executed, result = [], set()
        for shared in ((run.run, at_seq), None):
            done = harness.slices.entries
            branch = harness.registry.create_scripted(
                "classroom", run.stored.scenario_text, run.stored.seed, before, at_us, "", shared
            )
            while not branch.ready and not branch.error:
                harness.registry.turn()
            assert branch.error == ""
            assert branch.run_state.world.now_us == at_us
            executed.append(harness.slices.entries - done)
            head_seq = branch.run_state.tail.head_seq
            branch.submit("more", KillNode("s4"))
            branch.flush()
            result.add(
                (branch.run_state.digest, len(list(Reader(harness.database).wire_entries(branch.run))))
            )
            harness.registry.close(branch.run)
        assert len(result) == 1
        assert executed[0] == (head_seq - snapshot_seq if at_seq > snapshot_seq else executed[1])
