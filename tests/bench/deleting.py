"""Delete a 500 MB run from SQLite. The target is that no request waits over 250 ms."""

from __future__ import annotations

import time
import urllib.request
from pathlib import Path
from tempfile import TemporaryDirectory

from app.history.archive import Archive
from app.history.database import Database
from tests.bench.measure import Row, percentile
from tests.support.large_run import store_large_run
from tests.support.server import ServerProcess

RUN_MB, KEPT_MB, SLACK_MB, TIMEOUT_S = 500, 20, 10, 600


def run() -> list[Row]:
    """Store the run before a smaller one, whose pages must move for the file to shrink."""
    with TemporaryDirectory() as folder:
        server = ServerProcess(Path(folder))
        database = Database(server.environment()["SYNOD_DATABASE_URL"])
        database.upgrade()
        for name, megabytes in (("large", RUN_MB), ("kept", KEPT_MB)):
            store_large_run(Archive(database, 1 << 40), name, megabytes)
        database.dispose()
        server.start()
        try:
            server.pause_all()
            return measure(server)
        finally:
            server.kill()


def measure(server: ServerProcess) -> list[Row]:
    """Send requests that need the run loop and the database until the space is back."""
    default = server.request("GET", "/api/v1/runs")["default"]
    sizes_mb, started_s = [size_mb(server)], time.monotonic()
    waits_ms = [request_ms(server, "DELETE", "large")]
    while sizes_mb[-1] > KEPT_MB + SLACK_MB:
        assert time.monotonic() < started_s + TIMEOUT_S, f"{sizes_mb[-1]} MB are left"
        time.sleep(0.005)
        waits_ms.append(request_ms(server, "GET", default))
        sizes_mb.append(size_mb(server))
    return [
        Row("deleting", "the DELETE request", waits_ms[0], "ms"),
        Row("deleting", "requests meanwhile, p99", percentile(waits_ms, 0.99), "ms"),
        Row("deleting", "slowest request", max(waits_ms), "ms"),
        Row("deleting", "until the space is back", time.monotonic() - started_s, "s"),
        Row("deleting", "peak growth of the files", max(sizes_mb) - sizes_mb[0], "MB"),
    ]


def request_ms(server: ServerProcess, method: str, name: str) -> float:
    started_s = time.monotonic()
    request = urllib.request.Request(f"{server.url}/api/v1/runs/{name}", method=method)
    with urllib.request.urlopen(request, timeout=TIMEOUT_S) as response:
        response.read()
    return 1_000 * (time.monotonic() - started_s)


def size_mb(server: ServerProcess) -> float:
    return sum(file.stat().st_size for file in server.folder.glob("synod.sqlite*")) / 1e6
