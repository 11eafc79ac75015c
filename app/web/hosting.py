"""Start and stop Synod's services when `flask run` or gunicorn loads `wsgi.py`."""

from __future__ import annotations

import _thread
import atexit
import os
import signal
import sys
from collections.abc import Iterable
from typing import Any, NoReturn

import click
from flask import Flask
from flask.cli import run_command
from flask.helpers import get_debug_flag
from werkzeug.serving import is_running_from_reloader

from app.environment import builds
from app.environment.config import Settings, setting_warnings
from app.history.database import DatabaseError
from app.history.lock import DatabaseInUseError
from app.i18n import translate
from app.server.classes.links import print_links
from app.world.scenario import ScenarioError

STATUS = 2
HALT_STATUS = 3
"""gunicorn shuts down when a worker exits with this status. After any other, it keeps starting new workers."""


def serve_with_host(app: Flask) -> None:
    """Start the services of `app` if this process is about to serve it. Do nothing for other commands.

    Exits with an error message if the server configuration is unsupported or the services cannot start.
    """
    atexit.register(app.extensions["synod"].stop)
    worker = gunicorn_worker()
    if worker is not None:
        _serve_gunicorn(app, worker)
    elif _preloaded():
        exit_with_error(translate("error-gunicorn-preload"))
    elif (options := _flask_run()) is not None:
        builds.prepare_server()
        _start(app, STATUS)
        _warn_if_open(app, [options["host"]])
        if signal.getsignal(signal.SIGTERM) is signal.SIG_DFL:
            signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))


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
    _start(app, HALT_STATUS, in_use=HALT_STATUS if worker.age == 1 else 1)
    _warn_if_open(app, [address[0] for address in worker.cfg.address if isinstance(address, tuple)])
    if uses_gevent:
        app.extensions["synod"].watch_process()
    else:
        print(translate("error-gunicorn-threads", count=worker.cfg.threads), flush=True)
    _shut_down_on_sigterm(app)


def _shut_down_on_sigterm(app: Flask) -> None:
    """On SIGTERM, flush all runs and disconnect viewers. gunicorn would otherwise wait for their open connections."""
    previous_handler: Any = signal.getsignal(signal.SIGTERM)

    def shut_down() -> None:
        app.extensions["synod"].stop()
        # Abort instead of closing cleanly: a client that receives a disconnect packet does not reconnect.
        for viewer in list(app.extensions["sockets"].server.eio.sockets.values()):
            viewer.close(wait=False, abort=True)

    def on_sigterm(number: int, frame: Any) -> None:
        _thread.start_new_thread(shut_down, ())
        previous_handler(number, frame)

    signal.signal(signal.SIGTERM, on_sigterm)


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


def _start(app: Flask, status: int, in_use: int | None = None) -> None:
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


def _warn_if_open(app: Flask, hosts: Iterable[str]) -> None:
    settings: Settings = app.extensions["synod"].settings
    if settings.token_drive or settings.token_watch or settings.class_mode:
        return
    for host in hosts:
        if not settings.model_copy(update={"host": host}).loopback:
            print(
                translate("error-no-tokens", host=host),
                file=sys.stderr,
                flush=True,
            )
