"""What is wrong with a request, as Kubernetes says it: a `Status`.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/types.go (StatusReason).
"""

from __future__ import annotations

from typing import Any

CODES = {
    "BadRequest": 400,
    "Unauthorized": 401,
    "Forbidden": 403,
    "NotFound": 404,
    "MethodNotAllowed": 405,
    "NotAcceptable": 406,
    "AlreadyExists": 409,
    "Conflict": 409,
    "Expired": 410,
    "RequestEntityTooLarge": 413,
    "UnsupportedMediaType": 415,
    "Invalid": 422,
    "TooManyRequests": 429,
    "InternalError": 500,
    "ServiceUnavailable": 503,
    "Timeout": 504,
}
"""Reason -> code of the answer."""
_STORE = {"TooMany": "Forbidden", "OwnerGone": "Forbidden"}
"""Words of the store that are none of the API."""


class ApiError(Exception):
    """A request that cannot be served.

    reason: a key of `CODES`.
    details: what it is about: `name`, `group`, `kind` (the resource) and `causes`.
    """

    def __init__(self, reason: str, message: str, details: dict[str, Any] | None = None) -> None:
        super().__init__(message)
        self.reason = _STORE.get(reason, reason)
        self.message = message
        self.details = details or {}

    @property
    def code(self) -> int:
        return CODES.get(self.reason, 500)

    def body(self) -> dict[str, Any]:
        """The `Status`."""
        return status("Failure", self.message, self.reason, self.code, self.details)


def status(
    outcome: str, message: str = "", reason: str = "", code: int = 200, details: dict[str, Any] | None = None
) -> dict[str, Any]:
    """A `Status`. outcome: Success or Failure."""
    found: dict[str, Any] = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": outcome}
    if outcome == "Failure":
        # Some commands of kubectl look into it without asking whether it is there.
        found["details"] = {}
    for name, value in (("message", message), ("reason", reason), ("details", details)):
        if value:
            found[name] = value
    return {**found, "code": code}
