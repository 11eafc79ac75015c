"""Listing and searching 1,000 recorded runs, while another run plays."""

from __future__ import annotations

import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median
from urllib.parse import quote

from sqlalchemy import insert, select

from app.history import models
from app.history.archive import Archive
from app.history.database import Database
from app.teaching.script import queries
from app.vocabulary.ids import SECOND
from tests.bench.measure import Row
from tests.history.conftest import Recording
from tests.support.server import ServerProcess

SEEDS, COPIES, REPEATS = 10, 100, 7
QUERIES = ("", "two leaders killed", "outage over 1 s")


def record(url: str) -> None:
    """Record ten runs of a minute that lose one to three leaders, and copy each."""
    database = Database(url)
    database.upgrade()
    for seed in range(SEEDS):
        recording = Recording(Archive(database, 1 << 40), f"r{seed}", seed, preset="explore")
        for at_s in (15, 30, 45)[: 1 + seed % 3]:
            recording.advance(at_s * SECOND)
            recording.kill(queries.leader(recording.world.view()))
        recording.advance(60 * SECOND)
        recording.recorder.end("stored")
    with database.durable.begin() as connection:
        for table in (models.Run, models.Command, models.Chunk, models.Keyframe):
            rows = connection.execute(select(table)).mappings().all()
            for copy in range(1, COPIES):
                connection.execute(insert(table), [{**row, "run": f"{row['run']}c{copy}"} for row in rows])
    database.dispose()


def elapsed_ms(server: ServerProcess, path: str) -> float:
    started_s = time.perf_counter()
    server.request("GET", f"/api/v1{path}")
    return 1000 * (time.perf_counter() - started_s)


def measure(server: ServerProcess) -> list[Row]:
    live, started_s = server.create_run(scenario="classroom"), time.perf_counter()
    while server.request("GET", "/api/v1/runs?search=violation")["unread"]:
        pass
    rows = [Row("history", "first summaries of 1,000 runs", time.perf_counter() - started_s, "s")]
    waits_ms = []
    with ThreadPoolExecutor(1) as pool:
        for query in QUERIES:
            requests = [
                pool.submit(elapsed_ms, server, f"/runs?search={quote(query)}") for _ in range(REPEATS)
            ]
            while not requests[-1].done():
                waits_ms.append(elapsed_ms(server, f"/runs/{live}"))
                time.sleep(0.05)
            rows.append(
                Row("history", query or "list", median(request.result() for request in requests), "ms")
            )
    return [*rows, Row("history", "slowest response of the live run", max(waits_ms), "ms")]


def run() -> list[Row]:
    """Start a server on a database without summaries, as after an upgrade."""
    with tempfile.TemporaryDirectory() as folder:
        url = f"sqlite:///{folder}/history.sqlite"
        record(url)
        server = ServerProcess(Path(folder), {"SYNOD_DATABASE_URL": url})
        try:
            server.start()
            return measure(server)
        finally:
            server.kill()
