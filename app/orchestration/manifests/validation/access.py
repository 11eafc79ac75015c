"""Roles and their bindings, Secrets and admission webhooks.

Source: kubernetes/kubernetes, pkg/apis/{rbac,core,admissionregistration}/validation/validation.go.
"""

from __future__ import annotations

from typing import Any

from app.orchestration.manifests.config_data import decode_base64
from app.orchestration.manifests.validation import values
from app.orchestration.manifests.validation.errors import (
    REQUIRED,
    Check,
    Document,
    Errors,
    Rules,
    duplicates,
    invalid,
    present,
    required,
)
from app.orchestration.objects.defaults import RBAC_GROUP
from app.orchestration.objects.fields import one_of, subdomain
from app.orchestration.objects.rules import Rule

_ACCOUNT_NAME = "kubernetes.io/service-account.name"
_SECRET_KEYS = {
    "kubernetes.io/dockercfg": (".dockercfg",),
    "kubernetes.io/dockerconfigjson": (".dockerconfigjson",),
    "kubernetes.io/ssh-auth": ("ssh-privatekey",),
    "kubernetes.io/tls": ("tls.crt", "tls.key"),
}
"""The keys that each type of Secret must have."""


def _webhook_name(value: Any, where: str) -> Any:
    if subdomain(value, where).count(".") < 2:
        raise invalid(where, value, "should be a domain with at least three segments separated by dots")
    return value


_WEBHOOK = {
    "name": Rule(_webhook_name, required=True),
    "clientConfig": REQUIRED,
    "admissionReviewVersions": Rule(values.service_name, required=True),
    "sideEffects": Rule(one_of("None", "NoneOnDryRun"), required=True, nullable=True),
    "failurePolicy": Rule(one_of("Fail", "Ignore"), nullable=True),
    "matchPolicy": Rule(one_of("Equivalent", "Exact"), nullable=True),
    "timeoutSeconds": Rule(values.between(1, 30, "the timeout value must be between 1 and 30 seconds")),
}
_NAMES = Rule(values.matching(".+", "must not be empty"), required=True)

RULES: Rules = {
    "V1RoleBinding": {"roleRef": REQUIRED},
    "V1ClusterRoleBinding": {"roleRef": REQUIRED},
    "V1RoleRef": {
        "apiGroup": Rule(one_of(RBAC_GROUP)),
        "kind": Rule(one_of("Role", "ClusterRole"), required=True),
        "name": Rule(values.path_segment, required=True),
    },
    "RbacV1Subject": {
        "name": REQUIRED,
        "kind": Rule(one_of("ServiceAccount", "User", "Group"), required=True),
    },
    "V1AggregationRule": {"clusterRoleSelectors": REQUIRED},
    "V1ValidatingWebhook": _WEBHOOK,
    "V1MutatingWebhook": {**_WEBHOOK, "reinvocationPolicy": Rule(one_of("IfNeeded", "Never"), nullable=True)},
    "V1MatchCondition": {"name": REQUIRED, "expression": REQUIRED},
    "AdmissionregistrationV1WebhookClientConfig": {
        "caBundle": Rule(decode_base64),
        "url": Rule(values.matching("https://.+", "'https' is the only allowed URL scheme"), nullable=True),
    },
    "AdmissionregistrationV1ServiceReference": {
        "name": REQUIRED,
        "namespace": REQUIRED,
        "path": Rule(values.matching("/.*", "must start with a '/'")),
        "port": Rule(values.port),
    },
    "V1RuleWithOperations": {
        "operations": Rule(one_of("*", "CONNECT", "CREATE", "DELETE", "UPDATE"), required=True),
        "apiGroups": REQUIRED,
        "apiVersions": _NAMES,
        "resources": _NAMES,
        "scope": Rule(one_of("*", "Cluster", "Namespaced"), nullable=True),
    },
}


def _policy_rule(rule: Document, where: str) -> Errors:
    if not rule.get("verbs"):
        yield required(f"{where}.verbs", "verbs must contain at least one value")
    if urls := rule.get("nonResourceURLs"):
        if rule.get("apiGroups") or rule.get("resources") or rule.get("resourceNames"):
            detail = "rules cannot apply to both regular resources and non-resource URLs"
            yield invalid(f"{where}.nonResourceURLs", urls, detail)
        return
    if not rule.get("apiGroups"):
        yield required(f"{where}.apiGroups", "resource rules must supply at least one api group")
    if not rule.get("resources"):
        yield required(f"{where}.resources", "resource rules must supply at least one resource")


def _role(role: Document, where: str) -> Errors:
    for at, rule in enumerate(role.get("rules", ())):
        if urls := rule.get("nonResourceURLs"):
            yield invalid(
                f"rules[{at}].nonResourceURLs", urls, "namespaced rules cannot apply to non-resource URLs"
            )


def _subject(subject: Document, where: str) -> Errors:
    account = subject.get("kind") == "ServiceAccount"
    if subject.get("apiGroup"):
        one_of("" if account else RBAC_GROUP)(subject["apiGroup"], f"{where}.apiGroup")
    if account and subject.get("name"):
        subdomain(subject["name"], f"{where}.name")
    yield from ()


def _cluster_binding(binding: Document, where: str) -> Errors:
    for at, subject in enumerate(binding.get("subjects", ())):
        if subject.get("kind") == "ServiceAccount" and not subject.get("namespace"):
            yield required(f"subjects[{at}].namespace")
    if binding.get("roleRef", {}).get("kind") == "Role":
        one_of("ClusterRole")("Role", "roleRef.kind")


def _secret(secret: Document, where: str) -> Errors:
    keys, type_ = secret.get("data", {}) | secret.get("stringData", {}), secret.get("type", "")
    for key in _SECRET_KEYS.get(type_, ()):
        if key not in keys:
            yield required(f"data[{key}]")
    if type_ == "kubernetes.io/basic-auth" and not present(keys, "username password"):
        yield from (required("data[username]"), required("data[password]"))
    annotations = secret.get("metadata", {}).get("annotations", {})
    if type_ == "kubernetes.io/service-account-token" and not annotations.get(_ACCOUNT_NAME):
        yield required(f"metadata.annotations[{_ACCOUNT_NAME}]")


def _config_map(config: Document, where: str) -> Errors:
    for key in config.get("data", ()):
        if key in config.get("binaryData", ()):
            yield invalid(f"data[{key}]", key, "duplicate of key present in binaryData")


def _webhooks(configuration: Document, where: str) -> Errors:
    return duplicates((hook.get("name") for hook in configuration.get("webhooks", ())), "webhooks", ".name")


def _webhook(hook: Document, where: str) -> Errors:
    versions, path = hook.get("admissionReviewVersions", ()), f"{where}.admissionReviewVersions"
    yield from duplicates(versions, path)
    if versions and "v1" not in versions and "v1beta1" not in versions:
        yield invalid(path, versions, "must include at least one of v1, v1beta1")
    if "clientConfig" in hook and len(present(hook["clientConfig"], "url service")) != 1:
        yield required(f"{where}.clientConfig", "exactly one of url or service is required")


CHECKS: dict[str, Check] = {
    "V1PolicyRule": _policy_rule,
    "V1Role": _role,
    "RbacV1Subject": _subject,
    "V1ClusterRoleBinding": _cluster_binding,
    "V1Secret": _secret,
    "V1ConfigMap": _config_map,
    "V1ValidatingWebhookConfiguration": _webhooks,
    "V1MutatingWebhookConfiguration": _webhooks,
    "V1ValidatingWebhook": _webhook,
    "V1MutatingWebhook": _webhook,
}
