"""Objects of kinds that change nothing here: ConfigMaps, Roles, Ingresses, custom resources. They are kept, and shown.

They are called as Kubernetes' dynamic client calls them. One struct holds them all; its kind is a field.

Source: kubernetes.io, API reference (groups, scopes).
"""

from __future__ import annotations

import re
from typing import Any, ClassVar

from app.orchestration.objects.meta import KubeObject


def table_of(version: str, kind: str) -> str:
    """What store and picture call a kind that may share its name with another: `ConfigMap`, `Ingress.networking.k8s.io`."""
    group, slash, _ = version.partition("/")
    return f"{kind}.{group}" if slash else kind


INERT: dict[str, str] = {
    "": "ConfigMap Endpoints Secret ServiceAccount",
    "coordination.k8s.io": "Lease",
}
"""Group -> kinds that tell no scheduler anything, there as here."""

IDLE: dict[str, str] = {
    "admissionregistration.k8s.io": "*MutatingAdmissionPolicy *MutatingAdmissionPolicyBinding"
    " *MutatingWebhookConfiguration *ValidatingAdmissionPolicy *ValidatingAdmissionPolicyBinding"
    " *ValidatingWebhookConfiguration",
    "apiregistration.k8s.io": "*APIService",
    "certificates.k8s.io": "*CertificateSigningRequest",
    "flowcontrol.apiserver.k8s.io": "*FlowSchema *PriorityLevelConfiguration",
    "networking.k8s.io": "Ingress *IngressClass NetworkPolicy",
    "node.k8s.io": "*RuntimeClass",
    "rbac.authorization.k8s.io": "*ClusterRole *ClusterRoleBinding Role RoleBinding",
}
"""Group -> kinds that do something there and nothing here; `*`: outside namespaces."""

SIMULATED = ("resource.k8s.io", "scheduling.k8s.io", "storage.k8s.io")
"""Groups that say where pods may go: what is not read of them is refused, since leaving it out would be no small thing."""

KNOWN: dict[str, bool] = {
    table_of(f"{group}/v1" if group else "v1", kind.removeprefix("*")): not kind.startswith("*")
    for group, kinds in (INERT | IDLE | {"apiextensions.k8s.io": "*CustomResourceDefinition"}).items()
    for kind in kinds.split()
}
"""Table -> whether its objects are in namespaces."""

GROUPS = frozenset((*INERT, *IDLE, "apiextensions.k8s.io"))
DEFINITION = "CustomResourceDefinition.apiextensions.k8s.io"
_OLDER = re.compile(r"v1(alpha|beta)[0-9]")


class Unstructured(KubeObject, frozen=True):
    """kind, api_version: as its manifest has them. content: all its other fields."""

    # Whoever handles objects asks for these three; elsewhere the class knows them.
    KIND: ClassVar[str] = property(lambda self: table_of(self.api_version, self.kind))  # type: ignore[assignment]
    API_VERSION: ClassVar[str] = property(lambda self: self.api_version)  # type: ignore[assignment]
    NAMESPACED: ClassVar[bool] = property(lambda self: bool(self.metadata.namespace))  # type: ignore[assignment]

    kind: str
    api_version: str
    content: dict[str, Any] = {}


def is_kept(version: str, kind: str) -> bool:
    """Whether a kind without a reader of its own can be kept: a known one, or one that a definition may bring."""
    group, _, number = version.rpartition("/")
    if group in GROUPS:
        served = number == "v1" or (group != "" and _OLDER.fullmatch(number) is not None)
        return served and table_of(version, kind) in KNOWN
    return "." in group and group not in SIMULATED


def table_named(kind: str) -> str:
    """The table of a kind that somebody names, with its group or, where it is a known one, without; "" if there is none."""
    if kind in KNOWN or "." in kind:
        return kind
    return next((table for table in KNOWN if table.partition(".")[0] == kind), "")


def is_idle(thing: KubeObject) -> bool:
    """Whether it would do something in a real cluster, and does nothing here."""
    group = thing.API_VERSION.rpartition("/")[0]
    return type(thing) is Unstructured and group not in INERT and thing.KIND != DEFINITION
