"""A stored run of another simulation version resumes only if it replays identically."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import closing

import msgspec
import pytest

from app.history.reader import Reader
from app.runs.live import LiveRun
from app.runs.registry import ReadOnly
from app.vocabulary.commands import KillNode
from tests.runs.conftest import Bench


@pytest.fixture
def old(bench: Bench) -> LiveRun:
    run = bench.new()
    bench.pass_s(3)
    run.take("kill", KillNode("s1"))
    bench.pass_s(3)
    run.flush()
    return run


@pytest.fixture
def same(bench: Bench, url: str) -> Iterator[Bench]:
    newer = Bench(url, engine=msgspec.structs.replace(bench.engine, core_version="newer"))
    yield newer
    newer.database.dispose()


@pytest.fixture
def different(bench: Bench, url: str) -> Iterator[Bench]:
    engine = bench.engine
    changes = {"core_version": "newer", "build": lambda text, seed: engine.build(text, seed + 1)}
    newer = Bench(url, engine=msgspec.structs.replace(engine, **changes))
    yield newer
    newer.database.dispose()


def dump(url: str) -> list[str]:
    with closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as connection:
        return list(connection.iterdump())


def test_identical_run_resumes_under_its_id_after_a_crash(old: LiveRun, same: Bench) -> None:
    same.registry.open_again(same.archive.recover())
    run = same.registry.open_default("classroom", lambda _: same.text, 1)
    same.pass_s(1)
    assert (run.run, run.ready, run.meta()["current_version"]) == (old.run, True, "newer")
    assert run.meta()["core_version"] == old.stored.core_version
    run.take("more", KillNode("s2"))
    run.flush()
    assert [one.id for one in same.archive.commands(old.run)] == ["kill", "more"]
    assert len(list(Reader(same.database).wires(old.run))) == run.body.tail.head_seq + 1


def test_diverging_run_is_left_untouched(bench: Bench, old: LiveRun, different: Bench, url: str) -> None:
    bench.registry.close(old.run)
    before = dump(url)
    different.registry.open(old.run)
    different.pass_s(0.1)
    assert dump(url) == before
    assert (different.sink.stops, different.sink.closes) == ([], [old.run])
    assert different.registry.meta(old.run)["state"] == "stored"
    with pytest.raises(ReadOnly, match="worlds behaved otherwise"):
        different.registry.open(old.run)


def test_interrupted_check_changes_nothing(bench: Bench, old: LiveRun, same: Bench, url: str) -> None:
    bench.registry.close(old.run)
    before = dump(url)
    run = same.registry.open(old.run)
    same.registry.turn()
    assert run.upgrading
    same.registry.close_all()
    assert dump(url) == before


def test_diverging_default_run_is_replaced(bench: Bench, old: LiveRun, different: Bench) -> None:
    bench.registry.close(old.run)
    different.registry.open_default("classroom", lambda _: different.text, 1)
    different.pass_s(0.1)
    assert list(different.registry.live) == [different.registry.default] != [old.run]
