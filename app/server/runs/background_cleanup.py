"""Remove deleted runs from the database between requests."""

from __future__ import annotations

import logging
import threading
import time
from contextlib import suppress
from contextvars import Context

from app.experiments.workers.tasks import Task
from app.history.database import DatabaseUnavailableError
from app.server.common.offload import call_in_thread
from app.server.control import RunControl

RETRY_S = 1.0


class BackgroundCleanup:
    """Runs the archive's `Cleanup` in a task that exists only while there is work."""

    def __init__(self, runs: RunControl) -> None:
        self._runs = runs
        self._is_wanted, self._due_s = False, 0.0
        self._running, self._stepping = threading.Lock(), threading.Lock()

    def request(self) -> None:
        """Note that there is work, and start it if the server is ready."""
        self._is_wanted = True
        self.start()

    def start(self) -> None:
        """Start the task if there is work, unless it is running."""
        if self._is_wanted and self._runs.ready and self._running.acquire(blocking=False):
            Context().run(self._runs.host.spawn, "cleanup", self._work())

    def join(self) -> None:
        """Wait for the current batch. No other follows once the server has stopped being ready."""
        with self._stepping:
            pass

    def _work(self) -> Task[None]:
        self._is_wanted, self._due_s = False, 0.0
        while self._runs.ready:
            yield ()
            try:
                if time.monotonic() >= self._due_s and not self._step():
                    break
            except DatabaseUnavailableError:
                self._due_s = time.monotonic() + RETRY_S
            except Exception:
                logging.getLogger(__name__).exception("Deleted runs could not be removed")
                break
        self._running.release()
        self.start()

    def _step(self) -> bool:
        with self._stepping:
            if not self._runs.ready:
                return False
            # On a full disk, a checkpoint may succeed only after some rows are gone.
            with suppress(DatabaseUnavailableError):
                if not self._runs.database.checkpoint(call_in_thread):
                    # Until the reader has finished, every batch would only make the log grow.
                    self._due_s = time.monotonic() + RETRY_S
                    return True
            return self._runs.archive.cleanup.step()
