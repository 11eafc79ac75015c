"""The links that a server prints when it starts, with its tokens."""

from __future__ import annotations

import socket
from collections.abc import Iterable

from app.environment.config import Settings

ALL_INTERFACES = ("0.0.0.0", "::")


def url_of(host: str, port: int) -> str:
    """Return the URL at which other machines reach the dashboard."""
    shown = socket.gethostname() if host in ALL_INTERFACES else host
    return f"http://{f'[{shown}]' if ':' in shown else shown}:{port}"


def print_token_links(settings: Settings, address: str, roles: Iterable[str]) -> None:
    """Print a link for each role, "drive" or "watch". Without a public URL or an address, print only its path."""
    for role in roles:
        token = getattr(settings, f"token_{role}")
        link = f"{settings.url or address}/?token={token}"
        print(f"Synod, to {role}: {link}" if token else f"Synod: nobody may {role}", flush=True)
