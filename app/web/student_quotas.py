"""Apply the quotas of `app.server.jobs.service` to students' requests."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any

from flask import Flask, Response, g, request

from app.server.jobs.job import Job, current_job
from app.server.service import Synod
from app.web.access import student
from app.web.route_access import requested_access


def install(app: Flask, synod: Synod) -> None:
    """Register the hooks. Call this after `access.install`, which identifies the student."""
    app.before_request(lambda: _begin(synod))
    app.after_request(_hold_while_streaming)
    app.teardown_request(_end)


def _begin(synod: Synod) -> None:
    access = requested_access()
    if access.queues and (caller := student()):
        g.release_quota = synod.jobs.begin_query(caller)
    elif access.job and (caller := student()):
        # A job would otherwise find this out only after its work.
        synod.runs.registry.require_sandbox_quota(caller, access.new_runs)
        g.release_quota = partial(synod.jobs.end_request, synod.jobs.begin_request(caller, access.job))


def _hold_while_streaming(response: Response) -> Response:
    job = current_job.get()
    if job is not None and response.is_streamed and response.status_code == 200 and request.method != "HEAD":
        release = g.pop("release_quota")
        response.response = _until_stopped(response.response, job, release)
        response.call_on_close(release)
    return response


def _until_stopped(chunks: Iterable[Any], job: Job, release: Callable[[], None]) -> Iterator[Any]:
    try:
        for chunk in chunks:
            if job.stop_reason:
                # Break the connection, so that the client does not take the part for the whole file.
                raise job.stop_reason
            yield chunk
    finally:
        release()


def _end(_error: BaseException | None) -> None:
    current_job.set(None)
    g.pop("release_quota", lambda: None)()
