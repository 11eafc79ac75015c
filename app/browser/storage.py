"""Find the pages of the SQLite file that have changed, so that the browser saves only those.

The file is in the worker's memory. Every write goes to its write-ahead log first, whose frames name their pages:
https://www.sqlite.org/fileformat2.html#the_write_ahead_log
"""

from __future__ import annotations

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

from msgspec import Struct

from app.history.checkpoints import EXCLUDED_FILES

TEMPLATE = Path(__file__).with_name("empty.sqlite")
"""An empty database, which `synod site` adds to the bundle. It spares a first visit the migrations."""
PAGE_BYTES = 4096
LOG_HEADER_BYTES, FRAME_HEADER_BYTES = 32, 24


class Changes(Struct):
    """The changed pages by their number, counted from 1, and the number of pages in the file."""

    pages: list[tuple[int, bytes]]
    count: int


class ChangedPages:
    """Watches a database file, and creates it if it is missing. Create this before any connection to the file."""

    def __init__(self, file: Path) -> None:
        self._file, self._log = file, Path(f"{file}-wal")
        self._changed: set[int] = set()
        if not file.exists():
            if TEMPLATE.exists():
                shutil.copyfile(TEMPLATE, file)
            self._changed.update(range(1, 2 + (self._count() if file.exists() else 0)))
        EXCLUDED_FILES.add(file.resolve())  # A checkpoint would empty the log before its frames were read.

    def take(self) -> Changes | None:
        """Return the changes since the last call, which end at a commit, or None if there are none yet."""
        log = self._log.read_bytes() if self._log.exists() else b""
        for at in range(LOG_HEADER_BYTES, len(log), FRAME_HEADER_BYTES + PAGE_BYTES):
            self._changed.add(int.from_bytes(log[at : at + 4]))
        if not self._changed:
            return None
        with closing(sqlite3.connect(self._file, timeout=0)) as connection:
            if connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]:
                return None  # A query is still reading.
        changes = Changes([], self._count())
        with self._file.open("rb") as file:
            for number in sorted(number for number in self._changed | {1} if number <= changes.count):
                file.seek((number - 1) * PAGE_BYTES)
                changes.pages.append((number, file.read(PAGE_BYTES)))
        self._changed.clear()
        return changes

    def _count(self) -> int:
        return self._file.stat().st_size // PAGE_BYTES
