"""What a student of a class, or the watch token in a class, may request over HTTP. Every other route is denied."""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum

from app.history.ownership import Creator, creator
from app.server.classes.classroom import WATCHER, Classroom
from app.server.common.errors import RefusedError
from app.server.common.permissions import read_only

API = "/api/v1"
RUN_PARAMETERS = ("run", "other")


class Grant(Enum):
    """Runs that the request creates belong to the student, except with `SHARED`."""

    PAGE = "page"  # The dashboard's HTML. It has no data, and reports by itself that a run is private.
    READ = "read"  # Changes nothing. The student must be allowed to read every run in the path.
    SHARED = "shared"  # Creates something for the whole class.
    CREATE = "create"  # Creates a run, or changes the student's own data.
    COPY = "copy"  # Creates a run from one that the student may read. Another's Secret values are not copied.
    OWN = "own"  # The run in the path must be the student's own.


_API_ROUTES = {
    Grant.READ: """
        GET /challenges, GET /checks, GET /class, GET /class/jobs,
        GET /demos, GET /exports, GET /learn-index, GET /lessons, GET /lessons/<lesson>, GET /profiles, GET /runs,
        GET /practice/<kind>/<seed>,
        GET /scalability, GET /scenarios, GET /searches, GET /switches, GET /traces,
        GET /workloads, POST /clusters/targets, POST /texts, POST /texts/kind,
        GET /questions, GET /measurements, GET /measurements/<measurement>,
        GET /measurements/<measurement>/exports/<format>,
        GET /runs/<run>, GET /runs/<run>/balance, GET /runs/<run>/challenge, GET /runs/<run>/commands/<seq>,
        GET /runs/<run>/difference/<other>, GET /runs/<run>/entries,
        GET /runs/<run>/exports/<file>, GET /runs/<run>/file, GET /runs/<run>/keyframe, GET /runs/<run>/kubeconfig,
        GET /runs/<run>/landmarks, GET /runs/<run>/manifests/<seq>, GET /runs/<run>/operations,
        GET /runs/<run>/pods/<namespace>/<name>/why, GET /runs/<run>/replay, GET /runs/<run>/verdicts,
        GET /runs/<run>/summary, GET /runs/<run>/exercise, GET /runs/<run>/follow, GET /runs/<run>/messages/<message>,
        GET /runs/<run>/leaders, POST /runs/<run>/documents, GET /runs/<run>/design, POST /designs, POST /states,
        POST /states/text, GET /runs/<run>/practice, GET /runs/<run>/talk, GET /talks, GET /run-filters,
        GET /runs/<run>/remedies/<remedies>, GET /runs/<run>/sides/<other>, GET /links,
        GET /runs/<run>/alternatives/<seq>, GET /runs/<run>/series, GET /runs/<run>/series.csv,
        GET /runs/<run>/senders, GET /runs/<run>/slide-chart, GET /runs/<run>/private,
        GET /runs/<run>/repeat, GET /runs/<run>/draft, GET /runs/<run>/comparison/<other>
    """,
    Grant.SHARED: "POST /lessons/<lesson>/open, POST /experiments/<experiment>/open",
    Grant.CREATE: """
        POST /challenges/<challenge>/open, POST /clusters, POST /files, POST /openings/cluster,
        POST /openings, GET /openings/<opening>, DELETE /openings/<opening>,
        POST /runs, POST /storms, POST /trace, POST /traces/<switch>/open,
        POST /measurements, DELETE /measurements/<measurement>, POST /measurements/<measurement>/open,
        POST /class/answers, POST /class/practice,
        POST /class/name, POST /class/progress, POST /class/sandbox, DELETE /class/jobs/<job>,
        POST /runs/<run>/remedies, DELETE /runs/<run>/remedies/<remedies>,
        POST /runs/<run>/comparison/<other>, DELETE /runs/<run>/comparison/<other>,
        DELETE /links/<first>/<second>
    """,
    Grant.COPY: """
        POST /runs/<run>/afresh, POST /runs/<run>/branch, POST /runs/<run>/repeat,
        POST /runs/<run>/comparison/<other>/open, POST /runs/<run>/talks, POST /runs/<run>/alternatives/<seq>/branch
    """,
    Grant.OWN: """
        POST /runs/<run>/commands, GET /runs/<run>/embed, GET /runs/<run>/notes, PUT /runs/<run>/notes,
        PUT /runs/<run>/name, POST /runs/<run>/open, POST /runs/<run>/pace, POST /runs/<run>/preview,
        POST /runs/<run>/verify, PUT /runs/<run>/talk, DELETE /runs/<run>
    """,
}
GRANTS = {
    **{
        ("GET", path): Grant.PAGE
        for path in (
            "/",
            "/runs",
            "/measure",
            "/learn",
            "/practice",
            "/r/<run>",
            "/what-if/<run>",
            "/beside/<run>/<other>",
        )
    },
    ("GET", "/embed/<run>"): Grant.READ,
    **{
        (method, API + path): grant
        for grant, routes in _API_ROUTES.items()
        for method, path in map(str.split, routes.split(","))
    },
}
"""(method, URL rule) -> what a student may do there."""

_UP_TO_QUESTION = """
    GET /runs/<run>, GET /runs/<run>/entries, GET /runs/<run>/keyframe, GET /runs/<run>/landmarks,
    GET /runs/<run>/verdicts, GET /runs/<run>/challenge, GET /runs/<run>/exercise, GET /runs/<run>/talk
"""
"""The routes that work on a lesson's recording during its poll. They send no entry after the question."""
_UP_TO_NOW = f"""
    {_UP_TO_QUESTION}, GET /runs/<run>/balance, GET /runs/<run>/commands/<seq>, GET /runs/<run>/kubeconfig,
    GET /runs/<run>/leaders, GET /runs/<run>/manifests/<seq>, GET /runs/<run>/messages/<message>,
    GET /runs/<run>/operations, GET /runs/<run>/summary, POST /runs/<run>/documents,
    GET /runs/<run>/series, GET /runs/<run>/series.csv, GET /runs/<run>/senders, GET /runs/<run>/slide-chart,
    GET /runs/<run>/private
"""
"""The routes that work on a live run during a poll. They neither simulate it, nor give the means to do so."""
LESSON_POLL_ROUTES, LIVE_POLL_ROUTES = (
    {(method, API + path) for method, path in map(str.split, routes.split(","))}
    for routes in (_UP_TO_QUESTION, _UP_TO_NOW)
)


def authorize_student(
    classroom: Classroom, student: str, method: str, rule: str, parameters: Mapping[str, str]
) -> int | None:
    """Check a student's request, and set the context in which it runs. Raises RefusedError.

    Returns the last entry that the response may reveal, or None for no limit.
    """
    route = "GET" if method == "HEAD" else method, rule
    grant = GRANTS.get(route)
    if grant is None:
        raise RefusedError("lecturer-only", 403)
    if grant is Grant.PAGE:
        return None
    if grant is Grant.OWN:
        classroom.require_owner(student, parameters["run"])
    runs = [parameters[name] for name in RUN_PARAMETERS if name in parameters]
    if "/comparison/" in rule:
        runs = classroom.require_expired_sides(student, runs)
    roles = [classroom.role_on(student, run) for run in runs]
    read_only.set(grant is Grant.READ or student == WATCHER)
    if grant is not Grant.SHARED:
        creator.set(Creator(student, copies_secrets="watch" not in roles))
    last_seq = None
    for withheld in filter(None, (classroom.withheld_from(student, run) for run in runs)):
        if route not in (LESSON_POLL_ROUTES if withheld.question else LIVE_POLL_ROUTES):
            raise RefusedError("poll-open", 403)
        last_seq = withheld.question.seq if withheld.question else None
    return last_seq
