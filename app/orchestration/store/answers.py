"""What the store answers, in the words of the Kubernetes API server.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go.
"""

from __future__ import annotations

from app.orchestration.objects import KINDS
from app.orchestration.objects.meta import KubeObject, key_of
from app.orchestration.objects.unstructured import table_of
from app.vocabulary.base import Refused
from app.vocabulary.replicated import Outcome


def resource(kind: str) -> str:
    """The resource of a kind, with its group: "pods", "deployments.apps"."""
    name, dot, group = grouped(kind).partition(".")
    if name.endswith("y") and name[-2] not in "aeiou":
        plural = f"{name[:-1]}ies"
    elif name == "endpoints":
        plural = name
    else:
        plural = f"{name}es" if name.endswith("s") else f"{name}s"
    return f"{plural}{dot}{group}"


def grouped(kind: str) -> str:
    """A kind with its group, as kubectl names what it has done: "pod", "deployment.apps"."""
    found = KINDS.get(kind)
    name, dot, group = (kind if found is None else table_of(found.API_VERSION, kind)).partition(".")
    return f"{name.lower()}{dot}{group}"


def failed(why: str, message: str = "") -> Outcome:
    """A write that did not happen. why: a word for programs, as the API's `reason`. message: the sentence."""
    return Outcome("failed", {"why": why, "message": message} if message else {"why": why})


def not_found(kind: str, key: str) -> Outcome:
    return failed("NotFound", f'{resource(kind)} "{key.rpartition("/")[2]}" not found')


def already_exists(thing: KubeObject) -> Outcome:
    return failed("AlreadyExists", f'{resource(thing.KIND)} "{thing.metadata.name}" already exists')


def forbidden(thing: KubeObject, why: str) -> Outcome:
    name = thing.metadata.name or thing.metadata.generate_name
    return failed("Forbidden", f'{resource(thing.KIND)} "{name}" is forbidden: {why}')


def invalid(thing: KubeObject, why: str) -> Outcome:
    return failed("Invalid", f'{thing.KIND} "{thing.metadata.name}" is invalid: {why}')


_PROBLEMS = {
    "manifest-value": "Invalid value: {value}: must be {allowed}",
    "manifest-missing": "Required value",
    "manifest-not-found": "Not found: {value}",
    "manifest-unknown-field": "Forbidden: unknown field",
    "manifest-unsupported": "Forbidden: not supported by this cluster",
    "manifest-too-large": "Too long: may not be more than {high} bytes",
    "manifest-schedule": "Invalid value: {why}",
}


def rejected(kind: str, name: str, refused: Refused) -> Outcome:
    """Report a validation error. The details let the edge phrase it like errors that it finds itself."""
    problem = _PROBLEMS.get(refused.code, "Invalid value").format_map(refused.fields)
    message = f'{kind.partition(".")[0]} "{name}" is invalid: {refused.fields["where"]}: {problem}'
    details = {"code": refused.code, "fields": refused.fields}
    return Outcome("failed", {"why": "Invalid", "message": message, "details": details})


def conflict(kind: str, key: str) -> Outcome:
    return failed(
        "Conflict",
        f'Operation cannot be fulfilled on {resource(kind)} "{key.rpartition("/")[2]}": the object has been modified;'
        " please apply your changes to the latest version and try again",
    )


def answer(thing: KubeObject, did: str = "unchanged") -> dict[str, str]:
    """What a client is told of the object that it wrote. did: "created", "configured" or "unchanged"."""
    return {
        "key": key_of(thing.metadata.namespace, thing.metadata.name),
        "uid": thing.metadata.uid,
        "did": did,
    }
