"""Imitate other platforms: no Unix-only calls, a legacy code page, few open files and a taken default port."""

from __future__ import annotations

import json
import mimetypes
import os
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from app import create_app
from app.environment.config import Settings
from app.kubeapi.disconnects import disconnect_detector
from app.web.open_files import raise_open_file_limit
from tests.patience import PATIENCE_S, eventually
from tests.support.server import ROOT, ApiError, ServerProcess

LIKE_WINDOWS = """
import os, select, signal, socket, sys
import platformdirs  # It selects its Unix implementation on import.
for module, names in {
    os: "nice geteuid getuid setpgid killpg sched_getaffinity",
    select: "poll epoll",
    signal: "SIGHUP SIGQUIT SIGALRM SIGUSR1 alarm",
    socket: "send_fds recv_fds MSG_DONTWAIT",
}.items():
    for name in names.split():
        vars(module).pop(name, None)
    if hasattr(module, "__all__"):
        module.__all__ = [name for name in module.__all__ if hasattr(module, name)]
sys.modules["resource"] = None

# This module chooses its implementation by the platform's name, which other libraries must go on seeing.
import runpy, types
platform, sys.platform = sys.platform, "win32"
sys.modules["app.web.accounts"] = types.SimpleNamespace(**runpy.run_path("app/web/accounts.py"))
sys.platform = platform
"""
LEGACY_ENCODING = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}
Start = Callable[..., ServerProcess]


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Start]:
    """Return a function that creates a server whose processes all run `setup` first."""
    servers: list[ServerProcess] = []

    def create(setup: str, **environment: str) -> ServerProcess:
        (tmp_path / "sitecustomize.py").write_text(setup)
        extra = {"PYTHONPATH": str(tmp_path), "XDG_STATE_HOME": str(tmp_path / "state"), **environment}
        servers.append(ServerProcess(tmp_path, extra))
        return servers[-1]

    yield create
    for server in servers:
        if server.process is not None:
            server.kill()


def synod(environment: dict[str, str], *arguments: str) -> bytes:
    done = subprocess.run(
        [sys.executable, "-m", "synod", *arguments], cwd=ROOT, env=environment, capture_output=True
    )
    assert done.returncode == 0, done.stderr.decode()
    return done.stdout


@pytest.mark.slow
def test_server_and_workers_run_without_unix_calls_or_utf8(start: Start) -> None:
    server = start(LIKE_WINDOWS, **LEGACY_ENCODING)
    server.start()

    def lesson() -> dict | None:
        opened = server.request("POST", "/api/v1/lessons/a-vote/open", {})
        return opened if opened["state"] != "running" else None

    recorded = eventually(lesson, "the lesson is recorded")
    assert recorded["state"] == "done", server.log_tail()
    assert server.request("POST", f"/api/v1/runs/{recorded['run']}/verify", {})["identical"]
    assert "运行" in synod(server.environment() | {"SYNOD_LANG": "zh"}, "--help").decode("utf-8")
    assert "Traceback" not in server.log_tail()


@pytest.mark.slow
def test_scripts_have_their_mime_type_whatever_the_registry_says(tmp_path: Path) -> None:
    mimetypes.add_type("text/plain", ".js")
    app = create_app(Settings(database_url=f"sqlite:///{tmp_path / 'synod.sqlite'}"))
    app.static_folder = tmp_path
    (tmp_path / "main.js").touch()
    with app.test_client().get("/static/main.js") as response:
        assert response.mimetype == "text/javascript"


def connect(server: ServerProcess, stack: ExitStack, count: int) -> None:
    for _ in range(count):
        stack.enter_context(socket.create_connection(("127.0.0.1", server.port), PATIENCE_S))


def is_served(server: ServerProcess) -> bool:
    try:
        return bool(server.request("GET", "/api/v1/runs"))
    except ApiError, OSError:
        return False


@pytest.mark.slow
def test_low_soft_limit_on_open_files_is_raised(start: Start) -> None:
    server = start("import resource; resource.setrlimit(resource.RLIMIT_NOFILE, (256, 1024))")
    server.start()
    with ExitStack() as stack:
        connect(server, stack, 300)
        assert is_served(server)


@pytest.mark.slow
def test_connections_beyond_the_hard_limit_are_rejected_with_a_reason(start: Start) -> None:
    server = start("import resource; resource.setrlimit(resource.RLIMIT_NOFILE, (256, 256))")
    server.start()

    def rejection() -> str:
        try:
            server.request("GET", "/api/v1/runs")
        except ApiError as error:
            return f"{error.status} {error.code}"
        except OSError:
            pass  # In a burst, a connection can be closed before its request is read.
        return ""

    with ExitStack() as stack:
        connect(server, stack, 300)
        assert eventually(rejection, "a request is rejected") == "503 server-full"
    eventually(lambda: is_served(server), "the server responds again")
    assert "ulimit -n" in server.log_tail()
    assert "Too many open files" not in server.log_tail()


@pytest.mark.slow
def test_taken_default_port_is_replaced_and_found_by_the_command_line(start: Start, tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        server = start(f"import app.environment.port_file; app.environment.port_file.DEFAULT_PORT = {port}")
        environment = server.environment() | {"PYTHONPATH": f"{tmp_path}{os.pathsep}{ROOT}"}
        del environment["SYNOD_PORT"]
        server.environment = lambda: environment
        server.spawn()
        eventually(lambda: "Synod: http" in server.log_tail(), "the server prints its URL")
        assert f"Port {port} is in use by another program, so Synod uses port" in server.log_tail()
        assert json.loads(synod(environment, "runs", "show", "--json"))["scenario"] == "classroom"
        server.stop()
    assert not (tmp_path / "state" / "synod" / "port").exists()


def test_idle_watch_notices_a_disconnect_on_a_high_descriptor() -> None:
    fcntl = pytest.importorskip("fcntl", reason="only Unix can choose the number of a descriptor")
    raise_open_file_limit()
    near, far = socket.socketpair()
    with near, far, socket.socket(fileno=fcntl.fcntl(near, fcntl.F_DUPFD, 1024)) as high:
        is_disconnected = disconnect_detector({"gunicorn.socket": high})
        assert not is_disconnected()
        far.close()
        assert is_disconnected()
