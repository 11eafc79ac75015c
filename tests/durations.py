"""A pytest plugin that records each test's wall and CPU time: `pytest --record-durations FILE`.

The CPU time includes the servers, workers and browsers that the test process started.
"""

import json
import time
from contextlib import suppress

import psutil
import pytest


def pytest_addoption(parser):
    parser.addoption("--record-durations", metavar="FILE", help="append each test's times as a line of JSON")


def tree_cpu_s():
    """Return the CPU time of this process and of its descendants, running or finished."""
    root, total = psutil.Process(), 0.0
    for process in [root, *root.children(recursive=True)]:
        with suppress(psutil.Error):
            total += sum(process.cpu_times()[:4])
    return total


CPU_S = pytest.StashKey[float]()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    path, stash = item.config.getoption("record_durations"), item.config.stash
    if path is None:
        return (yield)
    started, cpu_before = time.monotonic(), stash.get(CPU_S, None) or tree_cpu_s()
    result = yield
    stash[CPU_S] = tree_cpu_s()
    record = {
        "test": item.nodeid,
        "slow": item.get_closest_marker("slow") is not None,
        "wall_s": round(time.monotonic() - started, 3),
        "cpu_s": round(max(0, stash[CPU_S] - cpu_before), 3),
    }
    with open(path, "a", encoding="utf-8") as file:
        file.write(json.dumps(record) + "\n")
    return result
