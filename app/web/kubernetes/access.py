"""Who may use a cluster: kubectl sends no token over plain HTTP, so that the address itself may carry a secret."""

from __future__ import annotations

import hashlib
import hmac

from app.orchestration.status import ApiError
from app.server.service import Synod
from app.web.access import role

MARK = "~"
"""Between the run and the secret, in the address."""


def secret_of(token: str, run: str) -> str:
    """What the address of a run carries instead of a token: it opens this run's API alone."""
    return hmac.new(token.encode(), f"kubernetes {run}".encode(), hashlib.sha256).hexdigest()[:32]


def address_of(synod: Synod, run: str, as_role: str) -> str:
    """The run with the secret that lets its bearer in, where the server asks for tokens."""
    settings = synod.settings
    token = settings.token_drive if as_role == "drive" else settings.token_watch
    return f"{run}{MARK}{secret_of(token, run)}" if token else run


def may(synod: Synod, address: str, driving: bool = False) -> tuple[str, str]:
    """(run, "drive" or "watch") for a request to this address. Raises: ApiError."""
    run, _, secret = address.partition(MARK)
    found = role() or _by_secret(synod, run, secret)
    if not found:
        raise ApiError("Unauthorized", "Unauthorized: take the address that Synod's kubeconfig has")
    if driving and found != "drive":
        raise ApiError("Forbidden", "you may only watch this cluster")
    return run, found


def _by_secret(synod: Synod, run: str, secret: str) -> str:
    for name, token in (("drive", synod.settings.token_drive), ("watch", synod.settings.token_watch)):
        if token and hmac.compare_digest(secret.encode(), secret_of(token, run).encode()):
            return name
    return ""
