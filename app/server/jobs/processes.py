"""The worker pools. Students have their own, so that the lecturer never waits behind them."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from typing import Any

from app.experiments.workers.interface import LimitedPool, WorkerPool
from app.experiments.workers.tasks import Task, result_of
from app.history.ownership import creator
from app.i18n import translate
from app.server.common.errors import RefusedError
from app.server.control import RunControl
from app.server.jobs.job import ServerStoppingError, current_job
from app.server.jobs.service import JOBS_MAX, Jobs
from app.vocabulary.errors import SynodError

ABANDONED_POLL_S = 0.05
PRIVATE_MAX = 2
"""How many private workers run at a time. Students share a separate number, more than one can use."""
STUDENT_SHARE = 4
"""The students' measurements together get one in this many of the background workers, and at least one."""
CHECKS = {"exercise", "score"}
"""The short jobs that do not wait behind other students' queries."""
REPLAYS = {"digests", "entries", "measure_replay", "continuation", "repeat"}
"""The long jobs whose private worker is kept for the next one. Others can leave it with much memory."""


class TooManyWorkersError(SynodError):
    """A search requested more processes than are allowed."""

    code, status, field = "request-malformed", 422, "workers"


class _LowPriorityPool:
    """A pool whose processes give way to other workers when there are too few CPUs."""

    def __init__(self, pool: WorkerPool) -> None:
        self.size, self._pool = pool.size, pool

    def submit(self, job: str, **arguments: Any) -> Future[Any]:
        return self._pool.submit(job, low_priority=True, **arguments)

    def close(self) -> None:
        self._pool.close()


class Processes:
    """Worker pools, each started on first use.

    workers: the size of the share used by jobs that request no size; by default, all CPUs but one.
    workers_max: the maximum number of processes for the lecturer's background jobs.
    """

    def __init__(self, runs: RunControl, jobs: Jobs) -> None:
        processors, workers = os.cpu_count() or 2, runs.settings.search_workers
        self.workers = workers or max(1, processors - 1)
        self.workers_max = workers or processors
        self._runs, self._jobs = runs, jobs
        self._pools: dict[str, WorkerPool] = {}
        self._common: WorkerPool | None = None
        self._private = {False: threading.Semaphore(PRIVATE_MAX), True: threading.Semaphore(JOBS_MAX + 1)}
        self._lock = threading.RLock()
        self._closed = False

    def _pool(self, name: str, size: int, interactive: bool = False) -> WorkerPool:
        with self._lock:
            if self._closed:
                raise ServerStoppingError(translate("error-stopping"))
            if name not in self._pools:
                self._pools[name] = self._runs.host.pool(size, interactive)
            return self._pools[name]

    def share(self, workers: int | None = None) -> WorkerPool:
        """Return `workers` of the background workers, or the common share for None. Raises TooManyWorkersError."""
        if creator.get().student:
            return _LowPriorityPool(self._pool("students", max(1, self.workers // STUDENT_SHARE)))
        pool = self._pool("background", self.workers_max)
        if workers is None:
            with self._lock:
                self._common = self._common or LimitedPool(pool, self.workers)
                return self._common
        if workers > self.workers_max:
            raise TooManyWorkersError(
                translate("error-range", value=workers, high=self.workers_max, field="workers", low=1)
            )
        return LimitedPool(pool, workers)

    def interactive(self, job: str = "") -> WorkerPool:
        """Return the worker for a short job, which would otherwise wait minutes behind a search."""
        name = "interactive" if not creator.get().student else "checks" if job in CHECKS else "queries"
        return self._pool(name, 1, interactive=True)

    def call(self, job: str, **arguments: Any) -> Any:
        """Run a short job, and return its result. Raises RefusedError after the API timeout, or WorkerError."""
        return self.call_unless(lambda: False, job, **arguments)

    def call_unless(self, is_abandoned: Callable[[], bool], job: str, **arguments: Any) -> Any:
        """Like `call`, but return None without running the job if it is abandoned before its turn."""
        if is_abandoned():
            return None
        future, limit_s = self.interactive(job).submit(job, **arguments), self._runs.settings.api_timeout_s
        until_s = time.monotonic() + limit_s
        while True:
            try:
                return future.result(min(ABANDONED_POLL_S, limit_s))
            except TimeoutError:
                if is_abandoned() and future.cancel():
                    return None
                if time.monotonic() >= until_s:
                    future.cancel()
                    raise RefusedError("answer-overdue", 504, seconds=int(limit_s)) from None

    def call_private(self, job: str, **arguments: Any) -> Any:
        """Run `private` for the current request."""
        return self._jobs.complete(self.private(job, **arguments))

    def private(self, job: str, **arguments: Any) -> Task[Any]:
        """Run a long job in a private worker, which ends if the task is stopped. Raises RefusedError or WorkerError."""
        current = current_job.get()
        is_student = bool(creator.get().student if current is None else current.students)
        free, until_s = self._private[is_student], time.monotonic() + self._runs.settings.api_timeout_s
        while not free.acquire(blocking=False):
            if time.monotonic() > until_s:
                raise RefusedError("server-busy", 503)
            yield ()
        spare = "student-replays" if is_student else "replays"
        with self._lock:
            pool = self._pools.pop(spare, None) if job in REPLAYS else None
        pool = pool or self._runs.host.pool(1, interactive=current is None or current.work is None)
        is_kept = False
        try:
            result = yield from result_of(
                (_LowPriorityPool(pool) if is_student else pool).submit(job, **arguments)
            )
            with self._lock:
                is_kept = job in REPLAYS and not self._closed and self._pools.setdefault(spare, pool) is pool
            return result
        finally:
            free.release()
            if not is_kept:
                pool.close()

    def close(self) -> None:
        """Shut down the shared workers. Background work that is still running cannot start new ones."""
        with self._lock:
            self._closed = True
        for pool in list(self._pools.values()):
            pool.close()
