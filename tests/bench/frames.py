"""Latency from a command to its frame for many viewers of one run, while another run plays at full speed."""

from __future__ import annotations

import os
import resource
import tempfile
import threading
import time
from bisect import bisect_left
from collections import defaultdict
from pathlib import Path
from typing import Any, NamedTuple

import msgspec
import websocket

from app.server.streaming.hub import ACK_EVERY
from tests.bench.measure import Row, percentile
from tests.bench.readers import SILENT, SLOW, watch
from tests.support.server import ServerProcess

AUDIENCES = (100, 500)
RATIO_MAX = 3
CLICKS = 100
GAP_S = 0.1
COST_S = 6
LATE_S = 20
"""A frame that has not arrived this long after the last command counts as undelivered."""
SLOW_S, SLOW_B = 1.0, 2_000
"""A slow viewer reads SLOW_B bytes every SLOW_S seconds."""


class Result(NamedTuple):
    """The results for one number of viewers.

    latencies_s: from each command to each fast viewer; None if it was never delivered.
    catch_up_s: the longest latency when all viewers start out lagging.
    memory_b: server memory per viewer.
    busy: speed of the background run, in virtual seconds per second.
    """

    latencies_s: list[float | None]
    catch_up_s: float
    memory_b: float
    busy: float

    def p99_s(self) -> float:
        """Return the 99th percentile of the latencies. An undelivered frame counts as `LATE_S`."""
        return percentile([LATE_S if one is None else one for one in self.latencies_s], 0.99)


HEAD_SEQ = msgspec.msgpack.encode("head_seq")
PING, PONG = b"\x81\x012", "3"
READ_B = 65_536
LONGEST_INT_B = 5
INT_B = defaultdict(lambda: 1, {0xCC: 2, 0xCD: 3, 0xCE: 5})
"""The length of a MessagePack integer, by its first byte."""


class RawViewer:
    """A viewer on a raw WebSocket. It acknowledges frames like the dashboard and records when each seq arrived."""

    def __init__(self, port: int, run: str, cookie: str = "") -> None:
        self.run = run
        self.arrivals: list[tuple[int, float]] = []
        self.frames = self.acknowledged = 0
        self.rest = b""
        address = f"ws://127.0.0.1:{port}/socket.io/?EIO=4&transport=websocket"
        self.socket = websocket.create_connection(address, timeout=30, cookie=cookie)
        self.socket.recv()
        self.send_packet({"type": 0, "nsp": "/live"})
        self.socket.recv()
        self.emit("join", {"run": run, "after_seq": None, "digest": None})

    def send_packet(self, packet: dict[str, Any]) -> None:
        self.socket.send_binary(msgspec.msgpack.encode(packet))

    def emit(self, event: str, data: dict[str, Any]) -> None:
        self.send_packet({"type": 2, "nsp": "/live", "data": [event, data]})

    def fileno(self) -> int:
        return int(self.socket.fileno())

    def read_slowly(self) -> None:
        self.read(SLOW_B)

    def read(self, max_b: int = READ_B) -> None:
        """Read the available data. Only `head_seq` is parsed, because full decoding would cost more than serving."""
        received = self.rest + self.socket.sock.recv(max_b)
        self.on_data(received)
        if PING in received:
            self.socket.send(PONG)
        last = received.rfind(HEAD_SEQ)
        if last >= 0 and len(received) - last < len(HEAD_SEQ) + LONGEST_INT_B:
            received, self.rest = received[:last], received[last:]
            last = received.rfind(HEAD_SEQ)
        else:
            self.rest = received[1 - len(HEAD_SEQ) :]
        if last < 0:
            return
        number = received[last + len(HEAD_SEQ) :]
        head_seq = int(msgspec.msgpack.decode(number[: INT_B[number[0]]]))
        self.arrivals.append((head_seq, time.perf_counter()))
        self.frames += received.count(HEAD_SEQ)
        if self.frames - self.acknowledged >= ACK_EVERY:
            self.acknowledged = self.frames
            self.emit("ack", {"run": self.run, "head_seq": head_seq})

    def on_data(self, received: bytes) -> None:
        """Called with the raw data of each read."""

    def arrival_time(self, seq: int) -> float | None:
        """Return the arrival time of the first frame that includes `seq`."""
        index = bisect_left(self.arrivals, (seq,))
        return self.arrivals[index][1] if index < len(self.arrivals) else None


def measure(server: ServerProcess, busy: str, viewers: int) -> Result:
    """Send commands to a new run that has `viewers` viewers, and measure their delivery."""
    run = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 1})["run"]
    before_b = memory_b(server)
    watchers = [RawViewer(server.port, run) for _ in range(viewers)]
    reading = [watcher for index, watcher in enumerate(watchers) if index % 10 not in (SLOW, SILENT)]
    stop = threading.Event()
    reader = threading.Thread(target=watch, args=(watchers, stop, SLOW_S))
    reader.start()
    # Nobody has read while the others connected, so all are lagging and need a keyframe at once.
    catch_up_s = max(LATE_S if one is None else one for one in click(server, run, reading, range(2)))
    for index, watcher in enumerate(watchers):
        watcher.acknowledged -= index % ACK_EVERY  # Like dashboards that joined at different times.
    busy_from, started_s = virtual_s(server, busy), time.perf_counter()
    latencies_s = click(server, run, reading, range(2, 2 + CLICKS))
    busy_speed = (virtual_s(server, busy) - busy_from) / (time.perf_counter() - started_s)
    grown_b = memory_b(server) - before_b
    stop.set()
    reader.join()
    for watcher in watchers:
        watcher.socket.close()
    server.request("POST", f"/api/v1/runs/{run}/pace", {"playing": False})
    return Result(latencies_s, catch_up_s, grown_b / viewers, busy_speed)


def click(server: ServerProcess, run: str, viewers: list[RawViewer], numbers: range) -> list[float | None]:
    """Send a command for each number, and return the latency of each to each viewer."""
    sent: list[tuple[int, float]] = []
    for number in numbers:
        kind = "pause-node" if number % 2 == 0 else "resume-node"
        body = {"id": f"bench-{number}", "command": {"type": kind, "node": "c1"}}
        started = time.perf_counter()
        sent.append((server.request("POST", f"/api/v1/runs/{run}/commands", body)["seq"], started))
        time.sleep(GAP_S)
    deadline = time.perf_counter() + LATE_S
    while time.perf_counter() < deadline and any(one.arrival_time(sent[-1][0]) is None for one in viewers):
        time.sleep(GAP_S)
    received = [(viewer.arrival_time(seq), started) for seq, started in sent for viewer in viewers]
    return [None if at is None else at - started for at, started in received]


def cost_us(server: ServerProcess, viewers: int) -> float:
    """Measure the server's CPU time per frame and viewer, including acknowledgements."""
    run = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 1})["run"]
    spent: list[float] = []
    shown = 0
    for audience in (0, viewers):
        watchers = [RawViewer(server.port, run) for _ in range(audience)]
        stop = threading.Event()
        reader = threading.Thread(target=watch, args=(watchers, stop, SLOW_S))
        reader.start()
        time.sleep(COST_S / 3)
        frames, before_s = sum(one.frames for one in watchers), cpu_s(server)
        time.sleep(COST_S)
        spent.append(cpu_s(server) - before_s)
        shown = sum(one.frames for one in watchers) - frames
        stop.set()
        reader.join()
        for watcher in watchers:
            watcher.socket.close()
    server.request("POST", f"/api/v1/runs/{run}/pace", {"playing": False})
    return 1e6 * (spent[1] - spent[0]) / shown


def cpu_s(server: ServerProcess) -> float:
    """Return the server's CPU time so far."""
    assert server.process is not None
    fields = Path(f"/proc/{server.process.pid}/stat").read_text("ascii").rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def virtual_s(server: ServerProcess, run: str) -> float:
    """Return a run's virtual time."""
    return float(server.request("GET", f"/api/v1/runs/{run}")["now_us"]) / 1e6


def memory_b(server: ServerProcess) -> int:
    """Return the server's resident memory."""
    assert server.process is not None
    pages = Path(f"/proc/{server.process.pid}/statm").read_text("ascii").split()[1]
    return int(pages) * resource.getpagesize()


def run() -> list[Row]:
    """Compare each number of viewers with a single viewer.

    The viewers run in this process, on the same machine as the server, so the latencies are upper bounds.
    """
    with tempfile.TemporaryDirectory() as folder:
        server = ServerProcess(Path(folder))
        server.start()
        try:
            cost = cost_us(server, AUDIENCES[-1])
            busy = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 2})["run"]
            server.request("POST", f"/api/v1/runs/{busy}/pace", {"playing": True, "speed": 100})
            single = measure(server, busy, 1)
            audiences = [measure(server, busy, viewers) for viewers in AUDIENCES]
        finally:
            server.stop()
    rows = [Row("frames", f"{AUDIENCES[-1]} viewers: CPU per frame and viewer", cost, "us")]
    p99_alone = single.p99_s()
    rows.append(Row("frames", "1 viewer: click to frame, p99", p99_alone * 1_000, "ms"))
    for viewers, audience in zip(AUDIENCES, audiences, strict=True):
        received = [one for one in audience.latencies_s if one is not None]
        p99 = audience.p99_s()
        peer = "one viewer"
        rows += [
            Row(
                "frames",
                f"{viewers} viewers: click to frame, p99",
                p99 * 1_000,
                "ms",
                p99 / p99_alone,
                f"{peer} (less is better; at most {RATIO_MAX})",
            ),
            Row(
                "frames",
                f"{viewers} viewers: delivered",
                100 * len(received) / len(audience.latencies_s),
                "%",
            ),
            Row(
                "frames", f"{viewers} lagging viewers: click to frame, max", audience.catch_up_s * 1_000, "ms"
            ),
            Row("frames", f"{viewers} viewers: memory per viewer", audience.memory_b / 1e3, "kB"),
            Row(
                "frames",
                f"{viewers} viewers: background run",
                audience.busy,
                "virtual s/s",
                audience.busy / single.busy,
                peer,
            ),
        ]
    return rows
