"""Route a request for a collection, an object or a subresource by its method."""

from __future__ import annotations

from flask import Response

from app.kubeapi.client import Client
from app.kubeapi.http import writing
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.listing import list_objects
from app.kubeapi.http.logs import log
from app.kubeapi.http.responses import plain, shown
from app.kubeapi.http.watching import watch
from app.kubeapi.resources import Resource
from app.orchestration.manifests.scale import scale_of
from app.orchestration.objects import KINDS
from app.orchestration.objects.unstructured import KNOWN
from app.orchestration.status import ApiError, status

_OF_COLLECTION = {"GET": "list", "HEAD": "list", "POST": "create", "DELETE": "deletecollection"}
_OF_OBJECT = {"GET": "get", "HEAD": "get", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}
_OF_SUBRESOURCE = {**_OF_OBJECT, "POST": "create"}


def serve_collection(client: Client, asked: KubeRequest, resource: Resource) -> Response:
    """Serve a list, watch, create or deletecollection."""
    verb = _verb(asked, resource, _OF_COLLECTION, resource.verbs)
    if verb == "list":
        return (watch if asked.says("watch") else list_objects)(client, asked, resource)
    return (writing.create if verb == "create" else writing.delete_collection)(client, asked, resource)


def serve_object(client: Client, asked: KubeRequest, resource: Resource) -> Response:
    """Serve a get, update, patch or delete."""
    verb = _verb(asked, resource, _OF_OBJECT, resource.verbs)
    if verb == "get":
        return shown(asked, resource, _get(client, asked, resource))
    if verb == "delete":
        return writing.delete(client, asked, resource)
    written = writing.change(client, asked, resource)
    return shown(asked, resource, written.document, 201 if written.created else 200)


def serve_subresource(client: Client, asked: KubeRequest, resource: Resource) -> Response:
    """Serve scale, status, eviction, binding or log."""
    subresource = next((one for one in resource.subresources if one.name == asked.sub), None)
    if subresource is None:
        raise ApiError("NotFound", "the server could not find the requested resource")
    verb = _verb(asked, resource, _OF_SUBRESOURCE, subresource.verbs)
    if asked.sub == "log":
        return log(client, asked, resource)
    if asked.sub == "exec":
        client.authorize_write()
        raise ApiError("BadRequest", "exec needs a WebSocket: kubectl 1.30 and later open one")
    if verb == "create":
        (writing.evict if asked.sub == "eviction" else writing.bind)(client, asked, resource)
        return plain(status("Success", code=201), 201)
    if verb == "get":
        document = _get(client, asked, resource)
    elif asked.sub == "status" and (resource.table in KINDS or resource.table in KNOWN):
        raise ApiError("Forbidden", f"the status of {resource.grouped} is what the cluster says, nobody else")
    else:
        document = writing.change(client, asked, resource).document
    return plain(scale_of(document)) if asked.sub == "scale" else shown(asked, resource, document)


def _get(client: Client, asked: KubeRequest, resource: Resource) -> dict[str, object]:
    if asked.query.get("resourceVersion") != "0":
        client.refresh(resource, asked.namespace, asked.name)
    return client.get(resource, asked.namespace, asked.name)


def _verb(asked: KubeRequest, resource: Resource, verbs: dict[str, str], allowed: tuple[str, ...]) -> str:
    verb = verbs.get(asked.method, "")
    if verb not in allowed:
        target = f"{resource.grouped}/{asked.sub}" if asked.sub else resource.grouped
        why = " (the cluster makes these by itself)" if "create" not in resource.verbs else ""
        raise ApiError("MethodNotAllowed", f"{asked.method} is not supported on {target}{why}")
    return verb
