"""Field errors in the words of the Kubernetes API server.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Any

import msgspec

from app.orchestration.objects.fields import ManifestError, format_value
from app.orchestration.objects.rules import Rule

Document = dict[str, Any]
Errors = Iterator[ManifestError]
Check = Callable[[Document, str], Errors]
"""Takes an object without nulls and its path. It yields errors, and may end by raising one."""
Rules = dict[str, dict[str, Rule]]
REQUIRED = Rule(required=True)
NOT_EMPTY = Rule(nullable=True)


def _error(where: str, problem: str, detail: str = "") -> ManifestError:
    return ManifestError("manifest-invalid", where, problem=f"{problem}: {detail}" if detail else problem)


def required(where: str, detail: str = "") -> ManifestError:
    return _error(where, "Required value", detail)


def forbidden(where: str, detail: str) -> ManifestError:
    return _error(where, "Forbidden", detail)


def invalid(where: str, value: Any, detail: str) -> ManifestError:
    shown = msgspec.json.encode(value).decode() if value is None else format_value(value)
    return _error(where, f"Invalid value: {shown}", detail)


def duplicates(values: Iterable[Any], where: str, field: str = "") -> Errors:
    """Yield an error for each value that occurred before. `field` is the suffix of each item's path."""
    seen: dict[str, None] = {}
    for at, value in enumerate(values):
        if repr(value) in seen:
            yield _error(f"{where}[{at}]{field}", f"Duplicate value: {format_value(value)}")
        seen[repr(value)] = None


def present(value: Document, names: str) -> list[str]:
    """Return those of the space-separated fields that are set."""
    return [name for name in names.split() if name in value]


def describe(error: ManifestError) -> str:
    """Format an error as one line that starts with its field."""
    fields = error.refused.fields
    problem = (
        fields.get("problem") or f"Invalid value: {fields.get('value')}: must be {fields.get('allowed')}"
    )
    return f"{fields['where']}: {problem}".replace("\n", " ")
