"""The Kubernetes API over HTTP, `/k8s/RUN/`: for kubectl, Helm, operators and scripts."""

from __future__ import annotations

from typing import Any

from flask import Blueprint, Request, Response, request
from werkzeug.exceptions import HTTPException

from app.orchestration.status import ApiError, status
from app.server.service import Synod
from app.vocabulary.problem import Problem
from app.web.kubernetes.access import may
from app.web.kubernetes.answers import plain
from app.web.kubernetes.asked import Asked
from app.web.kubernetes.exec import execute
from app.web.kubernetes.requests import answer

METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE")


def _itself(proxy: Any) -> Request:
    """The request, not what stands for it: a stream outlives the moment in which Flask knows which one is meant."""
    found: Request = proxy._get_current_object()
    return found


def kubernetes(synod: Synod) -> Blueprint:
    """The blueprint."""
    api = Blueprint("kubernetes", __name__, url_prefix="/k8s")

    @api.route("/<run>/", defaults={"path": ""}, methods=METHODS)
    @api.route("/<run>/<path:path>", methods=METHODS)
    def ask(run: str, path: str) -> Response:
        name, role = may(synod, run)
        return answer(synod, Asked(name, role, path, _itself(request)))

    @api.route("/<run>/api/v1/namespaces/<namespace>/pods/<pod>/exec", websocket=True)
    def enter(run: str, namespace: str, pod: str) -> Response:
        name, _ = may(synod, run, driving=True)
        return execute(synod.kubernetes.cluster(name), namespace, pod, request)

    @api.errorhandler(ApiError)
    def refused(error: ApiError) -> Response:
        return plain(error.body(), error.code)

    @api.errorhandler(Problem)
    def failed(error: Problem) -> Response:
        return plain(status("Failure", str(error), "ServiceUnavailable", 503), 503)

    @api.errorhandler(HTTPException)
    def not_served(error: Any) -> Response:
        code = int(error.code or 500)
        reason = {404: "NotFound", 405: "MethodNotAllowed", 413: "RequestEntityTooLarge"}.get(
            code, "BadRequest"
        )
        return plain(status("Failure", str(error.description), reason, code), code)

    return api
