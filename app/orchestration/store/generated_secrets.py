"""Assume the Secrets that a setup Job or init container would have created.

Charts such as ingress-nginx and Argo CD generate a certificate or password this way. No program runs in Synod, so their
pods would wait forever. Helm deletes the Job and its Role afterwards, so the assumption is recorded on the namespace.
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
_ROLE, _BINDING = "Role.rbac.authorization.k8s.io", "RoleBinding.rbac.authorization.k8s.io"
_CREATE_SECRETS = {"apiGroups": "", "resources": "secrets", "verbs": "create"}


def assumes_secrets(store: Tables, namespace: str) -> bool:
    found = store.namespaces.get(namespace)
    return found is not None and SECRETS_CREATED_BY in found.metadata.annotations


def note_secret_creator(store: Tables, pod: Pod) -> list[Event]:
    """Annotate the namespace if this pod or one of its init containers succeeded, and a Role lets it create Secrets."""
    ends = (one.state.terminated for one in pod.status.init_container_statuses)
    succeeded = pod.status.phase == SUCCEEDED or any(end is not None and not end.exit_code for end in ends)
    namespace = store.namespaces.get(pod.metadata.namespace)
    if not succeeded or not store.objects.get(_BINDING) or namespace is None or pod.imported:
        return []
    if assumes_secrets(store, namespace.key) or not any(map(_creates_secrets, _rules_of(store, pod))):
        return []
    annotations = {**namespace.metadata.annotations, SECRETS_CREATED_BY: pod.metadata.name}
    return [store.put(replace(namespace, metadata=replace(namespace.metadata, annotations=annotations)))]


def _rules_of(store: Tables, pod: Pod) -> Iterator[dict[str, Any]]:
    """Yield the rules of the Roles that are bound to the pod's own ServiceAccount."""
    namespace, _, account = account_key(pod).partition("/")
    for binding in store.objects[_BINDING].values() if account != "default" else ():
        subjects = [(it.get("kind"), it.get("name")) for it in binding.content.get("subjects") or () if it]
        if binding.metadata.namespace == namespace and ("ServiceAccount", account) in subjects:
            role = store.get(
                _ROLE, key_of(namespace, (binding.content.get("roleRef") or {}).get("name") or "")
            )
            yield from filter(None, () if role is None else role.content.get("rules") or ())


def _creates_secrets(rule: dict[str, Any]) -> bool:
    return all(not {value, "*"}.isdisjoint(rule.get(field) or ()) for field, value in _CREATE_SECRETS.items())
