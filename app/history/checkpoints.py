"""Checkpoint SQLite's write-ahead log while nothing writes.

Before SQLite 3.51.3, a checkpoint that overlaps another connection's write can corrupt the database:
https://sqlite.org/wal.html#the_wal_reset_bug. Automatic checkpoints run without the write lock, so they are turned off.
"""

from __future__ import annotations

import math
import sqlite3
import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from sqlalchemy import Engine, event

from app.history.files import FileWatcher

WAL_BYTES_KEPT = 5_000_000
"""The log is checkpointed beyond this size, and cut back to it. The space helps to delete a run on a full disk."""
QUIET_S, DELAY_MAX_S = 2.0, 10.0
"""A checkpoint is due this long after the last commit, or after the first. It holds up writers, so it prefers a pause."""
EXCLUDED_FILES: set[Path] = set()
"""The databases whose log something else must read before it is checkpointed, as in a browser."""

Wait = Callable[[Callable[[], Any]], Any]


class Checkpointer:
    """Runs every checkpoint of one database file. timeout_s: how long to wait for another connection's lock."""

    def __init__(self, file: Path, watcher: FileWatcher, timeout_s: float) -> None:
        self._file, self._watcher, self._timeout_s = file.resolve(), watcher, timeout_s
        self._log = Path(f"{self._file}-wal")
        self._idle = threading.Event()
        self._idle.set()
        self._first_commit_s = self._last_commit_s = math.inf

    @property
    def is_due(self) -> bool:
        """Whether the main file should get the latest commits now, so that a copy of it has them."""
        return time.monotonic() >= min(self._last_commit_s + QUIET_S, self._first_commit_s + DELAY_MAX_S)

    def _on_commit(self, _connection: Any) -> None:
        self._last_commit_s = time.monotonic()
        self._first_commit_s = min(self._first_commit_s, self._last_commit_s)

    def attach(self, engine: Engine) -> None:
        """Take over the checkpoints of an engine's connections."""
        event.listen(engine, "commit", self._on_commit)
        event.listen(
            engine, "connect", lambda driver, _: driver.execute("PRAGMA wal_autocheckpoint=0").close()
        )
        event.listen(engine, "before_cursor_execute", self._before_statement)

    def _before_statement(self, _connection: Any, cursor: Any, *details: Any) -> None:
        context = details[2]
        if (
            context.isinsert or context.isupdate or context.isdelete
        ) and not cursor.connection.in_transaction:
            with suppress(OSError, sqlite3.Error):  # The write itself reports a problem with the database.
                if self._log.stat().st_size > WAL_BYTES_KEPT:
                    self.run()
            self.wait_until_idle()

    def wait_until_idle(self) -> None:
        """Wait for a running checkpoint. Waiting for SQLite's lock instead would block every greenlet."""
        while not self._idle.is_set():
            self._idle.wait()

    def run(self, wait: Wait = lambda work: work()) -> bool:
        """Checkpoint, and return False if a reader holds back part of the log. Raises sqlite3.Error."""
        self.wait_until_idle()
        if self._file in EXCLUDED_FILES or self._watcher.problem():
            return True
        with closing(self._connect()) as worker, closing(self._connect()) as lock:
            # A FULL checkpoint would not do: it continues without the write lock if that is taken.
            lock.execute("BEGIN IMMEDIATE")
            self._idle.clear()
            try:
                busy, frames, moved = wait(
                    lambda: worker.execute("PRAGMA wal_checkpoint(PASSIVE)").fetchone()
                )
                if is_complete := not busy and moved == frames:
                    self._first_commit_s = self._last_commit_s = math.inf
            finally:
                self._idle.set()
        return bool(is_complete)

    def _connect(self) -> sqlite3.Connection:
        """Open a connection outside the pools, which waiting writers may have exhausted."""
        return sqlite3.connect(self._file, timeout=self._timeout_s, check_same_thread=False)
