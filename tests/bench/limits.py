"""Send each kind of input at its limit, and measure how long the requests for another run wait meanwhile.

`python -m tests.bench.limits [CASE ...]` also prints the stalls that the server logged.
"""

from __future__ import annotations

import multiprocessing
import sys
import tempfile
import time
from multiprocessing.connection import Connection
from pathlib import Path

import urllib3

from tests.bench.limit_cases import CASES, Client
from tests.bench.measure import Row
from tests.bench.upload_cases import ON_REQUEST
from tests.support.server import ServerProcess

DEFAULT_CASES = [name for name in CASES if name not in ON_REQUEST]
TARGET_MS = 250
POLL_S = 0.02
AFTERMATH_S = 3
"""Polling continues for this long after a case, while its run executes and stores the input."""


def poll(url: str, pipe: Connection) -> None:
    """Request a URL until told to stop, then report the longest wait. The inputs are built in another process."""
    http, longest_s = urllib3.PoolManager(retries=False), 0.0
    http.request("GET", url)
    pipe.send("ready")
    while not pipe.poll(POLL_S):
        started_s = time.perf_counter()
        status = http.request("GET", url).status
        longest_s = max(longest_s, time.perf_counter() - started_s)
        assert status == 200, f"{url} responded with {status}"
    pipe.send(longest_s)


def measure(name: str) -> tuple[Row, list[str]]:
    """Run a case against a new server. Return the longest wait, and the stalls in the server's log."""
    with tempfile.TemporaryDirectory() as folder:
        server = ServerProcess(Path(folder), {"SYNOD_API_TIMEOUT_S": "120"})
        server.start()
        ours, theirs = multiprocessing.Pipe()
        url = f"{server.url}/api/v1/runs/{server.request('GET', '/api/v1/runs')['default']}"
        poller = multiprocessing.Process(target=poll, args=(url, theirs), daemon=True)
        try:
            poller.start()
            theirs.close()
            ours.recv()
            CASES[name](Client(server))
            time.sleep(AFTERMATH_S)
            ours.send("stop")
            wait_ms = 1_000 * ours.recv()
        finally:
            poller.kill()
            server.kill()
        stalls = [line for line in server.log_tail(1_000).splitlines() if "stalled" in line]
    return Row("limits", name, wait_ms, "ms", wait_ms / TARGET_MS, "the target (less is better)"), stalls


def run() -> list[Row]:
    """Measure the longest wait of another client during each case."""
    return [measure(name)[0] for name in DEFAULT_CASES]


if __name__ == "__main__":
    for case in sys.argv[1:] or DEFAULT_CASES:
        row, logged = measure(case)
        print(f"{case}: {row.figure:,.0f} ms", *logged, sep="\n    ", flush=True)
