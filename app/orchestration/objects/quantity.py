"""Conversion between Kubernetes quantities ("500m", "1Gi", "2") and integers.

Units: millicores for "cpu", thousandths for "nvidia.com/gpu" (Kubernetes allows only whole GPUs), bytes for memory
and storage, and plain counts otherwise. Fractions of a unit are rounded up, as in Kubernetes.
Source: kubernetes.io, reference "Quantity": decimal suffixes n u m k M G T P E, binary Ki Mi Gi Ti Pi Ei, exponents
e3 E3.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction
from functools import lru_cache
from math import ceil
from typing import Any

from app.orchestration.objects.fields import Reader, bad_value, expected

CPU = "cpu"
MEMORY = "memory"
PODS = "pods"
GPU = "nvidia.com/gpu"
EPHEMERAL_STORAGE = "ephemeral-storage"
STORAGE = "storage"
"""The resource of volumes and claims."""
BYTES = (MEMORY, EPHEMERAL_STORAGE)
"""Resources counted in bytes."""

MILLI_RESOURCES = (CPU, GPU)
"""Resources counted in thousandths."""

LIMIT = 1 << 62
"""Larger quantities are rejected."""

EXTENDED_MAX, COUNT_MAX = 8, 1_000_000
"""Maximum number of extended resources per machine, and maximum count of each."""

_EXTENDED = re.compile(r"[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")
_QUANTITY = re.compile(r"([+-]?)([0-9]*)(?:\.([0-9]*))?(?:([eE][+-]?[0-9]{1,2})|([numkMGTPE]|[KMGTPE]i)?)")
_DECIMAL = {"n": -9, "u": -6, "m": -3, "": 0, "k": 3, "M": 6, "G": 9, "T": 12, "P": 15, "E": 18}
_BINARY = {"Ki": 10, "Mi": 20, "Gi": 30, "Ti": 40, "Pi": 50, "Ei": 60}


class QuantityError(ValueError):
    """The quantity is invalid. The message does not name the field."""


@lru_cache(maxsize=4096)
def parse_quantity(text: str, resource: str) -> int:
    """Parse a quantity into the resource's integer unit. "" is zero.

    Raises: QuantityError.
    """
    if not text:
        return 0
    match = _QUANTITY.fullmatch(text)
    if match is None or not (match[2] or match[3]):
        raise QuantityError(
            f'"{text}" is not a quantity; allowed are forms such as "500m", "2", "1.5" or "1Gi"'
        )
    if match[1] == "-":
        raise QuantityError(f'"{text}" is negative; a quantity must be 0 or more')
    whole, part = match[2] or "0", match[3] or ""
    if len(whole) + len(part) > 40:
        raise QuantityError(f'"{text[:20]}..." has too many digits')
    numerator = int(whole + part)
    power = -len(part) + (3 if resource in MILLI_RESOURCES else 0)
    shift = 0
    if match[4]:
        power += int(match[4][1:])
    elif match[5] in _BINARY:
        shift = _BINARY[match[5]]
    else:
        power += _DECIMAL[match[5] or ""]
    amount = _scaled(numerator << shift, power)
    if amount > LIMIT:
        raise QuantityError(f'"{text}" is too large')
    return amount


def _parts(text: str) -> re.Match[str] | None:
    match = _QUANTITY.fullmatch(text) if len(text) <= 64 else None
    return match if match and (match[2] or match[3]) else None


def is_quantity(text: str) -> bool:
    """Check the syntax of a quantity."""
    return _parts(text) is not None


def exact_quantity(text: str) -> Fraction:
    """Return the value of a quantity, or zero if it is invalid."""
    match = _parts(text)
    if match is None:
        return Fraction(0)
    number = Fraction(f"{match[1]}{match[2] or 0}.{match[3] or 0}")
    if match[5] in _BINARY:
        return number * (1 << _BINARY[match[5]])
    return number * Fraction(10) ** (int(match[4][1:]) if match[4] else _DECIMAL[match[5] or ""])


@lru_cache(maxsize=4096)
def canonical_quantity(text: str) -> str:
    """Format a quantity as the API server does: "0.5Gi" -> "512Mi", "0.1" -> "100m". It is rounded up to thousandths."""
    match = _parts(text)
    if match is None:
        return text
    number, power = ceil(exact_quantity(text) * 1_000), -3
    if not number:
        return "0"
    if match[5] in _BINARY and number % 1_000 == 0 and number >= 1_024_000:
        return format_quantity(number // 1_000, MEMORY)
    while number % 1_000 == 0 and power < _DECIMAL["E"]:
        number, power = number // 1_000, power + 3
    if match[4] and power:
        return f"{number}e{power}"
    return f"{number}{next(suffix for suffix, one in _DECIMAL.items() if one == power)}"


def is_extended(resource: str) -> bool:
    """Check for an extended resource, such as example.com/dongle, which is integral and cannot be overcommitted.

    Source: pkg/apis/core/v1/helper/helpers.go, IsExtendedResourceName.
    """
    return "/" in resource and "kubernetes.io/" not in resource and not resource.startswith("requests.")


def extended_error(offer: Mapping[str, int]) -> tuple[str, object, str] | None:
    """Validate a machine's extended resources other than GPUs. Return (field, value, expected) of the first error."""
    if len(offer) > EXTENDED_MAX:
        return "number of extended", len(offer), f"0 to {EXTENDED_MAX}"
    for name, count in offer.items():
        if name == GPU:
            return "extended", name, "any other name: how many of those there are is told by gpu"
        if _EXTENDED.fullmatch(name) is None or not is_extended(name):
            return "extended", name, 'a name such as "example.com/dongle", not of kubernetes.io'
        if not 0 <= count <= COUNT_MAX:
            return f"extended.{name}", count, f"0 to {COUNT_MAX:,}"
    return None


def _scaled(numerator: int, power: int) -> int:
    if power >= 0:
        return int(numerator * 10**power)
    return int(-(-numerator // 10**-power))


def format_milli(amount: int) -> str:
    """Format thousandths as a quantity: 1500 -> "1500m", 2000 -> "2"."""
    return str(amount // 1000) if amount % 1000 == 0 else f"{amount}m"


def format_quantity(amount: int, resource: str) -> str:
    """Format an amount as a quantity: "500m", "256Mi", "3"."""
    if resource in MILLI_RESOURCES:
        return format_milli(amount)
    for suffix, power in reversed(_BINARY.items()) if resource in (*BYTES, STORAGE) and amount else ():
        if not amount % (1 << power):
            return f"{amount >> power}{suffix}"
    return str(amount)


def format_mib(mib: int) -> str:
    """Format MiB as a quantity: 2048 -> "2Gi", 300 -> "300Mi"."""
    return f"{mib // 1024}Gi" if mib and mib % 1024 == 0 else f"{mib}Mi"


def quantity(resource: str = "") -> Reader:
    """Return a validator for one quantity, which may be a bare number."""

    def read(value: Any, where: str) -> str:
        return quantities({resource: value}, where, (where,))[resource]

    return read


def quantities(value: Any, where: str, names: tuple[str, ...] = ()) -> dict[str, str]:
    """Validate a map from resource to quantity. `names` overrides the field paths used in errors."""
    if not isinstance(value, dict) or len(value) > 16:
        raise bad_value(where, value, expected("map-at-most-16"))
    read: dict[str, str] = {}
    for at, (resource, amount) in enumerate(value.items()):
        path = names[at] if names else f"{where}[{resource}]"
        if isinstance(amount, bool) or not isinstance(amount, str | int | float):
            raise bad_value(path, amount, expected("quantity-500m-2-1gi"))
        try:
            parse_quantity(str(amount), resource)
        except QuantityError:
            allowed = expected("quantity-not-negative", is_logged=False)
            raise bad_value(path, amount, allowed) from None
        read[resource] = canonical_quantity(str(amount))
    return read
