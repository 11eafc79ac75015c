"""The server process: `python -m app.entry.serve`. This is the only entry point that monkey-patches for gevent."""

# ruff: noqa: E402
from app.environment.gc_threshold import pause_collection, resume_collection

pause_collection()

from gevent import monkey

monkey.patch_all()

import errno
import os
import signal
import socket
import sys
import threading
import warnings
import webbrowser
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Protocol

import gevent
from gevent.pywsgi import WSGIHandler, WSGIServer

from app.environment import builds
from app.environment.config import Settings, SettingsError, read_settings, setting_warnings
from app.environment.port_file import record_port
from app.i18n import translate
from app.i18n.language import language_from_environment, set_locale
from app.server.classes.links import network_addresses, print_links
from app.server.streaming.websocket import CONNECTION
from app.web.open_files import raise_open_file_limit, server_full_response
from app.web.shutdown import GRACE_S, INTERRUPTED_STATUS, Shutdown, print_line
from app.web.token_links import ALL_INTERFACES, print_token_links, url_of

READ_BUFFER_BYTES = 1_024
"""Read buffer per open connection, including WebSockets. Larger reads bypass it."""
FALLBACK_PORTS = 10
"""How many ports after the default one are tried if it is taken."""
DRAIN_BYTES = 16_384
DRAIN_S = 0.2
REJECTIONS_WAITING_MAX = 16

# On Windows, gevent rounds shorter waits up to a millisecond. That is harmless, and any computed timeout can be so short.
warnings.filterwarnings("ignore", "libuv only supports millisecond timer resolution")


class NoDelayHandler(WSGIHandler):
    """A request handler that sets TCP_NODELAY; without it, small responses are delayed by 44 ms."""

    def __init__(self, sock: Any, *arguments: Any, **options: Any) -> None:
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        super().__init__(sock, *arguments, **options)
        self.rfile = sock.makefile("rb", READ_BUFFER_BYTES)

    def get_environ(self) -> Any:
        """Add the socket to the environ, for WebSocket upgrades."""
        environ = super().get_environ()
        environ[CONNECTION] = self.socket
        return environ

    def log_request(self) -> None:
        """Do not format an access log line, since there is no access log."""

    def run_application(self) -> None:
        """Close the connection after a WebSocket, because it cannot carry another request."""
        super().run_application()
        if (self.environ or {}).get("HTTP_UPGRADE", "").lower() == "websocket":
            self.close_connection = True


class LimitedServer(WSGIServer):
    """A server that responds with 503 once it has `connections_max` connections, before it runs out of files."""

    connections_max: int | None = None
    max_accept = REJECTIONS_WAITING_MAX  # Accepted sockets use files before `handle` can count them.
    _connections = 0
    _warned = False

    def handle(self, sock: Any, address: Any) -> None:
        """Serve or reject one connection."""
        self._connections += 1
        try:
            if self.connections_max is None or self._connections <= self.connections_max:
                super().handle(sock, address)
            else:
                self._reject(sock, wait=self._connections <= self.connections_max + REJECTIONS_WAITING_MAX)
        finally:
            self._connections -= 1

    def _reject(self, sock: Any, wait: bool) -> None:
        if not self._warned:
            self._warned = True
            print_line(translate("error-connections-limit", count=str(self.connections_max)))
        sock.settimeout(DRAIN_S if wait else 0)
        # Read the request first. Closing with unread data resets the connection, and the client may lose the response.
        with suppress(OSError):
            sock.recv(DRAIN_BYTES)
        with suppress(OSError):
            sock.sendall(server_full_response())


class Guest(Protocol):
    """Work that runs in the server and determines its exit status: the test of `synod test --open`."""

    def start(self, synod: Any) -> None: ...

    def exit_status(self) -> int: ...


class StartError(Exception):
    """The server cannot start. The message says what to do."""


class PortInUseError(StartError):
    """Another program listens on the port."""


def exit_on_interrupt(*_: Any) -> None:
    """Exit on Ctrl-C during startup. There is nothing to save yet, and the next start completes any setup."""
    print("\nInterrupted before Synod was ready.", file=sys.stderr, flush=True)
    os._exit(INTERRUPTED_STATUS)


def main(open_page: bool = False, options: Mapping[str, str] | None = None, build_page: bool = False) -> int:
    """Serve until Ctrl-C and return the exit status.

    open_page: open the dashboard in a browser once the server is ready.
    options: for each variable that was set by a command-line option, that option's name, for error messages.
    build_page: first update the builds of a checkout.
    """
    signal.signal(signal.SIGINT, exit_on_interrupt)
    # For the terminal only: each request has its own language.
    with suppress(ValueError):
        set_locale(language_from_environment(os.environ))
    if not __debug__:
        print(translate("error-assertions"), file=sys.stderr)
        return 2
    from app.history.database import DatabaseError
    from app.world.scenario import ScenarioError

    for message in setting_warnings(os.environ):
        print(message, file=sys.stderr, flush=True)
    try:
        settings = read_settings()
        if build_page:
            builds.prepare_server()
        serve(settings, open_page)
    except (SettingsError, StartError, DatabaseError, ScenarioError) as error:
        message = str(error)
        for variable, option in (options or {}).items():
            message = message.replace(f"{variable}=", f"{option} ").replace(variable, option)
        print(message, file=sys.stderr)
        return 2
    return 0


def serve(settings: Settings, open_page: bool = False, guest: Guest | None = None) -> None:
    """Listen, start the services and serve until SIGINT or SIGTERM. Raises: StartError and the services' errors."""
    from app import create_app

    connections_max = raise_open_file_limit()
    listener = _listen_for(settings)
    port = listener.getsockname()[1]
    app = create_app(settings)
    resume_collection()
    synod = app.extensions["synod"]
    synod.start(students_url(settings, port) if settings.class_mode else url_of(settings.host, port))
    if guest is not None:
        guest.start(synod)
    server = LimitedServer(listener, app, log=None, error_log=sys.stderr, handler_class=NoDelayHandler)
    server.connections_max = connections_max
    server.start()
    moved = _publish_port(settings, port)

    def finish(status: int) -> int:
        server.stop(timeout=GRACE_S)
        if moved:
            record_port(None)
        return status if guest is None else guest.exit_status()

    # Install the handlers before announcing the address, so that an immediate stop also saves everything.
    Shutdown(synod).on_signals(finish)
    address = announce_class(synod, port) if settings.class_mode else announce(synod.settings, port)
    if guest is None and (default := synod.runs.registry.live.get(synod.runs.registry.default)) is not None:
        _warn_if_resuming(settings, default.stored.scenario)
    if open_page:
        gevent.spawn(webbrowser.open, address)
    synod.watch_process()
    threading.Event().wait()


def _listen_for(settings: Settings) -> Any:
    """Listen on the configured port. If the default port is taken, use the next free one. Raises: StartError."""
    try:
        return listen(settings.host, settings.port)
    except StartError as error:
        _check_other_server(settings)
        if isinstance(error, PortInUseError) and "port" not in settings.model_fields_set:
            for port in range(settings.port + 1, settings.port + 1 + FALLBACK_PORTS):
                with suppress(StartError):
                    return listen(settings.host, port)
        raise


def _publish_port(settings: Settings, port: int) -> bool:
    """Tell the user and the command line if the server is not on the default port. Return whether it has moved."""
    if "port" in settings.model_fields_set:
        return False
    moved = port != settings.port
    recorded = record_port(port if moved else None)
    if moved:
        message = "error-port-moved" if recorded else "error-port-moved-unrecorded"
        print_line(translate(message, taken=str(settings.port), port=str(port)))
    return moved


def _warn_if_resuming(settings: Settings, scenario: str) -> None:
    if "scenario" in settings.model_fields_set and scenario != settings.scenario:
        hint = translate("error-start-another", scenario=settings.scenario)
        print(translate("error-resuming", scenario=scenario, hint=hint))


def _check_other_server(settings: Settings) -> None:
    """Raise DatabaseInUseError if another Synod server is running, which is the usual reason for a busy port."""
    from app.history.database import Database, DatabaseError
    from app.history.lock import DatabaseInUseError, lock_database

    try:
        lock_database(Database(settings.database))()
    except DatabaseInUseError:
        raise
    except DatabaseError:
        pass  # The port error is the more useful one.


def listen(host: str, port: int) -> Any:
    """Return a listening socket. Raises: StartError."""
    try:
        family, _, _, _, address = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
        listener = socket.socket(family, socket.SOCK_STREAM)
        if sys.platform != "win32":  # There, this option would allow binding to a port that is in use.
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind(address)
        listener.listen(512)
        listener.setblocking(False)
    except (OSError, UnicodeError, OverflowError) as error:
        kind = PortInUseError if getattr(error, "errno", None) == errno.EADDRINUSE else StartError
        raise kind(_listen_error(error, host, port)) from None
    return listener


def _listen_error(error: Exception, host: str, port: int) -> str:
    number = getattr(error, "errno", None)
    if isinstance(error, socket.gaierror | UnicodeError) or number == errno.EADDRNOTAVAIL:
        hint = translate("error-host-hint")
        return translate("error-host-address", host=repr(host), hint=hint)
    if number == errno.EADDRINUSE:
        hint = translate("error-port-hint", port=str(port + 1))
        return translate("error-port-in-use", port=str(port), hint=hint)
    if number == errno.EACCES:
        return translate("error-port-privileged", port=str(port))
    return translate("error-cannot-listen", host=host, port=str(port), problem=str(error))


def students_url(settings: Settings, port: int) -> str:
    """Return the URL in the join link. It has an IP address, because phones rarely resolve a laptop's name."""
    addresses = network_addresses() if settings.host in ALL_INTERFACES else []
    return settings.url or url_of(addresses[0] if addresses else settings.host, port)


def announce_class(synod: Any, port: int) -> str:
    """Print the links of a class, and what to do if students cannot reach it. Return the lecturer's link."""
    settings = synod.settings
    everywhere = settings.host in ALL_INTERFACES
    # The local address keeps working when the laptop moves to another network.
    local_url = url_of("localhost" if everywhere else settings.host, port)
    link = print_links(synod.settings, synod.classroom, settings.url or local_url, synod.runs.address)
    if settings.url:
        return link
    addresses = network_addresses() if everywhere else []
    if settings.loopback or (everywhere and not addresses):
        print_line(translate("class-unreachable"))
    elif others := [url_of(address, port) for address in addresses[1:]]:
        print_line(translate("class-other-addresses", addresses=", ".join(others)))
    return link


def announce(settings: Settings, port: int) -> str:
    """Print the server's URL, with any tokens. Return the URL to open in a local browser."""
    url = settings.url or url_of(settings.host, port)
    if settings.requires_token:
        print_token_links(settings, url, ("drive", "watch"))
        return f"{url}/?token={settings.token_drive or settings.token_watch}"
    print(f"Synod: {url}", flush=True)
    return url


if __name__ == "__main__":
    sys.exit(main())
