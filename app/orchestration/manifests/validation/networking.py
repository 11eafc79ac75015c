"""Ingresses, IngressClasses, NetworkPolicies and the optional fields of Services.

Source: kubernetes/kubernetes, pkg/apis/networking/validation/validation.go.
"""

from __future__ import annotations

from ipaddress import ip_address
from typing import Any

from app.orchestration.manifests.validation import values
from app.orchestration.manifests.validation.errors import (
    REQUIRED,
    Check,
    Document,
    Errors,
    Rules,
    forbidden,
    invalid,
    present,
    required,
)
from app.orchestration.objects.fields import label, one_of, port_name, qualified_name, subdomain
from app.orchestration.objects.rules import Rule

_SEGMENT = Rule(values.path_segment, required=True)


def _host(value: Any, where: str) -> Any:
    if values.is_address(value):
        raise invalid(where, value, "must be a DNS name, not an IP address")
    return values.host_pattern(value, where)


def _controller(value: Any, where: str) -> Any:
    domain, _, path = value.partition("/")
    if not domain or not path:
        raise invalid(where, value, 'must be a domain-prefixed path (such as "acme.io/foo")')
    return subdomain(domain, where)


def _external_ip(value: Any, where: str) -> Any:
    address = ip_address(values.address(value, where))
    if address.is_unspecified:
        raise invalid(where, value, f"may not be unspecified ({value})")
    if address.is_loopback:
        raise invalid(where, value, "may not be in the loopback range (127.0.0.0/8, ::1/128)")
    if address.is_link_local:
        raise invalid(where, value, "may not be in the link-local range (169.254.0.0/16, fe80::/10)")
    return value


RULES: Rules = {
    "V1ServiceSpec": {
        "externalIPs": Rule(_external_ip),
        "externalTrafficPolicy": Rule(one_of("Cluster", "Local")),
        "internalTrafficPolicy": Rule(one_of("Cluster", "Local"), nullable=True),
        "ipFamilies": Rule(one_of("IPv4", "IPv6")),
        "ipFamilyPolicy": Rule(one_of("PreferDualStack", "RequireDualStack", "SingleStack"), nullable=True),
        "loadBalancerClass": Rule(qualified_name, nullable=True),
        "sessionAffinity": Rule(one_of("ClientIP", "None")),
        "trafficDistribution": Rule(one_of("PreferClose", "PreferSameZone", "PreferSameNode"), nullable=True),
    },
    "V1ServicePort": {"appProtocol": Rule(qualified_name, nullable=True)},
    "V1IngressSpec": {"ingressClassName": Rule(subdomain, nullable=True)},
    "V1IngressTLS": {"hosts": Rule(values.host_pattern), "secretName": Rule(subdomain)},
    "V1IngressRule": {"host": Rule(_host)},
    "V1HTTPIngressRuleValue": {"paths": REQUIRED},
    "V1HTTPIngressPath": {
        "path": Rule(values.absolute_path),
        "pathType": Rule(one_of("Exact", "ImplementationSpecific", "Prefix"), nullable=True),
        "backend": REQUIRED,
    },
    "V1IngressServiceBackend": {"name": Rule(values.service_name, required=True)},
    "V1ServiceBackendPort": {"name": Rule(port_name)},
    "V1IngressClassSpec": {"controller": Rule(_controller, required=True)},
    "V1IngressClassParametersReference": {
        "apiGroup": Rule(subdomain, nullable=True),
        "kind": _SEGMENT,
        "name": _SEGMENT,
        "scope": Rule(one_of("Cluster", "Namespace"), nullable=True),
        "namespace": Rule(label, nullable=True),
    },
    "V1NetworkPolicySpec": {"policyTypes": Rule(one_of("Ingress", "Egress"))},
    "V1NetworkPolicyPort": {
        "protocol": Rule(one_of("TCP", "UDP", "SCTP"), nullable=True),
        "port": Rule(values.port_or_name, nullable=True),
        "endPort": Rule(values.port),
    },
    "V1IPBlock": {"cidr": Rule(values.cidr, required=True)},
}


def _ingress(spec: Document, where: str) -> Errors:
    if "defaultBackend" not in spec and not spec.get("rules"):
        yield invalid(where, None, "either `defaultBackend` or `rules` must be specified")


def _path(rule: Document, where: str) -> Errors:
    path = rule.get("path", "")
    if "pathType" not in rule:
        yield required(f"{where}.pathType", "pathType must be specified")
    elif rule["pathType"] in ("Exact", "Prefix"):
        values.absolute_path(path, f"{where}.path")
        for part in ("//", "/./", "/../", "%2f", "%2F"):
            if part in path:
                yield invalid(f"{where}.path", path, f"must not contain '{part}'")


def _backend(backend: Document, where: str) -> Errors:
    if len(backend) > 1:
        yield invalid(where, "", "cannot set both resource and service backends")
    elif not backend:
        yield invalid(where, "", "resource or service backend is required")
    elif "resource" in backend:
        yield from _resource(backend["resource"], f"{where}.resource")
    else:
        port = backend["service"].get("port", {})
        if port.get("name") and port.get("number"):
            yield invalid(where, "", "cannot set both port name & port number")
        elif port.get("number"):
            values.port(port["number"], f"{where}.service.port.number")
        elif not port.get("name"):
            yield required(where, "port name or number is required")


def _resource(reference: Document, where: str) -> Errors:
    for name in ("kind", "name"):
        if not reference.get(name):
            yield required(f"{where}.{name}")
        values.path_segment(reference.get(name, ""), f"{where}.{name}")
    if "apiGroup" in reference:
        subdomain(reference["apiGroup"], f"{where}.apiGroup")


def _parameters(reference: Document, where: str) -> Errors:
    if reference.get("scope") == "Namespace":
        if "namespace" not in reference:
            yield required(f"{where}.namespace", "`parameters.scope` is set to 'Namespace'")
    elif "namespace" in reference:
        yield forbidden(f"{where}.namespace", "`parameters.scope` is set to 'Cluster'")


def _policy(spec: Document, where: str) -> Errors:
    if len(spec.get("policyTypes", ())) > 2:
        yield invalid(
            f"{where}.policyTypes", spec["policyTypes"], "may not specify more than two policyTypes"
        )


def _peer(peer: Document, where: str) -> Errors:
    if not peer:
        yield required(where, "must specify a peer")
    elif "ipBlock" in peer and present(peer, "podSelector namespaceSelector"):
        yield forbidden(where, "may not specify both ipBlock and another peer")


def _port(rule: Document, where: str) -> Errors:
    if "endPort" not in rule:
        return
    start, end, path = rule.get("port"), rule["endPort"], f"{where}.endPort"
    if start is None:
        yield invalid(path, end, "may not be specified when `port` is not specified")
    elif not isinstance(start, int):
        yield invalid(path, end, "may not be specified when `port` is non-numeric")
    elif end < start:
        yield invalid(path, end, "must be greater than or equal to `port`")


def _block(block: Document, where: str) -> Errors:
    for at, written in enumerate(block.get("except", ()) if block.get("cidr") else ()):
        path = f"{where}.except[{at}]"
        outer, inner = values.cidr(block["cidr"], f"{where}.cidr"), values.cidr(written, path)
        if inner.network_address not in outer or inner.prefixlen <= outer.prefixlen:
            yield invalid(path, written, "must be a strict subset of `cidr`")


def _service(service: Document, where: str) -> Errors:
    spec = service.get("spec", {})
    seconds = spec.get("sessionAffinityConfig", {}).get("clientIP", {}).get("timeoutSeconds", 1)
    if spec.get("sessionAffinity") == "ClientIP" and not 0 < seconds <= 86_400:
        field = "spec.sessionAffinityConfig.clientIP.timeoutSeconds"
        yield invalid(field, seconds, "must be greater than 0 and less than 86400")
    for at, network in enumerate(spec.get("loadBalancerSourceRanges", ())):
        values.cidr(network.strip(), f"spec.LoadBalancerSourceRanges[{at}]")
    if name := service.get("metadata", {}).get("name"):
        label(name, "metadata.name")


CHECKS: dict[str, Check] = {
    "V1Service": _service,
    "V1IngressSpec": _ingress,
    "V1HTTPIngressPath": _path,
    "V1IngressBackend": _backend,
    "V1IngressClassParametersReference": _parameters,
    "V1NetworkPolicySpec": _policy,
    "V1NetworkPolicyPeer": _peer,
    "V1NetworkPolicyPort": _port,
    "V1IPBlock": _block,
}
