"""The default ClusterRoles for users, and their bindings. `default_objects.py` turns them into objects.

The permissions are those of Kubernetes v1.34; `make differential` compares them.
"""

from __future__ import annotations

from typing import Any

Rule = dict[str, list[str]]
GROUP = "rbac.authorization.k8s.io"
_READ = "get list watch"
_WRITE = "create delete deletecollection patch update"
_PUBLIC_PATHS = "/healthz /livez /readyz /version /version/"
_CONNECTIONS = "pods/attach pods/exec pods/portforward pods/proxy services/proxy"

_VIEW = {
    "": "bindings configmaps endpoints events limitranges namespaces namespaces/status persistentvolumeclaims"
    " persistentvolumeclaims/status pods pods/log pods/status replicationcontrollers replicationcontrollers/scale"
    " replicationcontrollers/status resourcequotas resourcequotas/status serviceaccounts services services/status",
    "apps": "controllerrevisions daemonsets daemonsets/status deployments deployments/scale deployments/status"
    " replicasets replicasets/scale replicasets/status statefulsets statefulsets/scale statefulsets/status",
    "autoscaling": "horizontalpodautoscalers horizontalpodautoscalers/status",
    "batch": "cronjobs cronjobs/status jobs jobs/status",
    "discovery.k8s.io": "endpointslices",
    "networking.k8s.io": "ingresses ingresses/status networkpolicies",
    "policy": "poddisruptionbudgets poddisruptionbudgets/status",
    "resource.k8s.io": "resourceclaims resourceclaims/status resourceclaimtemplates",
}
_EDIT = {
    "": "configmaps events persistentvolumeclaims pods replicationcontrollers replicationcontrollers/scale secrets"
    f" serviceaccounts services {_CONNECTIONS}",
    "apps": "daemonsets deployments deployments/rollback deployments/scale replicasets replicasets/scale statefulsets"
    " statefulsets/scale",
    "autoscaling": "horizontalpodautoscalers",
    "batch": "cronjobs jobs",
    "coordination.k8s.io": "leases",
    "networking.k8s.io": "ingresses networkpolicies",
    "policy": "poddisruptionbudgets",
    "resource.k8s.io": "resourceclaims resourceclaimtemplates",
}


def _rules(verbs: str, resources: dict[str, str]) -> list[Rule]:
    """resources: space-separated names, by API group."""
    return [
        {"verbs": verbs.split(), "apiGroups": [group], "resources": names.split()}
        for group, names in resources.items()
    ]


def _paths(verb: str, paths: str) -> list[Rule]:
    return [{"verbs": [verb], "nonResourceURLs": paths.split()}]


def _role(rules: list[Rule], part_of: str = "", aggregates: str = "") -> dict[str, Any]:
    """part_of: the role that includes this one. aggregates: its own name, if labelled roles can extend it."""
    labels = {f"{GROUP}/aggregate-to-{part_of}": "true"} if part_of else {}
    selectors = [{"matchLabels": {f"{GROUP}/aggregate-to-{aggregates}": "true"}}]
    role = {"metadata": {"labels": labels}, "rules": rules}
    return role | {"aggregationRule": {"clusterRoleSelectors": selectors}} if aggregates else role


_VIEW_RULES = _rules(_READ, _VIEW)
_EDIT_RULES = (
    _rules(_WRITE, _EDIT)
    + _rules(_READ, {"": f"secrets {_CONNECTIONS}", "coordination.k8s.io": "leases"})
    + _rules("create", {"": "pods/eviction serviceaccounts/token"})
    + _rules("impersonate", {"": "serviceaccounts"})
)
_ADMIN_RULES = _rules(f"{_READ} {_WRITE}", {GROUP: "rolebindings roles"}) + _rules(
    "create", {"authorization.k8s.io": "localsubjectaccessreviews"}
)

CLUSTER_ROLES: dict[str, dict[str, Any]] = {
    "cluster-admin": _role(_rules("*", {"*": "*"}) + _paths("*", "*")),
    "admin": _role(_EDIT_RULES + _VIEW_RULES + _ADMIN_RULES, aggregates="admin"),
    "edit": _role(_EDIT_RULES + _VIEW_RULES, "admin", "edit"),
    "view": _role(_VIEW_RULES, "edit", "view"),
    "system:aggregate-to-admin": _role(_ADMIN_RULES, "admin"),
    "system:aggregate-to-edit": _role(_EDIT_RULES, "edit"),
    "system:aggregate-to-view": _role(_VIEW_RULES, "view"),
    "system:auth-delegator": _role(
        _rules(
            "create",
            {"authentication.k8s.io": "tokenreviews", "authorization.k8s.io": "subjectaccessreviews"},
        )
    ),
    "system:basic-user": _role(
        _rules("create", {"authorization.k8s.io": "selfsubjectaccessreviews selfsubjectrulesreviews"})
        + _rules("create", {"authentication.k8s.io": "selfsubjectreviews"})
    ),
    "system:discovery": _role(
        _paths("get", f"/api /api/* /apis /apis/* /openapi /openapi/* {_PUBLIC_PATHS}")
    ),
    "system:public-info-viewer": _role(_paths("get", _PUBLIC_PATHS)),
}
BOUND_GROUPS = {
    "cluster-admin": ("system:masters",),
    "system:basic-user": ("system:authenticated",),
    "system:discovery": ("system:authenticated",),
    "system:public-info-viewer": ("system:authenticated", "system:unauthenticated"),
}
"""The groups to which each of these ClusterRoles is bound in every cluster."""
COMPONENT_PREFIXES = (
    "system:kube-",
    "system:node",
    "system:monitoring",
    "system:serviceaccount:kube-system:",
)
"""Users and groups of cluster components, which have further default roles in Kubernetes."""
