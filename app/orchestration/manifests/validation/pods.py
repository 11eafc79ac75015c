"""Pod specs, and the workloads that contain them.

Source: kubernetes/kubernetes, pkg/apis/{core,apps,batch}/validation/validation.go.
"""

from __future__ import annotations

from typing import Any

from app.orchestration.manifests.validation import values
from app.orchestration.manifests.validation.containers import ID
from app.orchestration.manifests.validation.errors import (
    NOT_EMPTY,
    REQUIRED,
    Check,
    Document,
    Errors,
    Rules,
    duplicates,
    forbidden,
    invalid,
    present,
    required,
)
from app.orchestration.objects.fields import label, label_value, one_of, qualified_name, subdomain
from app.orchestration.objects.rules import Rule

NAMESERVERS_MAX = 3
_SYSCTL = r"([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?"
_sysctl = values.matching(
    rf"(?=.{{1,253}}\Z){_SYSCTL}", f"must have at most 253 characters and match regex ^{_SYSCTL}$"
)


def _search_domain(value: Any, where: str) -> Any:
    return value == "." or subdomain(value.removesuffix(".").replace("_", "a"), where)


RULES: Rules = {
    "V1PodSpec": {
        "dnsPolicy": Rule(one_of("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None")),
        "serviceAccountName": Rule(subdomain),
        "serviceAccount": Rule(subdomain),
        "preemptionPolicy": NOT_EMPTY,
        "runtimeClassName": NOT_EMPTY,
    },
    "V1PodOS": {"name": Rule(one_of("linux", "windows"), required=True)},
    "V1PodDNSConfig": {"nameservers": Rule(values.address), "searches": Rule(_search_domain)},
    "V1PodDNSConfigOption": {"name": REQUIRED},
    "V1HostAlias": {"ip": Rule(values.address, required=True), "hostnames": Rule(subdomain)},
    "V1PodSecurityContext": {
        **dict.fromkeys(("runAsUser", "runAsGroup", "fsGroup", "supplementalGroups"), ID),
        "fsGroupChangePolicy": Rule(one_of("Always", "OnRootMismatch"), nullable=True),
        "supplementalGroupsPolicy": Rule(one_of("Merge", "Strict"), nullable=True),
        "seLinuxChangePolicy": Rule(one_of("MountOption", "Recursive"), nullable=True),
    },
    "V1Sysctl": {"name": Rule(_sysctl, required=True)},
    "V1Toleration": {"key": Rule(qualified_name), "value": Rule(label_value)},
    "V1TopologySpreadConstraint": {"nodeAffinityPolicy": NOT_EMPTY, "nodeTaintsPolicy": NOT_EMPTY},
    "V1OwnerReference": dict.fromkeys(("apiVersion", "kind", "name", "uid"), REQUIRED),
    "V1StatefulSetSpec": {"serviceName": Rule(label)},
    "V1JobSpec": {"completionMode": NOT_EMPTY, "podReplacementPolicy": NOT_EMPTY},
    "V1PodFailurePolicyOnExitCodesRequirement": {"containerName": NOT_EMPTY},
    "V1CronJobSpec": {"timeZone": NOT_EMPTY},
}


def _pod_spec(spec: Document, where: str) -> Errors:
    for at, container in enumerate(spec.get("initContainers", ())):
        if container.get("restartPolicy") == "":
            yield invalid(f"{where}.initContainers[{at}].restartPolicy", "", "must not be empty")
        if container.get("restartPolicy") != "Always":
            for name in present(container, "lifecycle livenessProbe readinessProbe startupProbe"):
                detail = "may not be set for init containers without restartPolicy=Always"
                yield forbidden(f"{where}.initContainers[{at}].{name}", detail)
    if spec.get("hostPID") and spec.get("shareProcessNamespace"):
        detail = "ShareProcessNamespace and HostPID cannot both be enabled"
        yield invalid(f"{where}.securityContext.shareProcessNamespace", True, detail)
    yield from _dns(spec, f"{where}.dnsConfig")
    yield from _host_ports(spec, where)
    yield from _sleeps(spec, where)


def _dns(spec: Document, where: str) -> Errors:
    servers = spec.get("dnsConfig", {}).get("nameservers", ())
    if len(servers) > NAMESERVERS_MAX:
        yield invalid(
            f"{where}.nameservers", servers, f"must not have more than {NAMESERVERS_MAX} nameservers"
        )
    if spec.get("dnsPolicy") != "None":
        return
    if "dnsConfig" not in spec:
        yield required(where, "must provide `dnsConfig` when `dnsPolicy` is None")
    elif not servers:
        yield required(
            f"{where}.nameservers", "must provide at least one DNS nameserver when `dnsPolicy` is None"
        )


def _host_ports(spec: Document, where: str) -> Errors:
    seen: dict[str, None] = {}
    for number, container in enumerate(spec.get("containers", ())):
        for at, port in enumerate(container.get("ports", ())):
            used = f"{port.get('protocol') or 'TCP'}/{port.get('hostIP', '')}/{port.get('hostPort')}"
            if port.get("hostPort") and used in seen:
                yield invalid(f"{where}.containers[{number}].ports[{at}].hostPort", used, "must be unique")
            seen[used] = None


def _sleeps(spec: Document, where: str) -> Errors:
    grace = spec.get("terminationGracePeriodSeconds", 30)
    for at, container in enumerate(spec.get("containers", ())):
        for hook in ("postStart", "preStop"):
            seconds = container.get("lifecycle", {}).get(hook, {}).get("sleep", {}).get("seconds", 0)
            if seconds > max(grace, 0):
                detail = f"must be non-negative and less than terminationGracePeriodSeconds ({grace})"
                yield invalid(f"{where}.containers[{at}].lifecycle.{hook}.sleep", seconds, detail)


def _security_context(context: Document, where: str) -> Errors:
    return duplicates((one.get("name") for one in context.get("sysctls", ())), f"{where}.sysctls", ".name")


def _metadata(metadata: Document, where: str) -> Errors:
    controllers = [one.get("name") for one in metadata.get("ownerReferences", ()) if one.get("controller")]
    if len(controllers) > 1:
        yield invalid(
            f"{where}.ownerReferences", controllers, "Only one reference can have Controller set to true"
        )


def _job_spec(spec: Document, where: str) -> Errors:
    pod = spec.get("template", {}).get("spec", {})
    names = [one.get("name") for one in (*pod.get("containers", ()), *pod.get("initContainers", ()))]
    for at, rule in enumerate(spec.get("podFailurePolicy", {}).get("rules", ())):
        name = rule.get("onExitCodes", {}).get("containerName")
        if name and name not in names:
            path = f"{where}.podFailurePolicy.rules[{at}].onExitCodes.containerName"
            yield invalid(
                path, name, "must be one of the container or initContainer names in the pod template"
            )


CHECKS: dict[str, Check] = {
    "V1PodSpec": _pod_spec,
    "V1PodSecurityContext": _security_context,
    "V1ObjectMeta": _metadata,
    "V1JobSpec": _job_spec,
}
