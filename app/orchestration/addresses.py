"""The cluster's address ranges, and the addresses and node ports that objects hold. No traffic flows to any of them."""

from __future__ import annotations

from collections.abc import Callable, Container
from ipaddress import IPv4Address, IPv4Network, ip_address
from typing import NamedTuple

from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import Node
from app.orchestration.objects.pod import Pod

NODE_NETWORK = IPv4Network("10.0.0.0/16")
POD_NETWORK = IPv4Network("10.244.0.0/16")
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


def is_ip(value: object) -> bool:
    """Check for an IPv4 or IPv6 address."""
    try:
        return isinstance(value, str) and "%" not in value and bool(ip_address(value))
    except ValueError:
        return False


def held_by(obj: KubeObject | None) -> tuple[str, ...]:
    """Return the addresses and node ports that no other object may be given while this one exists."""
    if type(obj) is Pod:
        return (obj.status.pod_ip,) if obj.status.pod_ip else ()
    if type(obj) is Node:
        return (obj.internal_ip,) if obj.internal_ip else ()
    return ()
