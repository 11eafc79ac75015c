"""Pods and their templates.

Source: kubernetes/kubernetes, pkg/apis/core (validation and defaults).
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.annotations import check_containers
from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.containers import ID
from app.orchestration.manifests.rules.errors import (
    NOT_EMPTY,
    REQUIRED,
    Document,
    Errors,
    InputRule,
    Rules,
    duplicates,
    forbidden,
    invalid,
    present,
    required,
)
from app.orchestration.manifests.rules.mounts import check_mounts, modelled_volumes
from app.orchestration.manifests.rules.pod_resources import with_pod_requests
from app.orchestration.manifests.rules.pod_updates import pod_update
from app.orchestration.objects.fields import (
    bad_value,
    check_unique,
    expected,
    label_value,
    one_of,
    qualified_name,
    subdomain,
)
from app.orchestration.objects.node import NO_EXECUTE
from app.orchestration.objects.pod import Container, Pod, PodClaim, PodSpec, PodTemplate, Toleration
from app.orchestration.objects.requests import is_sidecar
from app.orchestration.objects.rules import UNKNOWN, TypeRules, unsupported

NAMESERVERS_MAX = 3
_SYSCTL = r"([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?"
_sysctl = values.matching(
    rf"(?=.{{1,253}}\Z){_SYSCTL}", f"must have at most 253 characters and match regex ^{_SYSCTL}$"
)


def _toleration(read: Toleration, where: str, written: Document) -> Toleration:
    if not read.key and read.operator != "Exists":
        raise bad_value(f"{where}.operator", read.operator or "Equal", expected("exists-key-empty"))
    if read.operator == "Exists" and read.value:
        raise bad_value(f"{where}.value", read.value, expected("nothing-operator-exists"))
    if read.toleration_seconds is not None and read.effect != NO_EXECUTE:
        raise bad_value(f"{where}.effect", read.effect, expected("noexecute-tolerationseconds-set"))
    return read


def _pod_spec(read: PodSpec, where: str, written: Document) -> PodSpec:
    containers = [container.name for container in (*read.init_containers, *read.containers)]
    for name in containers:
        if containers.count(name) > 1:
            raise bad_value(f"{where}.containers", name, expected("container-names-that-differ"))
    for field, group in (("initContainers", read.init_containers), ("containers", read.containers)):
        for number, container in enumerate(group):
            _check_resize_policy(container, read.restart_policy, f"{where}.{field}[{number}].resizePolicy")
    _check_claims(read, where)
    if read.scheduling_gates and read.node_name:
        raise bad_value(f"{where}.nodeName", read.node_name, expected("nothing-until-all-schedulinggates"))
    check_unique([gate.name for gate in read.scheduling_gates], f"{where}.schedulingGates")
    seen: list[tuple[str, str]] = []
    for at, spread in enumerate(read.topology_spread_constraints):
        pair = (spread.topology_key, spread.when_unsatisfiable)
        if pair in seen:
            allowed = expected("distinct-constraints", is_logged=False)
            raise bad_value(f"{where}.topologySpreadConstraints[{at}]", ", ".join(pair), allowed)
        seen.append(pair)
    read = with_pod_requests(read, where, written)
    if read.volumes:
        read = replace(read, volumes=modelled_volumes(read.volumes, f"{where}.volumes", written["volumes"]))
    return _apply_host_network(read, where) if read.host_network else read


def _pod_claim(read: PodClaim, where: str, written: Document) -> PodClaim:
    if bool(read.resource_claim_name) == bool(read.resource_claim_template_name):
        raise bad_value(where, read.name, expected("one-either-resourceclaimname-resourceclaimtemplatename"))
    return read


def _check_claims(read: PodSpec, where: str) -> None:
    """Check that the pod's resource claims have unique names, and that containers reference only those."""
    names = [one.name for one in read.resource_claims]
    check_unique(names, f"{where}.resourceClaims")
    for field, group in (("initContainers", read.init_containers), ("containers", read.containers)):
        for number, container in enumerate(group):
            for at, one in enumerate(container.resources.claims):
                if one.name not in names:
                    path = f"{where}.{field}[{number}].resources.claims[{at}].name"
                    raise bad_value(path, one.name, expected("claim-pod", names=", ".join(names) or "[]"))


def _check_resize_policy(container: Container, restart_policy: str, where: str) -> None:
    """Reject a resize policy that needs a restart on a container that is never restarted."""
    for at, policy in enumerate(container.resize_policy):
        if restart_policy == "Never" and not is_sidecar(container) and policy.restart_policy != "NotRequired":
            allowed = expected("restart-not-required", is_logged=False)
            raise bad_value(f"{where}[{at}].restartPolicy", policy.restart_policy, allowed)


def _apply_host_network(read: PodSpec, where: str) -> PodSpec:
    """With hostNetwork, make every container port a host port."""
    containers = []
    for number, container in enumerate(read.containers):
        for at, port in enumerate(container.ports):
            if port.host_port not in (0, port.container_port):
                path = f"{where}.containers[{number}].ports[{at}].hostPort"
                raise bad_value(path, port.host_port, expected("equal-containerport-hostnetwork-true"))
        ports = tuple(replace(port, host_port=port.container_port) for port in container.ports)
        containers.append(replace(container, ports=ports))
    return replace(read, containers=tuple(containers))


def _template(read: PodTemplate, where: str, written: Document) -> PodTemplate:
    """Validate a template. Its workload checks the mounts, because a StatefulSet adds volumes."""
    check_containers(read.metadata.annotations, read.spec, f"{where}.metadata.annotations")
    return read


def _pod(read: Pod, where: str, written: Document) -> Pod:
    check_mounts(written["spec"], "spec")
    check_containers(read.metadata.annotations, read.spec, "metadata.annotations")
    return read


def _search_domain(value: Any, where: str) -> Any:
    return value == "." or subdomain(value.removesuffix(".").replace("_", "a"), where)


def _pod_spec_input(spec: Document, where: str) -> Errors:
    for at, container in enumerate(spec.get("initContainers", ())):
        if container.get("restartPolicy") == "":
            yield invalid(f"{where}.initContainers[{at}].restartPolicy", "", "must not be empty")
        if container.get("restartPolicy") != "Always":
            for name in present(container, "lifecycle livenessProbe readinessProbe startupProbe"):
                detail = "may not be set for init containers without restartPolicy=Always"
                yield forbidden(f"{where}.initContainers[{at}].{name}", detail)
    if spec.get("runtimeClassName") == "":
        yield invalid(f"{where}.runtimeClassName", "", "must not be empty")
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


def _security_context_input(context: Document, where: str) -> Errors:
    return duplicates((one.get("name") for one in context.get("sysctls", ())), f"{where}.sysctls", ".name")


RULES: Rules = {
    "V1Toleration": TypeRules(
        {"key": InputRule(qualified_name), "value": InputRule(label_value)}, check=_toleration
    ),
    "V1PodResourceClaim": TypeRules(check=_pod_claim),
    "V1PodSpec": TypeRules(
        {
            "dnsPolicy": InputRule(
                one_of("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"), default="ClusterFirst"
            ),
            "serviceAccountName": InputRule(subdomain),
            "serviceAccount": InputRule(subdomain),
            "preemptionPolicy": NOT_EMPTY,
            **unsupported("runtimeClassName ephemeralContainers readinessGates"),
            "hostnameOverride": UNKNOWN,
        },
        check=_pod_spec,
        input_check=_pod_spec_input,
    ),
    "V1PodTemplateSpec": TypeRules(check=_template),
    "V1Pod": TypeRules(check=_pod, update_check=pod_update),
    "V1PodOS": TypeRules({"name": InputRule(one_of("linux", "windows"), required=True)}),
    "V1PodDNSConfig": TypeRules(
        {"nameservers": InputRule(values.address), "searches": InputRule(_search_domain)}
    ),
    "V1PodDNSConfigOption": TypeRules({"name": REQUIRED}),
    "V1HostAlias": TypeRules(
        {"ip": InputRule(values.address, required=True), "hostnames": InputRule(subdomain)}
    ),
    "V1PodSecurityContext": TypeRules(
        {
            **dict.fromkeys(("runAsUser", "runAsGroup", "fsGroup", "supplementalGroups"), ID),
            "fsGroupChangePolicy": InputRule(one_of("Always", "OnRootMismatch"), nullable=True),
            "supplementalGroupsPolicy": InputRule(one_of("Merge", "Strict"), nullable=True),
            "seLinuxChangePolicy": InputRule(one_of("MountOption", "Recursive"), nullable=True),
        },
        input_check=_security_context_input,
    ),
    "V1Sysctl": TypeRules({"name": InputRule(_sysctl, required=True)}),
}
