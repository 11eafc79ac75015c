"""A job: work whose cost depends on the request, so that it has limits and can be stopped."""

from __future__ import annotations

import time
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from app.server.common.errors import RefusedError
from app.vocabulary.errors import SynodError

ALL_PPM = 1_000_000
TIMEOUT_MIN, STUDENT_TIMEOUT_MIN = 24 * 60, 30


class Kind(NamedTuple):
    """A kind of job.

    running_max: how many run at a time, or 0 for any number. Students' jobs are counted separately.
    limit_code: the error code for one more.
    in_quota: a student's job counts towards their own quota instead of `running_max`.
    save_s: the interval between saves. kept: how many finished jobs stay in memory.
    """

    name: str
    running_max: int = 0
    limit_code: str = ""
    in_quota: bool = False
    save_s: float = 3.0
    kept: int = 32


IMPORT = Kind("import", 4, "too-many-openings", in_quota=True, kept=100)
NEW_RUN = Kind("new-run", in_quota=True)
EXPORT = Kind("export", in_quota=True)
VERIFICATION = Kind("verification", in_quota=True)
MEASUREMENT = Kind("measurement", 4, "measurements-max")
SEEDS = Kind("seeds", 4, "measurements-max", in_quota=True, kept=100)
SEARCH = Kind("search", 4, "too-many-searches", save_s=0.5)
SHRINK = Kind("shrink")
COMPARISON = Kind("comparison", 2, "too-many-comparisons")
WHAT_IF = Kind("what-if", 4, "too-many-futures")
TALK_UPKEEP = Kind("talk-upkeep")
SCALABILITY = Kind("scalability")


class JobStoppedError(RefusedError):
    """A user or a limit stopped a job. If it was a replay, its run is deleted."""

    def __init__(self, code: str = "job-stopped", **fields: int) -> None:
        super().__init__(code, 409, **fields)


class ServerStoppingError(SynodError):
    """The server stops before a job has finished. A replay continues after the next start."""

    code, status = "server-stopping", 503


@dataclass(eq=False)
class Job:
    """A job. state: running, done, stopped or failed. error: why it failed, or which limit stopped it.

    students: those who wait for it. The lecturer's has none. left: those who no longer do.
    work: what its feature needs to report it. It is None if a request waits for the job.
    run: the run that it is replaying, or "".
    """

    id: str
    kind: Kind
    students: set[str]
    work: Any = None
    state: str = "running"
    error: str = ""
    reached_ppm: int = 0
    run: str = ""
    left: set[str] = field(default_factory=set)
    started_s: float = field(default_factory=time.monotonic)
    _reason: JobStoppedError | None = None

    def stop(self, reason: JobStoppedError | None = None) -> None:
        """Have `reason` raised in the job's task, where it next yields."""
        self._reason = self._reason or reason or JobStoppedError()

    @property
    def stop_reason(self) -> JobStoppedError | None:
        """Why the job must stop, if it must."""
        minutes = STUDENT_TIMEOUT_MIN if self.students else TIMEOUT_MIN
        if self._reason is None and time.monotonic() - self.started_s > 60 * minutes:
            self.stop(JobStoppedError("job-timeout", minutes=minutes))
        return self._reason

    @property
    def active(self) -> bool:
        """Whether it is running, with no request to stop."""
        return self.state == "running" and self.stop_reason is None


current_job: ContextVar[Job | None] = ContextVar("current_job", default=None)


def report_to_job(ppm: int) -> None:
    """Set the progress of the current job, if there is one."""
    if (job := current_job.get()) is not None:
        job.reached_ppm = ppm
