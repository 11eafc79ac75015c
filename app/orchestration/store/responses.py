"""Store responses, worded like those of the Kubernetes API server.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import islice

from msgspec.structs import replace

from app.orchestration.manifests.rules.errors import describe
from app.orchestration.objects import KINDS
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.meta import KubeObject, key_of
from app.orchestration.objects.unstructured import table_of
from app.orchestration.protocol.wording import separate_wording
from app.vocabulary.replicated import Outcome

CAUSES_MAX = 20


def resource(kind: str) -> str:
    """Return the group-qualified resource name of a kind: "pods", "deployments.apps"."""
    name, dot, group = qualified_kind(kind).partition(".")
    if name.endswith("y") and name[-2] not in "aeiou":
        plural = f"{name[:-1]}ies"
    elif name == "endpoints":
        plural = name
    else:
        plural = f"{name}es" if name.endswith("s") else f"{name}s"
    return f"{plural}{dot}{group}"


def qualified_kind(kind: str) -> str:
    """Return the group-qualified kind, as kubectl prints it: "pod", "deployment.apps"."""
    found = KINDS.get(kind)
    name, dot, group = (kind if found is None else table_of(found.API_VERSION, kind)).partition(".")
    return f"{name.lower()}{dot}{group}"


def failed(why: str, message: str = "") -> Outcome:
    """Build a failed outcome. `why` is the machine-readable `reason` of the API status."""
    return Outcome("failed", {"why": why, "message": message} if message else {"why": why})


def not_found(kind: str, key: str) -> Outcome:
    return failed("NotFound", f'{resource(kind)} "{key.rpartition("/")[2]}" not found')


def already_exists(obj: KubeObject) -> Outcome:
    return failed("AlreadyExists", f'{resource(obj.KIND)} "{obj.metadata.name}" already exists')


def forbidden(obj: KubeObject, why: str) -> Outcome:
    name = obj.metadata.name or obj.metadata.generate_name
    return failed("Forbidden", f'{resource(obj.KIND)} "{name}" is forbidden: {why}')


def invalid(obj: KubeObject, why: str) -> Outcome:
    return failed("Invalid", f'{obj.KIND} "{obj.metadata.name}" is invalid: {why}')


def invalid_update(obj: KubeObject, error: ManifestError) -> Outcome:
    return Outcome("failed", invalid(obj, describe(error)).result | {"errors": error.codes})


def with_codes(outcome: Outcome) -> Outcome:
    """Make the outcome of a client's write independent of the wording of its messages."""
    result = outcome.result
    if causes := result.get("details", {}).get("causes"):
        result = result | {
            "errors": [{"code": one["reason"], "field": one.get("field", "")} for one in causes]
        }
    return replace(outcome, result=separate_wording(result))


def reject_invalid(table: str, name: str, causes: Iterable[tuple[str, str]]) -> None:
    """Raise an Invalid error if there are any causes, each a field and its problem."""
    shown = list(islice(causes, CAUSES_MAX))
    if not shown:
        return
    text = ", ".join(f"{field}: {message}" for field, message in shown)
    details = [
        {"reason": "FieldValueInvalid", "message": message, "field": field} for field, message in shown
    ]
    raise ApiError(
        "Invalid",
        f'{table} "{name}" is invalid: {text if len(shown) == 1 else f"[{text}]"}',
        {"kind": table.partition(".")[0], "causes": details},
    )


_PROBLEMS = {
    "manifest-value": "Invalid value: {value}: must be {allowed}",
    "manifest-missing": "Required value",
    "manifest-not-found": "Not found: {value}",
    "manifest-unknown-field": "Forbidden: unknown field",
    "manifest-unsupported": "Forbidden: not supported by this cluster",
    "manifest-too-large": "Too long: may not be more than {high} bytes",
    "manifest-schedule": "Invalid value: {why}",
}


def rejected(kind: str, name: str, error: ManifestError) -> Outcome:
    """Report a validation error. The details let the edge phrase it like errors that it finds itself."""
    refused = error.refused
    problem = refused.fields.get("problem") or _PROBLEMS.get(refused.code, "Invalid value").format_map(
        refused.fields
    )
    message = f'{kind.partition(".")[0]} "{name}" is invalid: {refused.fields["where"]}: {problem}'
    # The details are logged. Translation hints are left out, as in the logs of stored runs.
    fields = {name: value for name, value in refused.fields.items() if not name.startswith("expected")}
    details = {"code": refused.code, "fields": fields}
    return Outcome(
        "failed", {"why": "Invalid", "message": message, "details": details, "errors": error.codes}
    )


def conflict(kind: str, key: str) -> Outcome:
    return failed(
        "Conflict",
        f'Operation cannot be fulfilled on {resource(kind)} "{key.rpartition("/")[2]}": the object has been modified;'
        " please apply your changes to the latest version and try again",
    )


def write_result(obj: KubeObject, action: str = "unchanged") -> dict[str, str]:
    """Build the result of a write. `action` is "created", "configured" or "unchanged"."""
    return {
        "key": key_of(obj.metadata.namespace, obj.metadata.name),
        "uid": obj.metadata.uid,
        "did": action,
    }
