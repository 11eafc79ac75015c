"""Find objects that a replacement needs, but that were deleted after the original pod had started.

The output of `kubectl get` does not say which kinds were requested.
An object that every cluster has shows that its kind was.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.experiments.disruption.dumped import Dumped
from app.orchestration.manifests.render import to_document
from app.orchestration.objects.pod import Pod

_KINDS_BY_FIELD = {
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), "ConfigMap"),
    **dict.fromkeys(("secret", "secretRef", "secretKeyRef"), "Secret"),
}


def deleted_references(dumped: Dumped, new: Pod) -> Iterator[str]:
    """Yield the `Kind/key` of each required object that certainly does not exist."""
    namespace = new.metadata.namespace
    witnesses = {
        "PriorityClass": "system-node-critical",
        "ServiceAccount": f"{namespace}/default",
        "ConfigMap": f"{namespace}/kube-root-ca.crt",
    }
    for kind, key in _references(new):
        if dumped.get(kind, witnesses.get(kind, "")) and not dumped.get(kind, key):
            yield f"{kind}/{key}"


def absent_secrets(dumped: Dumped, new: Pod) -> Iterator[str]:
    """Yield each required Secret that the dump lacks although it has others."""
    for kind, key in _references(new) if dumped.all("Secret") else ():
        if kind == "Secret" and not dumped.get(kind, key):
            yield f"{kind}/{key}"


def service_account(pod: Pod) -> str:
    """Return the key of a pod's ServiceAccount."""
    spec = to_document(pod)["spec"]
    return f"{pod.metadata.namespace}/{spec.get('serviceAccountName') or spec.get('serviceAccount') or 'default'}"


def _references(pod: Pod) -> Iterator[tuple[str, str]]:
    spec, namespace = to_document(pod)["spec"], pod.metadata.namespace
    if pod.spec.priority_class_name:
        yield "PriorityClass", pod.spec.priority_class_name
    yield "ServiceAccount", service_account(pod)
    yield from ((kind, f"{namespace}/{name}") for kind, name in _configuration(spec))


def _configuration(value: Any) -> Iterator[tuple[str, str]]:
    """Yield the kind and name of each ConfigMap and Secret that is not optional."""
    if isinstance(value, list | tuple):
        for item in value:
            yield from _configuration(item)
    for field, item in value.items() if isinstance(value, dict) else ():
        if field not in _KINDS_BY_FIELD or not isinstance(item, dict):
            yield from _configuration(item)
        elif not item.get("optional"):
            yield _KINDS_BY_FIELD[field], str(item.get("name") or item.get("secretName"))
