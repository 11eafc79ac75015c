"""WSGI middleware that checks where a request comes from before Flask and Socket.IO see a request."""

from __future__ import annotations

import ipaddress
import json
import socket
from collections.abc import Callable, Iterable
from typing import Any
from urllib.parse import urlsplit

from app.environment.config import Settings, is_loopback
from app.i18n import translate

Environ = dict[str, Any]
StartResponse = Callable[..., Any]
Wsgi = Callable[[Environ, StartResponse], Iterable[bytes]]

FORBIDDEN = "403 Forbidden"
SAFE_METHODS = frozenset({"GET", "HEAD", "OPTIONS"})
FORWARDING_HEADERS = (
    "HTTP_FORWARDED", "HTTP_VIA", "HTTP_X_FORWARDED", "HTTP_X_ORIGINAL_", "HTTP_X_REAL_IP", "HTTP_X_CLIENT_IP",
    "HTTP_CLIENT_IP", "HTTP_TRUE_CLIENT_IP", "HTTP_CF_CONNECTING_IP", "HTTP_X_ENVOY_", "HTTP_X_SCHEME",
)  # fmt: skip
"""Prefixes of the headers that proxies add."""


class HostGuard:
    """Rejects unknown host names (DNS rebinding), and cross-origin writes and Socket.IO connections.

    IP addresses cannot be rebound, so they are always allowed as hosts. The pages of the public URL may write even
    if a proxy changes `Host`. A server without tokens also rejects every request that is not direct.
    """

    def __init__(self, inner: Wsgi, settings: Settings) -> None:
        self._inner, self._url, self._requires_token = inner, settings.url, settings.requires_token
        self._names = {name.lower() for name in ("localhost", socket.gethostname(), *settings.host_names)}

    def __call__(self, environ: Environ, start_response: StartResponse) -> Iterable[bytes]:
        host = str(environ.get("HTTP_HOST", ""))
        if not self._is_allowed_host(host):
            message = translate("error-host-not-allowed", host=repr(host[:100]))
            return reject(start_response, FORBIDDEN, "host-unknown", message)
        if not self._requires_token and not _is_direct(environ):
            return reject(start_response, FORBIDDEN, "not-direct", translate("error-not-direct"))
        origin = environ.get("HTTP_ORIGIN")
        is_socket = str(environ.get("PATH_INFO", "")).startswith("/socket.io")
        if origin and (is_socket or environ["REQUEST_METHOD"] not in SAFE_METHODS):
            if urlsplit(str(origin)).netloc.lower() not in own_hosts(host, self._url):
                message = translate("error-origin-not-allowed", origin=repr(str(origin)[:100]))
                return reject(start_response, FORBIDDEN, "origin-foreign", message)
        return self._inner(environ, start_response)

    def _is_allowed_host(self, host: str) -> bool:
        try:
            name = urlsplit(f"//{host}").hostname
        except ValueError:
            return False
        if not name:
            return False
        if name in self._names:
            return True
        try:
            ipaddress.ip_address(name)
        except ValueError:
            return False
        return True


def _is_direct(environ: Environ) -> bool:
    """Return whether a request comes from this machine, is addressed to it, and shows no sign of a proxy."""
    return (
        is_loopback(str(environ.get("REMOTE_ADDR", "")))
        and is_loopback(urlsplit(f"//{environ['HTTP_HOST']}").hostname or "")
        # By default, nginx adds no header and rewrites `Host`. Unlike browsers and kubectl, it uses HTTP/1.0.
        and environ.get("SERVER_PROTOCOL") != "HTTP/1.0"
        and not any(name.startswith(FORWARDING_HEADERS) for name in environ)
    )


def own_hosts(host: str, url: str) -> list[str]:
    """Return the hosts, with their ports, of the pages that may write: the request's, and that of the public URL."""
    public = urlsplit(url)
    default_port = ":443" if public.scheme == "https" else ":80"
    return [name for name in (host.lower(), public.netloc.removesuffix(default_port)) if name]


def reject(start_response: StartResponse, status: str, code: str, message: str) -> Iterable[bytes]:
    """Send an error response from WSGI middleware, outside Flask."""
    body = json.dumps({"error": {"code": code, "sentence": message, "fields": {}}}).encode()
    headers = [("Content-Type", "application/json"), ("Content-Length", str(len(body)))]
    start_response(status, headers)
    return [body]
