"""The SQLite export of a run with traffic, and of one ten times as long.

It should take under 100 µs of CPU time per entry, and the longer at most 11 times the time and 1.5 times the memory.
"""

from __future__ import annotations

import time
import tracemalloc
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryDirectory

from app.history.archive import Archive, StoredRun
from app.history.database import Database
from app.history.reader import Reader
from app.server.files.exporting import export_chunks
from app.vocabulary.ids import SECOND
from tests.bench.measure import ROUNDS, Row
from tests.bench.ranges import record

SHORT_US = 360 * SECOND


def run() -> list[Row]:
    """Record both runs, and export them in turn."""
    with TemporaryDirectory() as folder:
        url = f"sqlite:///{Path(folder) / 'synod.sqlite'}"
        names = [record(url, Path(folder), length_us) for length_us in (SHORT_US, 10 * SHORT_US)]
        database = Database(url)
        reader, archive = Reader(database), Archive(database, 1 << 40)
        short, long = (stored for name in names if (stored := archive.get(name)))
        rounds = [(*times_s(reader, short), *times_s(reader, long)) for _ in range(ROUNDS)]
        short_s, _, long_s, step_s = map(min, zip(*rounds, strict=True))
        short_mb, long_mb = peak_mb(reader, short), peak_mb(reader, long)
        database.dispose()
    return [
        Row("exporting", f"each of {long.head_seq + 1:,} entries", 1e6 * long_s / long.head_seq, "µs of CPU"),
        Row("exporting", "an hour", long_s, "s of CPU", long_s / short_s, "six minutes"),
        Row("exporting", "Python's peak memory", long_mb, "MB", long_mb / short_mb, "six minutes"),
        Row("exporting", "longest step without a pause", 1e3 * step_s, "ms of CPU"),
    ]


def times_s(reader: Reader, stored: StoredRun) -> tuple[float, float]:
    """Return the CPU time of the whole export, and the most between two chunks."""
    marks = [time.process_time()]
    marks += (time.process_time() for _ in export_chunks(reader, stored, "sqlite", ".sqlite"))
    marks.append(time.process_time())
    return marks[-1] - marks[0], max(after - before for before, after in pairwise(marks))


def peak_mb(reader: Reader, stored: StoredRun) -> float:
    """SQLite's own cache is not traced. It is limited to 2 MB."""
    tracemalloc.start()
    for _ in export_chunks(reader, stored, "sqlite", ".sqlite"):
        pass
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    return peak / 1e6
