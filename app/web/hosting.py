"""Start and stop Synod's services when `flask run` or gunicorn loads `wsgi.py`."""

from __future__ import annotations

import atexit
import os
import signal
import sys
import threading
import time
from collections.abc import Callable
from typing import Any, NoReturn

import click
from flask import Flask
from flask.cli import run_command
from flask.helpers import get_debug_flag
from werkzeug.serving import is_running_from_reloader

from app.environment import builds
from app.environment.config import Settings, is_loopback, read_settings, setting_warnings
from app.history.database import DatabaseError
from app.history.lock import DatabaseInUseError
from app.i18n import translate
from app.server.classes.links import print_links
from app.web.shutdown import GRACE_S, Shutdown
from app.web.token_links import ALL_INTERFACES, print_token_links, url_of
from app.world.scenario import ScenarioError

STATUS = 2
HALT_STATUS = 3
"""gunicorn shuts down when a worker exits with this status. After any other, it keeps starting new workers."""


def hosted_settings() -> Settings:
    """Read the settings, with the address of gunicorn or `flask run` in place of SYNOD_HOST. Raises SettingsError."""
    address = _listening_address()
    return read_settings(host=address[0]) if address else read_settings()


def _listening_address() -> tuple[str, int | None] | None:
    """Return the host and port that this process serves, if they are known. Of several, prefer one beyond loopback.

    A Unix socket has its path as the host, and no port. Only a proxy connects to one.
    """
    if (worker := gunicorn_worker()) is not None:
        names = [listener.getsockname() for listener in worker.sockets]
        addresses = [name[:2] if isinstance(name, tuple) else (f"unix://{name}", None) for name in names]
        return min(addresses, key=lambda address: is_loopback(address[0]))
    if (options := _flask_run()) is not None:
        host = options["host"] or ALL_INTERFACES[0]
        return host, None if host.startswith("unix://") else options["port"]
    return None


def serve_with_host(app: Flask) -> None:
    """Start the services of `app` if this process is about to serve it. Do nothing for other commands.

    Exits with an error message if the server configuration is unsupported or the services cannot start.
    """
    worker = gunicorn_worker()
    if worker is not None:
        _serve_gunicorn(app, worker)
    elif _preloaded():
        exit_with_error(translate("error-gunicorn-preload"))
    elif _flask_run() is not None:
        builds.prepare_server()
        _start(app, STATUS).on_signals(lambda status: status)
    else:
        _at_exit(app.extensions["synod"].stop)


def _at_exit(function: Callable[[], object]) -> None:
    """Call a function when the interpreter exits. `atexit` would first wait for the jobs of the worker pools."""
    getattr(threading, "_register_atexit", atexit.register)(function)


def exit_with_error(message: str) -> NoReturn:
    """Print an error and exit, shutting down gunicorn too."""
    print(message, file=sys.stderr, flush=True)
    sys.exit(HALT_STATUS if "gunicorn.arbiter" in sys.modules else STATUS)


# -- gunicorn ---------------------------------------------------------------------------------------


def gunicorn_worker() -> Any:
    """Return this process's gunicorn worker, or None. A worker installs its SIGTERM handler before loading the app."""
    base = sys.modules.get("gunicorn.workers.base")
    handler = getattr(signal.getsignal(signal.SIGTERM), "__self__", None)
    return handler if base is not None and isinstance(handler, base.Worker) else None


def _preloaded() -> bool:
    """Check whether gunicorn is preloading the application in its master process."""
    under_gunicorn = os.environ.get("SERVER_SOFTWARE", "").startswith("gunicorn")
    return under_gunicorn and "gunicorn.arbiter" in sys.modules


def _serve_gunicorn(app: Flask, worker: Any) -> None:
    uses_gevent = app.extensions["sockets"].async_mode == "gevent"
    if worker.cfg.workers > 1:
        exit_with_error(translate("error-gunicorn-workers", count=worker.cfg.workers))
    if not uses_gevent and worker.cfg.threads < 2:
        exit_with_error(translate("error-gunicorn-sync"))
    # For the first worker, a locked database is fatal. A replacement may just have started before the old worker
    # exited.
    shutdown = _start(app, HALT_STATUS, in_use=HALT_STATUS if worker.age == 1 else 1)
    if not uses_gevent:
        print(translate("error-gunicorn-threads", count=worker.cfg.threads), flush=True)

    def finish(status: int) -> int:
        time.sleep(GRACE_S)
        return status

    # gunicorn's own handlers would wait for open dashboards and watches. It passes Ctrl-C on as SIGQUIT.
    shutdown.on_signals(finish, signal.Signals["SIGQUIT"])


# -- flask run --------------------------------------------------------------------------------------


def _flask_run() -> dict[str, Any] | None:
    """Return the options of `flask run` if it is loading the app and this process will serve it, otherwise None."""
    context = click.get_current_context(silent=True)
    if context is None or context.command is not run_command:
        return None
    reloads = context.params["reload"]
    if (get_debug_flag() if reloads is None else reloads) and not is_running_from_reloader():
        return None
    return context.params


# -- both -------------------------------------------------------------------------------------------


def _start(app: Flask, status: int, in_use: int | None = None) -> Shutdown:
    for message in setting_warnings(os.environ):
        print(message, file=sys.stderr, flush=True)
    try:
        app.extensions["synod"].start()
    except (DatabaseError, ScenarioError) as error:
        print(error, file=sys.stderr, flush=True)
        sys.exit(in_use if in_use is not None and isinstance(error, DatabaseInUseError) else status)
    synod = app.extensions["synod"]
    if synod.classroom.enabled:
        print_links(synod.settings, synod.classroom, synod.settings.url, synod.settings.url)
    host, port = _listening_address() or ("", None)
    print_token_links(synod.settings, url_of(host, port) if port else "", synod.settings.generated_roles)
    if app.extensions["sockets"].async_mode == "gevent":
        synod.watch_process()
    else:
        synod.update_summaries()
    shutdown = Shutdown(synod)
    _at_exit(shutdown.on_exit)
    return shutdown
