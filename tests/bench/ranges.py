"""The CPU time to summarise half a minute of four hours of traffic. The last should cost at most twice the first."""

from __future__ import annotations

import time
from pathlib import Path
from tempfile import TemporaryDirectory

from app.browser.host import BrowserHost
from app.browser.pools import JobWorker
from app.environment.config import Settings
from app.history.archive import Archive
from app.history.database import Database
from app.history.reader import Reader
from app.history.summaries import Summaries
from app.runs.info import Origin
from app.server.common.scenario_text import scenario_text
from app.server.service import Synod
from app.vocabulary.ids import SECOND
from tests.bench.measure import Row
from tests.support.summaries import budget

LENGTH_US, RANGE_US, ROUNDS = 4 * 3_600 * SECOND, 30 * SECOND, 7
OTHER_STARTS_US = range(LENGTH_US // 48, LENGTH_US, LENGTH_US // 48)
"""A range costs more the further it is from the stored state before it."""


def run() -> list[Row]:
    """Record the run, which takes a few minutes, and measure it."""
    with TemporaryDirectory() as folder:
        url = f"sqlite:///{Path(folder) / 'synod.sqlite'}"
        return measure(url, record(url, Path(folder)))


def record(url: str, folder: Path, length_us: int = LENGTH_US) -> str:
    """Store the run, and return its ID."""
    settings = Settings(database_url=url, key_file=str(folder / "snapshots.key"))
    synod = Synod(settings, BrowserHost(JobWorker(lambda job: None, lambda: None)))
    synod.start()
    traffic = [{"at_us": 5 * SECOND, "command": {"type": "set-background", "on": True}}]
    meta = synod.replays.record(
        "explore", scenario_text("explore"), 1, traffic, length_us, Origin("trace", {})
    )
    synod.stop()
    return str(meta["run"])


def measure(url: str, name: str) -> list[Row]:
    """Update the run's summary as a server does, and then alternate between its first and last range."""
    database = Database(url)
    archive = Archive(database, 1 << 40)
    summaries, stored = Summaries(archive, Reader(database)), archive.get(name)
    assert stored is not None
    summaries.update(stored, budget())

    def range_ms(from_us: int) -> float:
        before_s = time.process_time()
        assert summaries.report_range(stored, LENGTH_US, budget(), from_us, from_us + RANGE_US).complete
        return 1_000 * (time.process_time() - before_s)

    rounds = [(range_ms(0), range_ms(LENGTH_US - RANGE_US)) for _ in range(ROUNDS)]
    first_ms, last_ms = map(min, zip(*rounds, strict=True))
    figures = {
        "first half minute": first_ms,
        "last half minute": last_ms,
        "slowest of 47 between": max(min(range_ms(one), range_ms(one)) for one in OTHER_STARTS_US),
    }
    database.dispose()
    return [Row("ranges", what, ms, "ms of CPU", ms / first_ms, "the first") for what, ms in figures.items()]
