"""The ServiceAccounts of pods.

Source: kubernetes/kubernetes, plugin/pkg/admission/serviceaccount/admission.go.
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.extra import decode_extra, encode_extra
from app.orchestration.manifests.shapes import ACCOUNT_FIELDS, account_of
from app.orchestration.objects.meta import KubeObject, key_of
from app.orchestration.objects.pod import Pod, PodSpec, template_of
from app.orchestration.store.default_objects import stored_or_default
from app.orchestration.store.responses import forbidden
from app.orchestration.store.tables import Tables, descends_from_import
from app.vocabulary.replicated import Outcome

Document = dict[str, Any]


def account_key(obj: KubeObject) -> str:
    """Return the key of the ServiceAccount of a pod or a workload, or "" for another kind."""
    template = template_of(obj)
    return "" if template is None else key_of(obj.metadata.namespace, _account(template.spec))


def account_error(store: Tables, obj: KubeObject) -> Outcome | None:
    """Reject a new pod whose ServiceAccount does not exist, unless it comes from a dump, which may lack accounts."""
    if type(obj) is not Pod or '"serviceAccount' not in (obj.spec.extra or ""):
        return None
    key = account_key(obj)
    if stored_or_default(store, "ServiceAccount", key) or descends_from_import(store, obj):
        return None
    missing = f'serviceaccount "{key.partition("/")[2]}" not found'
    return forbidden(obj, f"error looking up service account {key}: {missing}")


def with_pull_secrets(store: Tables, pod: Pod) -> Pod:
    """Give a new pod the `imagePullSecrets` of its ServiceAccount, unless it has its own."""
    accounts = store.objects.get("ServiceAccount")
    account = accounts.get(account_key(pod)) if accounts else None
    secrets = account and account.content.get("imagePullSecrets")
    if not secrets or (extra := decode_extra(pod.spec.extra)).get("imagePullSecrets"):
        return pod
    return replace(pod, spec=replace(pod.spec, extra=encode_extra(extra | {"imagePullSecrets": secrets})))


def with_stored_account(old: Pod, document: Document) -> Document:
    """Spell a pod's unchanged account as it is stored, so that the rendered defaults do not count as a change."""
    spec = document.get("spec")
    if not isinstance(spec, dict) or account_of(spec) != _account(old.spec):
        return document
    stored = {name: value for name, value in decode_extra(old.spec.extra).items() if name in ACCOUNT_FIELDS}
    rest = {name: value for name, value in spec.items() if name not in ACCOUNT_FIELDS}
    return {**document, "spec": rest | stored}


def _account(spec: PodSpec) -> str:
    return account_of(decode_extra(spec.extra))
