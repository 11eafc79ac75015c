"""Phrase rejected and failed requests as the `Status` that Kubernetes clients expect."""

from __future__ import annotations

from typing import Any

from app.i18n import translate_code
from app.kubeapi.resources import Resource
from app.orchestration.objects.api_status import ApiError
from app.orchestration.protocol.api_events import ClientAnswered
from app.vocabulary.base import Refused

_UNAVAILABLE = ("not-up", "no-api-server", "run-waits", "run-not-ready", "run-failed")
_REASONS = {
    "Required value": "Required", "Unsupported value": "NotSupported", "Duplicate value": "Duplicate",
    "Forbidden": "Forbidden", "Not found": "NotFound",
}  # fmt: skip


def not_found(resource: Resource, name: str) -> ApiError:
    """Return the error for a missing object."""
    return ApiError(
        "NotFound", f'{resource.qualified_name} "{name}" not found', _status_details(resource, name)
    )


def rejection(refused: Refused, resource: Resource, name: str) -> ApiError:
    """Return the error for a request that failed validation or could not reach the API server."""
    message_text, field = (
        translate_code("refused", refused.code, refused.fields),
        str(refused.fields.get("where", "")),
    )
    if refused.code in _UNAVAILABLE:
        return ApiError("ServiceUnavailable", message_text)
    undecodable = f'{resource.kind} in version "{resource.version}" cannot be handled as a {resource.kind}'
    if "unknown" in refused.fields:
        return ApiError("BadRequest", f"{undecodable}: strict decoding error: {refused.fields['unknown']}")
    if refused.code == "manifest-base64":
        return ApiError(
            "BadRequest", f"{undecodable}: {refused.fields.get('problem', 'illegal base64 data')}"
        )
    details: dict[str, Any] = {"name": name, "group": resource.group, "kind": resource.kind}
    if field:
        lines = [
            f"{field}: {_problem(refused, field, message_text)}",
            *filter(None, str(refused.fields.get("others", "")).split("\n")),
        ]
        details["causes"] = [_cause(*line.split(": ", 1)) for line in lines]
        message_text = lines[0] if len(lines) == 1 else f"[{', '.join(lines)}]"
    return ApiError("Invalid", f'{resource.kind} "{name}" is invalid: {message_text}', details)


def failure(response: ClientAnswered, resource: Resource, name: str) -> ApiError:
    """Return the error for a write that the store did not apply."""
    reason = response.why or response.status
    if "code" in response.details:
        return rejection(Refused(response.details["code"], response.details["fields"]), resource, name)
    if reason == "TooManyRequests":
        message, _, needs = response.message.partition(" The disruption budget ")
        causes = [{"reason": "DisruptionBudget", "message": f"The disruption budget {needs}"}]
        return ApiError(reason, message, {"causes": causes})
    details = {**_status_details(resource, name), **response.details}
    field, colon, cause = response.message.partition(" is invalid: ")[2].partition(": ")
    if "causes" in response.details:
        return ApiError(reason, response.message, details)
    if reason == "Invalid" and colon:
        # kubectl prints the causes of an Invalid error instead of its message.
        details |= {"kind": resource.kind, "causes": [_cause(field, cause)]}
    elif reason == "Invalid":
        details = response.details
    return ApiError(reason, response.message or reason, details)


def _status_details(resource: Resource, name: str) -> dict[str, Any]:
    return {"name": name, "group": resource.group, "kind": resource.name}


def _cause(field: str, problem: str) -> dict[str, str]:
    reason = _REASONS.get(problem.partition(":")[0], "Invalid")
    return {"reason": f"FieldValue{reason}", "message": problem, "field": field}


def _problem(refused: Refused, field: str, message_text: str) -> str:
    """Return the problem without the field's name, which clients put in front of it."""
    if "problem" in refused.fields:
        return str(refused.fields["problem"])
    if refused.code == "manifest-missing":
        return "Required value"
    if refused.code == "manifest-value":
        return f"Invalid value: {message_text.removeprefix(f'{field} is ')}"
    return message_text.removeprefix(field).lstrip(": ")
