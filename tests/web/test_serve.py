"""Server startup and shutdown: one-line errors, and tokens for non-loopback hosts."""

from __future__ import annotations

import os
import re
import signal
import socket
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from tests.patience import PATIENCE_S, eventually
from tests.support.server import ROOT, ServerProcess


def start(folder: Path, *flags: str, **changes: str) -> subprocess.CompletedProcess[str]:
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("SYNOD_")}
    database = {"SYNOD_DATABASE_URL": f"sqlite:///{folder / 'x.sqlite'}"}
    command = [sys.executable, *flags, "-m", "app.entry.serve"]
    environment = {**inherited, **database, **changes}
    return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        pytest.param({"SYNOD_PORT": "x"}, "SYNOD_PORT='x'", id="bad setting"),
        pytest.param(
            {"SYNOD_HOST": "203.0.113.7"},
            "' is not an address of this machine. Use 127.0.0.1 for local access only, or",
            id="non-local address",
        ),
        pytest.param(
            {"SYNOD_HOST": "::1%no-such-link"},  # This fails without a DNS query.
            "' is not an address of this machine. Use 127.0.0.1 for local access only, or",
            id="invalid address",
        ),
        pytest.param(
            {"SYNOD_DATABASE_URL": "sqlite:////proc/none/x", "SYNOD_PORT": "0"},
            "SYNOD_DATABASE_URL",
            id="database",
        ),
    ],
)
def test_startup_error_is_one_line(tmp_path: Path, changes: dict[str, str], expected: str) -> None:
    result = start(tmp_path, **changes)
    assert result.returncode == 2
    assert expected in result.stderr
    assert len(result.stderr.strip().splitlines()) == 1
    assert "Traceback" not in result.stderr


@pytest.mark.slow
def test_port_in_use(tmp_path: Path) -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]
        result = start(tmp_path, SYNOD_PORT=str(port))
    assert result.returncode == 2
    assert result.stderr.strip() == (
        f"Port {port} is in use by another program. Choose a free one with SYNOD_PORT, "
        f"for example SYNOD_PORT={port + 1}."
    )


@pytest.mark.slow
def test_second_start_prints_the_url_of_the_running_server(tmp_path: Path) -> None:
    server = ServerProcess(tmp_path)
    server.start()
    database = server.environment()["SYNOD_DATABASE_URL"]
    results = [
        start(tmp_path, SYNOD_PORT=str(port), SYNOD_DATABASE_URL=database) for port in (server.port, 0)
    ]
    server.stop()
    for result in results:
        [line] = result.stderr.splitlines()
        assert (result.returncode, server.url in line, "Port" in line) == (2, True, False)
        assert "Another Synod server (process " in line


@pytest.mark.slow
def test_first_run_is_explore_and_a_later_scenario_setting_is_only_checked(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    server = ServerProcess(tmp_path)
    environment = {name: value for name, value in server.environment().items() if name != "SYNOD_SCENARIO"}
    monkeypatch.setattr(server, "environment", lambda: environment)
    server.start()
    try:
        (first,) = server.request("GET", "/api/v1/runs")["runs"]
        run = first["run"]
        assert first["scenario"] == "explore"
        server.set_playback(run, speed=100)

        def phases() -> list[str]:
            pods = server.request("GET", f"/k8s/{run}/api/v1/pods")["items"]
            return [pod["status"]["phase"] for pod in pods]

        eventually(lambda: phases() == ["Running"] * 2, "the scenario's tasks are running")
    finally:
        server.stop()
    environment["SYNOD_SCENARIO"] = "datacenter"
    server.start()
    server.stop()
    assert (
        "Resuming the latest run (explore). `synod runs new datacenter` starts a new one."
        in server.log_tail()
    )
    result = start(tmp_path, **environment | {"SYNOD_SCENARIO": "nope"})
    [line] = result.stderr.splitlines()
    assert (result.returncode, "nope" in line, "classroom" in line) == (2, True, True)


@pytest.mark.slow
def test_invalid_option_is_reported_by_its_flag() -> None:
    command = [sys.executable, "-m", "synod", "--port", "abc"]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert result.returncode == 2
    assert result.stderr.startswith("--port 'abc' is invalid")
    assert "SYNOD_" not in result.stderr


@pytest.mark.slow
def test_ctrl_c_during_startup_prints_one_line(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as database:
        database.settimeout(PATIENCE_S)
        # The socket accepts the connection and never replies, so startup blocks until the signal.
        url = f"postgresql://synod@127.0.0.1:{database.getsockname()[1]}/synod"
        server = ServerProcess(tmp_path, {"SYNOD_DATABASE_URL": url}, (sys.executable, "-m", "synod"))
        server.spawn()
        assert server.process is not None
        connection, _ = database.accept()
        with connection:
            server.process.send_signal(signal.SIGINT)
            assert server.process.wait(PATIENCE_S) == 130
    assert server.log_tail().strip() == "Interrupted before Synod was ready."


@pytest.mark.slow
def test_does_not_start_with_assertions_disabled(tmp_path: Path) -> None:
    result = start(tmp_path, "-O", SYNOD_PORT="0")
    assert result.returncode == 2
    assert "-O" in result.stderr


@pytest.mark.slow
def test_non_loopback_host_prints_two_tokens(tmp_path: Path) -> None:
    server = ServerProcess(tmp_path, {"SYNOD_HOST": "0.0.0.0"})
    server.start()
    try:
        output = server.log_tail()
        drive, watch = (line for line in output.splitlines() if "token=" in line)
        assert drive.startswith("Synod, to drive: http://")
        assert watch.startswith("Synod, to watch: http://")
        assert drive.split("token=")[1] != watch.split("token=")[1]
        with pytest.raises(AssertionError, match="401"):
            server.request("GET", "/api/v1/runs")
    finally:
        server.stop()


@pytest.mark.slow
def test_shutdown_saves_runs_when_stdout_is_closed(tmp_path: Path) -> None:
    server = ServerProcess(tmp_path)
    process = subprocess.Popen(
        server.command, cwd=ROOT, env=server.environment(), stdout=subprocess.PIPE, stderr=subprocess.PIPE
    )
    assert process.stdout is not None
    assert process.stderr is not None
    assert process.stdout.readline().startswith(b"Synod: http")
    process.stdout.close()
    process.send_signal(signal.SIGINT)
    with process.stderr:
        # On a busy machine, the server also reports that it has stalled.
        assert [
            line for line in process.stderr if not re.match(rb"The server (has been )?stalled", line)
        ] == []
    assert process.wait(PATIENCE_S) == 0
    with closing(sqlite3.connect(tmp_path / "synod.sqlite")) as database:
        assert database.execute("SELECT state FROM run").fetchall() == [("halted",)]
