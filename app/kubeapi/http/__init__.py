"""The Kubernetes API over HTTP, `/k8s/RUN/`: for kubectl, Helm, operators and scripts."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from flask import Blueprint, Request, Response, request
from werkzeug.exceptions import HTTPException

from app.kubeapi.client import Client
from app.kubeapi.http.access import RoleOf, authenticate, has_access
from app.kubeapi.http.authorization import authorize
from app.kubeapi.http.exec import execute
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.responses import StreamResponse, json_response
from app.kubeapi.http.routing import route
from app.kubeapi.ports import Server
from app.orchestration.objects.api_status import ApiError, status
from app.vocabulary.errors import SynodError

METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE")


def _unwrap_request(proxy: Any) -> Request:
    """Unwrap Flask's request proxy, because a streamed response outlives the request context."""
    unwrapped: Request = proxy._get_current_object()
    return unwrapped


def _respond(server: Server, address: str, path: str, role: RoleOf) -> Response:
    """Authenticate and handle the current request. A stream lasts only as long as the client's access."""
    run, granted = authenticate(server, address, role)
    response = route(server, KubeRequest(server, run, granted, path, _unwrap_request(request)))
    if isinstance(response, StreamResponse):
        response.continue_while(lambda: has_access(server, address, role))
    return response


def kubernetes(server: Callable[[], Server], caller: Callable[[], RoleOf]) -> Blueprint:
    """Create the blueprint. `caller` returns the role lookup for the current request's token."""
    api = Blueprint("kubernetes", __name__, url_prefix="/k8s")

    @api.route("/<run>/", defaults={"path": ""}, methods=METHODS)
    @api.route("/<run>/<path:path>", methods=METHODS)
    def ask(run: str, path: str) -> Response:
        return _respond(server(), run, path, caller())

    @api.route("/<run>/api/v1/namespaces/<namespace>/pods/<pod>/exec", websocket=True)
    def enter(run: str, namespace: str, pod: str) -> Response:
        name, granted = authenticate(server(), run, caller())
        client = Client(server().cluster(name), "", granted == "drive")
        client.authorize_write()
        path = f"api/v1/namespaces/{namespace}/pods/{pod}/exec"
        authorize(client, KubeRequest(server(), name, granted, path, _unwrap_request(request)))
        return execute(client, namespace, pod, request)

    @api.errorhandler(ApiError)
    def handle_api_error(error: ApiError) -> Response:
        response = json_response(error.body(), error.code)
        if "retryAfterSeconds" in error.details:
            # Kubernetes clients repeat the request by themselves.
            response.headers["Retry-After"] = str(error.details["retryAfterSeconds"])
        return response

    @api.errorhandler(SynodError)
    def handle_synod_error(error: SynodError) -> Response:
        return json_response(status("Failure", str(error), "ServiceUnavailable", 503), 503)

    @api.errorhandler(HTTPException)
    def handle_http_error(error: Any) -> Response:
        code = int(error.code or 500)
        reason = {404: "NotFound", 405: "MethodNotAllowed", 413: "RequestEntityTooLarge"}.get(
            code, "BadRequest"
        )
        return json_response(status("Failure", str(error.description), reason, code), code)

    return api
