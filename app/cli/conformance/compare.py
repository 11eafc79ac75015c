"""Compare a result with a case's expectation. Only the fields that the case specifies are compared."""

from __future__ import annotations

import json
from typing import Any

UNORDERED = frozenset(
    ("candidates", "errors", "ignored", "insufficient", "missing", "nodes", "reasons", "unready", "victims")
)
"""Lists that are compared regardless of order."""

OLD_RELEASE_SUFFIX = "_v1_23"
"""The suffix for an older release's expectation, as in `scores_v1_23`."""

PARSER_ERROR_PREFIX = "Invalid value: "
"""The prefix of a partially quoted parser error; see `_shorten`."""

CHOICES = "any_of"
"""An expectation that lists the acceptable values of the result's "chosen". An empty list expects None."""


def agrees(expected: dict[str, Any], actual: dict[str, Any], has_version_note: bool) -> bool:
    """Check that `actual` has every expected value.

    Args:
        has_version_note: Also accept the older release's values.
    """
    if all(
        _field_matches(key, value, actual)
        for key, value in expected.items()
        if not key.endswith(OLD_RELEASE_SUFFIX)
    ):
        return True
    return (
        has_version_note
        and any(key.endswith(OLD_RELEASE_SUFFIX) for key in expected)
        and agrees(_old_expectation(expected), actual, False)
    )


def _old_expectation(expected: dict[str, Any]) -> dict[str, Any]:
    """Return the expectation for the older release."""
    old = {key: value for key, value in expected.items() if not key.endswith(OLD_RELEASE_SUFFIX)}
    overrides = {
        key.removesuffix(OLD_RELEASE_SUFFIX): value
        for key, value in expected.items()
        if key.endswith(OLD_RELEASE_SUFFIX)
    }
    return old | overrides


def _field_matches(key: str, value: Any, actual: dict[str, Any]) -> bool:
    if key == CHOICES:
        return actual.get("chosen") in (value or [None])
    if key not in actual:
        return False
    return _equal(key, value, actual[key])


def _equal(key: str, value: Any, actual: Any) -> bool:
    if isinstance(value, dict) and isinstance(actual, dict):
        return all(name in actual and _equal(name, part, actual[name]) for name, part in value.items())
    if key == "error" and isinstance(value, str) and isinstance(actual, str):
        return value in actual  # A case quotes only the part of a message that is stable across releases.
    if isinstance(value, list) and isinstance(actual, list | tuple):
        if key not in UNORDERED:
            return len(value) == len(actual) and all(
                _equal("", item, other) for item, other in zip(value, actual, strict=True)
            )
        return _unordered_equal(key, value, list(actual))
    # Here True does not equal 1, but 1.0 does.
    return isinstance(value, bool) == isinstance(actual, bool) and bool(value == actual)


def _shorten(reason: Any, expected: list[Any]) -> Any:
    """Shorten a parser error to the expected excerpt, if it has one. Kubernetes' tests quote only part of it."""
    if not isinstance(reason, str) or reason in expected:
        return reason
    parts = (
        item
        for item in expected
        if isinstance(item, str) and item.startswith(PARSER_ERROR_PREFIX) and item in reason
    )
    return next(parts, reason)


def _unordered_equal(key: str, value: list[Any], actual: list[Any]) -> bool:
    """Compare unordered lists: reasons as sets, and all others as multisets."""
    if key == "reasons":
        return {json.dumps(_shorten(item, value)) for item in actual} == {json.dumps(item) for item in value}
    rest = list(actual)
    for item in value:
        match_index = next((i for i, other in enumerate(rest) if _equal("", item, other)), None)
        if match_index is None:
            return False
        del rest[match_index]
    return not rest
