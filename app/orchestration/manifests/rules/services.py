"""Services, and Endpoints that clients write.

Source: kubernetes/kubernetes, pkg/apis/core (validation and defaults).
"""

from __future__ import annotations

from ipaddress import ip_address
from typing import Any

from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.errors import (
    IMMUTABLE,
    Document,
    Errors,
    InputRule,
    Rules,
    duplicate,
    forbidden,
    invalid,
    required,
)
from app.orchestration.objects.addresses import family_of, is_ip
from app.orchestration.objects.fields import (
    ManifestError,
    bad_value,
    expected,
    label,
    one_of,
    qualified_name,
    subdomain,
)
from app.orchestration.objects.rules import TypeRules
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

_NOT_AN_IP = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
_SET_ONCE = "may not change once set"


def _spec(read: ServiceSpec, where: str, written: Document) -> ServiceSpec:
    if read.type == "ExternalName" and not read.external_name:
        raise ManifestError("manifest-missing", f"{where}.externalName")
    if read.type != "ExternalName" and not read.ports and read.cluster_ip != "None":
        raise ManifestError("manifest-missing", f"{where}.ports")
    for at, port in enumerate(read.ports):
        if len(read.ports) > 1 and not port.name:
            raise ManifestError("manifest-missing", f"{where}.ports[{at}].name")
        if any(port.name and port.name == other.name for other in read.ports[:at]):
            raise bad_value(f"{where}.ports[{at}].name", port.name, expected("names-that-differ-from"))
    return read


def _external_ip(value: Any, where: str) -> Any:
    address = ip_address(values.address(value, where))
    if address.is_unspecified:
        raise invalid(where, value, f"may not be unspecified ({value})")
    if address.is_loopback:
        raise invalid(where, value, "may not be in the loopback range (127.0.0.0/8, ::1/128)")
    if address.is_link_local:
        raise invalid(where, value, "may not be in the link-local range (169.254.0.0/16, fe80::/10)")
    return value


def _service_input(service: Document, where: str) -> Errors:
    spec = service.get("spec", {})
    seconds = spec.get("sessionAffinityConfig", {}).get("clientIP", {}).get("timeoutSeconds", 1)
    if spec.get("sessionAffinity") == "ClientIP" and not 0 < seconds <= 86_400:
        field = "spec.sessionAffinityConfig.clientIP.timeoutSeconds"
        yield invalid(field, seconds, "must be greater than 0 and less than 86400")
    for at, network in enumerate(spec.get("loadBalancerSourceRanges", ())):
        values.cidr(network.strip(), f"spec.LoadBalancerSourceRanges[{at}]")
    if name := service.get("metadata", {}).get("name"):
        label(name, "metadata.name")


def _subset_input(subset: Document, where: str) -> Errors:
    if not subset.get("addresses") and not subset.get("notReadyAddresses"):
        yield required(where, "must specify `addresses` or `notReadyAddresses`")
    ports = subset.get("ports", ())
    for at, port in enumerate(ports):
        if len(ports) > 1 and not port.get("name"):
            yield required(f"{where}.ports[{at}].name")


def _defaulted_spec(old: ServiceSpec | None, spec: ServiceSpec) -> list[ManifestError]:
    """Return what is wrong with a spec whose defaults are filled in."""
    changes = () if old is None else _changes(old, spec)
    found = [*changes, *_cluster_ips(spec), *_ports(spec), *_misplaced_fields(spec)]
    # An imported Service may have families that this cluster lacks.
    if not found and (old is None or _families(old) != _families(spec)):
        found += _single_stack(spec)
    return found


def _changes(old: ServiceSpec, spec: ServiceSpec) -> Errors:
    if old.cluster_ip and spec.cluster_ip not in ("", old.cluster_ip):
        yield invalid("spec.clusterIPs[0]", spec.cluster_ips, _SET_ONCE)
    if old.type == spec.type == LOAD_BALANCER and old.load_balancer_class != spec.load_balancer_class:
        yield invalid("spec.loadBalancerClass", spec.load_balancer_class or None, _SET_ONCE)
    if old.has_health_check and spec.has_health_check:
        if old.health_check_node_port not in (0, spec.health_check_node_port):
            yield forbidden("spec.healthCheckNodePort", IMMUTABLE)


def _cluster_ips(spec: ServiceSpec) -> Errors:
    addresses = spec.cluster_ips
    if spec.type == EXTERNAL_NAME:
        fields = {
            "clusterIPs": addresses,
            "ipFamilies": spec.ip_families,
            "ipFamilyPolicy": spec.ip_family_policy,
        }
        why = "may not be set for ExternalName services"
        yield from (forbidden(f"spec.{name}", why) for name, value in fields.items() if value)
    elif addresses and not spec.cluster_ip:
        yield invalid("spec.clusterIPs", addresses, "must be empty when `clusterIP` is not specified")
    elif addresses and addresses[0] != spec.cluster_ip:
        yield invalid("spec.clusterIPs", addresses, "first value must match `clusterIP`")
    elif addresses == (HEADLESS,):
        if spec.has_node_ports:
            yield invalid(
                "spec.clusterIPs[0]", HEADLESS, f"may not be set to 'None' for {spec.type} services"
            )
    elif not all(map(is_ip, addresses)):
        malformed = ((at, address) for at, address in enumerate(addresses) if not is_ip(address))
        yield from (invalid(f"spec.clusterIPs[{at}]", address, _NOT_AN_IP) for at, address in malformed)
    elif len({*map(family_of, addresses)}) < len(addresses):
        yield invalid("spec.clusterIPs", addresses, "may specify no more than one IP for each IP family")


def _families(spec: ServiceSpec) -> tuple[object, ...]:
    return spec.cluster_ips, spec.ip_families, spec.ip_family_policy


def _single_stack(spec: ServiceSpec) -> Errors:
    """Reject IPv6, which the cluster does not have."""
    policy = spec.ip_family_policy
    if len(spec.ip_families) > 1 and policy == SINGLE_STACK:
        why = "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are specified"
        yield invalid("spec.ipFamilyPolicy", policy, why)
    elif spec.cluster_ip == HEADLESS and not spec.selector:
        return
    elif policy == REQUIRE_DUAL_STACK:
        yield invalid("spec.ipFamilyPolicy", policy, "this cluster is not configured for dual-stack services")
    else:
        for at, address in enumerate(spec.cluster_ips):
            if family_of(address) != IPV4:
                yield invalid(
                    f"spec.clusterIPs[{at}]", spec.cluster_ips, "IPv6 is not configured on this cluster"
                )
        for at, family in enumerate(spec.ip_families):
            if family != IPV4 and family not in map(family_of, spec.cluster_ips):
                yield invalid(f"spec.ipFamilies[{at}]", family, "not configured on this cluster")


def _ports(spec: ServiceSpec) -> Errors:
    first: dict[tuple[str, int], int] = {}
    first_on_node: dict[tuple[str, int], int] = {}
    for at, port in enumerate(spec.ports):
        if first.setdefault((port.protocol, port.port), at) != at:
            yield duplicate(f"spec.ports[{at}]", {"Protocol": port.protocol, "Port": port.port})
        if port.node_port and spec.type == CLUSTER_IP:
            yield forbidden(f"spec.ports[{at}].nodePort", "may not be used when `type` is 'ClusterIP'")
        elif port.node_port and first_on_node.setdefault((port.protocol, port.node_port), at) != at:
            yield invalid(f"spec.ports[{at}].nodePort", port.node_port, "provided port is already allocated")


def _misplaced_fields(spec: ServiceSpec) -> Errors:
    """Find the fields that the Service's type does not have."""
    if spec.external_traffic_policy and not spec.is_external:
        why = "may only be set for externally-accessible services"
        yield invalid("spec.externalTrafficPolicy", spec.external_traffic_policy, why)
    if spec.health_check_node_port and not spec.has_health_check:
        why = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
        yield invalid("spec.healthCheckNodePort", spec.health_check_node_port, why)
    if spec.type != LOAD_BALANCER:
        fields = {
            "LoadBalancerSourceRanges": spec.load_balancer_source_ranges,
            "loadBalancerClass": spec.load_balancer_class,
            "allocateLoadBalancerNodePorts": spec.allocate_load_balancer_node_ports is not None,
        }
        why = "may only be used when `type` is 'LoadBalancer'"
        yield from (forbidden(f"spec.{name}", why) for name, value in fields.items() if value)


RULES: Rules = {
    "V1ServiceSpec": TypeRules(
        {
            "externalIPs": InputRule(_external_ip),
            "externalTrafficPolicy": InputRule(one_of("Cluster", "Local")),
            "internalTrafficPolicy": InputRule(one_of("Cluster", "Local"), nullable=True),
            "ipFamilies": InputRule(one_of("IPv4", "IPv6")),
            "ipFamilyPolicy": InputRule(
                one_of("PreferDualStack", "RequireDualStack", "SingleStack"), nullable=True
            ),
            "loadBalancerClass": InputRule(qualified_name, nullable=True),
            "sessionAffinity": InputRule(one_of("ClientIP", "None")),
            "trafficDistribution": InputRule(
                one_of("PreferClose", "PreferSameZone", "PreferSameNode"), nullable=True
            ),
        },
        check=_spec,
        defaulted_check=_defaulted_spec,
    ),
    "V1ServicePort": TypeRules({"appProtocol": InputRule(qualified_name, nullable=True)}),
    "V1Service": TypeRules(input_check=_service_input),
    "V1EndpointAddress": TypeRules(
        {
            "ip": InputRule(values.address, required=True),
            "hostname": InputRule(label),
            "nodeName": InputRule(subdomain, nullable=True),
        }
    ),
    "CoreV1EndpointPort": TypeRules(
        {
            "name": InputRule(label),
            "port": InputRule(values.port, required=True),
            "protocol": InputRule(one_of("SCTP", "TCP", "UDP"), default="TCP"),
            "appProtocol": InputRule(qualified_name, nullable=True),
        }
    ),
    "V1EndpointSubset": TypeRules(input_check=_subset_input),
}
