"""Run, limit and stop every kind of job. A feature supplies a task, and a function that stores its results."""

from __future__ import annotations

import logging
import threading
import time
from collections import defaultdict
from collections.abc import Callable
from contextlib import closing
from typing import Any, TypeVar

from app.experiments.workers.interface import WorkerError
from app.experiments.workers.tasks import PAUSE_S, Task
from app.history.ownership import creator
from app.i18n import translate, translate_code
from app.runs.registry import new_run_id
from app.server.common.errors import RefusedError
from app.server.control import RunControl
from app.server.jobs.job import (
    ALL_PPM,
    IMPORT,
    NEW_RUN,
    Job,
    JobStoppedError,
    Kind,
    ServerStoppingError,
    current_job,
)
from app.vocabulary.errors import SynodError

T = TypeVar("T")
Save = Callable[[Job, str], None]
"""Stores what a job has found so far, with the state that the job is about to have."""
JOBS_MAX = 2
"""How many jobs one student may have in progress."""
QUERIES_MAX = 2
"""How many of one student's queries are answered at a time. Further ones wait."""
CLOSE_S = 3.0
"""How long a stopping server waits for its jobs to be saved."""

log = logging.getLogger(__name__)


class Jobs:
    """The running and recently finished jobs.

    To stop a task, JobStoppedError or ServerStoppingError is raised where it yields. It may yield again to clean up.
    """

    def __init__(self, runs: RunControl) -> None:
        self._runs = runs
        self._jobs: dict[str, Job] = {}
        self._queries: dict[str, threading.Semaphore] = defaultdict(lambda: threading.Semaphore(QUERIES_MAX))
        self._closing = False
        self.lock = threading.RLock()
        """Hold this to decide on a job and start it in one step."""

    # -- background jobs ----------------------------------------------------------------------------

    def require_room(self, kind: Kind, student: str = "") -> None:
        """Raise RefusedError if no more jobs of this kind may start."""
        if kind.running_max and not (student and kind.in_quota):
            count = sum(bool(job.students) == bool(student) for job in self.active(kind))
            if count >= kind.running_max:
                raise RefusedError(kind.limit_code, 409, most=kind.running_max)

    def start(
        self,
        kind: Kind,
        id: str,
        work: Any,
        task: Task[None],
        save: Save = lambda job, state: None,
        student: str = "",
    ) -> Job:
        """Run a task in the background. `save` is called periodically and at its end. Raises RefusedError."""
        job, request = Job(id, kind, {student} - {""}, work), current_job.get()
        with self.lock:
            self.require_room(kind, student)
            if request is not None and request.work is None:
                # The job takes the place of the student's request in their quota.
                self.end_request(request)
                if request.stop_reason:
                    job.stop(request.stop_reason)
            self._jobs[id] = job
        self._runs.host.spawn(kind.name, self._run(job, task, save))
        return job

    def get(self, kind: Kind, id: str) -> Job | None:
        job = self._jobs.get(id)
        return job if job is not None and job.kind == kind and job.work is not None else None

    def kept(self, kind: Kind) -> list[Job]:
        """Return the running and recently finished jobs of a kind, the latest last."""
        return [job for job in list(self._jobs.values()) if job.kind == kind]

    def active(self, kind: Kind) -> list[Job]:
        """Return the jobs of a kind that are in progress."""
        return [job for job in self.kept(kind) if job.active]

    def cancel(self, kind: Kind, id: str) -> None:
        """Stop a job, if it is running. A student who shares it with others only leaves it. Raises RefusedError."""
        if (job := self.get(kind, id)) is not None and job.state == "running":
            self._cancel(job)

    def _cancel(self, job: Job) -> None:
        student = creator.get().student
        with self.lock:
            if student and student not in job.students:
                raise RefusedError("lecturer-only", 403)
            if student and len(job.students) > 1:
                job.students.remove(student)
                job.left.add(student)
            else:
                job.stop()

    def interrupt(self) -> None:
        """Stop all jobs because the server stops, without waiting for them."""
        self._closing = True

    def join(self) -> None:
        """Wait for up to `CLOSE_S` until the interrupted jobs are saved."""
        until_s = time.monotonic() + CLOSE_S
        while time.monotonic() < until_s and any(
            job.state == "running" and job.work is not None for job in list(self._jobs.values())
        ):
            self._runs.host.sleep(PAUSE_S)

    def _run(self, job: Job, task: Task[None], save: Save) -> Task[None]:
        current_job.set(job)
        state, due_s, is_saved = "done", 0.0, True
        try:
            with closing(self._stoppable(job, task)) as steps:
                for awaited in steps:
                    if time.monotonic() >= due_s:
                        is_saved = _try_save(save, job, "running", is_saved)
                        due_s = time.monotonic() + job.kind.save_s
                    yield awaited
        except ServerStoppingError:
            state = "stopped"
        except JobStoppedError as reason:
            state, job.error = "stopped", "" if reason.code == "job-stopped" else reason.sentence
        except Exception as error:
            state, job.error = ("stopped", "") if self._closing else ("failed", _describe_failure(job, error))
        if not _try_save(save, job, state, is_saved):
            state, job.error = "failed", job.error or translate("error-job-not-saved")
        self._finish(job, state)

    def _stoppable(self, job: Job, task: Task[T]) -> Task[T]:
        """Run a task, and raise in it when the job or the server must stop."""
        was_stopped = False
        try:
            awaited = next(task)
            while True:
                yield awaited
                if job.stop_reason and not was_stopped:
                    was_stopped, awaited = True, task.throw(job.stop_reason)
                elif self._closing:
                    awaited = task.throw(ServerStoppingError(translate_code("replay", "server-stopping")))
                else:
                    awaited = next(task)
        except StopIteration as end:
            result: T = end.value
            return result
        finally:
            task.close()

    def _finish(self, job: Job, state: str) -> None:
        with self.lock:
            job.state = state
            if self._jobs.get(job.id) is job:
                self._jobs[job.id] = self._jobs.pop(job.id)  # Order them by their end.
            finished = [one for one in self._jobs.values() if one.kind == job.kind and one.state != "running"]
            for old in finished[: -job.kind.kept]:
                del self._jobs[old.id]

    # -- requests that wait for their work ----------------------------------------------------------

    def complete(self, task: Task[T]) -> T:
        """Run a task for the current request, and return its result. Raises JobStoppedError or ServerStoppingError."""
        job = current_job.get() or Job("", NEW_RUN, set())
        if job.stop_reason:
            raise job.stop_reason
        return self._runs.host.complete(self._stoppable(job, task))

    def begin_request(self, student: str, kind: Kind) -> Job:
        """Count a student's request as the `current_job`, until `end_request`. Raises RefusedError."""
        with self.lock:
            own = [job for job in self._of_students() if student in job.students and job.kind.in_quota]
            active = sum(job.active for job in own)
            # Some work takes a while to notice that it was stopped.
            if max(active, len(own) - active) >= JOBS_MAX:
                raise RefusedError("student-jobs-max", 409, most=JOBS_MAX)
            job = Job(new_run_id(), kind, {student})
            self._jobs[job.id] = job
        current_job.set(job)
        return job

    def end_request(self, job: Job) -> None:
        with self.lock:
            self._jobs.pop(job.id, None)

    def begin_query(self, student: str) -> Callable[[], None]:
        """Wait for a student's turn at a short request, and return the function that ends it. Raises RefusedError."""
        with self.lock:
            queries = self._queries[student]
        if not queries.acquire(timeout=self._runs.settings.api_timeout_s):
            raise RefusedError("server-busy", 503)
        return queries.release

    # -- the jobs of a class ------------------------------------------------------------------------

    def of_students(self, student: str = "") -> list[tuple[str, Job]]:
        """Return (student, job) for the jobs in progress of one student, or of all."""
        found = [(one, job) for job in self._of_students() if job.active for one in sorted(job.students)]
        return [(one, job) for one, job in found if student in ("", one)]

    def _of_students(self) -> list[Job]:
        """Return the students' running jobs. A replay that resumed after a restart is one too."""
        found = [job for job in list(self._jobs.values()) if job.students and job.state == "running"]
        followed = {name for job in found for name in (job.id, job.run)}
        for live in list(self._runs.registry.live.values()):
            progress = live.condition()["rebuilding"] if live.replaying and live.stored.owner else None
            if progress and live.run not in followed:
                ppm = ALL_PPM * progress["at_us"] // max(1, progress["reached_us"])
                found.append(Job(live.run, IMPORT, {live.stored.owner}, reached_ppm=ppm, run=live.run))
        return found

    def stop_student_job(self, id: str) -> None:
        """Stop a student's job. A student can stop only their own. Raises RefusedError."""
        job = next((job for _, job in self.of_students(creator.get().student) if job.id == id), None)
        if job is None:
            raise RefusedError("job-unknown", 404)
        self._stop_student_job(job)

    def stop_students(self) -> None:
        """Stop the jobs of all students."""
        for _, job in self.of_students():
            self._stop_student_job(job)

    def _stop_student_job(self, job: Job) -> None:
        self._cancel(job)
        if job.work is None and job.id == job.run:  # No task follows this resumed replay.
            self._runs.call_in_loop(lambda: self._runs.registry.discard(job.run), run=job.run)


def _try_save(save: Save, job: Job, state: str, log_failure: bool) -> bool:
    """Save a job, and return whether that worked. A full disk must not end its work."""
    try:
        save(job, state)
    except Exception:
        if log_failure:
            log.exception("The %s job %s could not be saved", job.kind.name, job.id)
        return False
    return True


def _describe_failure(job: Job, error: Exception) -> str:
    """Return the message for a job's failure. The details of an unexpected one are logged."""
    if isinstance(error, SynodError) and not isinstance(error, WorkerError):
        return error.sentence
    log.error("The %s job %s failed", job.kind.name, job.id, exc_info=error)
    return error.sentence if isinstance(error, WorkerError) else translate("error-job-failed")
