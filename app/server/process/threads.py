"""The host of a server: threads, which gevent turns into greenlets, and worker processes."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from contextlib import suppress
from contextvars import copy_context
from typing import TypeVar

from app.experiments.workers.interface import WorkerPool
from app.experiments.workers.pool import LocalPool
from app.experiments.workers.tasks import Task, complete
from app.history.database import Database, DatabaseUnavailableError
from app.history.lock import lock_database
from app.runs.registry import RunRegistry
from app.server.common.offload import call_in_thread

T = TypeVar("T")
CHECKPOINT_POLL_S = 1.0


def _checkpoint_until(database: Database, released: threading.Event) -> None:
    """Checkpoint whenever that is due, and at the end. SQLite does so then only if no other program is connected."""
    while not released.wait(CHECKPOINT_POLL_S):
        if database.is_checkpoint_due:
            with suppress(DatabaseUnavailableError):
                database.checkpoint(call_in_thread)
    with suppress(DatabaseUnavailableError):
        database.checkpoint()


class ThreadHost:
    """Implements `Host`."""

    def lock(self, database: Database, address: str) -> Callable[[], None]:
        """Lock the database, and keep its main file up to date until it is released."""
        unlock, released = lock_database(database, address), threading.Event()
        keeper = threading.Thread(
            target=_checkpoint_until, args=(database, released), name="checkpoints", daemon=True
        )
        keeper.start()

        def release() -> None:
            released.set()
            keeper.join()
            unlock()

        return release

    def start_loop(self, registry: RunRegistry) -> None:
        self._loop = threading.Thread(target=registry.loop, name="loop", daemon=True)
        self._loop.start()

    def join_loop(self) -> None:
        self._loop.join()

    def wait(self, event: threading.Event, timeout_s: float) -> bool:
        return event.wait(timeout_s)

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def spawn(self, name: str, task: Task[None]) -> None:
        threading.Thread(target=copy_context().run, args=(complete, task), name=name, daemon=True).start()

    def complete(self, task: Task[T]) -> T:
        return complete(task)

    def pool(self, size: int, interactive: bool = False) -> WorkerPool:
        return LocalPool(size)
