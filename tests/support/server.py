"""Run the real server as a child process, as `make run` does, with its own port and database."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import urllib.error
import urllib.request
from contextlib import suppress
from pathlib import Path
from typing import Any

import msgspec
import psutil

from tests.patience import PATIENCE_S, eventually
from tests.support.ports import reserve_port

ROOT = Path(__file__).parent.parent.parent
ABSENT = Path(__file__).with_name("absent")
"""Hides packages that an installation does not have. Importing them would take a sixth of a server's startup."""


class ApiError(AssertionError):
    """A non-2xx response. `status` is the HTTP status, and `code` is the error or rejection code, or ""."""

    def __init__(self, what: str, status: int, body: str) -> None:
        super().__init__(f"{what}: {status} {body}")
        self.status = status
        try:
            payload = json.loads(body)
            self.code: str = (payload.get("error") or payload.get("refused"))["code"]
        except ValueError, TypeError, AttributeError:
            self.code = ""


class ServerProcess:
    """A server that can be stopped, killed and restarted on the same port and database.

    folder: holds the database and `server.log`; nothing is written elsewhere.
    extra: additional settings, e.g. `{"SYNOD_RUNS_MAX": "2"}`.
    command: the command line; `{port}` is replaced with the port.
    checkout: the source tree to run.
    """

    def __init__(
        self,
        folder: Path,
        extra: dict[str, str] | None = None,
        command: tuple[str, ...] = (sys.executable, "-m", "app.entry.serve"),
        checkout: Path = ROOT,
    ) -> None:
        self.checkout = checkout
        self.folder = folder
        self.log = folder / "server.log"
        self.port = reserve_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.extra = extra or {}
        self.command = [word.format(port=self.port) for word in command]
        self.process: subprocess.Popen[bytes] | None = None

    def environment(self) -> dict[str, str]:
        inherited = {name: value for name, value in os.environ.items() if not name.startswith("SYNOD_")}
        return {
            **inherited,
            "SYNOD_HOST": "127.0.0.1",
            "SYNOD_PORT": str(self.port),
            "SYNOD_KEY_FILE": str(self.folder / "snapshots.key"),
            "SYNOD_DATABASE_URL": f"sqlite:///{self.folder / 'synod.sqlite'}",
            "SYNOD_SCENARIO": "classroom",
            # Each test opens its own run and pauses it afterwards.
            "SYNOD_RUNS_MAX": "64",
            "SYNOD_LIMIT_PER_MINUTE": "100000",
            # The background benchmark would use half of the CPU.
            "SYNOD_SCALABILITY": "0",
            "PYTHONUNBUFFERED": "1",
            **self.extra,
        }

    def start(self) -> None:
        self.spawn()
        self.wait_ready()

    def spawn(self) -> None:
        """Start the server without sending it any request."""
        assert self.process is None, "the server is already running"
        with self.log.open("ab") as sink:
            self.process = subprocess.Popen(
                self.command,
                cwd=self.checkout,
                env={"PYTHONPATH": str(ABSENT), **self.environment()},
                stdin=subprocess.DEVNULL,
                stdout=sink,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )

    def wait_ready(self) -> None:
        eventually(self.is_ready, "the server is ready")

    def is_ready(self) -> bool:
        assert self.process is not None
        assert self.process.poll() is None, f"the server exited during startup:\n{self.log_tail()}"
        try:
            with urllib.request.urlopen(self.url + "/readyz", timeout=PATIENCE_S):
                return True
        except urllib.error.HTTPError as not_ready:
            not_ready.close()
            return False
        except OSError:
            return False  # Not listening yet.

    def stop(self) -> None:
        """Stop the server with SIGINT (Ctrl-C). Windows cannot send that to one process, so it is killed there."""
        if sys.platform == "win32":
            self.kill()
            return
        assert self.process is not None
        self.process.send_signal(signal.SIGINT)
        self.process.wait()
        self.process = None

    def kill(self) -> None:
        """Kill the server and its worker processes with SIGKILL."""
        assert self.process is not None
        if sys.platform != "win32":
            os.killpg(self.process.pid, signal.SIGKILL)
        elif self.process.poll() is None:
            parent = psutil.Process(self.process.pid)
            family = [parent, *parent.children(recursive=True)]
            for process in family:
                with suppress(psutil.Error):  # A launcher's child exits with it.
                    process.kill()
            psutil.wait_procs(family)
        self.process.wait()
        self.process = None

    def log_tail(self, lines: int = 60) -> str:
        return "\n".join(self.log.read_text(errors="replace").splitlines()[-lines:])

    def request(self, method: str, path: str, body: Any = None) -> Any:
        """Call the REST API and return the decoded JSON.

        Raises: ApiError, if the status is not 2xx.
        """
        data = None if body is None else json.dumps(body).encode()
        headers = {"Content-Type": "application/json", "Accept": "application/json"}
        if "SYNOD_TOKEN_DRIVE" in self.extra:
            headers["Authorization"] = f"Bearer {self.extra['SYNOD_TOKEN_DRIVE']}"
        call = urllib.request.Request(self.url + path, data=data, headers=headers, method=method)
        try:
            with urllib.request.urlopen(call, timeout=PATIENCE_S) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            with error:
                body = error.read().decode(errors="replace")
            raise ApiError(f"{method} {path}", error.code, body) from None

    def entries(self, run: str, last_seq: int) -> list[Any]:
        """Return a run's entries up to `last_seq`, as a viewer receives them."""
        entries: list[Any] = []
        while len(entries) <= last_seq:
            url = f"{self.url}/api/v1/runs/{run}/entries?from_seq={len(entries)}&to_seq={last_seq}&limit=5000"
            call = urllib.request.Request(url, headers={"Accept": "application/msgpack"})
            with urllib.request.urlopen(call, timeout=PATIENCE_S) as response:
                page = msgspec.msgpack.decode(response.read())
            assert page, f"the record ends at {len(entries)}, before {last_seq}"
            entries += page
        return entries

    def create_run(self, **body: Any) -> str:
        """Create a run that is paused at its start, and return its ID."""
        return str(self.request("POST", "/api/v1/runs", {**body, "playing": False})["run"])

    def set_playback(self, run: str, **params: Any) -> Any:
        """Change playback, and return the run's metadata. `params` can include `playing`, `speed` and `step`."""
        return self.request("POST", f"/api/v1/runs/{run}/pace", params)

    def pause_all(self) -> None:
        """Pause every run that is playing, so that it takes no CPU from later tests."""
        for run in self.request("GET", "/api/v1/runs")["runs"]:
            if run["playing"]:
                self.set_playback(run["run"], playing=False)

    def advance_to(self, run: str, condition: str) -> None:
        """Fast-forward to a stop condition, such as `leader-ready`, and pause there. The speed is unchanged."""
        path = f"/api/v1/runs/{run}"
        speed = self.request("GET", path)["speed"]
        try:
            self.set_playback(run, speed=100, until=condition, wait=True)
        except ApiError as error:
            if error.code != "answer-overdue":
                raise
            # A long advance goes on after the server's request timeout.
            eventually(lambda: not self.request("GET", path)["playing"], condition)
        self.set_playback(run, speed=speed)

    def play_to(self, run: str, at_s: float) -> None:
        """Fast-forward to exactly this virtual time and pause there."""
        self.advance_to(run, f"{round(at_s * 1e6)}us")

    def play_for(self, run: str, seconds: float) -> None:
        """Fast-forward a paused run by this much virtual time."""
        self.play_to(run, self.request("GET", f"/api/v1/runs/{run}")["now_us"] / 1e6 + seconds)
