"""Opening a run while something else happens to it: retention, deletion, another server or a failed start."""

from __future__ import annotations

from collections.abc import Iterator

import msgspec
import pytest

from app.history.database import DatabaseUnavailableError
from app.history.retention import Retention
from app.runs.responses import CommandAccepted
from app.vocabulary.commands import KillNode
from tests.runs.conftest import RegistryHarness


@pytest.fixture(params=["same version", "checked first"])
def restarted(
    request: pytest.FixtureRequest, harness: RegistryHarness, url: str
) -> Iterator[RegistryHarness]:
    changes = {} if request.param == "same version" else {"core_version": "newer"}
    other = RegistryHarness(url, engine=msgspec.structs.replace(harness.engine, **changes))
    yield other
    other.database.dispose()


def recorded(harness: RegistryHarness, state: str) -> str:
    run = harness.new().run
    harness.advance(0.2)
    harness.registry.close(run, state)
    return run


def test_retention_does_not_delete_a_run_that_is_being_opened(
    harness: RegistryHarness, restarted: RegistryHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Making room unloads other runs, whose writes enforce the limit."""
    run, other = recorded(harness, "stored"), recorded(harness, "stored")
    retention = Retention(restarted.database, 1, restarted.engine.core_version)
    retention.is_open = restarted.registry.is_open
    monkeypatch.setattr(restarted.registry, "_ensure_capacity", lambda *_: retention.enforce())
    live = restarted.registry.open(run)
    retention.enforce()
    restarted.advance(0.2)
    assert (live.ready, restarted.archive.get(other)) == (True, None)
    assert isinstance(live.submit("a", KillNode("s1")), CommandAccepted)


def test_deleted_run_is_not_revived_by_opening_it(harness: RegistryHarness) -> None:
    run, harness.archive.cleanup.start = recorded(harness, "stored"), lambda: None
    harness.archive.delete(run)
    with pytest.raises(DatabaseUnavailableError, match="was deleted"):
        harness.archive.open_journal(run)
    assert harness.archive.get(run) is None


def test_run_that_another_server_has_opened_stores_no_command(harness: RegistryHarness) -> None:
    live = harness.new()
    harness.advance(0.2)
    harness.archive.open_journal(live.run)
    assert not isinstance(live.submit("a", KillNode("s1")), CommandAccepted)
    assert harness.archive.commands(live.run) == []


def test_live_runs_are_remembered_through_starts_that_fail(
    harness: RegistryHarness, restarted: RegistryHarness
) -> None:
    run, _closed = recorded(harness, "halted"), recorded(harness, "stored")
    assert [restarted.archive.recover() for _ in range(2)] == [[run], [run]]
    restarted.registry.resume_runs([run])
    assert restarted.archive.recover() == [run]
    restarted.registry.close(run)
    assert restarted.archive.recover() == []


@pytest.mark.parametrize("problem", ["diverges", "is damaged"])
def test_run_that_cannot_resume_is_tried_at_one_start_only(
    harness: RegistryHarness, url: str, problem: str
) -> None:
    def build(text: str, seed: int):
        return harness.engine.build(text if problem == "diverges" else "{", seed + 1)

    run = recorded(harness, "halted")
    other = RegistryHarness(
        url, engine=msgspec.structs.replace(harness.engine, core_version="b", build=build)
    )
    other.registry.resume_runs(other.archive.recover())
    other.advance(0.2)
    assert (run in other.registry.live, other.archive.recover()) == (False, [])
    other.database.dispose()
