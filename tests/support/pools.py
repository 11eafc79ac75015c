"""A worker pool without processes, whose jobs end as a test decides."""

from __future__ import annotations

from concurrent.futures import Future
from typing import Any

from app.experiments.workers.interface import WorkerError
from app.experiments.workers.jobs import run_job


class ScriptedPool:
    """Runs the first `answers` jobs in this process. The others fail if `fails`, and otherwise never finish."""

    size = 1

    def __init__(self, answers: int = 0, fails: bool = False) -> None:
        self.answers, self.fails = answers, fails
        self.jobs: list[str] = []
        self.closed = self.low_priority = False

    def submit(
        self, job: str, low_priority: bool = False, on_progress: Any = None, **arguments: Any
    ) -> Future[Any]:
        future: Future[Any] = Future()
        self.jobs.append(job)
        self.low_priority |= low_priority
        if len(self.jobs) <= self.answers:
            future.set_result(run_job(job, arguments))
        elif self.fails:
            future.set_exception(WorkerError("lost"))
        return future

    def close(self) -> None:
        self.closed = True
