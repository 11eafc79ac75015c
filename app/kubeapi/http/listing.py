"""List objects. All pages of a list show the same version of the store.

Source: kubernetes.io, "Kubernetes API Concepts", retrieving large result sets in chunks, and resource versions.
"""

from __future__ import annotations

import base64
from collections.abc import Iterable
from typing import Any

import msgspec
from flask import Response

from app.kubeapi.cache import Stored
from app.kubeapi.client import Client
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.responses import plain
from app.kubeapi.resources import Resource
from app.kubeapi.selectors import chosen_by
from app.kubeapi.tables import partial, table
from app.orchestration.manifests.render import FIRST_VERSION, resource_version
from app.orchestration.status import ApiError

Document = dict[str, Any]
EXACT, NOT_OLDER = "Exact", "NotOlderThan"


def matching(
    client: Client, asked: KubeRequest, resource: Resource, objects: Iterable[Stored]
) -> list[Document]:
    """Return the documents of the objects that match the request's namespace and selectors."""
    selected = chosen_by(
        asked.query.get("labelSelector", ""), asked.query.get("fieldSelector", ""), asked.resource
    )
    inside = (one for one in objects if asked.namespace in ("", one.namespace))
    return [document for one in inside if selected(document := client.document(one, resource))]


def list_objects(client: Client, asked: KubeRequest, resource: Resource) -> Response:
    """Serve a GET of a collection."""
    token, limit = asked.query.get("continue", ""), asked.number("limit")
    at, after = _decode_token(asked, token) if token else (_version_asked(client, asked, resource), "")
    version, objects = client.cache.snapshot(resource, at)
    items = matching(client, asked, resource, (one for one in objects if one.path > after))
    metadata: Document = {"resourceVersion": resource_version(version)}
    if limit and len(items) > limit:
        metadata["remainingItemCount"] = len(items) - limit
        items = items[:limit]
        last = items[-1]["metadata"]
        position = (version, f"{last.get('namespace', '')}/{last['name']}")
        metadata["continue"] = base64.urlsafe_b64encode(msgspec.json.encode(position)).decode()
    if asked.as_table:
        include = asked.query.get("includeObject", "Metadata")
        return plain(
            {
                **table(resource, items, metadata["resourceVersion"], include, api=asked.api),
                "metadata": metadata,
            }
        )
    if asked.as_partial:
        head = {"kind": "PartialObjectMetadataList", "apiVersion": "meta.k8s.io/v1"}
        return plain({**head, "metadata": metadata, "items": [partial(item) for item in items]})
    return plain(
        {
            "kind": f"{resource.kind}List",
            "apiVersion": resource.api_version,
            "metadata": metadata,
            "items": items,
        }
    )


def _version_asked(client: Client, asked: KubeRequest, resource: Resource) -> int | None:
    """Return the store revision that the first page must show, or None for the latest."""
    given, match = asked.query.get("resourceVersion", ""), asked.query.get("resourceVersionMatch", "")
    if match not in ("", EXACT, NOT_OLDER):
        raise _invalid(f'Unsupported value: "{match[:40]}": supported values: "{EXACT}", "{NOT_OLDER}", ""')
    if match and not given:
        raise _invalid("Forbidden: resourceVersionMatch is forbidden unless resourceVersion is provided")
    if match == EXACT and given == "0":
        raise _invalid('Forbidden: resourceVersionMatch "exact" is forbidden for resourceVersion "0"')
    revision = asked.number("resourceVersion") - FIRST_VERSION
    if given != "0":
        client.refresh(resource, "", asked.namespace)
    if revision > client.cache.version:
        causes = [{"reason": "ResourceVersionTooLarge", "message": "Too large resource version"}]
        current = resource_version(client.cache.version)
        raise ApiError(
            "Timeout", f"Too large resource version: {given}, current: {current}", {"causes": causes}
        )
    exact = match == EXACT or (not match and given not in ("", "0") and asked.number("limit"))
    return revision if exact else None


def _decode_token(asked: KubeRequest, token: str) -> tuple[int, str]:
    if asked.query.get("resourceVersionMatch"):
        raise _invalid("Forbidden: resourceVersionMatch is forbidden when continue is provided")
    if asked.query.get("resourceVersion", "") not in ("", "0"):
        raise ApiError("BadRequest", "specifying resource version is not allowed when using continue")
    try:
        return msgspec.json.decode(base64.urlsafe_b64decode(token), type=tuple[int, str])
    except (msgspec.DecodeError, ValueError):
        raise ApiError("BadRequest", "continue key is not valid: take it from the list before") from None


def _invalid(problem: str) -> ApiError:
    return ApiError("Invalid", f'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: {problem}')
