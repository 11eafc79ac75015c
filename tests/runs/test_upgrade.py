"""A stored run of another simulation version resumes only if it replays identically."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import closing

import msgspec
import pytest
from sqlalchemy import select

from app.history.models import Run
from app.history.reader import Reader
from app.history.signing import SnapshotSigner
from app.runs.live import LiveRun
from app.runs.registry import ReadOnlyRunError
from app.vocabulary.commands import KillNode
from tests.runs.conftest import RegistryHarness


@pytest.fixture
def old(harness: RegistryHarness) -> LiveRun:
    run = harness.new()
    harness.registry.set_default(run.run)
    harness.advance(3)
    run.submit("kill", KillNode("s1"))
    harness.advance(3)
    run.flush()
    return run


@pytest.fixture
def same(harness: RegistryHarness, url: str) -> Iterator[RegistryHarness]:
    newer = RegistryHarness(url, engine=msgspec.structs.replace(harness.engine, core_version="newer"))
    yield newer
    newer.database.dispose()


@pytest.fixture
def different(harness: RegistryHarness, url: str) -> Iterator[RegistryHarness]:
    engine = harness.engine
    changes = {"core_version": "newer", "build": lambda text, seed: engine.build(text, seed + 1)}
    newer = RegistryHarness(url, engine=msgspec.structs.replace(engine, **changes))
    yield newer
    newer.database.dispose()


def dump(url: str) -> list[str]:
    with closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as connection:
        return list(connection.iterdump())


@pytest.mark.parametrize("version", ["same", "newer"])
def test_restart_keeps_the_order_in_which_runs_were_opened(
    version: str, harness: RegistryHarness, url: str
) -> None:
    resumed, closed = harness.new(), harness.new()
    harness.advance(0.2)
    resumed.flush()
    harness.registry.close(closed.run)
    changes = {"core_version": version} if version == "newer" else {}
    restarted = RegistryHarness(url, engine=msgspec.structs.replace(harness.engine, **changes))
    restarted.registry.resume_runs(restarted.archive.recover())
    restarted.advance(0.2)
    assert restarted.registry.live[resumed.run].ready
    with restarted.database.reading() as connection:
        assert list(connection.scalars(select(Run.run).order_by(Run.opened_at))) == [resumed.run, closed.run]
    restarted.database.dispose()


@pytest.mark.slow
def test_identical_run_resumes_under_its_id_after_a_crash(old: LiveRun, same: RegistryHarness) -> None:
    same.registry.resume_runs(same.archive.recover())
    run = same.registry.open_default("classroom", lambda _: same.text, 1)
    same.advance(1)
    assert (run.run, run.ready, run.meta()["current_version"]) == (old.run, True, "newer")
    assert run.meta()["core_version"] == old.stored.core_version
    run.submit("more", KillNode("s2"))
    run.flush()
    assert [one.id for one in same.archive.commands(old.run)] == ["kill", "more"]
    assert len(list(Reader(same.database).wire_entries(old.run))) == run.run_state.tail.head_seq + 1


@pytest.mark.slow
def test_diverging_run_is_left_untouched(
    harness: RegistryHarness, old: LiveRun, different: RegistryHarness, url: str
) -> None:
    harness.registry.close(old.run)
    before = dump(url)
    different.registry.open(old.run)
    different.advance(0.1)
    assert dump(url) == before
    assert (different.sink.stops, different.sink.closes) == ([], [old.run])
    assert different.registry.meta(old.run)["state"] == "stored"
    with pytest.raises(
        ReadOnlyRunError,
        match="can be viewed but not resumed",
    ):
        different.registry.open(old.run)


def test_interrupted_check_changes_nothing(
    harness: RegistryHarness, old: LiveRun, same: RegistryHarness, url: str
) -> None:
    harness.registry.close(old.run)
    before = dump(url)
    run = same.registry.open(old.run)
    same.registry.turn()
    assert run.upgrading
    same.registry.close_all()
    assert dump(url) == before


def test_diverging_default_run_is_replaced(
    harness: RegistryHarness, old: LiveRun, different: RegistryHarness
) -> None:
    harness.registry.close(old.run)
    different.registry.open_default("classroom", lambda _: different.text, 1)
    different.advance(0.1)
    assert list(different.registry.live) == [different.registry.default] != [old.run]


def another_build(harness: RegistryHarness, url: str) -> RegistryHarness:
    """Return a server with the same simulation version, other results, and no use for the stored snapshots."""
    engine = msgspec.structs.replace(
        harness.engine, build=lambda text, seed: harness.engine.build(text, seed + 1)
    )
    return RegistryHarness(url, SnapshotSigner(b"our key", "other sources"), engine=engine)


def test_run_that_diverges_within_its_version_becomes_read_only(
    harness: RegistryHarness, old: LiveRun, url: str
) -> None:
    harness.registry.close(old.run)
    before, other = harness.archive.get(old.run), another_build(harness, url)
    other.registry.open(old.run)
    other.advance(0.1)
    assert (other.archive.get(old.run), other.sink.stops, other.sink.closes) == (before, [], [old.run])
    with pytest.raises(ReadOnlyRunError, match="no longer replays"):
        other.registry.open(old.run)
    other.database.dispose()


@pytest.mark.parametrize("last_request", ["get", "list", "command"])
def test_position_does_not_go_back_after_a_crash(
    harness: RegistryHarness, url: str, last_request: str
) -> None:
    run = harness.new()
    harness.advance(4.5)
    assert harness.archive.get(run.run).head_seq < run.run_state.tail.head_seq
    if last_request == "command":
        accepted = run.submit("kill", KillNode("s1"))
        seen = [{"head_seq": accepted.seq, "now_us": accepted.at_us}]
    else:
        seen = [harness.registry.meta(run.run)] if last_request == "get" else harness.registry.metas()
    restarted = RegistryHarness(url)
    restarted.registry.resume_runs(restarted.archive.recover())
    while restarted.registry.live[run.run].rebuilding:
        seen.append(restarted.registry.meta(run.run))
        restarted.registry.turn()
    during = {(meta["head_seq"], meta["now_us"]) for meta in seen[1:]}
    seen.append(restarted.registry.meta(run.run))
    restarted.database.dispose()
    assert len(during) == 1
    for field in ("head_seq", "now_us"):
        assert [meta[field] for meta in seen] == sorted(meta[field] for meta in seen)
