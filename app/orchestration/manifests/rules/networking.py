"""Ingresses, IngressClasses and NetworkPolicies.

Source: kubernetes/kubernetes, pkg/apis/networking (validation and defaults).
"""

from __future__ import annotations

from typing import Any

from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.errors import (
    REQUIRED,
    Document,
    Errors,
    InputRule,
    Rules,
    forbidden,
    invalid,
    present,
    required,
)
from app.orchestration.objects.fields import label, one_of, port_name, subdomain
from app.orchestration.objects.rules import Rule, TypeRules

_SEGMENT = InputRule(values.path_segment, required=True)


def _host(value: Any, where: str) -> Any:
    if values.is_address(value):
        raise invalid(where, value, "must be a DNS name, not an IP address")
    return values.host_pattern(value, where)


def _controller(value: Any, where: str) -> Any:
    domain, _, path = value.partition("/")
    if not domain or not path:
        raise invalid(where, value, 'must be a domain-prefixed path (such as "acme.io/foo")')
    return subdomain(domain, where)


def _ingress_input(spec: Document, where: str) -> Errors:
    if "defaultBackend" not in spec and not spec.get("rules"):
        yield invalid(where, None, "either `defaultBackend` or `rules` must be specified")


def _path_input(rule: Document, where: str) -> Errors:
    path = rule.get("path", "")
    if "pathType" not in rule:
        yield required(f"{where}.pathType", "pathType must be specified")
    elif rule["pathType"] in ("Exact", "Prefix"):
        values.absolute_path(path, f"{where}.path")
        for part in ("//", "/./", "/../", "%2f", "%2F"):
            if part in path:
                yield invalid(f"{where}.path", path, f"must not contain '{part}'")


def _backend_input(backend: Document, where: str) -> Errors:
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


def _parameters_input(reference: Document, where: str) -> Errors:
    if reference.get("scope") == "Namespace":
        if "namespace" not in reference:
            yield required(f"{where}.namespace", "`parameters.scope` is set to 'Namespace'")
    elif "namespace" in reference:
        yield forbidden(f"{where}.namespace", "`parameters.scope` is set to 'Cluster'")


def _policy_input(spec: Document, where: str) -> Errors:
    if len(spec.get("policyTypes", ())) > 2:
        yield invalid(
            f"{where}.policyTypes", spec["policyTypes"], "may not specify more than two policyTypes"
        )


def _peer_input(peer: Document, where: str) -> Errors:
    if not peer:
        yield required(where, "must specify a peer")
    elif "ipBlock" in peer and present(peer, "podSelector namespaceSelector"):
        yield forbidden(where, "may not specify both ipBlock and another peer")


def _port_input(rule: Document, where: str) -> Errors:
    if "endPort" not in rule:
        return
    start, end, path = rule.get("port"), rule["endPort"], f"{where}.endPort"
    if start is None:
        yield invalid(path, end, "may not be specified when `port` is not specified")
    elif not isinstance(start, int):
        yield invalid(path, end, "may not be specified when `port` is non-numeric")
    elif end < start:
        yield invalid(path, end, "must be greater than or equal to `port`")


def _block_input(block: Document, where: str) -> Errors:
    for at, written in enumerate(block.get("except", ()) if block.get("cidr") else ()):
        path = f"{where}.except[{at}]"
        outer, inner = values.cidr(block["cidr"], f"{where}.cidr"), values.cidr(written, path)
        if inner.network_address not in outer or inner.prefixlen <= outer.prefixlen:
            yield invalid(path, written, "must be a strict subset of `cidr`")


def _policy_types(spec: dict[str, Any]) -> list[str]:
    return ["Ingress", "Egress"] if spec.get("egress") else ["Ingress"]


RULES: Rules = {
    "V1IngressSpec": TypeRules(
        {"ingressClassName": InputRule(subdomain, nullable=True)}, input_check=_ingress_input
    ),
    "V1IngressTLS": TypeRules({"hosts": InputRule(values.host_pattern), "secretName": InputRule(subdomain)}),
    "V1IngressRule": TypeRules({"host": InputRule(_host)}),
    "V1HTTPIngressRuleValue": TypeRules({"paths": REQUIRED}),
    "V1HTTPIngressPath": TypeRules(
        {
            "path": InputRule(values.absolute_path),
            "pathType": InputRule(one_of("Exact", "ImplementationSpecific", "Prefix"), nullable=True),
            "backend": REQUIRED,
        },
        input_check=_path_input,
    ),
    "V1IngressServiceBackend": TypeRules({"name": InputRule(values.service_name, required=True)}),
    "V1ServiceBackendPort": TypeRules({"name": InputRule(port_name)}),
    "V1IngressClassSpec": TypeRules({"controller": InputRule(_controller, required=True, immutable=True)}),
    "V1IngressClassParametersReference": TypeRules(
        {
            "apiGroup": InputRule(subdomain, nullable=True),
            "kind": _SEGMENT,
            "name": _SEGMENT,
            "scope": InputRule(one_of("Cluster", "Namespace"), nullable=True, default="Cluster"),
            "namespace": InputRule(label, nullable=True),
        },
        input_check=_parameters_input,
    ),
    "V1NetworkPolicySpec": TypeRules(
        {
            "policyTypes": InputRule(one_of("Ingress", "Egress"), default=_policy_types),
            "podSelector": Rule(default={}),
        },
        input_check=_policy_input,
    ),
    "V1NetworkPolicyPort": TypeRules(
        {
            "protocol": InputRule(one_of("TCP", "UDP", "SCTP"), nullable=True, default="TCP"),
            "port": InputRule(values.port_or_name, nullable=True),
            "endPort": InputRule(values.port),
        },
        input_check=_port_input,
    ),
    "V1IPBlock": TypeRules({"cidr": InputRule(values.cidr, required=True)}, input_check=_block_input),
    "V1IngressBackend": TypeRules(input_check=_backend_input),
    "V1NetworkPolicyPeer": TypeRules(input_check=_peer_input),
    "V1NetworkPolicy": TypeRules({"spec": Rule(default={})}),
}
