"""Apply RBAC to impersonated requests, and serve `kubectl auth`.

Without `--as`, the token alone decides. With it, a request needs both the token and the user's permission.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import msgspec
from msgspec.structs import replace

from app.kubeapi.client import Client
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.rbac.authorizer import Action, Authorizer, Rule, User, impersonated
from app.kubeapi.resources import READ
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.default_roles import GROUP
from app.orchestration.patching import APPLY

Document = dict[str, Any]
_VERBS = {"POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}
_NAME_SELECTOR = re.compile(r"(?:^|,)metadata\.name==?([^,]+)")
_ESCALATION = "Synod does not check that the user has the permissions that this role or binding grants"


class _Spec(msgspec.Struct, rename="camel"):
    resource_attributes: Action | None = None
    non_resource_attributes: Action | None = None
    namespace: str = ""


def authorize(client: Client, request: KubeRequest) -> None:
    """Raise ApiError if the request impersonates a user who may not make it."""
    user = _user(request)
    if user is None:
        return
    authorizer, action = Authorizer(client.cache, user), _action(request)
    authorizer.check(action)
    if action.verb == "patch" and request.request.mimetype == APPLY:
        resource = client.cache.resource(request.group, request.version, request.resource)
        if client.cache.get(resource, request.namespace, request.name) is None:
            authorizer.check(replace(action, verb="create"))
    if action.group == GROUP and action.verb in ("create", "update", "patch"):
        client.warnings[_ESCALATION] = None


def _user(request: KubeRequest) -> User | None:
    headers = request.request.headers
    # WSGI joins repeated headers with commas, and decodes them as Latin-1.
    name, groups = (
        headers.get(f"Impersonate-{header}", "").encode("latin-1", "replace").decode(errors="replace")
        for header in ("User", "Group")
    )
    if groups and not name:
        raise ApiError("BadRequest", "a group cannot be impersonated without a user: add --as")
    return impersonated(name, [group.strip() for group in groups.split(",") if group]) if name else None


def _action(request: KubeRequest) -> Action:
    if not request.parts:
        return Action(request.method.lower(), path=f"/{request.path}")
    name, verb = request.name, _VERBS.get(request.method, "get")
    if not name and verb == "get":
        verb = "watch" if request.flag("watch") else "list"
        selected = _NAME_SELECTOR.search(request.query.get("fieldSelector", ""))
        name = selected[1] if selected else ""
    elif not name and verb == "delete":
        verb = "deletecollection"
    is_namespace = (request.group, request.resource) == ("", "namespaces")
    namespace = request.name if is_namespace else request.namespace
    return Action(verb, request.group, request.resource, request.subresource, namespace, name)


def _spec(review: Document) -> _Spec:
    try:
        return msgspec.convert(review.get("spec") or {}, _Spec)
    except msgspec.ValidationError as error:
        raise ApiError("BadRequest", f"spec: {error}") from None


def _access_review(client: Client, request: KubeRequest, review: Document) -> Document:
    spec, user = _spec(review), _user(request)
    action = spec.resource_attributes or spec.non_resource_attributes or Action("get")
    if user is None:
        return {"allowed": client.may_write or action.verb in READ}
    authorizer = Authorizer(client.cache, user)
    if authorizer.allows(action):
        return {"allowed": True}
    return {"allowed": False} | ({"reason": "; ".join(authorizer.caveats)} if authorizer.caveats else {})


def _rules_review(client: Client, request: KubeRequest, review: Document) -> Document:
    user, caveats = _user(request), ""
    rules = [Rule(["*"] if client.may_write else list(READ), ["*"], ["*"]), Rule(["get"], paths=["*"])]
    if user is not None:
        authorizer = Authorizer(client.cache, user)
        rules = list(authorizer.rules(_spec(review).namespace))
        caveats = "; ".join(authorizer.caveats)
    return {
        "resourceRules": msgspec.to_builtins([rule for rule in rules if rule.resources]),
        "nonResourceRules": msgspec.to_builtins([rule for rule in rules if rule.paths]),
        "incomplete": bool(caveats),
    } | ({"evaluationError": caveats} if caveats else {})


def _self_review(_client: Client, request: KubeRequest, _review: Document) -> Document:
    user = _user(request) or User(request.role, ("system:authenticated",))
    return {"userInfo": {"username": user.name, "groups": user.groups}}


REVIEWS: dict[tuple[str, str], Callable[[Client, KubeRequest, Document], Document]] = {
    ("authorization.k8s.io", "selfsubjectaccessreviews"): _access_review,
    ("authorization.k8s.io", "selfsubjectrulesreviews"): _rules_review,
    ("authentication.k8s.io", "selfsubjectreviews"): _self_review,
}
"""Functions that return the `status` of a review, by group and resource."""
