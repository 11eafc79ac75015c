"""Validation of a Service's fields against each other and against its previous version, in the API server's words.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go, pkg/registry/core/service/storage/alloc.go.
"""

from __future__ import annotations

from collections.abc import Iterator

import msgspec

from app.orchestration.objects.addresses import family_of, is_ip
from app.orchestration.objects.service import (
    CLUSTER_IP,
    EXTERNAL_NAME,
    HEADLESS,
    IPV4,
    LOAD_BALANCER,
    REQUIRE_DUAL_STACK,
    SINGLE_STACK,
    ServiceSpec,
)

Cause = tuple[str, str]
"""A field's path, and what is wrong with it."""
_NOT_AN_IP = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
_SET_ONCE = "may not change once set"


def invalid_value(field: str, value: object, why: str) -> Cause:
    return f"spec.{field}", f"Invalid value: {msgspec.json.encode(value).decode()}: {why}"


def errors_of(old: ServiceSpec | None, spec: ServiceSpec) -> list[Cause]:
    """Return what is wrong with a spec whose defaults are filled in."""
    changes = () if old is None else _changes(old, spec)
    found = [*changes, *_cluster_ips(spec), *_ports(spec), *_misplaced_fields(spec)]
    # An imported Service may have families that this cluster lacks.
    if not found and (old is None or _families(old) != _families(spec)):
        found += _single_stack(spec)
    return found


def _changes(old: ServiceSpec, spec: ServiceSpec) -> Iterator[Cause]:
    if old.cluster_ip and spec.cluster_ip not in ("", old.cluster_ip):
        yield invalid_value("clusterIPs[0]", spec.cluster_ips, _SET_ONCE)
    if old.type == spec.type == LOAD_BALANCER and old.load_balancer_class != spec.load_balancer_class:
        yield invalid_value("loadBalancerClass", spec.load_balancer_class or None, _SET_ONCE)
    if old.has_health_check and spec.has_health_check:
        if old.health_check_node_port not in (0, spec.health_check_node_port):
            yield "spec.healthCheckNodePort", "Forbidden: field is immutable"


def _cluster_ips(spec: ServiceSpec) -> Iterator[Cause]:
    addresses = spec.cluster_ips
    if spec.type == EXTERNAL_NAME:
        fields = {
            "clusterIPs": addresses,
            "ipFamilies": spec.ip_families,
            "ipFamilyPolicy": spec.ip_family_policy,
        }
        why = "Forbidden: may not be set for ExternalName services"
        yield from ((f"spec.{name}", why) for name, value in fields.items() if value)
    elif addresses and not spec.cluster_ip:
        yield invalid_value("clusterIPs", addresses, "must be empty when `clusterIP` is not specified")
    elif addresses and addresses[0] != spec.cluster_ip:
        yield invalid_value("clusterIPs", addresses, "first value must match `clusterIP`")
    elif addresses == (HEADLESS,):
        if spec.has_node_ports:
            yield invalid_value(
                "clusterIPs[0]", HEADLESS, f"may not be set to 'None' for {spec.type} services"
            )
    elif not all(map(is_ip, addresses)):
        malformed = ((at, address) for at, address in enumerate(addresses) if not is_ip(address))
        yield from (invalid_value(f"clusterIPs[{at}]", address, _NOT_AN_IP) for at, address in malformed)
    elif len({*map(family_of, addresses)}) < len(addresses):
        yield invalid_value("clusterIPs", addresses, "may specify no more than one IP for each IP family")


def _families(spec: ServiceSpec) -> tuple[object, ...]:
    return spec.cluster_ips, spec.ip_families, spec.ip_family_policy


def _single_stack(spec: ServiceSpec) -> Iterator[Cause]:
    """Reject IPv6, which the cluster does not have."""
    policy = spec.ip_family_policy
    if len(spec.ip_families) > 1 and policy == SINGLE_STACK:
        why = "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are specified"
        yield invalid_value("ipFamilyPolicy", policy, why)
    elif spec.cluster_ip == HEADLESS and not spec.selector:
        return
    elif policy == REQUIRE_DUAL_STACK:
        yield invalid_value(
            "ipFamilyPolicy", policy, "this cluster is not configured for dual-stack services"
        )
    else:
        for at, address in enumerate(spec.cluster_ips):
            if family_of(address) != IPV4:
                yield invalid_value(
                    f"clusterIPs[{at}]", spec.cluster_ips, "IPv6 is not configured on this cluster"
                )
        for at, family in enumerate(spec.ip_families):
            if family != IPV4 and family not in map(family_of, spec.cluster_ips):
                yield invalid_value(f"ipFamilies[{at}]", family, "not configured on this cluster")


def _ports(spec: ServiceSpec) -> Iterator[Cause]:
    first: dict[tuple[str, int], int] = {}
    first_on_node: dict[tuple[str, int], int] = {}
    for at, port in enumerate(spec.ports):
        if first.setdefault((port.protocol, port.port), at) != at:
            yield f"spec.ports[{at}]", f'Duplicate value: {{"Protocol":"{port.protocol}","Port":{port.port}}}'
        if port.node_port and spec.type == CLUSTER_IP:
            yield f"spec.ports[{at}].nodePort", "Forbidden: may not be used when `type` is 'ClusterIP'"
        elif port.node_port and first_on_node.setdefault((port.protocol, port.node_port), at) != at:
            yield invalid_value(f"ports[{at}].nodePort", port.node_port, "provided port is already allocated")


def _misplaced_fields(spec: ServiceSpec) -> Iterator[Cause]:
    """Find the fields that the Service's type does not have."""
    if spec.external_traffic_policy and not spec.is_external:
        why = "may only be set for externally-accessible services"
        yield invalid_value("externalTrafficPolicy", spec.external_traffic_policy, why)
    if spec.health_check_node_port and not spec.has_health_check:
        why = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
        yield invalid_value("healthCheckNodePort", spec.health_check_node_port, why)
    if spec.type != LOAD_BALANCER:
        fields = {
            "LoadBalancerSourceRanges": spec.load_balancer_source_ranges,
            "loadBalancerClass": spec.load_balancer_class,
            "allocateLoadBalancerNodePorts": spec.allocate_load_balancer_node_ports is not None,
        }
        why = "Forbidden: may only be used when `type` is 'LoadBalancer'"
        yield from ((f"spec.{name}", why) for name, value in fields.items() if value)
