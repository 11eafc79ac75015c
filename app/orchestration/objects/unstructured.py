"""Objects that are stored but have no effect: ConfigMaps, Roles, Ingresses, custom resources and so on.

As in the Kubernetes dynamic client, one type holds them all, with the kind as a field."""

from __future__ import annotations

import re
from typing import Any, ClassVar

from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.schema import known_fields


def table_of(version: str, kind: str) -> str:
    """Return the group-qualified table name of a kind: `ConfigMap`, `Ingress.networking.k8s.io`."""
    group, slash, _ = version.partition("/")
    return f"{kind}.{group}" if slash else kind


INERT: dict[str, str] = {
    "": "ConfigMap Endpoints Secret ServiceAccount",
    "coordination.k8s.io": "Lease",
}
"""Kinds, by group, that do not affect scheduling in Kubernetes either."""

IDLE: dict[str, str] = {
    "admissionregistration.k8s.io": "MutatingAdmissionPolicy MutatingAdmissionPolicyBinding"
    " MutatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding"
    " ValidatingWebhookConfiguration",
    "apiregistration.k8s.io": "APIService",
    "certificates.k8s.io": "CertificateSigningRequest",
    "flowcontrol.apiserver.k8s.io": "FlowSchema PriorityLevelConfiguration",
    "networking.k8s.io": "Ingress IngressClass NetworkPolicy",
    "node.k8s.io": "RuntimeClass",
    "rbac.authorization.k8s.io": "ClusterRole ClusterRoleBinding Role RoleBinding",
}
"""Kinds, by group, that have an effect in Kubernetes but not here."""

SIMULATED = ("resource.k8s.io", "scheduling.k8s.io", "storage.k8s.io")
"""Groups that affect placement. Their unmodelled kinds are rejected, since ignoring them would change results."""

KNOWN: dict[str, bool] = {
    f"{kind}.{group}".rstrip("."): known_fields().kinds[f"{group}/v1 {kind}".lstrip("/")].namespaced
    for group, kinds in (INERT | IDLE | {"apiextensions.k8s.io": "CustomResourceDefinition"}).items()
    for kind in kinds.split()
}
"""Whether each known table is namespaced."""

GROUPS = frozenset((*INERT, *IDLE, "apiextensions.k8s.io"))
DEFINITION = "CustomResourceDefinition.apiextensions.k8s.io"
_OLDER = re.compile(r"v1(alpha|beta)[0-9]")


class Unstructured(KubeObject, frozen=True):
    """An object with its manifest's `kind` and `api_version`, and all other fields in `content`."""

    # Class attributes on other kinds; properties here, so that generic code works with both.
    KIND: ClassVar[str] = property(lambda self: table_of(self.api_version, self.kind))  # type: ignore[assignment]
    API_VERSION: ClassVar[str] = property(lambda self: self.api_version)  # type: ignore[assignment]
    NAMESPACED: ClassVar[bool] = property(lambda self: bool(self.metadata.namespace))  # type: ignore[assignment]

    kind: str
    api_version: str
    content: dict[str, Any] = {}


def is_storable(version: str, kind: str) -> bool:
    """Check whether an unmodelled kind can be stored: a known one, or a possible custom resource."""
    group, _, number = version.rpartition("/")
    if group in GROUPS:
        served = number == "v1" or (group != "" and _OLDER.fullmatch(number) is not None)
        return served and table_of(version, kind) in KNOWN
    return "." in group and group not in SIMULATED


def table_named(kind: str) -> str:
    """Resolve a kind to its table, or "". Known kinds may omit the group."""
    if kind in KNOWN or "." in kind:
        return kind
    return next((table for table in KNOWN if table.partition(".")[0] == kind), "")


def is_idle(obj: KubeObject) -> bool:
    """Check whether the object would have an effect in Kubernetes but has none here."""
    group = obj.API_VERSION.rpartition("/")[0]
    return type(obj) is Unstructured and group not in INERT and obj.KIND != DEFINITION
