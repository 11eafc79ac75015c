"""The Kubernetes API over HTTP, `/k8s/RUN/`: for kubectl, Helm, operators and scripts."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from flask import Blueprint, Request, Response, request
from werkzeug.exceptions import HTTPException

from app.kubeapi.client import Client
from app.kubeapi.http.access import authenticate
from app.kubeapi.http.exec import execute
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.responses import plain
from app.kubeapi.http.routing import route
from app.kubeapi.ports import Server
from app.orchestration.status import ApiError, status
from app.vocabulary.problem import Problem

METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE")


def _itself(proxy: Any) -> Request:
    """The request, not what stands for it: a stream outlives the moment in which Flask knows which one is meant."""
    found: Request = proxy._get_current_object()
    return found


def kubernetes(server: Callable[[], Server], role: Callable[[], str]) -> Blueprint:
    """Create the blueprint. `role` returns the role of the current request's token, or ""."""
    api = Blueprint("kubernetes", __name__, url_prefix="/k8s")

    @api.route("/<run>/", defaults={"path": ""}, methods=METHODS)
    @api.route("/<run>/<path:path>", methods=METHODS)
    def ask(run: str, path: str) -> Response:
        name, granted = authenticate(server(), run, role())
        return route(server(), KubeRequest(server(), name, granted, path, _itself(request)))

    @api.route("/<run>/api/v1/namespaces/<namespace>/pods/<pod>/exec", websocket=True)
    def enter(run: str, namespace: str, pod: str) -> Response:
        name, granted = authenticate(server(), run, role())
        client = Client(server().cluster(name), "", granted == "drive")
        client.authorize_write()
        return execute(client, namespace, pod, request)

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
