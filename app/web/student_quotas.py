"""Apply the quotas of `app.server.jobs.service` to students' requests."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any

from flask import Flask, Response, g, request

from app.server.jobs.job import EXPORT, IMPORT, NEW_RUN, SEEDS, VERIFICATION, Job, current_job
from app.server.service import Synod
from app.web.access import student
from app.web.student_access import API

JOBS = {
    "POST /files": (IMPORT, 1),
    "POST /openings": (IMPORT, 1),
    "POST /openings/cluster": (IMPORT, 1),
    "POST /clusters": (IMPORT, 1),
    "POST /clusters/targets": (IMPORT, 0),
    "POST /trace": (IMPORT, 1),
    "POST /challenges/<challenge>/open": (NEW_RUN, 1),
    "POST /measurements/<measurement>/open": (NEW_RUN, 1),
    "POST /traces/<switch>/open": (NEW_RUN, 1),
    "POST /runs/<run>/afresh": (NEW_RUN, 1),
    "POST /runs/<run>/branch": (NEW_RUN, 0),  # A detour does not count.
    "POST /runs/<run>/talks": (NEW_RUN, 1),
    "POST /runs/<run>/repeat": (NEW_RUN, 0),  # Nor do the sides of a comparison.
    "POST /runs/<run>/alternatives/<seq>/branch": (NEW_RUN, 0),
    "POST /runs/<run>/remedies": (SEEDS, 0),
    "POST /runs/<run>/comparison/<other>": (SEEDS, 0),
    "POST /runs/<run>/comparison/<other>/open": (NEW_RUN, 0),
    "POST /experiments/<experiment>/open": (NEW_RUN, 0),
    "POST /storms": (NEW_RUN, 2),
    "GET /runs/<run>/exports/<file>": (EXPORT, 0),
    "GET /runs/<run>/file": (EXPORT, 0),
    "POST /runs/<run>/verify": (VERIFICATION, 0),
}
"""Route -> the kind of job that it starts, and how many runs that creates."""
QUERIES = {
    "GET /runs/<run>/alternatives/<seq>",
    "GET /runs/<run>/balance",
    "GET /runs/<run>/challenge",
    "GET /runs/<run>/exercise",
    "GET /runs/<run>/difference/<other>",
    "GET /runs/<run>/comparison/<other>",
    "DELETE /runs/<run>/comparison/<other>",
    "GET /runs/<run>/repeat",
    "GET /runs/<run>/remedies/<remedies>",
    "DELETE /runs/<run>/remedies/<remedies>",
    "GET /runs/<run>/draft",
    "GET /runs/<run>/sides/<other>",
    "GET /runs/<run>/follow",
    "GET /runs/<run>/messages/<message>",
    "GET /runs/<run>/operations",
    "GET /runs/<run>/pods/<namespace>/<name>/why",
    "GET /runs/<run>/design",
    "POST /class/practice",
    "POST /designs",
    "POST /states",
    "POST /states/text",
    "GET /runs/<run>/practice",
    "GET /measurements/<measurement>/exports/<format>",
    "POST /measurements",
    "POST /runs",
    "POST /runs/<run>/preview",
    "POST /texts",
    "POST /texts/kind",
    "PUT /runs/<run>/talk",
}
"""Short requests that use a shared worker or the parser thread. A page sends several at once, so they queue."""


def install(app: Flask, synod: Synod) -> None:
    """Register the hooks. Call this after `access.install`, which identifies the student."""
    app.before_request(lambda: _begin(synod))
    app.after_request(_hold_while_streaming)
    app.teardown_request(_end)


def _begin(synod: Synod) -> None:
    rule = request.url_rule.rule.removeprefix(API) if request.url_rule else ""
    route = f"{'GET' if request.method == 'HEAD' else request.method} {rule}"
    caller = student() if route in JOBS or route in QUERIES else ""
    if caller and route in QUERIES:
        g.release_quota = synod.jobs.begin_query(caller)
    elif caller:
        kind, runs = JOBS[route]
        # A job would otherwise find this out only after its work.
        synod.runs.registry.require_sandbox_quota(caller, runs)
        g.release_quota = partial(synod.jobs.end_request, synod.jobs.begin_request(caller, kind))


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
