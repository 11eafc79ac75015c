"""The REST client for commands that talk to a running server."""

from __future__ import annotations

import functools
import json
import os
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from typing import TYPE_CHECKING, Any
from urllib.parse import quote, unquote, urlsplit

import click

from app.cli.base import CliError
from app.cli.failures import FailureError
from app.cli.options import combine
from app.cli.output import sentence, warn
from app.environment.port_file import recorded_port
from app.i18n import run_label, translate
from app.i18n.language import current_locale

if TYPE_CHECKING:
    from urllib3 import BaseHTTPResponse, PoolManager

TIMEOUT_S = 60.0
REDIRECTS_MAX = 5
REBUILD_POLL_S = 0.25
FAILURE_CODES = ("run-failed", "run-waits", "entries-lost")
"""Rejections with status 409 that come from an internal error or from lost data, not from the request."""
CHUNK_BYTES = 64 * 1_024


class RejectedError(CliError):
    """The server rejected a request. code: that of its error, or "" if the response is not Synod's."""

    def __init__(self, message: str, code: str = "") -> None:
        super().__init__(message)
        self.code = code


class NoServerError(FailureError):
    """Nothing listens at the address, or it is not Synod."""


class NotReadyError(FailureError):
    """The run is being rebuilt. The request changed nothing."""


class Server:
    """A connection to a Synod server.

    run: the run that the user chose, or None for the server's default run.
    """

    def __init__(self, url: str, token: str | None = None, run: str | None = None) -> None:
        self.url, self.run = url, run
        self.timeout_s: float | None = TIMEOUT_S
        self._token = token
        self._default_run: tuple[str, str] | None = None
        self._announce_default = self._announced_wait = False

    def request(self, method: str, path: str, msgpack_type: Any = None, **content: Any) -> Any:
        """Send a request and return the decoded JSON response.

        With `msgpack_type`, request MessagePack instead and decode it as that type.
        `content` is passed to urllib3: `json` for a body, `fields` for a query or a multipart form.
        Raises RejectedError with the server's message, or FailureError if the server fails or does not respond.
        While the run is being rebuilt, the request is repeated for up to `timeout_s`.
        """
        started_s = time.monotonic()
        while True:
            try:
                return self._request_once(method, path, msgpack_type, content)
            except NotReadyError:
                if self.timeout_s is not None and time.monotonic() - started_s >= self.timeout_s:
                    raise
            self._wait()

    def rebuilt_run(self, path: str) -> Any:
        """Return the description of a run, once it is no longer being rebuilt."""
        while (meta := self.request("GET", path)).get("rebuilding"):
            self._wait()
        return meta

    def _wait(self) -> None:
        if not self._announced_wait:
            self._announced_wait = True
            warn(translate("cli-waiting-for-rebuild"))
        time.sleep(REBUILD_POLL_S)

    def _request_once(self, method: str, path: str, msgpack_type: Any, content: dict[str, Any]) -> Any:
        accept = "application/msgpack" if msgpack_type else "application/json"
        with self._response(method, path, accept, **content) as response:
            if response.status == 204:
                return None
            return _decode_msgpack(response.data, msgpack_type) if msgpack_type else response.json()

    def download(self, path: str, **query: Any) -> Iterator[bytes]:
        """Yield the chunks of a file, and print the server's warnings about it. Raises FailureError if it ends early."""
        from urllib3.exceptions import ProtocolError

        with self._response("GET", path, "*/*", fields=query, preload_content=False) as response:
            for warning in json.loads(response.headers.get("Synod-Warnings", "[]")):
                warn(warning)
            try:
                yield from response.stream(CHUNK_BYTES)
            except ProtocolError:
                raise FailureError(translate("cli-download-broken", url=self.url)) from None

    @contextmanager
    def _response(self, method: str, path: str, accept: str, **content: Any) -> Iterator[BaseHTTPResponse]:
        from urllib3 import Retry
        from urllib3.exceptions import HTTPError

        headers = self._headers() | {"Accept": accept} | content.pop("headers", {})
        # Follow redirects, but never send a request twice.
        retries = Retry(connect=0, read=0, other=0, redirect=REDIRECTS_MAX, respect_retry_after_header=False)
        url = f"{self.url.rstrip('/')}/api/v1{path}"
        try:
            with _connections(url) as pool:
                response = pool.request(
                    method, url, headers=headers, timeout=self.timeout_s, retries=retries, **content
                )
                with closing(response):
                    if response.status >= 300:
                        raise self._error(response)
                    yield response
        except UnicodeEncodeError:
            raise  # Nothing was sent, so this says nothing about the server.
        except (HTTPError, ValueError) as error:
            raise _unreachable(self.url, error) from None
        if self._announce_default:
            self._announce_default = False
            warn(translate("cli-using-run", run=self._default_label()))

    def run_path(self, announce: bool = True, preferred: str | None = None) -> str:
        """Return the REST path of the chosen run, or of the server's default run.

        announce: name the default run on stderr once the next request has succeeded. Errors always name it.
        preferred: the run to use instead of the default run, if the server has it.
        """
        if self.run:
            return f"/runs/{quote(self.run, safe='')}"
        listing = self.request("GET", "/runs")
        if not isinstance(listing, dict) or not listing.get("default"):
            raise CliError(translate("cli-not-synod", url=self.url))
        runs = {run["run"]: run for run in listing.get("runs", ())}
        default = preferred if preferred and preferred in runs else str(listing["default"])
        meta: dict[str, Any] = runs.get(default, {})
        self._default_run = (meta.get("name") or meta.get("scenario", default), default)
        self._announce_default = announce
        return f"/runs/{quote(default, safe='')}"

    def _headers(self) -> dict[str, str]:
        """Validate the URL and the token, and return the request headers."""
        if not _is_http_url(self.url):
            raise CliError(translate("cli-invalid-server", url=repr(self.url)))
        headers = {"Accept-Language": current_locale(), "Connection": "close"}
        if self._token:
            if not (self._token.isascii() and self._token.isprintable()):
                raise CliError(translate("cli-invalid-token"))
            headers["Authorization"] = f"Bearer {self._token}"
        return headers

    def _default_label(self) -> str:
        return run_label(*self._default_run) if self._default_run else ""

    def _error(self, response: BaseHTTPResponse) -> RejectedError | FailureError:
        try:
            body = response.json()
        except ValueError:
            body = None
        error = (body.get("error") or body.get("refused")) if isinstance(body, dict) else None
        if isinstance(error, dict) and "sentence" in error:
            message, code = self._error_message(error), str(error.get("code", ""))
        else:
            message, code = translate("cli-http-error", status=f"{response.status} {response.reason}"), ""
        if code == "run-not-ready":
            return NotReadyError(message)
        if response.status >= 500 or code in FAILURE_CODES:
            return FailureError(message) if code else NoServerError(message)
        return RejectedError(message, code)

    def _error_message(self, error: dict[str, Any]) -> str:
        text, fields = sentence(str(error["sentence"])), error.get("fields") or {}
        label = fields.get("run_label", "" if "run" in fields else self._default_label())
        return text if label in text else translate("cli-in-run", run=label, message=text)


def _decode_msgpack(data: bytes, type_: Any) -> Any:
    import msgspec

    return msgspec.msgpack.decode(data, type=type_)


def _connections(url: str) -> PoolManager:
    """Return a connection pool that honours http_proxy, https_proxy and no_proxy."""
    from urllib.request import getproxies, proxy_bypass

    import urllib3

    parts = urlsplit(url)
    proxy = getproxies().get(parts.scheme)
    if not proxy or proxy_bypass(parts.netloc):
        return urllib3.PoolManager()
    proxy = proxy if "://" in proxy else f"http://{proxy}"
    login = urllib3.util.parse_url(proxy).auth
    return urllib3.ProxyManager(
        proxy, proxy_headers=urllib3.make_headers(proxy_basic_auth=login and unquote(login))
    )


def _unreachable(url: str, error: BaseException) -> FailureError:
    from app.environment.release import START

    while error.__cause__ is not None:
        error = error.__cause__
    message = translate("cli-no-server", url=url, reason=_reason(error), start=START)
    # A server that does not respond in time may only be busy.
    return FailureError(message) if isinstance(error, TimeoutError) else NoServerError(message)


def _reason(error: BaseException) -> str:
    """Describe the root cause of a failed request in a few words."""
    if isinstance(error, ConnectionRefusedError):
        return translate("cli-connection-refused")
    if isinstance(error, TimeoutError):
        return translate("cli-timed-out")
    return " ".join(str(error).split()) or type(error).__name__


def _is_http_url(url: str) -> bool:
    try:
        parts = urlsplit(url)
        port = parts.port
    except ValueError:
        return False
    printable = url.isprintable() and " " not in url
    return printable and parts.scheme in ("http", "https") and bool(parts.hostname) and port != 0


def default_url() -> str:
    """Return the address of a server that was started with the same environment."""
    port = os.environ.get("SYNOD_PORT", "")
    return f"http://127.0.0.1:{port if port.isdecimal() and int(port) else recorded_port()}"


def server_options(function: Callable[..., None]) -> Any:
    """Add --server, --token and --run, and pass a `Server` to the command as its first argument."""

    @functools.wraps(function)
    def connect(server: str, token: str | None, run: str | None, **params: Any) -> None:
        function(Server(server, token, run), **params)

    return combine(
        click.option("--server", metavar="URL", envvar="SYNOD_SERVER", default=default_url),
        click.option("--token", envvar="SYNOD_TOKEN"),
        click.option("--run", metavar="ID"),
    )(connect)
