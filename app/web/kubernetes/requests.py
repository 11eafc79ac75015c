"""What each path of the API answers."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from flask import Response

from app.kubeapi import discovery, openapi
from app.kubeapi.kubeconfig import kubeconfig
from app.kubeapi.metrics import node_metrics, pod_metrics
from app.kubeapi.selectors import chosen_by
from app.kubeapi.shapes import VERSION
from app.orchestration.status import ApiError
from app.server.kubernetes.cluster import Cluster
from app.server.service import Synod
from app.web.kubernetes.answers import plain
from app.web.kubernetes.asked import Asked
from app.web.kubernetes.objects import READING, collection, single
from app.web.kubernetes.subresources import subresource

Document = dict[str, Any]


def answer(synod: Synod, asked: Asked) -> Response:
    """The answer to any request but `exec`. Raises: ApiError."""
    if asked.path in ("healthz", "livez", "readyz"):
        return Response("ok", content_type="text/plain")
    if asked.path == "version":
        return plain(_version())
    if asked.path == "kubeconfig":
        server = asked.request.base_url.rpartition("/")[0]
        return Response(kubeconfig(server, asked.run), content_type="application/yaml")
    reviewed = (asked.group, asked.resource) in _REVIEWS
    if asked.method not in READING and asked.role != "drive" and not reviewed:
        raise ApiError("Forbidden", "you may only watch this cluster")
    cluster = synod.kubernetes.cluster(asked.run)
    if not asked.parts:
        return _discovery(cluster, asked)
    if reviewed:
        return plain(_REVIEWS[asked.group, asked.resource](asked), 201)
    if asked.group == "metrics.k8s.io":
        return _metrics(cluster, asked)
    resource = cluster.cache.resource(asked.group, asked.version, asked.resource)
    if asked.sub:
        return subresource(cluster, asked, resource)
    return single(cluster, asked, resource) if asked.name else collection(cluster, asked, resource)


def _version() -> Document:
    major, minor = VERSION.removeprefix("v").split(".")[:2]
    return {
        "major": major, "minor": minor, "gitVersion": VERSION, "gitCommit": "", "gitTreeState": "clean", "buildDate": "",
        "goVersion": "", "compiler": "", "platform": "linux/amd64",
    }  # fmt: skip


# -- what there is ----------------------------------------------------------------------------------


def _discovery(cluster: Cluster, asked: Asked) -> Response:
    resources, path = cluster.cache.resources, asked.path
    if path in ("api", "apis"):
        if "as=APIGroupDiscoveryList" in asked.accept and "v=v2;" in f"{asked.accept};".replace(",", ";"):
            return plain(discovery.aggregated(resources, path == "api"), kind=discovery.AGGREGATED)
        return plain(discovery.api_versions() if path == "api" else discovery.group_list(resources))
    if path == "openapi/v2":
        return Response(b"", content_type=openapi.V2)
    if path == "openapi/v3":
        prefix = asked.request.path.partition("/openapi/")[0]
        return plain(openapi.index(resources, prefix))
    found: Document | None = None
    if path.startswith("openapi/v3/api"):
        group, _, version = path.partition("/api")[2].removeprefix("s/").removeprefix("/").rpartition("/")
        found = openapi.described(resources, group, version)
    elif asked.version:
        found = discovery.resource_list(resources, asked.group, asked.version)
    elif path.startswith("apis/"):
        found = discovery.groups(resources).get(path.removeprefix("apis/"))
    elif not path:
        found = {"paths": ["/api", "/api/v1", "/apis", "/healthz", "/openapi/v2", "/openapi/v3", "/version"]}
    if found is None:
        raise ApiError("NotFound", "the server could not find the requested resource")
    return plain(found)


def _access(asked: Asked) -> Document:
    """`kubectl auth can-i`: who may drive may do all, the others may look."""
    review = asked.object()
    wanted = ((review.get("spec") or {}).get("resourceAttributes") or {}).get("verb", "get")
    allowed = asked.role == "drive" or wanted in ("get", "list", "watch")
    return {**review, "status": {"allowed": allowed}}


def _rules(asked: Asked) -> Document:
    verbs = ["*"] if asked.role == "drive" else ["get", "list", "watch"]
    rules = {
        "resourceRules": [{"verbs": verbs, "apiGroups": ["*"], "resources": ["*"]}],
        "nonResourceRules": [{"verbs": ["get"], "nonResourceURLs": ["*"]}],
        "incomplete": False,
    }
    return {**asked.object(), "status": rules}


def _self(asked: Asked) -> Document:
    return {
        **asked.object(),
        "status": {"userInfo": {"username": asked.role, "groups": ["system:authenticated"]}},
    }


_REVIEWS: dict[tuple[str, str], Callable[[Asked], Document]] = {
    ("authorization.k8s.io", "selfsubjectaccessreviews"): _access,
    ("authorization.k8s.io", "selfsubjectrulesreviews"): _rules,
    ("authentication.k8s.io", "selfsubjectreviews"): _self,
}


def _metrics(cluster: Cluster, asked: Asked) -> Response:
    chosen = chosen_by(
        asked.query.get("labelSelector", ""), asked.query.get("fieldSelector", ""), asked.resource
    )
    now = cluster.cache.clock.text(cluster.live.body.world.now_us)
    if asked.resource == "nodes":
        items, kind = node_metrics(cluster.cache, now, chosen), "NodeMetricsList"
    elif asked.resource == "pods":
        items, kind = pod_metrics(cluster.cache, asked.namespace, now, chosen), "PodMetricsList"
    else:
        raise ApiError("NotFound", "the server could not find the requested resource")
    if not asked.name:
        return plain({"kind": kind, "apiVersion": "metrics.k8s.io/v1beta1", "metadata": {}, "items": items})
    found = next((item for item in items if item["metadata"]["name"] == asked.name), None)
    if found is None:
        raise ApiError("NotFound", f'{asked.resource}.metrics.k8s.io "{asked.name}" not found')
    return plain(found)
