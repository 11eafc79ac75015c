"""Validators for field values. Each takes a value and its path, and returns the clean value or raises ManifestError."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from typing import Any

import msgspec

from app.i18n import translate_code
from app.i18n.language import ENGLISH, use_locale
from app.vocabulary.base import Refused

Reader = Callable[[Any, str], Any]

_LABEL = re.compile(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")
_SUBDOMAIN = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")
_PART = re.compile(r"[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")
_PORT_NAME = re.compile(r"(?=.{1,15}$)(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*")
_PERCENT = re.compile(r"[0-9]{1,9}%")
_NOT_A_LABEL = (
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with"
    " an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is"
    " '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
)
_NOT_A_SUBDOMAIN = (
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and"
    f" end with an alphanumeric character (e.g. 'example.com', regex used for validation is '{_SUBDOMAIN.pattern}')"
)
INT32_MAX = (1 << 31) - 1
SHOWN_MAX = 60
ANNOTATIONS_MAX = 256 * 1024
"""Bytes of all annotations of an object, as in Kubernetes."""


class Expected(msgspec.Struct, frozen=True):
    """What a field must be: a message of `expected.ftl`, with its arguments."""

    code: str
    arguments: dict[str, str]
    is_logged: bool = True

    def __str__(self) -> str:
        # The text is stored with the response, for viewers of any language.
        with use_locale(ENGLISH):
            return translate_code("expected", self.code, self.arguments)


def expected(code: str, /, *, is_logged: bool = True, **arguments: object) -> Expected:
    """Describe what a field must be. Changing `is_logged` changes the log, and needs a new simulation version."""
    return Expected(code, {name: str(value) for name, value in arguments.items()}, is_logged)


class ManifestError(Exception):
    """A manifest is invalid. `refused` has the reason as a code with fields.

    An `Expected` field is stored as English text. The fields `expected` and `expected_*` add its ID and arguments,
    so that the error can be translated. `codes` describes the error for the log, without any text.
    """

    def __init__(self, code: str, where: str, **fields: str | int | Expected) -> None:
        plain: dict[str, str | int] = {"where": where}
        logged: dict[str, str | int] = {"code": code, "field": where}
        for name, value in fields.items():
            plain[name] = str(value) if isinstance(value, Expected) else value
            if isinstance(value, Expected):
                plain["expected"] = value.code
                plain |= {f"expected_{key}": text for key, text in value.arguments.items()}
                logged |= {"expected": value.code, **value.arguments} if value.is_logged else {}
            elif isinstance(value, int):
                logged[name] = value
        self.codes = [logged]
        super().__init__(code, where, plain)
        self.refused = Refused(code, plain)


def bad_value(where: str, value: Any, allowed: str | Expected, problem: str = "") -> ManifestError:
    """Return the error for an invalid value.

    problem: the message for Kubernetes clients. `{}` is replaced by the value.
    """
    shown = format_value(value)
    words = {"problem": problem.replace("{}", shown, 1)} if problem else {}
    return ManifestError("manifest-value", where, value=shown, allowed=allowed, **words)


def format_value(value: Any, length_max: int = SHOWN_MAX) -> str:
    """Format a value as short JSON for an error message. `...` and `[...]` stand for any object and any list."""
    if value is None:
        return "empty"
    if value is ... or value == [...]:
        return "an object" if value is ... else "a list"
    text = msgspec.json.encode(value).decode()
    return text if len(text) <= length_max else text[:length_max] + "..."


def text(value: Any, where: str) -> str:
    """Validate a string of at most 1,000 characters."""
    if not isinstance(value, str) or len(value) > 1_000:
        raise bad_value(where, value, expected("text-at-most-1"))
    return value


def _name_problem(value: Any, length_max: int, problem: str) -> str:
    if isinstance(value, str) and len(value) > length_max:
        problem = f"must be no more than {length_max} characters"
    return f"Invalid value: {{}}: {problem}"


def label(value: Any, where: str) -> str:
    """Validate an RFC 1123 label."""
    if not isinstance(value, str) or not _LABEL.fullmatch(value):
        raise bad_value(where, value, expected("1-63-lower-case"), _name_problem(value, 63, _NOT_A_LABEL))
    return value


def subdomain(value: Any, where: str) -> str:
    """Validate an RFC 1123 subdomain."""
    if not isinstance(value, str) or len(value) > 253 or not _SUBDOMAIN.fullmatch(value):
        raise bad_value(
            where, value, expected("lower-case-letters-digits"), _name_problem(value, 253, _NOT_A_SUBDOMAIN)
        )
    return value


def name_prefix(value: Any, where: str) -> str:
    """Validate a generateName prefix."""
    label(value.rstrip("-") if isinstance(value, str) else value, where)
    return str(value)


class OneOf:
    """A validator that accepts only the `allowed` strings."""

    def __init__(self, allowed: tuple[str, ...]) -> None:
        self.allowed = allowed

    def __call__(self, value: Any, where: str) -> str:
        if value not in self.allowed or not isinstance(value, str):
            supported = ", ".join(f'"{one}"' for one in self.allowed)
            problem = f"Unsupported value: {{}}: supported values: {supported}"
            raise bad_value(where, value, " or ".join(self.allowed), problem)
        return value


def one_of(*allowed: str) -> Reader:
    """Return a validator that accepts only these strings."""
    return OneOf(allowed)


def integer(low: int, high: int) -> Reader:
    """Return a validator for integers from `low` to `high`, inclusive."""

    def read(value: Any, where: str) -> int:
        if type(value) is not int or not low <= value <= high:
            allowed = expected("whole-number-from", low=f"{low:,}", high=f"{high:,}")
            bounds = "greater than or equal to 0" if low == 0 and type(value) is int and value < 0 else ""
            problem = f"Invalid value: {{}}: must be {bounds or f'between {low} and {high}, inclusive'}"
            raise bad_value(where, value, allowed, problem if type(value) is int else "")
        return value

    return read


def texts(value: Any, where: str) -> dict[str, str]:
    """Validate annotations: a map from qualified names to strings, 256 KiB in total."""
    if not isinstance(value, dict):
        raise bad_value(where, value, expected("map-texts"))
    for key, item in value.items():
        if not isinstance(item, str):
            raise bad_value(f"{where}[{key}]", item, expected("text-put-numbers-true"))
        qualified_name(str(key).lower(), f"{where}[{key}]")
    size = sum(len(key.encode()) + len(item.encode()) for key, item in value.items())
    if size > ANNOTATIONS_MAX:
        raise ManifestError(
            "manifest-value",
            where,
            value=f"{size:,} bytes",
            allowed=expected("at-most", limit=f"{ANNOTATIONS_MAX:,}"),
        )
    return dict(value)


def qualified_name(value: Any, where: str) -> str:
    """Validate a qualified name such as `app` or `topology.kubernetes.io/zone`."""
    prefix, slash, name = value.rpartition("/") if isinstance(value, str) else ("", "", "")
    good = isinstance(value, str) and _PART.fullmatch(name) and (not slash or _SUBDOMAIN.fullmatch(prefix))
    if not good or len(prefix) > 253:
        raise bad_value(
            where,
            value,
            expected("qualified-name-optional-dns"),
        )
    return str(value)


def label_value(value: Any, where: str) -> str:
    """Validate a label value."""
    if not isinstance(value, str):
        raise bad_value(where, value, expected("text-put-numbers-true"))
    if value and not _PART.fullmatch(value):
        raise bad_value(
            where,
            value,
            expected("at-most-63-letters"),
        )
    return value


def labels(value: Any, where: str) -> dict[str, str]:
    """Validate a map of labels."""
    if not isinstance(value, dict) or len(value) > 64:
        raise bad_value(where, value, expected("map-at-most-64"))
    for key, item in value.items():
        label_value(item, f"{where}[{key}]")
        qualified_name(key, f"{where}[{key}]")
    return dict(value)


def port_name(value: Any, where: str) -> str:
    """Validate a port name."""
    if not isinstance(value, str) or not _PORT_NAME.fullmatch(value):
        raise bad_value(where, value, expected("1-15-lower-case"))
    return value


def boolean(value: Any, where: str) -> bool:
    """Validate a boolean."""
    if not isinstance(value, bool):
        raise bad_value(where, value, expected("true-false"))
    return value


def count_or_percent(value: Any, where: str) -> int | str:
    """Validate a non-negative integer, or a percentage such as "25%"."""
    if isinstance(value, str) and _PERCENT.fullmatch(value):
        return value
    if type(value) is not int or not 0 <= value < 1 << 31:
        raise bad_value(where, value, expected("whole-number-0-more"))
    return value


def list_of(reader: Reader, low: int = 0, high: int = 64) -> Reader:
    """Return a reader of a list whose items are read by `reader`."""

    def read(value: Any, where: str) -> tuple[Any, ...]:
        if not isinstance(value, list) or not low <= len(value) <= high:
            raise bad_value(where, value, expected("list-items", low=low, high=high))
        return tuple(reader(item, f"{where}[{index}]") for index, item in enumerate(value))

    return read


def map_of(reader: Reader, high: int) -> Reader:
    """Return a reader of a map whose values are read by `reader`."""

    def read(value: Any, where: str) -> dict[str, Any]:
        if not isinstance(value, dict) or len(value) > high:
            raise bad_value(where, value, expected("map-at-most-names", count=high))
        return {str(name): reader(item, f"{where}[{name}]") for name, item in value.items()}

    return read


def check_unique(names: Sequence[str], where: str) -> None:
    """Raise ManifestError if two items of the list at `where` have the same name. Empty names may repeat."""
    for at, name in enumerate(names):
        if name and name in names[:at]:
            raise bad_value(f"{where}[{at}].name", name, expected("names-that-differ-from"))
