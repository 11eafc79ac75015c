"""Assume the Secrets that a setup Job, an init container or an operator would have created.

Charts such as ingress-nginx, Argo CD and KEDA generate a certificate or password this way. No program runs in Synod, so
their pods would wait forever. Helm deletes the Job and its Role afterwards, so the assumption is recorded on the namespace.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from msgspec.structs import replace

from app.orchestration.objects.meta import key_of
from app.orchestration.objects.pod import SUCCEEDED, Pod
from app.orchestration.store.service_accounts import account_key
from app.orchestration.store.tables import Tables
from app.vocabulary.base import Event

SECRETS_CREATED_BY = "synod/secrets-created-by"
"""Annotation on a namespace: the pod that is taken to have created its missing Secrets."""
_RBAC = "rbac.authorization.k8s.io"
_BINDINGS = (f"RoleBinding.{_RBAC}", f"ClusterRoleBinding.{_RBAC}")
_CREATE_SECRETS = {"apiGroups": "", "resources": "secrets", "verbs": "create"}


def assumes_secrets(store: Tables, namespace: str) -> bool:
    found = store.namespaces.get(namespace)
    return found is not None and SECRETS_CREATED_BY in found.metadata.annotations


def note_secret_creator(store: Tables, pod: Pod) -> list[Event]:
    """Annotate the namespace if this pod has done its setup, and a role lets it create Secrets."""
    namespace = store.namespaces.get(pod.metadata.namespace)
    if not any(map(store.objects.get, _BINDINGS)) or namespace is None or pod.imported or not _is_set_up(pod):
        return []
    if assumes_secrets(store, namespace.key) or not any(map(_creates_secrets, _rules_of(store, pod))):
        return []
    annotations = {**namespace.metadata.annotations, SECRETS_CREATED_BY: pod.metadata.name}
    return [store.put(replace(namespace, metadata=replace(namespace.metadata, annotations=annotations)))]


def _is_set_up(pod: Pod) -> bool:
    """Check whether the pod or one of its init containers has succeeded, or it is a ready replica of a workload."""
    ends = (one.state.terminated for one in pod.status.init_container_statuses)
    serves = pod.ready and pod.controller is not None and pod.job is None
    return serves or pod.status.phase == SUCCEEDED or any(end and not end.exit_code for end in ends)


def _rules_of(store: Tables, pod: Pod) -> Iterator[dict[str, Any]]:
    """Yield the rules that the pod's own ServiceAccount has in its namespace, apart from those of default roles."""
    namespace, _, account = account_key(pod).partition("/")
    bindings = (one for kind in _BINDINGS for one in store.objects.get(kind, {}).values())
    for binding in bindings if account != "default" else ():
        scope, reference = binding.metadata.namespace, binding.content.get("roleRef") or {}
        subjects = (
            (it.get("kind"), it.get("namespace") or scope, it.get("name"))
            for it in filter(None, binding.content.get("subjects") or ())
        )
        if scope in ("", namespace) and ("ServiceAccount", namespace, account) in subjects:
            kind, name = reference.get("kind"), reference.get("name") or ""
            role = store.get(f"{kind}.{_RBAC}", key_of(scope if kind == "Role" else "", name))
            yield from filter(None, () if role is None else role.content.get("rules") or ())


def _creates_secrets(rule: dict[str, Any]) -> bool:
    return all(not {value, "*"}.isdisjoint(rule.get(field) or ()) for field, value in _CREATE_SECRETS.items())
