"""Route a request for a collection, an object or a subresource by its method."""

from __future__ import annotations

from flask import Response

from app.kubeapi.client import Client
from app.kubeapi.http import writing
from app.kubeapi.http.exec import environment_of
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.listing import list_objects
from app.kubeapi.http.logs import log
from app.kubeapi.http.responses import json_response, object_response
from app.kubeapi.http.watching import watch
from app.kubeapi.resources import ALWAYS_EMPTY, Resource
from app.orchestration.api.writes import has_writable_status
from app.orchestration.manifests.scale import scale_of
from app.orchestration.objects.api_status import ApiError, status

_COLLECTION_VERBS = {"GET": "list", "HEAD": "list", "POST": "create", "DELETE": "deletecollection"}
_OBJECT_VERBS = {"GET": "get", "HEAD": "get", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}
_SUBRESOURCE_VERBS = {**_OBJECT_VERBS, "POST": "create"}
_NO_TRAFFIC = (
    "Synod carries no network traffic. To see where a Service would send it, use kubectl get endpointslices"
)
_UNSUPPORTED = {
    "attach": "simulated containers have no terminal. Use kubectl logs -f or kubectl exec",
    "ephemeralcontainers": "Synod does not simulate debug containers. Use kubectl logs or kubectl exec",
    "portforward": _NO_TRAFFIC,
    "proxy": _NO_TRAFFIC,
    "token": "Synod issues no ServiceAccount tokens. To act as an account, use kubectl --as",
}
"""Why Synod lacks these subresources of Kubernetes."""


def serve_collection(client: Client, request: KubeRequest, resource: Resource) -> Response:
    """Serve a list, watch, create or deletecollection."""
    verb = _verb(request, resource, _COLLECTION_VERBS, resource.verbs)
    if verb == "list":
        return (watch if request.flag("watch") else list_objects)(client, request, resource)
    return (writing.create if verb == "create" else writing.delete_collection)(client, request, resource)


def serve_object(client: Client, request: KubeRequest, resource: Resource) -> Response:
    """Serve a get, update, patch or delete."""
    verb = _verb(request, resource, _OBJECT_VERBS, resource.verbs)
    if verb == "get":
        return object_response(request, resource, _get(client, request, resource))
    if verb == "delete":
        return writing.delete(client, request, resource)
    written = writing.change(client, request, resource)
    return object_response(request, resource, written.document, 201 if written.created else 200)


def serve_subresource(client: Client, request: KubeRequest, resource: Resource) -> Response:
    """Serve scale, status, eviction, binding or log."""
    subresource = next(
        (candidate for candidate in resource.subresources if candidate.name == request.subresource), None
    )
    if subresource is None and (why := _UNSUPPORTED.get(request.subresource)):
        raise ApiError(
            "BadRequest", f"{resource.qualified_name}/{request.subresource} is not supported: {why}"
        )
    if subresource is None:
        raise ApiError("NotFound", "the server could not find the requested resource")
    verb = _verb(request, resource, _SUBRESOURCE_VERBS, subresource.verbs)
    if request.subresource == "log":
        return log(client, request)
    if request.subresource == "exec":
        client.authorize_write()
        # kubectl retries this way when the WebSocket is refused, and shows only the second error.
        environment_of(client, request.namespace, request.name, request.query.get("container", ""))
        raise ApiError("BadRequest", "exec needs a WebSocket: kubectl 1.30 and later open one")
    if verb == "create":
        (writing.evict if request.subresource == "eviction" else writing.bind)(client, request, resource)
        return json_response(status("Success", code=201), 201)
    if verb == "get":
        document = _get(client, request, resource)
    elif request.subresource == "status" and not has_writable_status(resource.table):
        raise ApiError("Forbidden", f"the status of {resource.qualified_name} is written only by the cluster")
    else:
        document = writing.change(client, request, resource).document
    return (
        json_response(scale_of(document))
        if request.subresource == "scale"
        else object_response(request, resource, document)
    )


def _get(client: Client, request: KubeRequest, resource: Resource) -> dict[str, object]:
    if request.query.get("resourceVersion") != "0":
        client.refresh(resource, request.namespace, request.name)
    return client.get(resource, request.namespace, request.name)


def _verb(request: KubeRequest, resource: Resource, verbs: dict[str, str], allowed: tuple[str, ...]) -> str:
    verb = verbs.get(request.method, "")
    if verb not in allowed:
        target = (
            f"{resource.qualified_name}/{request.subresource}"
            if request.subresource
            else resource.qualified_name
        )
        hint = " (only the cluster creates these)" if "create" not in resource.verbs else ""
        hint = " (this kind is not simulated)" if resource.kind in ALWAYS_EMPTY else hint
        raise ApiError("MethodNotAllowed", f"{request.method} is not supported on {target}{hint}")
    return verb
