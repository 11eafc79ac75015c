"""Turn HTTP writes into API requests: create, update, patch, delete, evict and bind."""

from __future__ import annotations

from typing import Any

import msgspec
from flask import Response

from app.kubeapi.client import Client, WriteResult
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.listing import matching_documents
from app.kubeapi.http.responses import json_response, object_response
from app.kubeapi.resources import Resource
from app.orchestration import patching
from app.orchestration.api.writes import PATCH_TYPES
from app.orchestration.manifests.incoming import SERVER_METADATA
from app.orchestration.manifests.render import FIRST_VERSION
from app.orchestration.manifests.strict import FIELD_VALIDATIONS, WARN
from app.orchestration.objects.api_status import ApiError, status
from app.orchestration.protocol.commands import BIND, CREATE, DELETE, EVICT, PATCH, UPDATE, ApiRequest
from app.orchestration.protocol.operations import BACKGROUND, ORPHAN

Document = dict[str, Any]
_RETURN_DELETED = ("pods", "services", "serviceaccounts", "resourcequotas")


class Preconditions(msgspec.Struct, rename="camel"):
    uid: str | None = None
    resource_version: str | None = None


class DeleteOptions(msgspec.Struct, rename="camel"):
    grace_period_seconds: int | None = None
    preconditions: Preconditions | None = None
    orphan_dependents: bool | None = None
    propagation_policy: str | None = None
    dry_run: list[str] | None = None


def create(client: Client, http_request: KubeRequest, resource: Resource) -> Response:
    """Serve a POST to a collection."""
    document = _with_url_identity(http_request, resource, http_request.object())
    metadata = document["metadata"]
    if metadata.get("resourceVersion") not in (None, "", "0") and not http_request.is_dry_run:
        client.authorize_write()
        raise ApiError("InternalError", "resourceVersion should not be set on objects to be created")
    request = _request(
        http_request, resource.table, CREATE, _without_server_metadata(document),
        name=str(metadata.get("name") or ""), namespace=str(metadata.get("namespace") or ""),
    )  # fmt: skip
    return object_response(
        http_request, resource, client.write(resource, request, http_request.is_dry_run).document, 201
    )


def change(client: Client, http_request: KubeRequest, resource: Resource) -> WriteResult:
    """Send a PUT or PATCH of an object or of its subresource."""
    request = (
        _update(http_request, resource) if http_request.method == "PUT" else _patch(http_request, resource)
    )
    return client.write(resource, request, http_request.is_dry_run)


def _update(http_request: KubeRequest, resource: Resource) -> ApiRequest:
    document = _with_url_identity(http_request, resource, http_request.object())
    uid, version = (document["metadata"].get(name) for name in ("uid", "resourceVersion"))
    return _request(
        http_request, resource.table, UPDATE, _without_server_metadata(document),
        uid=str(uid or ""), resource_version=_revision(version),
    )  # fmt: skip


def _patch(http_request: KubeRequest, resource: Resource) -> ApiRequest:
    patch_type = http_request.request.mimetype
    if patch_type not in PATCH_TYPES:
        problem = "the body of the request was in an unknown format - accepted media types include"
        raise ApiError("UnsupportedMediaType", f"{problem}: {', '.join(PATCH_TYPES)}")
    if patch_type != patching.APPLY:
        return _request(http_request, resource.table, PATCH, http_request.body(), patch_type=patch_type)
    if not http_request.query.get("fieldManager"):
        raise ApiError("BadRequest", "fieldManager is required for apply patch")
    document = _with_url_identity(http_request, resource, http_request.object())
    return _request(
        http_request, resource.table, PATCH, document, patch_type=patch_type, force=http_request.flag("force")
    )


def delete(client: Client, http_request: KubeRequest, resource: Resource) -> Response:
    """Serve a DELETE of one object."""
    options = _delete_options(http_request, http_request.body(required=False))
    written = _delete(client, resource, http_request.namespace, http_request.name, options)
    if not written.removed or resource.name in _RETURN_DELETED:
        return object_response(http_request, resource, written.document)
    uid = written.document["metadata"].get("uid", "")
    details = {"name": http_request.name, "group": resource.group, "kind": resource.name, "uid": uid}
    return json_response(status("Success", details=details))


def delete_collection(client: Client, http_request: KubeRequest, resource: Resource) -> Response:
    """Serve a DELETE of the objects that match the selectors. One that another client deletes first is no error."""
    client.authorize_write()
    options = _delete_options(http_request, http_request.body(required=False))
    items = matching_documents(client, http_request, resource, client.cache.snapshot(resource)[1])
    for item in [] if options.dry_run else items:
        try:
            _delete(
                client, resource, item["metadata"].get("namespace", ""), item["metadata"]["name"], options
            )
        except ApiError as error:
            if error.reason != "NotFound":
                raise
    return json_response(
        {"kind": f"{resource.kind}List", "apiVersion": resource.api_version, "metadata": {}, "items": items}
    )


def _delete(
    client: Client, resource: Resource, namespace: str, name: str, options: DeleteOptions
) -> WriteResult:
    stored, grace = client.cache.get(resource, namespace, name), options.grace_period_seconds
    request = ApiRequest(
        DELETE, resource.table if stored is None else stored.table, name, namespace,
        propagation=options.propagation_policy or (ORPHAN if options.orphan_dependents else BACKGROUND),
        grace_seconds=grace, force=grace == 0 and resource.kind == "Pod", **_preconditions(options.preconditions),
    )  # fmt: skip
    return client.write(resource, request, bool(options.dry_run))


def evict(client: Client, http_request: KubeRequest, resource: Resource) -> None:
    """Send an eviction. It fails with TooManyRequests if a PodDisruptionBudget forbids it."""
    options = _delete_options(http_request, http_request.object().get("deleteOptions") or {})
    request = ApiRequest(
        EVICT,
        resource.table,
        http_request.name,
        http_request.namespace,
        grace_seconds=options.grace_period_seconds,
        **_preconditions(options.preconditions),
    )
    client.write(resource, request, bool(options.dry_run))


def bind(client: Client, http_request: KubeRequest, resource: Resource) -> None:
    """Send the decision of an external scheduler."""
    binding = http_request.object()
    target = binding.get("target")
    node = str(target.get("name", "")) if isinstance(target, dict) else ""
    preconditions = _preconditions(_convert(binding.get("metadata", {}), Preconditions))
    request = ApiRequest(
        BIND, resource.table, http_request.name, http_request.namespace, node=node, **preconditions
    )
    client.write(resource, request, http_request.is_dry_run)


def _delete_options(http_request: KubeRequest, body: Any) -> DeleteOptions:
    """Read DeleteOptions from the body and the query."""
    options: DeleteOptions = _convert(body, DeleteOptions)
    if options.grace_period_seconds is None and "gracePeriodSeconds" in http_request.query:
        options.grace_period_seconds = http_request.number("gracePeriodSeconds")
    options.propagation_policy = options.propagation_policy or http_request.query.get("propagationPolicy")
    options.orphan_dependents = options.orphan_dependents or http_request.flag("orphanDependents")
    if any(value != "All" for value in options.dry_run or ()):
        raise ApiError("BadRequest", 'dryRun: Unsupported value: supported values: "All"')
    options.dry_run = ["All"] if http_request.is_dry_run else options.dry_run
    return options


def _convert(value: Any, kind: type[msgspec.Struct]) -> Any:
    try:
        return msgspec.convert(value, kind)
    except msgspec.ValidationError as error:
        raise ApiError("BadRequest", f"the body cannot be read as {kind.__name__}: {error}") from None


def _preconditions(preconditions: Preconditions | None) -> dict[str, Any]:
    return (
        {}
        if preconditions is None
        else {"uid": preconditions.uid or "", "resource_version": _revision(preconditions.resource_version)}
    )


def _revision(version: Any) -> str:
    """Convert a client's resourceVersion to a store revision. Empty and "0" mean unconditional."""
    if version in (None, "", "0"):
        return ""
    if not (isinstance(version, str) and version.isascii() and version.isdigit() and len(version) < 20):
        raise ApiError("BadRequest", f"resourceVersion: {str(version)[:40]!r} is not a resource version")
    return str(int(version) - FIRST_VERSION)


def _request(http_request: KubeRequest, kind: str, verb: str, body: Any, **fields: Any) -> ApiRequest:
    validation = http_request.query.get("fieldValidation") or WARN
    if validation not in FIELD_VALIDATIONS:
        raise ApiError("BadRequest", f"fieldValidation must be one of {', '.join(FIELD_VALIDATIONS)}")
    manager = http_request.query.get("fieldManager") or http_request.client.partition(" ")[0]
    fields = {"name": http_request.name, "namespace": http_request.namespace, **fields}
    text = msgspec.json.encode(body).decode()
    return ApiRequest(
        verb,
        kind,
        object=text,
        subresource=http_request.subresource,
        manager=manager,
        field_validation=validation,
        full_validation=True,
        **fields,
    )


def _without_server_metadata(document: Document) -> Document:
    """Drop what only the server writes, except the UID, which shows whether the object comes from a real cluster."""
    dropped = SERVER_METADATA - {"uid"}
    metadata = {name: value for name, value in document["metadata"].items() if name not in dropped}
    return {**document, "metadata": metadata}


def _with_url_identity(http_request: KubeRequest, resource: Resource, body: Document) -> Document:
    """Complete an object with the kind, name and namespace of its URL. Raises ApiError if they disagree."""
    document = (
        body
        if http_request.subresource == "scale"
        else {"apiVersion": resource.api_version, "kind": resource.kind, **body}
    )
    if http_request.subresource != "scale" and document["kind"] != resource.kind:
        problem = (
            f'{document["kind"]} in version "{document["apiVersion"]}" cannot be handled as a {resource.kind}'
        )
        raise ApiError("BadRequest", problem)
    metadata = dict(document.get("metadata") or {})
    for field, value in (("name", http_request.name), ("namespace", http_request.namespace)):
        if value and metadata.get(field) not in (None, "", value):
            problem = f"the {field} of the object ({metadata[field]}) does not match the {field} on the URL ({value})"
            raise ApiError("BadRequest", problem)
        if value:
            metadata[field] = value
    return {**document, "metadata": metadata}
