"""What code that submits jobs needs to know about workers. It does not depend on processes or Dask."""

from __future__ import annotations

import threading
from collections import deque
from concurrent.futures import CancelledError, Future
from functools import partial
from typing import Any, Protocol

from app.i18n import translate_code
from app.vocabulary.errors import SynodError


class WorkerError(SynodError):
    """A worker raised an exception or died. The exception text has the details and is meant for the server log."""

    code, status = "worker-failed", 503

    @property
    def sentence(self) -> str:
        return translate_code("refused", self.code)


class WorkerPool(Protocol):
    """A pool of workers.

    Attributes:
        size: The number of concurrent jobs.
    """

    size: int

    def submit(self, job: str, **arguments: Any) -> Future[Any]:
        """Submit a job from `app.experiments.workers.jobs.JOBS`. A local pool also takes the options of `Worker.call`."""
        ...

    def close(self) -> None:
        """Shut down the pool and drop the jobs that have not started."""
        ...


class LimitedPool:
    """A share of a pool, limited to `size` concurrent jobs; the rest are queued here. Closing it leaves the pool open."""

    def __init__(self, pool: WorkerPool, size: int) -> None:
        self.size = min(size, pool.size)
        self._pool = pool
        self._lock = threading.Lock()
        self._waiting: deque[tuple[Future[Any], str, dict[str, Any]]] = deque()
        self._busy = 0

    def submit(self, job: str, **arguments: Any) -> Future[Any]:
        """Queue a job."""
        promise: Future[Any] = Future()
        with self._lock:
            self._waiting.append((promise, job, arguments))
        self._dispatch()
        return promise

    def close(self) -> None:
        """Cancel the queued jobs."""
        with self._lock:
            dropped, self._waiting = self._waiting, deque()
        for promise, _, _ in dropped:
            promise.cancel()

    def _dispatch(self) -> None:
        """Pass queued jobs to the pool, up to the concurrency limit."""
        while True:
            with self._lock:
                if self._busy >= self.size or not self._waiting:
                    return
                promise, job, arguments = self._waiting.popleft()
                if not promise.set_running_or_notify_cancel():
                    continue
                self._busy += 1
            try:
                future = self._pool.submit(job, **arguments)
            except BaseException as error:
                self._complete(promise, error, None)
            else:
                future.add_done_callback(partial(self._done, promise))

    def _done(self, promise: Future[Any], future: Future[Any]) -> None:
        error = CancelledError() if future.cancelled() else future.exception()
        self._complete(promise, error, None if error else future.result())
        self._dispatch()

    def _complete(self, promise: Future[Any], error: BaseException | None, result: Any) -> None:
        with self._lock:
            self._busy -= 1
        if error is not None:
            promise.set_exception(error)
        else:
            promise.set_result(result)
