"""A whole class with default settings: sandboxes with a viewer each, and lesson readers arriving."""

from __future__ import annotations

import http.client
import json
import random
import re
import tempfile
import threading
import time
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

import msgspec
import websocket

from app import ROOT
from app.teaching.lessons.library import builtin_lessons
from app.teaching.recordings.lessons import prerecord
from tests.bench.frames import RawViewer, cpu_s, virtual_s
from tests.bench.measure import Row, percentile
from tests.bench.readers import watch_all
from tests.bench.room import Connection
from tests.support.server import ServerProcess

SANDBOXES, READERS = 50, 150
DURATION_S = 60
"""The readers arrive during this time, each with an empty browser cache."""
CLICKS_PER_S = 10
IDLE_S = 10
STEADY_S = 30
CLASS_MODE = {"SYNOD_CLASS_MODE": "1", "SYNOD_TOKEN_DRIVE": "the-lecturers-token"}
PAGE_REQUESTS = (
    "challenge", "landmarks", "keyframe?at_us=0", "entries?type=leadership-tallied&limit=5000",
    "entries?from_seq=0&limit=5000", "keyframe?seq=0", "verdicts",
)  # fmt: skip
"""What the dashboard fetches about a run that it opens."""


class DefaultServer(ServerProcess):
    """A server without the test rig's relaxed limits."""

    def environment(self) -> dict[str, str]:
        relaxed = ("SYNOD_RUNS_MAX", "SYNOD_LIMIT_PER_MINUTE", "SYNOD_SCALABILITY")
        return {name: value for name, value in super().environment().items() if name not in relaxed}


class Browser:
    """A student's HTTP connection, and the one that delivers polls. Any failed request ends the benchmark."""

    def __init__(self, port: int, code: str) -> None:
        self.port, self.cookie = port, ""
        self._connection = http.client.HTTPConnection("127.0.0.1", port)
        self.post("/api/v1/class/join", {"code": code})
        polls = Connection(port, self.cookie)
        polls.call("attend", {})
        threading.Thread(target=_read_until_closed, args=(polls,), daemon=True).start()

    def get(self, path: str) -> None:
        """Like the dashboard, request ranges of the log as MessagePack."""
        accept = "application/msgpack" if "from_seq" in path else "*/*"
        self._send("GET", path, None, {"Accept": accept, "Accept-Encoding": "gzip, deflate"})

    def post(self, path: str, body: Any = None) -> Any:
        return json.loads(
            self._send("POST", path, json.dumps(body or {}), {"Content-Type": "application/json"})
        )

    def _send(self, method: str, path: str, body: str | None, headers: dict[str, str]) -> bytes:
        self._connection.request(method, path, body, headers | {"Cookie": self.cookie})
        response = self._connection.getresponse()
        assert response.status < 300, (path, response.status)
        self.cookie = response.getheader("Set-Cookie", self.cookie).partition(";")[0]
        return response.read()


def _read_until_closed(connection: Connection) -> None:
    connection.socket.settimeout(None)
    with suppress(OSError, websocket.WebSocketException):
        while True:
            connection.read()


def read_lesson(port: int, code: str, lesson: str) -> RawViewer:
    """Join the class, load the page with all its assets and open a lesson. Return the reader's connection."""
    browser = Browser(port, code)
    assets = [f"/static/assets/{path.name}" for path in (ROOT / "static/dist/assets").glob("*.[jc]s*")]
    for path in (f"/?lesson={lesson}", *assets, "/api/v1/demos", "/api/v1/lessons"):
        browser.get(path)
    while (status := browser.post(f"/api/v1/lessons/{lesson}/open"))["state"] == "running":
        time.sleep(0.15)
    assert status["state"] == "done", status
    viewer = RawViewer(port, status["run"], browser.cookie)
    for path in ("", *(f"/{request}" for request in PAGE_REQUESTS)):
        browser.get(f"/api/v1/runs/{status['run']}{path}")
    return viewer


def read_lessons(port: int, code: str, lessons: list[str]) -> list[float]:
    """Let all readers arrive, and return how long each waited. They stay connected until this process exits."""
    start_s, never = time.perf_counter(), threading.Event()

    def arrive(number: int) -> float:
        at_s = start_s + number * DURATION_S / READERS
        time.sleep(max(0.0, at_s - time.perf_counter()))
        viewer = read_lesson(port, code, lessons[number % len(lessons)])
        threading.Thread(target=watch_all, args=([viewer], never), daemon=True).start()
        return time.perf_counter() - at_s

    with ThreadPoolExecutor(READERS) as pool:
        return list(pool.map(arrive, range(READERS)))


class Student(RawViewer):
    """The viewer of a sandbox. latencies_s: from each click to the frame that shows its command."""

    def __init__(self, browser: Browser, seed: int) -> None:
        run = browser.post("/api/v1/runs", {"scenario": "classroom", "seed": seed})["run"]
        super().__init__(browser.port, run, browser.cookie)
        self.latencies_s: list[float] = []
        self.clicked_s: float | None = None

    def click(self) -> None:
        if self.clicked_s is None:
            number, self.clicked_s = len(self.latencies_s), time.perf_counter()
            command = {"type": ("pause-node", "resume-node")[number % 2], "node": "c1"}
            self.emit("command", {"run": self.run, "id": f"bench-{number}", "command": command})

    def on_data(self, received: bytes) -> None:
        event = ("node-paused", "node-resumed")[len(self.latencies_s) % 2]
        if self.clicked_s is not None and msgspec.msgpack.encode(event) in received:
            self.latencies_s.append(time.perf_counter() - self.clicked_s)
            self.clicked_s = None


def measure(
    server: ServerProcess, students: list[Student], seconds: float
) -> tuple[list[float], float, float]:
    """Click for a while. Return the latencies, the slowest sandbox's speed and the server's share of a core."""
    before = [(virtual_s(server, one.run), time.perf_counter(), len(one.latencies_s)) for one in students]
    rng, started_s, cpu_before_s = random.Random(1), time.perf_counter(), cpu_s(server)
    while time.perf_counter() < started_s + seconds:
        rng.choice(students).click()
        time.sleep(rng.expovariate(CLICKS_PER_S))
    load = (cpu_s(server) - cpu_before_s) / (time.perf_counter() - started_s)
    latencies_s, speeds = [], []
    for student, (from_s, at_s, known) in zip(students, before, strict=True):
        speeds.append((virtual_s(server, student.run) - from_s) / (time.perf_counter() - at_s))
        latencies_s += student.latencies_s[known:]
        if (clicked_s := student.clicked_s) is not None:
            latencies_s.append(time.perf_counter() - clicked_s)
    return latencies_s, min(speeds), load


def peak_memory_b(server: ServerProcess) -> int:
    """Return the sum of the peak resident memory of the server and its child processes."""
    assert server.process is not None
    tasks = Path(f"/proc/{server.process.pid}/task").glob("*/children")
    pids = [server.process.pid, *(pid for task in tasks for pid in task.read_text("ascii").split())]
    statuses = [Path(f"/proc/{pid}/status").read_text("ascii") for pid in pids]
    return sum(
        1024 * int(status.partition("VmHWM:")[2].split()[0]) for status in statuses if "VmHWM" in status
    )


def rows(name: str, latencies_s: list[float], speed: float, load: float) -> list[Row]:
    return [
        Row("classroom", f"{name}: slowest sandbox", speed, "virtual s/s"),
        Row("classroom", f"{name}: click to frame, p99", 1_000 * percentile(latencies_s, 0.99), "ms"),
        Row("classroom", f"{name}: server CPU", 100 * load, "% of a core"),
    ]


def teach(server: ServerProcess, code: str, students: list[Student]) -> list[Row]:
    """Measure while the readers arrive, afterwards, beside a student at 100x, and with every run paused."""
    lessons = [lesson["id"] for lesson in server.request("GET", "/api/v1/lessons")["lessons"]]
    with ProcessPoolExecutor(1) as pool:
        arriving = pool.submit(read_lessons, server.port, code, lessons)
        results = rows("arriving", *measure(server, students, DURATION_S))
        results.append(Row("classroom", "lesson opens, slowest", max(arriving.result()), "s"))
        results += rows("all there", *measure(server, students, STEADY_S))
        server.request("POST", f"/api/v1/runs/{students[0].run}/pace", {"speed": 100})
        results += rows("one at 100x", *measure(server, students[1:], STEADY_S))
        for run in (server.request("GET", "/api/v1/runs")["default"], *(one.run for one in students)):
            server.request("POST", f"/api/v1/runs/{run}/pace", {"playing": False})
        time.sleep(IDLE_S)
        before_s = cpu_s(server)
        time.sleep(IDLE_S)
        results.append(
            Row("classroom", "all paused", 100 * (cpu_s(server) - before_s) / IDLE_S, "% of a core")
        )
    return [*results, Row("classroom", "peak memory", peak_memory_b(server) / 1e6, "MB")]


def run() -> list[Row]:
    """All clients have one address, and run on the same machine as the server. The database starts empty."""
    prerecord(builtin_lessons())  # As `make run` and the package build do.
    with tempfile.TemporaryDirectory() as folder:
        server, stop = DefaultServer(Path(folder), CLASS_MODE), threading.Event()
        server.start()
        try:
            code = re.findall(r"http://\S+", server.log.read_text("utf-8"))[1].rpartition("/")[2]
            students = [Student(Browser(server.port, code), seed) for seed in range(SANDBOXES)]
            threading.Thread(target=watch_all, args=(students, stop), daemon=True).start()
            return teach(server, code, students)
        finally:
            stop.set()
            server.stop()
