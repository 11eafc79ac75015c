"""Reverse proxies: the client address, scheme and path prefix of a request, and URLs that work under any prefix."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable
from typing import TYPE_CHECKING
from urllib.parse import unquote, urlsplit

from flask import current_app, redirect, request
from werkzeug.middleware.proxy_fix import ProxyFix
from werkzeug.wrappers import Response

if TYPE_CHECKING:  # The static site uses this module, and cannot import the guard.
    from app.web.guard import Environ, StartResponse, Wsgi


class Proxies:
    """Honours `X-Forwarded-For`, `X-Forwarded-Proto` and `X-Forwarded-Prefix`, but only from trusted proxies.

    `X-Forwarded-Host` is ignored: proxies pass `Host` through unchanged, and a cross-site page could set the other
    header.
    networks: the addresses or networks of the trusted proxies.
    url: the server's public URL, or "". Its path is the prefix.
    """

    def __init__(self, inner: Wsgi, networks: Iterable[str], url: str = "") -> None:
        self._inner, self._url = inner, urlsplit(url)
        self._networks = [ipaddress.ip_network(network, strict=False) for network in networks]

    def __call__(self, environ: Environ, start_response: StartResponse) -> Iterable[bytes]:
        if not self._is_trusted(str(environ.get("REMOTE_ADDR", ""))):
            return self._direct(environ, start_response)
        # Each proxy appends its peer's address. The client is the last address that is not a trusted proxy.
        forwarded = [address.strip() for address in str(environ.get("HTTP_X_FORWARDED_FOR", "")).split(",")]
        hops = 1
        while hops < len(forwarded) and forwarded[-hops] and self._is_trusted(forwarded[-hops]):
            hops += 1
        return ProxyFix(self._direct, x_for=hops, x_proto=1, x_host=0, x_prefix=1)(environ, start_response)

    def _direct(self, environ: Environ, start_response: StartResponse) -> Iterable[bytes]:
        """Apply the configured prefix, whether or not the proxy has removed it from the path."""
        prefix, path = unquote(self._url.path, "latin-1"), str(environ.get("PATH_INFO", ""))
        if prefix and f"{path}/".startswith(f"{prefix}/"):
            environ["SCRIPT_NAME"], environ["PATH_INFO"] = prefix, path.removeprefix(prefix)
        elif prefix and str(environ.get("HTTP_HOST", "")).lower() == self._url.netloc:
            environ["SCRIPT_NAME"] = prefix
        return self._inner(environ, start_response)

    def _is_trusted(self, peer: str) -> bool:
        try:
            address = ipaddress.ip_address(peer)
        except ValueError:
            # A Unix socket peer has no address and is always local.
            return not peer
        return any(address in network for network in self._networks)


def relative_root() -> str:
    """Return the application's root, relative to the requested URL. A proxy need not announce its prefix."""
    return "../" * (request.path.count("/") - 1) or "./"


def redirect_within(path: str, status: int = 302) -> Response:
    """Redirect to one of the application's paths. Some proxies would add their prefix to an absolute path again."""
    return redirect(relative_root() + path.removeprefix("/"), status)


def public_root() -> str:
    """Return the application's URL as the caller reaches it, with a final slash."""
    url: str = current_app.extensions["synod"].settings.url
    is_proxied = request.script_root or "X-Forwarded-For" in request.headers
    return f"{url}/" if url and is_proxied else request.url_root
