"""Roles and their bindings, Secrets, ConfigMaps and admission webhooks.

Source: kubernetes/kubernetes, pkg/apis/{rbac,core,admissionregistration} (validation and defaults).
"""

from __future__ import annotations

from typing import Any

from app.orchestration.manifests.config_data import decode_base64
from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.errors import (
    REQUIRED,
    Document,
    Errors,
    InputRule,
    Render,
    Rules,
    changed,
    duplicates,
    forbidden,
    invalid,
    present,
    required,
)
from app.orchestration.objects.fields import one_of, subdomain
from app.orchestration.objects.rules import Rule, TypeRules
from app.orchestration.objects.unstructured import Unstructured

RBAC_GROUP = "rbac.authorization.k8s.io"
_ACCOUNT_NAME = "kubernetes.io/service-account.name"
_SECRET_KEYS = {
    "kubernetes.io/dockercfg": (".dockercfg",),
    "kubernetes.io/dockerconfigjson": (".dockerconfigjson",),
    "kubernetes.io/ssh-auth": ("ssh-privatekey",),
    "kubernetes.io/tls": ("tls.crt", "tls.key"),
}
"""The keys that each type of Secret must have."""
_NAMES = InputRule(values.matching(".+", "must not be empty"), required=True)


def _webhook_name(value: Any, where: str) -> Any:
    if subdomain(value, where).count(".") < 2:
        raise invalid(where, value, "should be a domain with at least three segments separated by dots")
    return value


def _policy_rule_input(rule: Document, where: str) -> Errors:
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


def _role_input(role: Document, where: str) -> Errors:
    for at, rule in enumerate(role.get("rules", ())):
        if urls := rule.get("nonResourceURLs"):
            yield invalid(
                f"rules[{at}].nonResourceURLs", urls, "namespaced rules cannot apply to non-resource URLs"
            )


def _subject_input(subject: Document, where: str) -> Errors:
    account = subject.get("kind") == "ServiceAccount"
    if subject.get("apiGroup"):
        one_of("" if account else RBAC_GROUP)(subject["apiGroup"], f"{where}.apiGroup")
    if account and subject.get("name"):
        subdomain(subject["name"], f"{where}.name")
    yield from ()


def _cluster_binding_input(binding: Document, where: str) -> Errors:
    for at, subject in enumerate(binding.get("subjects", ())):
        if subject.get("kind") == "ServiceAccount" and not subject.get("namespace"):
            yield required(f"subjects[{at}].namespace")
    if binding.get("roleRef", {}).get("kind") == "Role":
        one_of("ClusterRole")("Role", "roleRef.kind")


def _secret_input(secret: Document, where: str) -> Errors:
    keys, type_ = secret.get("data", {}) | secret.get("stringData", {}), secret.get("type", "")
    for key in _SECRET_KEYS.get(type_, ()):
        if key not in keys:
            yield required(f"data[{key}]")
    if type_ == "kubernetes.io/basic-auth" and not present(keys, "username password"):
        yield from (required("data[username]"), required("data[password]"))
    annotations = secret.get("metadata", {}).get("annotations", {})
    if type_ == "kubernetes.io/service-account-token" and not annotations.get(_ACCOUNT_NAME):
        yield required(f"metadata.annotations[{_ACCOUNT_NAME}]")


def _config_map_input(config: Document, where: str) -> Errors:
    for key in config.get("data", ()):
        if key in config.get("binaryData", ()):
            yield invalid(f"data[{key}]", key, "duplicate of key present in binaryData")


def _webhooks_input(configuration: Document, where: str) -> Errors:
    return duplicates((hook.get("name") for hook in configuration.get("webhooks", ())), "webhooks", ".name")


def _webhook_input(hook: Document, where: str) -> Errors:
    versions, path = hook.get("admissionReviewVersions", ()), f"{where}.admissionReviewVersions"
    yield from duplicates(versions, path)
    if versions and "v1" not in versions and "v1beta1" not in versions:
        yield invalid(path, versions, "must include at least one of v1, v1beta1")
    if "clientConfig" in hook and len(present(hook["clientConfig"], "url service")) != 1:
        yield required(f"{where}.clientConfig", "exactly one of url or service is required")


def _subject_group(subject: dict[str, Any]) -> str | None:
    return RBAC_GROUP if subject.get("kind") in ("User", "Group") else None


def _binding_update(old: Unstructured, new: Unstructured, render: Render) -> Errors:
    if old.content.get("roleRef") != new.content.get("roleRef"):
        yield changed("roleRef", new.content.get("roleRef"), "cannot change roleRef")


def _data_update(old: Unstructured, new: Unstructured, render: Render) -> Errors:
    """Check an update of a ConfigMap or a Secret."""
    before, after = old.content, new.content
    if (before.get("type") or "Opaque") != (after.get("type") or "Opaque"):
        yield changed("type", after.get("type"))
    for field in ("immutable", "data", "binaryData") if before.get("immutable") is True else ():
        if (before.get(field) or None) != (after.get(field) or None):
            yield forbidden(field, "field is immutable when `immutable` is set")


_WEBHOOK = {
    "name": InputRule(_webhook_name, required=True),
    "clientConfig": REQUIRED,
    "namespaceSelector": Rule(default={}),
    "objectSelector": Rule(default={}),
    "admissionReviewVersions": InputRule(values.service_name, required=True),
    "sideEffects": InputRule(one_of("None", "NoneOnDryRun"), required=True, nullable=True),
    "failurePolicy": InputRule(one_of("Fail", "Ignore"), nullable=True, default="Fail"),
    "matchPolicy": InputRule(one_of("Equivalent", "Exact"), nullable=True, default="Equivalent"),
    "timeoutSeconds": InputRule(
        values.between(1, 30, "the timeout value must be between 1 and 30 seconds"), default=10
    ),
}
RULES: Rules = {
    "V1RoleBinding": TypeRules({"roleRef": REQUIRED}, update_check=_binding_update),
    "V1ClusterRoleBinding": TypeRules(
        {"roleRef": REQUIRED}, input_check=_cluster_binding_input, update_check=_binding_update
    ),
    "V1RoleRef": TypeRules(
        {
            "apiGroup": InputRule(one_of(RBAC_GROUP), default=RBAC_GROUP),
            "kind": InputRule(one_of("Role", "ClusterRole"), required=True),
            "name": InputRule(values.path_segment, required=True),
        }
    ),
    "RbacV1Subject": TypeRules(
        {
            "name": REQUIRED,
            "kind": InputRule(one_of("ServiceAccount", "User", "Group"), required=True),
            "apiGroup": Rule(default=_subject_group),
        },
        input_check=_subject_input,
    ),
    "V1AggregationRule": TypeRules({"clusterRoleSelectors": REQUIRED}),
    "V1ValidatingWebhook": TypeRules(_WEBHOOK, input_check=_webhook_input),
    "V1MutatingWebhook": TypeRules(
        {
            **_WEBHOOK,
            "reinvocationPolicy": InputRule(one_of("IfNeeded", "Never"), nullable=True, default="Never"),
        },
        input_check=_webhook_input,
    ),
    "V1MatchCondition": TypeRules({"name": REQUIRED, "expression": REQUIRED}),
    "AdmissionregistrationV1WebhookClientConfig": TypeRules(
        {
            "caBundle": InputRule(decode_base64),
            "url": InputRule(
                values.matching("https://.+", "'https' is the only allowed URL scheme"), nullable=True
            ),
        }
    ),
    "AdmissionregistrationV1ServiceReference": TypeRules(
        {
            "name": REQUIRED,
            "namespace": REQUIRED,
            "path": InputRule(values.matching("/.*", "must start with a '/'")),
            "port": InputRule(values.port, default=443),
        }
    ),
    "V1RuleWithOperations": TypeRules(
        {
            "operations": InputRule(one_of("*", "CONNECT", "CREATE", "DELETE", "UPDATE"), required=True),
            "apiGroups": REQUIRED,
            "apiVersions": _NAMES,
            "resources": _NAMES,
            "scope": InputRule(one_of("*", "Cluster", "Namespaced"), nullable=True, default="*"),
        }
    ),
    "V1PolicyRule": TypeRules(input_check=_policy_rule_input),
    "V1Role": TypeRules(input_check=_role_input),
    "V1Secret": TypeRules(input_check=_secret_input, update_check=_data_update),
    "V1ConfigMap": TypeRules(input_check=_config_map_input, update_check=_data_update),
    "V1ValidatingWebhookConfiguration": TypeRules(input_check=_webhooks_input),
    "V1MutatingWebhookConfiguration": TypeRules(input_check=_webhooks_input),
}
