"""Device selectors: the subset of CEL made of attribute and capacity comparisons joined by `&&`.

This covers published DeviceClasses and claims. Other expressions are rejected.
Source: kubernetes.io, "Dynamic Resource Allocation"; staging/src/k8s.io/dynamic-resource-allocation/cel.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any, NamedTuple

from app.orchestration.objects.device import Device, DeviceAttribute
from app.orchestration.objects.quantity import QuantityError, parse_quantity

ALLOWED = (
    'comparisons joined by &&, such as device.driver == "gpu.example.com", device.attributes["gpu.example.com"].model == "x"'
    ' or device.capacity["gpu.example.com"].memory.compareTo(quantity("10Gi")) >= 0'
)
_PART = r"""device\.(?:(driver)|(attributes|capacity)\[(?:"([^"]+)"|'([^']+)')\]\.(\w+))"""
_TEXT = r"""(?:"([^"]*)"|'([^']*)')"""
_COMPARED = re.compile(rf"{_PART}\s*(==|!=|<=|>=|<|>)\s*(?:{_TEXT}|(-?\d+)|(true|false))")
_ORDERED = re.compile(rf"{_PART}\.compareTo\((quantity|semver)\({_TEXT}\)\)\s*(==|!=|<=|>=|<|>)\s*0")
_PLAIN = re.compile(rf"(!?){_PART}")
_CONJUNCTION = re.compile(r"""&&(?=(?:[^"']|"[^"]*"|'[^']*')*$)""")
_OPERATORS: dict[str, Callable[[Any, Any], bool]] = {
    "==": operator.eq, "!=": operator.ne, "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge,
}  # fmt: skip


class Term(NamedTuple):
    """One comparison. `group` is "driver", "attributes" or "capacity"."""

    group: str
    domain: str
    name: str
    compare: str
    value: Any


@lru_cache(maxsize=512)
def terms_of(expression: str) -> tuple[Term, ...] | None:
    """Parse an expression into comparisons, or return None if it is unsupported."""
    terms = tuple(_term(part.strip()) for part in _CONJUNCTION.split(expression.strip()))
    return None if None in terms else tuple(term for term in terms if term is not None)


def _term(text: str) -> Term | None:
    while text.startswith("(") and text.endswith(")"):
        text = text[1:-1].strip()
    if found := _COMPARED.fullmatch(text):
        *part, compare, double, single, number, truth = found.groups()
        value: Any = truth == "true" if truth else int(number) if number else double or single or ""
        return Term(*_place(part), compare, value)
    if found := _ORDERED.fullmatch(text):
        *part, kind, double, single, compare = found.groups()
        value = _version(double or single or "") if kind == "semver" else _amount(double or single or "")
        return None if value is None else Term(*_place(part), compare, value)
    if found := _PLAIN.fullmatch(text):
        negated, *part = found.groups()
        return Term(*_place(part), "==", not negated)
    return None


def _place(part: list[Any]) -> tuple[str, str, str]:
    driver, group, double, single, name = part
    return ("driver", "", "") if driver else (group, double or single, name)


def device_matches(expression: str, driver: str, device: Device) -> bool:
    """Check whether the device matches. A device that lacks a compared field does not."""
    return all(_holds(term, driver, device) for term in terms_of(expression) or ())


def _holds(term: Term, driver: str, device: Device) -> bool:
    if term.group == "driver":
        value: Any = driver
    else:
        # An unqualified name belongs to the driver's domain.
        names = (f"{term.domain}/{term.name}", *((term.name,) if term.domain == driver else ()))
        table: dict[str, Any] = device.attributes if term.group == "attributes" else device.capacity
        entry = next((table[name] for name in names if name in table), None)
        value = None if entry is None else _value(entry)
    if value is None or type(value) is not type(term.value):
        return False
    return _OPERATORS[term.compare](value, term.value)


def _value(entry: Any) -> Any:
    if type(entry) is not DeviceAttribute:
        return _amount(entry.value)
    if entry.version is not None:
        return _version(entry.version)
    return next((one for one in (entry.string, entry.number, entry.truth) if one is not None), None)


def _amount(text: str) -> tuple[int, ...] | None:
    try:
        return (parse_quantity(text, ""),)
    except QuantityError:
        return None


def _version(text: str) -> tuple[int, ...] | None:
    found = re.fullmatch(r"v?(\d{1,9})\.(\d{1,9})\.(\d{1,9})(?:[-+].*)?", text)
    return None if found is None else tuple(int(part) for part in found.groups())
