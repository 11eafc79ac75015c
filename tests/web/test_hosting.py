"""Serving `wsgi.py` with the real `flask run` and `gunicorn` commands."""

from __future__ import annotations

import os
import re
import sqlite3
import subprocess
import sys
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

import pytest
from socketio.exceptions import ConnectionError as NoConnection

from app.web.accounts import NOBODY
from tests.patience import eventually
from tests.streaming.viewers import ViewerClient
from tests.support.server import ROOT, ApiError, ServerProcess

pytestmark = pytest.mark.slow

PROGRAMS = Path(sys.executable).parent
FLASK = ["flask", "--app", "wsgi", "run", "--port"]
GUNICORN = ["gunicorn", "--no-control-socket", "--bind"]


class Hosted(ServerProcess):
    """Synod running under the WSGI server `program`."""

    def __init__(self, folder: Path, program: str, *arguments: str) -> None:
        super().__init__(folder, command=(str(PROGRAMS / program), *arguments))

    def terminate(self) -> int:
        """Send SIGTERM, as systemd does, and return the exit status."""
        assert self.process is not None
        self.process.terminate()
        status, self.process = self.process.wait(), None
        return status

    def states(self) -> set[str]:
        """Return the stored run states. A server that was killed leaves them "live"."""
        with sqlite3.connect(self.folder / "synod.sqlite") as database:
            return {state for (state,) in database.execute("SELECT state FROM run")}


def try_reconnect(server: Hosted, viewer: ViewerClient) -> bool:
    assert server.process is not None
    assert server.process.poll() is None, server.log_tail()
    try:
        viewer.reconnect()
    except NoConnection:
        return False
    return True


@pytest.mark.parametrize(
    "command",
    [
        pytest.param([*FLASK, "{port}"], id="flask run"),
        pytest.param([*GUNICORN, "127.0.0.1:{port}", "wsgi:app"], id="gunicorn"),
        pytest.param(
            [*GUNICORN, "127.0.0.1:{port}", "-k", "gthread", "--threads", "20", "wsgi:app"],
            id="gunicorn with threads",
        ),
    ],
)
def test_viewers_reconnect_after_a_restart(tmp_path: Path, command: list[str]) -> None:
    server = Hosted(tmp_path, *command)
    server.start()
    try:
        run = server.request("GET", "/api/v1/runs")["default"]
        viewers = [ViewerClient(server.url, run).connect() for _ in range(3)]
        for viewer in viewers:
            assert viewer.join()["ok"]
            eventually(lambda viewer=viewer: viewer.frames > 1, "every viewer gets frames")
        sockets = [viewer.client.eio.ws for viewer in viewers]
        assert server.terminate() == 0
        assert server.states() == {"halted"}, "All runs are saved"

        server.spawn()
        for websocket in sockets:
            websocket.shutdown()
        for viewer in viewers:
            seen = viewer.frames
            eventually(lambda viewer=viewer: try_reconnect(server, viewer), "the viewer reconnects")
            eventually(lambda viewer=viewer, seen=seen: viewer.frames > seen, "frames arrive again")
        for viewer in viewers:
            viewer.close()
    finally:
        server.kill()


@pytest.mark.parametrize(
    ("command", "settings"),
    [
        pytest.param([*FLASK, "{port}", "--host", "0.0.0.0"], {}, id="flask run on all addresses"),
        pytest.param(
            [*GUNICORN, "127.0.0.1:{port}", "--bind", "0.0.0.0:0", "wsgi:app"], {}, id="gunicorn on two"
        ),
        pytest.param(
            [*GUNICORN, "127.0.0.1:{port}", "wsgi:app"],
            {"SYNOD_URL": "https://synod.example"},
            id="gunicorn with a URL",
        ),
        pytest.param(
            [*GUNICORN, "127.0.0.1:{port}", "app:create_app()"],
            {"SYNOD_ALLOWED_HOSTS": "synod.example"},
            id="the factory with a host name",
        ),
    ],
)
def test_reachable_server_prints_tokens_and_requires_them(
    tmp_path: Path, command: list[str], settings: dict[str, str]
) -> None:
    server = Hosted(tmp_path, *command)
    server.extra = settings
    server.start()
    try:
        drive, watch = re.findall(r"Synod, to \w+: \S*/\?token=(\S+)", server.log.read_text())
        for token, status in (("", 401), (watch, 403), (drive, 404)):
            with pytest.raises(ApiError) as rejected:
                server.request("DELETE", f"/api/v1/runs/none?token={token}")
            assert rejected.value.status == status
    finally:
        server.kill()


@pytest.mark.skipif(sys.platform != "linux" or os.geteuid() != 0, reason="only root can give a socket away")
@pytest.mark.parametrize(
    "command",
    [["synod", "--port", "{port}"], [*FLASK, "{port}"], [*GUNICORN, "127.0.0.1:{port}", "wsgi:app"]],
    ids=lambda command: command[0],
)
def test_another_account_needs_the_printed_token(tmp_path: Path, command: list[str]) -> None:
    server = Hosted(tmp_path, *command)
    server.start()

    def status_for(uid: int, query: str = "") -> int:
        with closing(HTTPConnection(server.url.removeprefix("http://"))) as connection:
            connection.connect()
            os.fchown(connection.sock.fileno(), uid, -1)
            connection.request("GET", f"/api/v1/runs{query}")
            return connection.getresponse().status

    try:
        assert (status_for(0), status_for(NOBODY)) == (200, 403)
        (query,) = re.findall(rf"{server.url}/(\?token=\S+)", server.log.read_text())
        assert status_for(NOBODY, query) == 200
    finally:
        server.kill()


def test_flask_reloader_starts_one_server(tmp_path: Path) -> None:
    server = Hosted(tmp_path, *FLASK, "{port}", "--debug")
    server.start()
    assert len(server.request("GET", "/api/v1/runs")["runs"]) == 1
    server.kill()


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        pytest.param(["--workers", "2"], "--workers 1", id="several processes"),
        pytest.param(["--worker-class", "sync"], "-k gevent", id="one request at a time"),
        pytest.param(
            ["--preload"],
            "Each gunicorn worker must load Synod itself. Remove --preload.",
            id="preload",
        ),
    ],
)
def test_unsupported_gunicorn_option_gives_instructions(
    tmp_path: Path, arguments: list[str], expected: str
) -> None:
    server = Hosted(tmp_path, *GUNICORN, "127.0.0.1:{port}", *arguments, "wsgi:app")
    server.spawn()
    assert server.process is not None
    assert server.process.wait() != 0
    # gunicorn may add long tracebacks when several workers exit at once.
    assert expected in server.log.read_text()


def test_summaries_are_updated_without_gevent(tmp_path: Path) -> None:
    script = "from app.server.runs import summary_updates as u; u.INTERVAL_S = 0; import flask.cli; flask.cli.main()"
    server = Hosted(tmp_path, "python", "-c", script, *FLASK[1:], "{port}")
    server.start()
    try:
        with closing(sqlite3.connect(tmp_path / "synod.sqlite")) as database:
            eventually(lambda: database.execute("SELECT * FROM synod_operations").fetchall(), "operations")
    finally:
        server.kill()


def test_loading_the_application_starts_nothing() -> None:
    script = (
        "import threading, wsgi; from gevent import monkey; "
        "print(wsgi.app.extensions['synod'].ready, threading.active_count(), monkey.is_module_patched('socket'))"
    )
    result = subprocess.run(
        [sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True, check=True
    )
    assert result.stdout.split() == ["False", "1", "False"]
