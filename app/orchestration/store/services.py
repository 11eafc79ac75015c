"""Admission of Services: defaults, and the allocation of cluster IPs, node ports and load balancer addresses.

Source: kubernetes/kubernetes, pkg/registry/core/service (strategy.go, storage/storage.go, storage/alloc.go).
"""

from __future__ import annotations

from ipaddress import ip_address
from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.rules import RULES
from app.orchestration.manifests.rules.errors import Errors, cause_of, invalid
from app.orchestration.objects.addresses import (
    API_SERVICE_IP,
    LOAD_BALANCER_IPS,
    NODE_PORT_RANGE,
    NODE_PORTS,
    SERVICE_IPS,
    SERVICE_NETWORK,
    family_of,
    held_by,
    is_ip,
)
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.service import (
    CLIENT_IP,
    EXTERNAL_NAME,
    HEADLESS,
    IPV4,
    IPV6,
    LOAD_BALANCER,
    REQUIRE_DUAL_STACK,
    SINGLE_STACK,
    AffinityConfig,
    LoadBalancerIngress,
    LoadBalancerStatus,
    Service,
    ServiceSpec,
    ServiceStatus,
)
from app.orchestration.store.default_objects import stored_or_default
from app.orchestration.store.responses import reject_invalid
from app.orchestration.store.tables import Tables

_OPTIONAL_FIELDS = {
    "has_cluster_ip": ("cluster_ip", "cluster_ips", "ip_families", "ip_family_policy"),
    "has_health_check": ("health_check_node_port",),
    "is_external": ("external_traffic_policy",),
    "is_load_balancer": ("allocate_load_balancer_node_ports", "load_balancer_class"),
}
"""Fields that a Service has only while a property of its spec is true."""
_KEPT = ("cluster_ip", "cluster_ips", "ip_families", "ip_family_policy", "health_check_node_port")
"""Fields that keep their value if an update omits them."""
_UNSET = ServiceSpec()
_PORTS_TO_START_AT = 200


def admit_service(store: Tables, old: KubeObject | None, new: Service, validate: bool) -> Service:
    """Return a new or changed Service as it is stored. Raises ApiError.

    Args:
        validate: False for a request of an older run.
    """
    if type(old) is not Service:
        if stored_or_default(store, new.KIND, new.key) is not None:
            return new  # The store reports that it exists.
        old, spec, status = None, _with_defaults(new.spec), new.status
    elif new.spec is old.spec:
        return new
    else:
        spec, status = _with_defaults(_carried_over(old.spec, new.spec)), old.status
    if validate:
        errors = RULES["V1ServiceSpec"].defaulted_check(None if old is None else old.spec, spec)
        reject_invalid(new.KIND, new.metadata.name, map(cause_of, errors or _unavailable(store, old, spec)))
    return with_addresses(store, replace(new, spec=spec, status=status))


def with_addresses(store: Tables, service: Service) -> Service:
    """Return the Service with its defaults, and with the addresses and ports that it lacks. Raises ApiError."""
    spec = _with_node_ports(store, _with_defaults(service.spec))
    if spec.has_cluster_ip and not spec.cluster_ip:
        address = SERVICE_IPS.first_free(3 * store.revision, store.allocated)
        spec = replace(spec, cluster_ip=address, cluster_ips=(address,))
    return replace(service, spec=spec, status=_status(store, spec, service.status))


def service_warnings(service: Service) -> list[str]:
    """Return what a client should know about a Service that it wrote."""
    spec = service.spec
    if spec.type != LOAD_BALANCER:
        return []
    if service.status.load_balancer.ingress:
        return ["load balancers are not simulated: no traffic flows to this Service's external address"]
    if spec.load_balancer_class:
        return [f'no controller implements the class "{spec.load_balancer_class}": the address stays pending']
    return ["all load balancer addresses are in use: the address stays pending"]


def _carried_over(old: ServiceSpec, new: ServiceSpec) -> ServiceSpec:
    """Keep the allocated values that an update omits, and drop the unchanged ones that no longer apply."""
    if new.cluster_ips == old.cluster_ips and new.cluster_ip != old.cluster_ip:
        new = replace(new, cluster_ips=())
    changes: dict[str, Any] = {}
    for applies, names in _OPTIONAL_FIELDS.items():
        for name in names if getattr(old, applies) else ():
            if not getattr(new, applies) and getattr(new, name) == getattr(old, name):
                changes[name] = getattr(_UNSET, name)
            elif getattr(new, applies) and name in _KEPT and not getattr(new, name):
                changes[name] = getattr(old, name)
    if new.cluster_ip not in ("", old.cluster_ip):
        changes.pop("cluster_ips", None)
    written = {port.node_port for port in new.ports}
    ports = new.ports
    if old.has_node_ports and new.has_node_ports:
        kept = {port.name: port.node_port for port in old.ports if port.node_port not in written}
        ports = tuple(replace(port, node_port=port.node_port or kept.get(port.name, 0)) for port in ports)
    elif old.has_node_ports and written <= {0, *(port.node_port for port in old.ports)}:
        ports = tuple(replace(port, node_port=0) for port in ports)
    return replace(new, ports=ports, **changes)


def _with_defaults(spec: ServiceSpec) -> ServiceSpec:
    defaults: dict[str, Any] = {
        "session_affinity": "None",
        "cluster_ips": (spec.cluster_ip,) if spec.cluster_ip else (),
        "external_traffic_policy": "Cluster" if spec.is_external else "",
    }
    if spec.has_cluster_ip:
        any_family = spec.cluster_ip == HEADLESS and not spec.selector
        policy = spec.ip_family_policy or (REQUIRE_DUAL_STACK if any_family else SINGLE_STACK)
        families = (IPV4, IPV6) if any_family and policy != SINGLE_STACK else (family_of(spec.cluster_ip),)
        defaults |= {
            "ip_family_policy": policy,
            "ip_families": families,
            "internal_traffic_policy": "Cluster",
        }
    changes = {name: value for name, value in defaults.items() if not getattr(spec, name)}
    if spec.type == EXTERNAL_NAME:
        changes["internal_traffic_policy"] = ""
    if spec.is_load_balancer and spec.allocate_load_balancer_node_ports is None:
        changes["allocate_load_balancer_node_ports"] = True
    config = spec.session_affinity_config or AffinityConfig()
    return replace(
        spec,
        ports=tuple(replace(port, target_port=port.target_port or port.port) for port in spec.ports),
        session_affinity_config=config if spec.session_affinity == CLIENT_IP else None,
        **changes,
    )


def _unavailable(store: Tables, old: Service | None, spec: ServiceSpec) -> Errors:
    """Find the requested addresses and ports that the Service cannot have."""
    own, address = frozenset(held_by(old)), spec.cluster_ip
    if is_ip(address) and address not in own:
        failure = f"failed to allocate IP {address}: "
        if address in store.allocated or address == API_SERVICE_IP:
            yield invalid("spec.clusterIPs", spec.cluster_ips, f"{failure}provided IP is already allocated")
        elif not _is_in_range(address) and not _has_other_range(store):
            why = f"{failure}the provided network does not match the current range"
            yield invalid("spec.clusterIPs", spec.cluster_ips, why)
    ports = {
        f"ports[{at}].nodePort": port.node_port for at, port in enumerate(spec.ports) if spec.has_node_ports
    }
    shared = spec.health_check_node_port in ports.values()
    for field, port in (ports | {"healthCheckNodePort": spec.health_check_node_port}).items():
        if not port or str(port) in own:
            continue
        if port not in NODE_PORT_RANGE:
            valid = f"The range of valid ports is {NODE_PORT_RANGE[0]}-{NODE_PORT_RANGE[-1]}"
            yield invalid(f"spec.{field}", port, f"provided port is not in the valid range. {valid}")
        elif str(port) in store.allocated or (shared and field not in ports):
            yield invalid(f"spec.{field}", port, "provided port is already allocated")


def _is_in_range(address: str) -> bool:
    return ip_address(address) in SERVICE_NETWORK and ip_address(address) != SERVICE_NETWORK.network_address


def _has_other_range(store: Tables) -> bool:
    """Check whether the cluster was imported from one with another Service network, whose extent is unknown."""
    services: dict[str, Service] = store.objects[Service.KIND]
    addresses = (service.spec.cluster_ip for service in services.values() if service.imported)
    return any(is_ip(address) and not _is_in_range(address) for address in addresses)


def _with_node_ports(store: Tables, spec: ServiceSpec) -> ServiceSpec:
    """Allocate the missing node ports. Ports that differ only in their protocol share one."""
    taken = dict.fromkeys(str(port.node_port) for port in spec.ports) | {
        str(spec.health_check_node_port): None
    }

    def allocate() -> int:
        port = NODE_PORTS.first_free(store.revision % _PORTS_TO_START_AT, store.allocated, taken)
        if not port:
            raise ApiError(
                "InternalError", "Internal error occurred: failed to allocate a nodePort: range is full"
            )
        taken[port] = None
        return int(port)

    if spec.has_node_ports and spec.allocate_load_balancer_node_ports is not False:
        by_number = {port.port: port.node_port for port in spec.ports if port.node_port}
        for port in spec.ports:
            by_number[port.port] = by_number.get(port.port) or allocate()
        ports = tuple(replace(port, node_port=port.node_port or by_number[port.port]) for port in spec.ports)
        spec = replace(spec, ports=ports)
    if spec.has_health_check and not spec.health_check_node_port:
        spec = replace(spec, health_check_node_port=allocate())
    return spec


def _status(store: Tables, spec: ServiceSpec, status: ServiceStatus) -> ServiceStatus:
    """Do what a cloud provider's controller does, so that clients which wait for an address can continue."""
    if not spec.is_load_balancer:
        return ServiceStatus()
    requested = spec.load_balancer_ip if is_ip(spec.load_balancer_ip) else ""
    if spec.load_balancer_class or (status.load_balancer.ingress and not requested):
        return status
    address = requested or LOAD_BALANCER_IPS.first_free(0, store.allocated)
    return ServiceStatus(
        LoadBalancerStatus((LoadBalancerIngress(address, ip_mode="VIP"),) if address else ())
    )
