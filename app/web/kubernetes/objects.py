"""Objects read, listed and written."""

from __future__ import annotations

import base64
import binascii
from typing import Any

import msgspec
from flask import Response

from app.kubeapi.documents import versioned
from app.kubeapi.patches import APPLY, patched
from app.kubeapi.resources import Resource
from app.kubeapi.selectors import chosen_by
from app.kubeapi.shapes import new_event
from app.kubeapi.tables import partial, table
from app.kubeapi.validation import without_unknown
from app.orchestration.status import ApiError, status
from app.server.kubernetes.cluster import Cluster
from app.web.kubernetes.answers import plain, shown
from app.web.kubernetes.asked import Asked
from app.web.kubernetes.watching import watch

Document = dict[str, Any]
READING = ("GET", "HEAD")


def collection(cluster: Cluster, asked: Asked, resource: Resource) -> Response:
    if asked.method in READING:
        if asked.says("watch"):
            return watch(cluster, asked, resource)
        if asked.query.get("resourceVersion") != "0":
            cluster.refresh(resource, "", asked.namespace, asked.client)
        return _list(cluster, asked, resource)
    _allowed(resource, {"POST": "create", "DELETE": "deletecollection"}.get(asked.method, ""), asked.method)
    if asked.method == "POST":
        new = _checked(asked, resource, asked.object())
        made = cluster.create(resource, new, asked.client, asked.dry)
        return _warned(asked, shown(asked, resource, _as_asked(resource, made), 201))
    options = asked.body(needed=False)
    gone = _chosen(cluster, asked, resource)
    for thing in gone:
        cluster.delete(
            resource, thing["metadata"].get("namespace", ""), thing["metadata"]["name"], options, asked.client
        )
    return plain(
        {"kind": f"{resource.kind}List", "apiVersion": resource.api_version, "metadata": {}, "items": gone}
    )


def _chosen(cluster: Cluster, asked: Asked, resource: Resource) -> list[Document]:
    chosen = chosen_by(
        asked.query.get("labelSelector", ""), asked.query.get("fieldSelector", ""), asked.resource
    )
    clock = cluster.cache.clock
    found = []
    for one in cluster.cache.all(resource):
        thing = one.document(resource, clock)
        if (not asked.namespace or thing["metadata"].get("namespace") == asked.namespace) and chosen(thing):
            found.append(_as_asked(resource, thing))
    return found


def _as_asked(resource: Resource, thing: Document) -> Document:
    return new_event(thing) if resource.group == "events.k8s.io" else thing


def _list(cluster: Cluster, asked: Asked, resource: Resource) -> Response:
    version = versioned(cluster.cache.version)
    things = _chosen(cluster, asked, resource)
    about: Document = {"resourceVersion": version}
    limit, token = asked.number("limit"), asked.query.get("continue", "")
    if token:
        after = _after(token)
        things = [thing for thing in things if _place(thing) > after]
    if limit and len(things) > limit:
        about["remainingItemCount"] = len(things) - limit
        things = things[:limit]
        about["continue"] = base64.urlsafe_b64encode(msgspec.json.encode(_place(things[-1]))).decode()
    if asked.as_table:
        found = table(resource, things, version, asked.query.get("includeObject", "Metadata"), api=asked.api)
        return plain({**found, "metadata": about})
    if asked.as_partial:
        head = {"kind": "PartialObjectMetadataList", "apiVersion": "meta.k8s.io/v1"}
        return plain({**head, "metadata": about, "items": [partial(thing) for thing in things]})
    head = {"kind": f"{resource.kind}List", "apiVersion": resource.api_version}
    return plain({**head, "metadata": about, "items": things})


def _place(thing: Document) -> list[str]:
    return [thing["metadata"].get("namespace", ""), thing["metadata"]["name"]]


def _after(token: str) -> list[str]:
    try:
        return msgspec.json.decode(base64.urlsafe_b64decode(token), type=list[str])
    except (binascii.Error, msgspec.DecodeError, ValueError):
        raise ApiError("BadRequest", "continue key is not valid: take it from the list before") from None


# -- one object -------------------------------------------------------------------------------------


def single(cluster: Cluster, asked: Asked, resource: Resource) -> Response:
    if asked.method in READING:
        if asked.query.get("resourceVersion") != "0":
            cluster.refresh(resource, asked.namespace, asked.name, asked.client)
        return shown(asked, resource, _as_asked(resource, cluster.get(resource, asked.namespace, asked.name)))
    _allowed(
        resource, {"PUT": "update", "PATCH": "patch", "DELETE": "delete"}.get(asked.method, ""), asked.method
    )
    if asked.method == "DELETE":
        return _deleted(cluster, asked, resource)
    if asked.method == "PUT":
        new = _checked(asked, resource, asked.object())
        made = cluster.replace(resource, asked.namespace, asked.name, new, asked.client, asked.dry)
        return _warned(asked, shown(asked, resource, made))
    return _patch(cluster, asked, resource)


def _patch(cluster: Cluster, asked: Asked, resource: Resource) -> Response:
    kind = asked.request.mimetype
    if kind == APPLY:
        new = _checked(asked, resource, asked.object())
        manager, force = asked.query.get("fieldManager", ""), asked.says("force")
        if not manager:
            raise ApiError("BadRequest", "fieldManager is required for apply patch")
        made, created = cluster.apply(
            resource, asked.namespace, asked.name, new, manager, force, asked.client, asked.dry
        )
        return _warned(asked, shown(asked, resource, made, 201 if created else 200))
    patch = asked.body()

    def change(current: Document) -> Document:
        return _checked(asked, resource, object_of(patched(kind, current, patch)))

    made = cluster.change(resource, asked.namespace, asked.name, change, asked.client, asked.dry)
    return _warned(asked, shown(asked, resource, made))


def object_of(found: Any) -> Document:
    if not isinstance(found, dict) or not isinstance(found.get("metadata"), dict):
        raise ApiError("Invalid", "the patch leaves no object with metadata")
    return found


def _deleted(cluster: Cluster, asked: Asked, resource: Resource) -> Response:
    options = asked.body(needed=False)
    if not isinstance(options, dict):
        raise ApiError("BadRequest", "the body must be DeleteOptions")
    for name in ("gracePeriodSeconds", "propagationPolicy", "orphanDependents"):
        if name in asked.query and name not in options:
            options[name] = asked.number(name) if name == "gracePeriodSeconds" else asked.query[name]
    if asked.dry:
        options["dryRun"] = ["All"]
    before = cluster.get(resource, asked.namespace, asked.name)
    left = cluster.delete(resource, asked.namespace, asked.name, options, asked.client)
    if left is not None or resource.name in ("pods", "services", "serviceaccounts", "resourcequotas"):
        return shown(asked, resource, left or before)
    details = {
        "name": asked.name,
        "group": resource.group,
        "kind": resource.name,
        "uid": before["metadata"].get("uid", ""),
    }
    return plain(status("Success", details=details))


def _allowed(resource: Resource, verb: str, method: str) -> None:
    if verb not in resource.verbs:
        why = " (the cluster makes these by itself)" if "create" not in resource.verbs else ""
        raise ApiError("MethodNotAllowed", f"{method} is not supported on {resource.grouped}{why}")


def _checked(asked: Asked, resource: Resource, new: Document) -> Document:
    """The object that was sent, with what its address says, and without what nobody knows. Raises: ApiError."""
    found = {"apiVersion": resource.api_version, "kind": resource.kind, **new}
    if found["kind"] != resource.kind:
        raise ApiError(
            "BadRequest",
            f'{found["kind"]} in version "{found["apiVersion"]}" cannot be handled as a {resource.kind}',
        )
    metadata = dict(found.get("metadata") or {})
    for field, said in (("name", asked.name), ("namespace", asked.namespace)):
        if said and metadata.get(field) not in (None, "", said):
            raise ApiError(
                "BadRequest",
                f"the {field} of the object ({metadata[field]}) does not match the {field} on the URL ({said})",
            )
        if said:
            metadata[field] = said
    kept, unknown = without_unknown({**found, "metadata": metadata})
    if unknown and asked.query.get("fieldValidation") == "Strict":
        said = ", ".join(f'unknown field "{path}"' for path in unknown)
        raise ApiError("BadRequest", f"{resource.kind} {_no(resource)}: strict decoding error: {said}")
    if unknown and asked.query.get("fieldValidation") != "Ignore":
        asked.request.environ["synod.unknown"] = unknown
    return kept


def _no(resource: Resource) -> str:
    return f'in version "{resource.version}" cannot be handled as a {resource.kind}'


def _warned(asked: Asked, response: Response) -> Response:
    for path in asked.request.environ.get("synod.unknown", ())[:20]:
        response.headers.add("Warning", f'299 - "unknown field \\"{path}\\""')
    return response
