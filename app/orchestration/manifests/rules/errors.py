"""The vocabulary of the rule table, and field errors in the words of the Kubernetes API server.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any

from app.orchestration.objects.fields import ManifestError, format_value
from app.orchestration.objects.rules import Rule, TypeRules

Document = dict[str, Any]
Errors = Iterator[ManifestError]
InputCheck = Callable[[Document, str], Errors]
"""Takes an object without nulls and its path. It yields errors, and may end by raising one."""
Render = Callable[[Any], Document]
Rules = dict[str | Rule, TypeRules]
"""By type. The check under a `Rule` replaces that of the type in the fields that are declared with this rule."""

InputRule = partial(Rule, new_input=True)
REQUIRED = InputRule(required=True)
NOT_EMPTY = InputRule(nullable=True)
MISSING = "FieldValueRequired"
IMMUTABLE = "field is immutable"
CHANGED_SHOWN_MAX = 200


def required_fields(names: str) -> dict[str, Rule]:
    return dict.fromkeys(names.split(), REQUIRED)


def _error(cause: str, where: str, problem: str, detail: str = "") -> ManifestError:
    error = ManifestError("manifest-invalid", where, problem=f"{problem}: {detail}" if detail else problem)
    error.codes = [{"code": cause, "field": where}]
    return error


def required(where: str, detail: str = "") -> ManifestError:
    return _error(MISSING, where, "Required value", detail)


def forbidden(where: str, detail: str) -> ManifestError:
    return _error("FieldValueForbidden", where, "Forbidden", detail)


def invalid(where: str, value: Any, detail: str) -> ManifestError:
    return _error(
        "FieldValueInvalid",
        where,
        f"Invalid value: {'null' if value is None else format_value(value)}",
        detail,
    )


def changed(where: str, value: Any, detail: str = IMMUTABLE) -> ManifestError:
    shown = "null" if value is None else format_value(value, CHANGED_SHOWN_MAX)
    return _error("FieldValueInvalid", where, f"Invalid value: {shown}", detail)


def duplicate(where: str, value: Any) -> ManifestError:
    return _error("FieldValueDuplicate", where, f"Duplicate value: {format_value(value)}")


def duplicates(values: Iterable[Any], where: str, field: str = "") -> Errors:
    """Yield an error for each value that occurred before. `field` is the suffix of each item's path."""
    seen: dict[str, None] = {}
    for at, value in enumerate(values):
        if repr(value) in seen:
            yield duplicate(f"{where}[{at}]{field}", value)
        seen[repr(value)] = None


def present(value: Document, names: str) -> list[str]:
    """Return those of the space-separated fields that are set."""
    return [name for name in names.split() if name in value]


def cause_of(error: ManifestError) -> tuple[str, str]:
    """Return the field of an error, and what is wrong with it."""
    fields = error.refused.fields
    problem = (
        fields.get("problem") or f"Invalid value: {fields.get('value')}: must be {fields.get('allowed')}"
    )
    return str(fields["where"]), str(problem)


def describe(error: ManifestError) -> str:
    """Format an error as one line that starts with its field."""
    return ": ".join(cause_of(error)).replace("\n", " ")
