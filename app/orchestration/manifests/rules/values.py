"""Validators of single values, in addition to those of `fields.py`."""

from __future__ import annotations

import re
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from typing import Any

from app.orchestration.manifests.rules.errors import invalid
from app.orchestration.objects.fields import INT32_MAX, Reader, integer, port_name, qualified_name, subdomain
from app.orchestration.objects.quantity import is_quantity

port = integer(1, 65_535)
non_negative = integer(0, INT32_MAX)


def matching(pattern: str, detail: str) -> Reader:
    """Return a validator of the strings that match a regular expression."""
    compiled = re.compile(pattern, re.DOTALL)

    def read(value: Any, where: str) -> Any:
        if not compiled.fullmatch(value):
            raise invalid(where, value, detail)
        return value

    return read


def between(low: int, high: int, detail: str) -> Reader:
    """Return a validator of integers that has its own message."""

    def read(value: Any, where: str) -> Any:
        if not low <= value <= high:
            raise invalid(where, value, detail)
        return value

    return read


absolute_path = matching("/.*", "must be an absolute path")
path_segment = matching(r"(?!\.\.?\Z)[^/%]*", "may not contain '/' or '%', and may not be '.' or '..'")
without_backsteps = matching(r"(?!(.*/)?\.\.(/|\Z)).*", "must not contain '..'")
config_key = matching(
    r"(?!\.\Z|\.\.)[-._a-zA-Z0-9]{1,253}",
    "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
)
service_name = matching(
    "[a-z]([-a-z0-9]{0,61}[a-z0-9])?",
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character,"
    " and end with an alphanumeric character",
)


def relative_path(value: Any, where: str) -> Any:
    if value.startswith("/"):
        raise invalid(where, value, "must be a relative path")
    return without_backsteps(value, where)


def port_or_name(value: Any, where: str) -> Any:
    return port_name(value, where) if isinstance(value, str) else port(value, where)


def host_pattern(value: Any, where: str) -> Any:
    """Validate a DNS name that may start with a wildcard."""
    return subdomain(value.removeprefix("*."), where)


def is_address(value: str) -> bool:
    try:
        ip_address(value)
    except ValueError:
        return False
    return True


def address(value: Any, where: str) -> Any:
    if not is_address(value):
        raise invalid(where, value, "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)")
    return value


def cidr(value: Any, where: str) -> IPv4Network | IPv6Network:
    try:
        return ip_network(value if "/" in value else "", strict=False)
    except ValueError:
        raise invalid(
            where, value, "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"
        ) from None


def any_quantity(value: Any, where: str) -> Any:
    if not is_quantity(str(value)):
        raise invalid(where, value, 'must be a quantity such as "500m", "2" or "1Gi"')
    return value


def resource_names(standard: str, detail: str) -> Reader:
    """Return a validator of a resource list. A name without a domain must match the pattern `standard`."""
    known = re.compile(standard)

    def read(value: Any, where: str) -> Any:
        for name in value:
            qualified_name(name, f"{where}[{name}]")
            if "/" not in name and not known.fullmatch(name):
                raise invalid(f"{where}[{name}]", name, detail)
        return value

    return read


container_resources = resource_names(
    "cpu|memory|ephemeral-storage|hugepages-.+", "must be a standard resource type or fully qualified"
)
