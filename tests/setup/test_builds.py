"""A build step runs when its inputs have changed or it did not finish, and before a command that needs it."""

import os
import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Barrier
from unittest.mock import Mock

import pytest

from app.entry import program
from app.environment import builds

Change = Callable[[Path], object]


@pytest.fixture
def step(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> builds.Step:
    monkeypatch.setattr(builds, "ROOT", tmp_path)
    (tmp_path / "src/__pycache__").mkdir(parents=True)
    (tmp_path / "src/a").write_text("1")
    action = Mock(side_effect=lambda _: (tmp_path / "out").mkdir(exist_ok=True))
    return builds.Step("dashboard", "out", ("src",), action)


@pytest.mark.parametrize(
    ("change", "runs"),
    [
        pytest.param(lambda root: os.utime(root / "src/a", (1, 1)), 1, id="time"),
        pytest.param(lambda root: (root / "src/__pycache__/a").touch(), 1, id="bytecode"),
        pytest.param(lambda root: (root / "src/.DS_Store").touch(), 1, id="hidden file"),
        pytest.param(lambda root: (root / "src/a").write_text("2"), 2, id="edit"),
        pytest.param(lambda root: (root / "src/a").rename(root / "src/b"), 2, id="rename"),
        pytest.param(lambda root: (root / "src/a").unlink(), 2, id="deletion"),
        pytest.param(lambda root: shutil.rmtree(root / "out"), 2, id="no output"),
    ],
)
def test_step_runs_again_only_after_a_change(step: builds.Step, change: Change, runs: int) -> None:
    builds.update(step)
    change(builds.ROOT)
    builds.update(step)
    assert step.action.call_count == runs


def test_interrupted_step_is_outdated_even_if_the_change_is_reverted(step: builds.Step) -> None:
    builds.update(step)
    (builds.ROOT / "src/b").touch()
    with pytest.raises(KeyboardInterrupt):
        builds.update(step._replace(action=Mock(side_effect=KeyboardInterrupt)))
    (builds.ROOT / "src/b").unlink()
    assert not step.is_current()


def test_concurrent_updates_build_once(step: builds.Step, monkeypatch: pytest.MonkeyPatch) -> None:
    both_found_it_outdated = Barrier(2)
    monkeypatch.setattr(builds, "_say", lambda _: both_found_it_outdated.wait())
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(builds.update, [step, step]))
    assert step.action.call_count == 1


def test_installed_package_builds_nothing(step: builds.Step) -> None:
    assert builds.try_update(step)
    step.action.assert_not_called()


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("site public", "manual offline-page lessons"),
        ("runs export a --html a.html", "offline-page"),
        ("export a --html=a.html", "offline-page"),
        ("view", "server"),
        ("test --open --bin a", "server"),
        ("site --help", ""),
        ("runs export a --pods a.csv", ""),
        ("job submit 1 --name site", ""),
    ],
)
def test_command_builds_what_it_reads(line: str, expected: str, monkeypatch: pytest.MonkeyPatch) -> None:
    built: list[str] = []
    monkeypatch.setattr(builds, "update", lambda step, quiet: built.append(step.name))
    monkeypatch.setattr(builds, "prepare_server", lambda: built.append("server"))
    monkeypatch.setattr(program, "_run_command", Mock())
    program.main(line.split(), build_page=True)
    assert built == expected.split()
