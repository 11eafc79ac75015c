"""What each path of the API answers."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from flask import Response

from app.kubeapi import discovery, openapi
from app.kubeapi.client import Client
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.objects import serve_collection, serve_object, serve_subresource
from app.kubeapi.http.responses import plain, with_warnings
from app.kubeapi.kubeconfig import kubeconfig
from app.kubeapi.metrics import node_metrics, pod_metrics
from app.kubeapi.ports import Server
from app.kubeapi.selectors import chosen_by
from app.orchestration.manifests.shapes import VERSION
from app.orchestration.status import ApiError

Document = dict[str, Any]


def route(server: Server, asked: KubeRequest) -> Response:
    """Serve any request except `exec`. Raises ApiError."""
    if asked.path in ("healthz", "livez", "readyz"):
        return Response("ok", content_type="text/plain")
    if asked.path == "version":
        return plain(_version())
    if asked.path == "kubeconfig":
        address = asked.request.base_url.rpartition("/")[0]
        return Response(kubeconfig(address, asked.run), content_type="application/yaml")
    client = Client(server.cluster(asked.run), asked.client, asked.role == "drive")
    return with_warnings(_serve(client, asked), client.warnings)


def _serve(client: Client, asked: KubeRequest) -> Response:
    review = _REVIEWS.get((asked.group, asked.resource))
    if review is not None or not asked.parts or asked.group == "metrics.k8s.io":
        if asked.method not in (("POST",) if review else ("GET", "HEAD")):
            raise ApiError("MethodNotAllowed", f"{asked.method} is not supported on /{asked.path}")
        if review is not None:
            return plain(review(asked), 201)
        return _metrics(client, asked) if asked.parts else _discovery(client, asked)
    resource = client.cache.resource(asked.group, asked.version, asked.resource)
    serve = serve_subresource if asked.sub else serve_object if asked.name else serve_collection
    return serve(client, asked, resource)


def _version() -> Document:
    major, minor = VERSION.removeprefix("v").split(".")[:2]
    return {
        "major": major, "minor": minor, "gitVersion": VERSION, "gitCommit": "", "gitTreeState": "clean", "buildDate": "",
        "goVersion": "", "compiler": "", "platform": "linux/amd64",
    }  # fmt: skip


# -- what there is ----------------------------------------------------------------------------------


def _discovery(client: Client, asked: KubeRequest) -> Response:
    resources, path = client.cache.resources, asked.path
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


def _access(asked: KubeRequest) -> Document:
    """`kubectl auth can-i`: who may drive may do all, the others may look."""
    review = asked.object()
    wanted = ((review.get("spec") or {}).get("resourceAttributes") or {}).get("verb", "get")
    allowed = asked.role == "drive" or wanted in ("get", "list", "watch")
    return {**review, "status": {"allowed": allowed}}


def _rules(asked: KubeRequest) -> Document:
    verbs = ["*"] if asked.role == "drive" else ["get", "list", "watch"]
    rules = {
        "resourceRules": [{"verbs": verbs, "apiGroups": ["*"], "resources": ["*"]}],
        "nonResourceRules": [{"verbs": ["get"], "nonResourceURLs": ["*"]}],
        "incomplete": False,
    }
    return {**asked.object(), "status": rules}


def _self(asked: KubeRequest) -> Document:
    return {
        **asked.object(),
        "status": {"userInfo": {"username": asked.role, "groups": ["system:authenticated"]}},
    }


_REVIEWS: dict[tuple[str, str], Callable[[KubeRequest], Document]] = {
    ("authorization.k8s.io", "selfsubjectaccessreviews"): _access,
    ("authorization.k8s.io", "selfsubjectrulesreviews"): _rules,
    ("authentication.k8s.io", "selfsubjectreviews"): _self,
}


def _metrics(client: Client, asked: KubeRequest) -> Response:
    chosen = chosen_by(
        asked.query.get("labelSelector", ""), asked.query.get("fieldSelector", ""), asked.resource
    )
    now = client.cache.clock.text(client.cluster.now_us)
    if asked.resource == "nodes":
        items, kind = node_metrics(client.cache, now, chosen), "NodeMetricsList"
    elif asked.resource == "pods":
        items, kind = pod_metrics(client.cache, asked.namespace, now, chosen), "PodMetricsList"
    else:
        raise ApiError("NotFound", "the server could not find the requested resource")
    if not asked.name:
        return plain({"kind": kind, "apiVersion": "metrics.k8s.io/v1beta1", "metadata": {}, "items": items})
    found = next((item for item in items if item["metadata"]["name"] == asked.name), None)
    if found is None:
        raise ApiError("NotFound", f'{asked.resource}.metrics.k8s.io "{asked.name}" not found')
    return plain(found)
