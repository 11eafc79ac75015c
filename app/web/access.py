"""Authorise HTTP requests by what their views declare with `route_access.Access`."""

from __future__ import annotations

import hmac
from collections.abc import Callable

from flask import Flask, Response, current_app, g, has_request_context, request
from werkzeug import Request
from werkzeug.wrappers import Response as BaseResponse

from app.history.ownership import NO_STUDENT, Creator, creator
from app.i18n import translate_code
from app.kubeapi.http.access import secret_of
from app.orchestration.objects.api_status import ApiError
from app.server.classes.classroom import WATCHER, Classroom
from app.server.common.errors import RefusedError
from app.server.common.permissions import read_only
from app.server.streaming.validation import COOKIE
from app.web.errors import error_response
from app.web.route_access import Access, Grant, InPoll, Permission, requested_access

UNCHECKED_PATHS = ("/static/", "/api/docs", "/k8s/")
"""Assets and API documentation are public. The Kubernetes endpoint authorises its own requests."""
VISITOR_TOKEN = "synod.visitor_token"
"""The WSGI environ key of the token for which a server without tokens has admitted a request that is not direct."""
MONITORING_PATH = "/metrics"
"""It has no run's content, so a monitoring system can read it with the watch token also in a class."""


def request_token() -> str | None:
    """Return the current request's token."""
    return token_in(request)


def token_in(request: Request) -> str | None:
    """Return the token from the Authorization header, the query string or the cookie."""
    header = request.headers.get("Authorization", "")
    if header.startswith("Bearer "):
        return header.removeprefix("Bearer ").strip()
    return request.args.get("token") or request.cookies.get(COOKIE)


def set_token_cookie(response: BaseResponse, token: str, samesite: str, max_age_s: int | None = None) -> None:
    """Keep a token in the browser. Under a path prefix, other applications on the same host do not receive it."""
    path, secure = request.script_root or "/", request.is_secure
    response.set_cookie(COOKIE, token, max_age_s, path=path, httponly=True, samesite=samesite, secure=secure)


def role() -> str:
    """Return the caller's server-wide role: "drive", "watch", or "" (also for an embed token)."""
    found: str = current_app.extensions["synod"].runs.role(request_token())
    return found


def _classroom() -> Classroom:
    classroom: Classroom = current_app.extensions["synod"].classroom
    return classroom


def student() -> str:
    """Return the ID of the calling student, or "" if the caller is not a student."""
    return _classroom().student_of(request_token())


def cookie_student() -> str:
    """Return the student whose identity the browser keeps, even if this request has another token, or ""."""
    return _classroom().student_of(request.cookies.get(COOKIE))


def reader() -> str:
    """Return the calling student, `WATCHER` for the watch token in a class, or "" if the caller may read every run."""
    return _classroom().reader_of(request_token())


def role_on(run: str) -> str:
    """Return the caller's role on one run. A student drives their own. Raises RefusedError."""
    caller = student()
    return _classroom().role_on(caller, run) if caller else role()


def readable_seq(wanted: int | None = None) -> int | None:
    """Return `wanted`, or the last entry of the request's run that the caller may read if that is earlier.

    None stands for the end of the log. There is a limit while a class votes on a lesson's question.
    """
    return min((seq for seq in (wanted, g.get("last_seq")) if seq is not None), default=None)


def kubernetes_caller() -> Callable[[str, str], str]:
    """Return a lookup of the caller's role that also works after the request, while a watch is open."""
    classroom, token, granted = _classroom(), request_token(), role()
    watch_token = current_app.extensions["synod"].settings.token_watch if classroom.enabled else ""

    def reader_of(run: str, secret: str) -> str:
        if watch_token and hmac.compare_digest(secret.encode(), secret_of(watch_token, run).encode()):
            return WATCHER
        return classroom.student_of_secret(secret, run) or classroom.reader_of(token)

    def role_of(run: str, secret: str) -> str:
        """Return the role that the token, or a reader's secret in the URL, has on a run. Raises ApiError."""
        caller = "" if granted == "drive" else reader_of(run, secret)
        if has_request_context():
            creator.set(Creator(caller))
        try:
            found = classroom.role_on(caller, run) if caller else granted
            withheld = classroom.withheld_from(caller, run)
            if withheld and withheld.question:  # The API would show the end of the recording.
                raise RefusedError("poll-open", 403)
            return found
        except RefusedError as error:
            raise ApiError("NotFound" if error.status == 404 else "Forbidden", str(error)) from None

    return role_of


def install(app: Flask) -> None:
    """Check every request before its parameters are validated or its view runs."""
    app.before_request(_check_access)
    app.teardown_request(_end_request)


def _end_request(_error: BaseException | None) -> None:
    read_only.set(False)
    creator.set(NO_STUDENT)


def _check_access() -> Response | None:
    if request.path.startswith(UNCHECKED_PATHS):
        return None
    access, granted = requested_access(), role()
    required = access.permission
    read_only.set(granted != "drive")
    if required is Permission.PUBLIC or granted == "drive":
        return None
    if granted == "watch" and required is Permission.DRIVE:
        return _reject(403, "watch-only")
    caller = reader()
    if granted == "watch" and (not caller or request.path == MONITORING_PATH):
        return None
    if caller:
        # Without a rule, Flask answers 404 or 405.
        if request.url_rule is not None:
            g.last_seq = _authorize_student(caller, access)
        return None
    scope = _classroom().embed_scope(request_token())
    if not scope and _classroom().enabled:
        return error_response(401, "token-unknown", translate_code("refused", "class-link"))
    if not scope:
        return _reject(401, "token-unknown")
    if required is Permission.READ_RUN and (request.view_args or {}).get("run") == scope:
        return None
    return _reject(403, "token-scope")


def _authorize_student(caller: str, access: Access) -> int | None:
    """Check the request of a student or of `WATCHER`, and set the context in which it runs. Raises RefusedError.

    Returns the last entry that the response may reveal, or None for no limit.
    """
    classroom, parameters = _classroom(), request.view_args or {}
    if access.grant is None:
        raise RefusedError("lecturer-only", 403)
    if access.grant is Grant.PAGE:
        return None
    if access.grant is Grant.OWN:
        classroom.require_owner(caller, parameters["run"])
    runs = [parameters[name] for name in ("run", "other") if name in parameters]
    if "other" in parameters:
        runs = classroom.require_expired_sides(caller, runs)
    roles = [classroom.role_on(caller, run) for run in runs]
    read_only.set(access.grant is Grant.READ or caller == WATCHER)
    if access.grant is not Grant.SHARED:
        creator.set(Creator(caller, copies_secrets="watch" not in roles))
    last_seq = None
    for withheld in filter(None, (classroom.withheld_from(caller, run) for run in runs)):
        if access.poll < (InPoll.ANY if withheld.question else InPoll.LIVE):
            raise RefusedError("poll-open", 403)
        last_seq = withheld.question.seq if withheld.question else None
    return last_seq


def _reject(status: int, code: str) -> Response:
    return error_response(status, code, translate_code("refused", code))
