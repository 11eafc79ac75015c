"""Validators for field values. Each takes a value and its path, and returns the clean value or raises ManifestError."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from typing import Any

import msgspec

from app.vocabulary.base import Refused

Reader = Callable[[Any, str], Any]

_LABEL = re.compile(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")
_SUBDOMAIN = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")
_PART = re.compile(r"[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")
_PORT_NAME = re.compile(r"(?=.{1,15}$)(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*")
_PERCENT = re.compile(r"[0-9]{1,9}%")
INT32_MAX = (1 << 31) - 1
SHOWN_MAX = 60
ANNOTATIONS_MAX = 256 * 1024
"""Bytes of all annotations of an object, as in Kubernetes."""


class ManifestError(Exception):
    """Something pasted cannot be taken. refused: why, as a value."""

    def __init__(self, code: str, where: str, **fields: str | int) -> None:
        super().__init__(code, where, fields)
        self.refused = Refused(code, {"where": where, **fields})


def bad_value(where: str, value: Any, allowed: str) -> ManifestError:
    """The refusal of one value."""
    return ManifestError("manifest-value", where, value=shown(value), allowed=allowed)


def shown(value: Any) -> str:
    """A value as a sentence shows it: short, and as JSON has it. `...`, `[...]`: what is in it need not be shown."""
    if value is None:
        return "empty"
    if value is ... or value == [...]:
        return "an object" if value is ... else "a list"
    text = msgspec.json.encode(value).decode()
    return text if len(text) <= SHOWN_MAX else text[:SHOWN_MAX] + "..."


def text(value: Any, where: str) -> str:
    """Any text up to 1,000 characters."""
    if not isinstance(value, str) or len(value) > 1_000:
        raise bad_value(where, value, "text of at most 1,000 characters")
    return value


def label(value: Any, where: str) -> str:
    """An RFC 1123 label."""
    if not isinstance(value, str) or not _LABEL.fullmatch(value):
        raise bad_value(
            where, value, "1 to 63 lower-case letters, digits and '-', first and last a letter or digit"
        )
    return value


def subdomain(value: Any, where: str) -> str:
    """An RFC 1123 subdomain."""
    if not isinstance(value, str) or len(value) > 253 or not _SUBDOMAIN.fullmatch(value):
        raise bad_value(
            where, value, "lower-case letters, digits, '-' and '.', first and last a letter or digit"
        )
    return value


def name_prefix(value: Any, where: str) -> str:
    """What a generated name begins with."""
    label(value.rstrip("-") if isinstance(value, str) else value, where)
    return str(value)


def one_of(*allowed: str) -> Reader:
    """One of these words."""

    def read(value: Any, where: str) -> str:
        if value not in allowed or not isinstance(value, str):
            raise bad_value(where, value, " or ".join(allowed))
        return value

    return read


def integer(low: int, high: int) -> Reader:
    """A whole number from low to high."""

    def read(value: Any, where: str) -> int:
        if type(value) is not int or not low <= value <= high:
            raise bad_value(where, value, f"a whole number from {low:,} to {high:,}")
        return value

    return read


def texts(value: Any, where: str) -> dict[str, str]:
    """A map from qualified names to any text, 256 KiB together."""
    if not isinstance(value, dict):
        raise bad_value(where, value, "a map of texts")
    for key, item in value.items():
        if not isinstance(item, str):
            raise bad_value(f"{where}[{key}]", item, "text (put numbers and true or false in quotes)")
        qualified_name(str(key).lower(), f"{where}[{key}]")
    size = sum(len(key.encode()) + len(item.encode()) for key, item in value.items())
    if size > ANNOTATIONS_MAX:
        raise ManifestError(
            "manifest-value", where, value=f"{size:,} bytes", allowed=f"at most {ANNOTATIONS_MAX:,}"
        )
    return dict(value)


def qualified_name(value: Any, where: str) -> str:
    """The name of a label: `app`, `topology.kubernetes.io/zone`."""
    prefix, slash, name = value.rpartition("/") if isinstance(value, str) else ("", "", "")
    good = isinstance(value, str) and _PART.fullmatch(name) and (not slash or _SUBDOMAIN.fullmatch(prefix))
    if not good or len(prefix) > 253:
        raise bad_value(
            where,
            value,
            "a qualified name: an optional DNS prefix and '/', then 1 to 63 letters, digits, '-', '_' and '.'",
        )
    return str(value)


def label_value(value: Any, where: str) -> str:
    """The value of a label."""
    if not isinstance(value, str):
        raise bad_value(where, value, "text (put numbers and true or false in quotes)")
    if value and not _PART.fullmatch(value):
        raise bad_value(
            where,
            value,
            "at most 63 letters, digits, '-', '_' and '.', first and last a letter or digit",
        )
    return value


def labels(value: Any, where: str) -> dict[str, str]:
    """A map of labels."""
    if not isinstance(value, dict) or len(value) > 64:
        raise bad_value(where, value, "a map of at most 64 texts")
    for key, item in value.items():
        label_value(item, f"{where}[{key}]")
        qualified_name(key, f"{where}[{key}]")
    return dict(value)


def port_name(value: Any, where: str) -> str:
    """The name of a port."""
    if not isinstance(value, str) or not _PORT_NAME.fullmatch(value):
        raise bad_value(
            where, value, "1 to 15 lower-case letters, digits and '-', at least one of them a letter"
        )
    return value


def boolean(value: Any, where: str) -> bool:
    """true or false."""
    if not isinstance(value, bool):
        raise bad_value(where, value, "true or false")
    return value


def count_or_percent(value: Any, where: str) -> int | str:
    """A whole number, or a share such as "25%"."""
    if isinstance(value, str) and _PERCENT.fullmatch(value):
        return value
    if type(value) is not int or not 0 <= value < 1 << 31:
        raise bad_value(where, value, 'a whole number of 0 or more, or a percentage such as "25%"')
    return value


def list_of(reader: Reader, low: int = 0, high: int = 64) -> Reader:
    """A list, each item read by `reader`."""

    def read(value: Any, where: str) -> tuple[Any, ...]:
        if not isinstance(value, list) or not low <= len(value) <= high:
            raise bad_value(where, value, f"a list of {low} to {high} items")
        return tuple(reader(item, f"{where}[{index}]") for index, item in enumerate(value))

    return read


def map_of(reader: Reader, high: int) -> Reader:
    """Return a reader of a map whose values are read by `reader`."""

    def read(value: Any, where: str) -> dict[str, Any]:
        if not isinstance(value, dict) or len(value) > high:
            raise bad_value(where, value, f"a map of at most {high} names")
        return {str(name): reader(item, f"{where}[{name}]") for name, item in value.items()}

    return read


def check_unique(names: Sequence[str], where: str) -> None:
    """Raise ManifestError if two items of the list at `where` have the same name. Empty names may repeat."""
    for at, name in enumerate(names):
        if name and name in names[:at]:
            raise bad_value(f"{where}[{at}].name", name, "names that differ from each other")
