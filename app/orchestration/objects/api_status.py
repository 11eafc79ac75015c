"""API errors in the form of a Kubernetes `Status`.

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
"""The HTTP status code for each reason."""
_STORE = {"TooMany": "Forbidden", "OwnerGone": "Forbidden"}
"""API reasons for the store's own failure reasons."""


class ApiError(Exception):
    """A failed API request.

    reason: a key of `CODES`.
    details: the `name`, `group`, `kind` (the resource) and `causes` of the failure.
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
        """Return the `Status` document."""
        return status("Failure", self.message, self.reason, self.code, self.details)


def status(
    outcome: str, message: str = "", reason: str = "", code: int = 200, details: dict[str, Any] | None = None
) -> dict[str, Any]:
    """Build a `Status` document. `outcome` is Success or Failure."""
    found: dict[str, Any] = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": outcome}
    if outcome == "Failure":
        # Some kubectl commands read `details` without checking that it exists.
        found["details"] = {}
    for name, value in (("message", message), ("reason", reason), ("details", details)):
        if value:
            found[name] = value
    return {**found, "code": code}
