"""A pytest plugin that records each test's wall and CPU time: `pytest -p tests.durations --record-durations FILE`.

The CPU time includes the servers, workers and browsers that the test process started.
After `.ci/run`, `python -m tests.durations` saves the time of every stage and module. Later runs are ordered by it.
"""

import json
import sys
import time
from collections import Counter
from collections.abc import Generator
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import Any, NamedTuple

import psutil
import pytest

from tests.bench.release import RELEASE

SAVED = Path(__file__).with_suffix(".json")
BUILD = SAVED.parents[1] / ".build"
RECORD_FOLDERS = {"stages": "", "plain-clone": "plain clone: "}
"""The folders of .build in which `.ci/run` leaves records, with the prefix of their stages' names."""
WHOLE_RUN = "all of CI"
"""The record that `.ci/run` adds when it ends."""
LONG_MIN_S = 10
"""Shorter modules stay in their shuffled order."""
SCAN_MIN_S = 0.05
"""Listing processes costs more than most tests do, so it is skipped after shorter tests."""
DESCENDANTS_CPU_S = pytest.StashKey[float]()


class Duration(NamedTuple):
    """The cost of one test, including the fixtures that it set up."""

    test: str
    slow: bool
    wall_s: float
    cpu_s: float


def module_of(test: str) -> str:
    return test.partition("::")[0]


def read_records(path: Path) -> list[dict[str, Any]]:
    return list(map(json.loads, path.read_text("utf-8").splitlines())) if path.exists() else []


def descendants_cpu_s() -> float:
    """Return the CPU time of this process's descendants, running or finished."""
    root = psutil.Process()
    total = sum(root.cpu_times()[2:4])
    for process in root.children(recursive=True):
        with suppress(psutil.Error):
            total += sum(process.cpu_times()[:4])
    return total


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--record-durations", metavar="FILE", type=Path, help="append each test's times as a line of JSON"
    )


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    path, stash = item.config.getoption("record_durations"), item.config.stash
    if path is None:
        return (yield)
    started_s, cpu_before_s = time.monotonic(), time.process_time()
    result = yield
    wall_s, cpu_s = time.monotonic() - started_s, time.process_time() - cpu_before_s
    if wall_s >= SCAN_MIN_S:
        before_s, stash[DESCENDANTS_CPU_S] = stash.get(DESCENDANTS_CPU_S, 0), descendants_cpu_s()
        cpu_s += max(0, stash[DESCENDANTS_CPU_S] - before_s)
    slow = item.get_closest_marker("slow") is not None
    record = Duration(item.nodeid, slow, round(wall_s, 3), round(cpu_s, 3))
    # A fixture may have changed the working directory.
    with (item.config.invocation_params.dir / path).open("a", encoding="utf-8") as file:
        file.write(json.dumps(record._asdict()) + "\n")
    return result


def modules_cpu_s(build: Path) -> Counter[str]:
    """Sum the CPU times that `.ci/run` left in `build` by module. A repeated test counts once, with its last record."""
    records = chain(*(read_records(build / folder / "durations.jsonl") for folder in RECORD_FOLDERS))
    sums: Counter[str] = Counter()
    for test, seconds in {one["test"]: one["cpu_s"] for one in records}.items():
        sums[module_of(test)] += seconds
    return sums


def summarise(build: Path) -> dict[str, object]:
    """Return the content of the saved file, from the records that `.ci/run` left in `build`."""
    stages_s: Counter[str] = Counter()
    for folder, prefix in RECORD_FOLDERS.items():
        for record in read_records(build / folder / "stages.jsonl"):
            stages_s[prefix + record["stage"]] += record["wall_s"]
    tests = [read_records(build / folder / "durations.jsonl") for folder in RECORD_FOLDERS]
    if WHOLE_RUN not in stages_s or not all(tests):
        sys.exit(f"{build} does not have the records of a whole CI run. Run .ci/run first.")
    return {
        "release": RELEASE,
        "stages_wall_s": {name: round(seconds, 1) for name, seconds in stages_s.most_common()},
        "modules_cpu_s": {name: round(seconds, 1) for name, seconds in modules_cpu_s(build).most_common()},
    }


def long_modules() -> dict[str, float]:
    """Return the saved CPU seconds of the modules that should start first."""
    modules_s = json.loads(SAVED.read_text("utf-8"))["modules_cpu_s"]
    return {name: seconds for name, seconds in modules_s.items() if seconds >= LONG_MIN_S}


if __name__ == "__main__":
    SAVED.write_text(json.dumps(summarise(BUILD), indent=2) + "\n", "utf-8")
