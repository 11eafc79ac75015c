"""The times that `.ci/run` records, and `tests/durations.json`, which is made from them."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests import budgets, durations
from tests.bench.release import RELEASE


def write_records(path: Path, fields: tuple[str, str], *rows: tuple[str, float]) -> None:
    path.parent.mkdir(exist_ok=True)
    path.write_text("".join(json.dumps(dict(zip(fields, row, strict=True))) + "\n" for row in rows))


@pytest.fixture
def build(tmp_path: Path) -> Path:
    """Return a folder with the records of a run in which a build and a test were repeated."""
    stage, test = ("stage", "wall_s"), ("test", "cpu_s")
    write_records(tmp_path / "stages/stages.jsonl", stage, ("manual", 9), ("manual", 1), ("all of CI", 70))
    write_records(tmp_path / "plain-clone/stages.jsonl", stage, ("vitest", 20))
    write_records(tmp_path / "stages/durations.jsonl", test, ("a.py::slow", 5), ("a.py::slow", 30))
    write_records(tmp_path / "plain-clone/durations.jsonl", test, ("a.py::quick", 1), ("b.py::quick", 0.21))
    return tmp_path


def test_every_stage_and_module_is_saved(build: Path) -> None:
    assert durations.summarise(build) == {
        "release": RELEASE,
        "stages_wall_s": {"all of CI": 70, "plain clone: vitest": 20, "manual": 10},
        "modules_cpu_s": {"a.py": 31, "b.py": 0.2},
    }


def test_records_of_a_partial_run_are_rejected(build: Path) -> None:
    write_records(build / "stages/stages.jsonl", ("stage", "wall_s"), ("tests", 9))
    for folder in (build, build / "empty"):
        with pytest.raises(SystemExit, match=r"Run \.ci/run first"):
            durations.summarise(folder)


def test_budget_is_a_multiple_of_the_core() -> None:
    modules_s = {"tests/world/test_a.py": 10, "tests/web/test_b.py": 30, "tests/browser/test_c.py": 5}
    rows = [line.split() for line in budgets.table(modules_s)]
    assert rows[1:3] == [["browser", "5", "0.50", "2.00"], ["server", "30", "3.00", "1.90", "over"]]
    assert rows[-3] == ["tests/web/test_b.py", "30"]
    assert all(Path(__file__).with_name(name).exists() for name in budgets.GROUPS)


@pytest.mark.inventory
def test_saved_durations_were_recorded_after_the_last_release() -> None:
    saved = json.loads(durations.SAVED.read_text("utf-8"))
    assert saved["release"] == RELEASE, "Run .ci/run, and then `.venv/bin/python -m tests.durations`."
