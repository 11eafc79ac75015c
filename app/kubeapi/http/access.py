"""Authenticate clients. kubectl sends no token over plain HTTP, so the URL itself can carry a secret."""

from __future__ import annotations

import hashlib
import hmac
from collections.abc import Callable

from app.kubeapi.ports import Server
from app.orchestration.objects.api_status import ApiError

SEPARATOR = "~"
"""Separates the run from the secret in the URL."""
RoleOf = Callable[[str, str], str]
"""(run, secret) -> the role that the caller has by other means than the server's own secrets, or ""."""


def secret_of(token: str, run: str) -> str:
    """Derive the secret for a run's URL from a token. It opens only this run's API."""
    return hmac.new(token.encode(), f"kubernetes {run}".encode(), hashlib.sha256).hexdigest()[:32]


def address_of(server: Server, run: str, role: str) -> str:
    """Return the run's part of the URL, with the secret for a role if the server requires tokens."""
    token = server.tokens["drive" if role == "drive" else "watch"]
    return f"{run}{SEPARATOR}{secret_of(token, run)}" if token else run


def authenticate(server: Server, address: str, role_of: RoleOf) -> tuple[str, str]:
    """Return (run, "drive" or "watch"). Raises ApiError."""
    run, _, secret = address.partition(SEPARATOR)
    role = role_of(run, secret)
    for name, token in server.tokens.items():
        if not role and token and hmac.compare_digest(secret.encode(), secret_of(token, run).encode()):
            role = name
    if not role:
        raise ApiError("Unauthorized", "Unauthorized: use the server URL from Synod's kubeconfig")
    return run, role


def has_access(server: Server, address: str, role_of: RoleOf) -> bool:
    """Return whether `authenticate` still accepts a client."""
    try:
        authenticate(server, address, role_of)
    except ApiError:
        return False
    return True
