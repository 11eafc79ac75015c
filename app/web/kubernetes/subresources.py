"""Parts of an object with an address of their own: scale, status, eviction, binding, log."""

from __future__ import annotations

from typing import Any

from flask import Response

from app.kubeapi.patches import patched
from app.kubeapi.resources import Resource
from app.orchestration.status import ApiError, status
from app.server.kubernetes.cluster import Cluster
from app.web.kubernetes.answers import plain, shown
from app.web.kubernetes.asked import Asked
from app.web.kubernetes.logs import log
from app.web.kubernetes.objects import READING, object_of

Document = dict[str, Any]


def subresource(cluster: Cluster, asked: Asked, resource: Resource) -> Response:
    if asked.sub not in [one.name for one in resource.subresources]:
        raise ApiError("NotFound", "the server could not find the requested resource")
    if asked.sub == "log":
        return log(cluster, asked, resource)
    if asked.sub == "scale":
        return _scale(cluster, asked, resource)
    if asked.sub == "status":
        return _status(cluster, asked, resource)
    if asked.sub == "eviction":
        cluster.evict(
            resource, asked.namespace, asked.name, asked.object().get("deleteOptions") or {}, asked.client
        )
        return plain(status("Success", code=201), 201)
    if asked.sub == "binding":
        node = str((asked.object().get("target") or {}).get("name", ""))
        cluster.bind(resource, asked.namespace, asked.name, node, asked.client)
        return plain(status("Success", code=201), 201)
    raise ApiError("BadRequest", "exec needs a WebSocket: kubectl 1.30 and later open one")


def _status(cluster: Cluster, asked: Asked, resource: Resource) -> Response:
    """Of custom resources their operator writes it; of all others the cluster does."""
    if asked.method in READING:
        return shown(asked, resource, cluster.get(resource, asked.namespace, asked.name))
    if "." not in resource.table or resource.table.endswith(".k8s.io"):
        raise ApiError("Forbidden", f"the status of {resource.grouped} is what the cluster says, nobody else")
    patch = asked.body()

    def change(current: Document) -> Document:
        new = patch if asked.method == "PUT" else object_of(patched(asked.request.mimetype, current, patch))
        return {**current, "status": new.get("status")}

    return shown(
        asked,
        resource,
        cluster.change(resource, asked.namespace, asked.name, change, asked.client, asked.dry),
    )


def _scale(cluster: Cluster, asked: Asked, resource: Resource) -> Response:
    made = cluster.get(resource, asked.namespace, asked.name)
    if asked.method not in READING:
        body = asked.body()

        def change(current: Document) -> Document:
            scale = (
                body if asked.method == "PUT" else patched(asked.request.mimetype, _scale_of(current), body)
            )
            count = (scale.get("spec") or {}).get("replicas", 0)
            if type(count) is not int or count < 0:
                raise ApiError(
                    "Invalid", f"spec.replicas: Invalid value: {count!r}: must be a whole number from 0"
                )
            return {**current, "spec": {**current["spec"], "replicas": count}}

        made = cluster.change(resource, asked.namespace, asked.name, change, asked.client, asked.dry)
    return plain(_scale_of(made))


def _scale_of(thing: Document) -> Document:
    metadata = {
        name: thing["metadata"][name]
        for name in ("name", "namespace", "uid", "resourceVersion", "creationTimestamp")
        if name in thing["metadata"]
    }
    chosen = thing["spec"].get("selector") or {}
    labels = chosen.get("matchLabels") or chosen
    selector = ",".join(f"{key}={value}" for key, value in labels.items() if isinstance(value, str))
    return {
        "kind": "Scale",
        "apiVersion": "autoscaling/v1",
        "metadata": metadata,
        "spec": {"replicas": thing["spec"].get("replicas", 0)},
        "status": {"replicas": (thing.get("status") or {}).get("replicas", 0), "selector": selector},
    }
