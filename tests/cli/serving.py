"""Serve an application on a free local port, for tests of CLI commands."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from flask import Flask
from werkzeug.serving import make_server

from tests.support.migrations import migrated


@contextmanager
def serving(app: Flask) -> Iterator[str]:
    """Start the application and yield its URL."""
    migrated(app.extensions["synod"].settings.database)
    app.extensions["synod"].start()
    server = make_server("127.0.0.1", 0, app, threaded=True)
    thread = threading.Thread(target=server.serve_forever, args=(0.05,))
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.server_port}"
    finally:
        server.shutdown()
        thread.join()
        server.server_close()
        app.extensions["synod"].stop()
