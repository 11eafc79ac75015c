"""The cluster's address ranges, and the addresses and node ports that objects hold. No traffic flows to any of them."""

from __future__ import annotations

from collections.abc import Callable, Container
from ipaddress import IPv4Address, IPv4Network, ip_address
from typing import NamedTuple

from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import Node
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.service import IPV4, IPV6, Service

NODE_NETWORK = IPv4Network("10.0.0.0/16")
POD_NETWORK = IPv4Network("10.244.0.0/16")
SERVICE_NETWORK = IPv4Network("10.96.0.0/12")
LOAD_BALANCER_NETWORK = IPv4Network("203.0.113.0/24")
"""Reserved for documentation (RFC 5737), so it belongs to no real host."""
API_SERVER_IP, API_SERVICE_IP = "10.0.0.1", "10.96.0.1"
NODE_PORT_RANGE = range(30_000, 32_768)
_HOSTS = 254
"""Usable addresses in each /24. Those that end in .0 and .255 are left out."""


class Pool(NamedTuple):
    """Values to allocate. `value` maps a position below `size` to its value."""

    size: int
    value: Callable[[int], str]

    def first_free(self, start: int, *taken: Container[str]) -> str:
        """Return the first value from position `start` that is not taken, wrapping around, or "" if there is none."""
        candidates = (self.value((start + step) % self.size) for step in range(self.size))
        return next((value for value in candidates if not any(value in one for one in taken)), "")


def address_pool(network: IPv4Network, reserved: int = 0) -> Pool:
    """Return the pool of a network's addresses, without its first `reserved` /24 blocks."""
    base = int(network.network_address) + 256 * reserved
    return Pool(
        (network.num_addresses // 256 - reserved) * _HOSTS,
        lambda at: str(IPv4Address(base + 256 * (at // _HOSTS) + at % _HOSTS + 1)),
    )


NODE_IPS = address_pool(NODE_NETWORK, reserved=1)
POD_IPS = address_pool(POD_NETWORK)
LOAD_BALANCER_IPS = address_pool(LOAD_BALANCER_NETWORK)
# Manifests tend to request low addresses and ports, so these pools avoid them.
SERVICE_IPS = address_pool(SERVICE_NETWORK, reserved=1)
NODE_PORTS = Pool(len(NODE_PORT_RANGE), lambda at: str(NODE_PORT_RANGE[-1 - at]))


def is_ip(value: object) -> bool:
    """Check for an IPv4 or IPv6 address."""
    try:
        return isinstance(value, str) and "%" not in value and bool(ip_address(value))
    except ValueError:
        return False


def family_of(address: str) -> str:
    """Return the IP family of an address."""
    return IPV6 if ":" in address else IPV4


def held_by(obj: KubeObject | None) -> tuple[str, ...]:
    """Return the addresses and node ports that no other object may be given while this one exists."""
    if type(obj) is Pod:
        return (obj.status.pod_ip,) if obj.status.pod_ip else ()
    if type(obj) is Node:
        return (obj.internal_ip,) if obj.internal_ip else ()
    if type(obj) is Service:
        spec = obj.spec
        ports = (spec.health_check_node_port, *(port.node_port for port in spec.ports if spec.has_node_ports))
        addresses = (*spec.cluster_ips, *(one.ip for one in obj.status.load_balancer.ingress))
        return (*filter(is_ip, addresses), *(str(port) for port in ports if port))
    return ()
