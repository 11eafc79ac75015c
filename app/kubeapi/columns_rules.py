"""The `kubectl get` columns of access control and quota kinds.

Source: kubernetes/kubernetes, pkg/printers/internalversion/printers.go.
"""

from __future__ import annotations

from collections.abc import Callable

from app.kubeapi.clock import age
from app.kubeapi.columns import AGE, NONE, Column, Document, at

_CREATED = Column("Created At", at("metadata.creationTimestamp"))


def _subjects(kind: str) -> Callable[[Document], str]:
    def cell(binding: Document) -> str:
        subjects = [item for item in binding.get("subjects") or () if item.get("kind") == kind]
        return ", ".join(
            f"{item['namespace']}/{item['name']}" if item.get("namespace") else str(item["name"])
            for item in subjects
        )

    return cell


def _used(limits: bool) -> Callable[[Document], str]:
    """Format the used and hard values of a quota, for either its limits or its other resources."""

    def cell(quota: Document) -> str:
        used = at("status.used", {})(quota)
        hard = sorted(at("spec.hard", {})(quota).items())
        return ", ".join(
            f"{name}: {used.get(name, 0)}/{limit}"
            for name, limit in hard
            if name.startswith("limits.") is limits
        )

    return cell


def _requested_duration(request: Document) -> str:
    seconds = at("spec.expirationSeconds")(request)
    return age(seconds) if isinstance(seconds, int) else NONE


def _decision(request: Document) -> str:
    conditions = [str(item["type"]) for item in at("status.conditions", [])(request)]
    issued = ["Issued"] if at("status.certificate", "")(request) else []
    return ",".join([*conditions, *issued]) or "Pending"


_BINDING = (
    Column("Role", lambda item: f"{item['roleRef']['kind']}/{item['roleRef']['name']}"), AGE,
    Column("Users", _subjects("User"), priority=1), Column("Groups", _subjects("Group"), priority=1),
    Column("ServiceAccounts", _subjects("ServiceAccount"), priority=1),
)  # fmt: skip
_HOOKS = (Column("Webhooks", lambda item: len(item.get("webhooks") or ()), "integer"), AGE)

RULES: dict[str, tuple[Column, ...]] = {
    "CertificateSigningRequest": (
        AGE, Column("SignerName", at("spec.signerName")), Column("Requestor", at("spec.username", "")),
        Column("RequestedDuration", _requested_duration), Column("Condition", _decision),
    ),
    "ClusterRole": (_CREATED,),
    "ClusterRoleBinding": _BINDING,
    "CustomResourceDefinition": (_CREATED,),
    "LimitRange": (_CREATED,),
    "MutatingWebhookConfiguration": _HOOKS,
    "ResourceQuota": (Column("Request", _used(limits=False)), Column("Limit", _used(limits=True)), AGE),
    "Role": (_CREATED,),
    "RoleBinding": _BINDING,
    "ValidatingWebhookConfiguration": _HOOKS,
}  # fmt: skip
"""The columns after the name, by kind."""
