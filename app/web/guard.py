"""WSGI middleware that checks where a request comes from before Flask and Socket.IO see a request."""

from __future__ import annotations

import hmac
import html
import ipaddress
import json
import secrets
import socket
from collections.abc import Callable, Iterable
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

from werkzeug import Request, Response

from app.environment.config import Settings, is_loopback
from app.i18n import translate
from app.i18n.language import current_locale, use_locale
from app.kubeapi.http.access import SEPARATOR, secret_of
from app.orchestration.objects import api_status
from app.server.streaming.websocket import CONNECTION
from app.web.access import VISITOR_TOKEN, token_in
from app.web.accounts import is_other_account
from app.web.errors import wants_page
from app.web.language import KUBERNETES, language_for
from app.web.shutdown import print_line
from app.web.token_links import url_of

Environ = dict[str, Any]
StartResponse = Callable[..., Any]
Wsgi = Callable[[Environ, StartResponse], Iterable[bytes]]

SAFE_METHODS = frozenset({"GET", "HEAD", "OPTIONS"})
FORWARDING_HEADERS = (
    "HTTP_FORWARDED", "HTTP_VIA", "HTTP_X_FORWARDED", "HTTP_X_ORIGINAL_", "HTTP_X_REAL_IP", "HTTP_X_CLIENT_IP",
    "HTTP_CLIENT_IP", "HTTP_TRUE_CLIENT_IP", "HTTP_CF_CONNECTING_IP", "HTTP_X_ENVOY_", "HTTP_X_SCHEME",
)  # fmt: skip
"""Prefixes of the headers that proxies add."""
FORWARDED_FOR = "HTTP_X_FORWARDED_FOR"
SOCKET_KEYS = (CONNECTION, "gunicorn.socket", "werkzeug.socket")
"""Where each supported server puts a request's socket in the environ."""
ERROR_PAGE = """<!doctype html>
<html lang="{language}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="dark light">
<title>Synod</title>
<body style="font: 1.1rem/1.6 system-ui, sans-serif; max-width: 36rem; margin: 15vh auto; padding: 0 1rem">
<h1>Synod</h1>
<p>{message}</p>
"""


class HostGuard:
    """Rejects unknown host names (DNS rebinding), and cross-origin writes and Socket.IO connections.

    IP addresses cannot be rebound, so they are always allowed as hosts. The pages of the public URL may write even
    if a proxy changes `Host`.

    A server without tokens answers a request that is not direct only if it has the visitors' token. That is generated
    for each process, and printed when the first such request is rejected.
    """

    def __init__(self, inner: Wsgi, settings: Settings) -> None:
        self._inner, self._settings, self._language = inner, settings, current_locale()
        self._names = {name.lower() for name in ("localhost", socket.gethostname(), *settings.host_names)}
        self._visitor_token, self._has_printed_link = secrets.token_urlsafe(18), False

    def __call__(self, environ: Environ, start_response: StartResponse) -> Iterable[bytes]:
        return (self._rejection(environ) or self._inner)(environ, start_response)

    def _rejection(self, environ: Environ) -> Wsgi | None:
        host, origin = str(environ.get("HTTP_HOST", "")), environ.get("HTTP_ORIGIN")
        if not self._is_allowed_host(host):
            return rejection(environ, 403, "host-unknown", "error-host-not-allowed", host=repr(host[:100]))
        if not self._settings.requires_token and not self._admits(environ):
            return rejection(environ, 403, "not-direct", "error-not-direct")
        is_socket = str(environ.get("PATH_INFO", "")).startswith("/socket.io")
        if origin and (is_socket or environ["REQUEST_METHOD"] not in SAFE_METHODS):
            if urlsplit(str(origin)).netloc.lower() not in own_hosts(host, self._settings.url):
                shown = repr(str(origin)[:100])
                return rejection(environ, 403, "origin-foreign", "error-origin-not-allowed", origin=shown)
        return None

    def _admits(self, environ: Environ) -> bool:
        """Return whether a server without tokens answers a request. If not, show its owner how to let it in."""
        try:
            if _is_direct(environ):
                return True
        except ConnectionError:
            return False  # Probably the owner's browser has left a page.
        if _has_token(Request(environ, populate_request=False), self._visitor_token):
            environ[VISITOR_TOKEN] = self._visitor_token
            return True
        if not self._has_printed_link:
            self._has_printed_link = True
            link = f"{url_of(self._settings.host, environ['SERVER_PORT'])}/?token={self._visitor_token}"
            with use_locale(self._language):
                print_line(translate("error-visitor-link", link=link))
        return False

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
    """Return whether a request comes from the server's own user on this machine, as far as the system can tell.

    Raises ConnectionError if the client has gone.
    """
    # `kubectl proxy` forwards for a local client, and adds no other header.
    clients = environ[FORWARDED_FOR].split(",") if FORWARDED_FOR in environ else []
    peer = environ.get("werkzeug.proxy_fix.orig", environ).get("REMOTE_ADDR") or ""
    return (
        all(is_loopback(address.strip()) for address in (peer, *clients))
        and is_loopback(urlsplit(f"//{environ['HTTP_HOST']}").hostname or "")
        # By default, nginx adds no header and rewrites `Host`. Before 1.29.7, it shows itself by using HTTP/1.0.
        and environ.get("SERVER_PROTOCOL") != "HTTP/1.0"
        and not any(name.startswith(FORWARDING_HEADERS) and name != FORWARDED_FOR for name in environ)
        and not any(is_other_account(environ[key]) for key in SOCKET_KEYS if key in environ)
    )


def _has_token(request: Request, token: str) -> bool:
    """Return whether a request has a token or, like those of kubectl, the secret that it gives for a run's URL."""
    given = token_in(request) or ""
    if request.path.startswith(KUBERNETES) and SEPARATOR in request.path:
        run, _, given = request.path.split("/")[2].partition(SEPARATOR)
        token = secret_of(token, run)
    return hmac.compare_digest(given.encode(), token.encode())


def own_hosts(host: str, url: str) -> list[str]:
    """Return the hosts, with their ports, of the pages that may write: the request's, and that of the public URL."""
    public = urlsplit(url)
    default_port = ":443" if public.scheme == "https" else ":80"
    return [name for name in (host.lower(), public.netloc.removesuffix(default_port)) if name]


def rejection(environ: Environ, status: int, code: str, message_id: str, **fields: str) -> Wsgi:
    """Return an error response for WSGI middleware: a page for a browser, a Status for kubectl, and otherwise JSON."""
    request = Request(environ, populate_request=False)
    with use_locale(language := language_for(request)):
        message = translate(message_id, **fields)
    if wants_page(request):
        page = ERROR_PAGE.format(language=language, message=html.escape(message))
        return Response(page, status, {"Cache-Control": "no-store"}, mimetype="text/html")
    body: object = {"error": {"code": code, "sentence": message, "fields": {}}}
    if request.path.startswith(KUBERNETES):
        body = api_status.status("Failure", message, HTTPStatus(status).phrase.replace(" ", ""), status)
    return Response(json.dumps(body), status, mimetype="application/json")
