"""Latency from a write to its watch event, with many watches on the Kubernetes API."""

from __future__ import annotations

import json
import selectors
import socket
import tempfile
import time
from pathlib import Path

from tests.bench.measure import Row, percentile
from tests.support.server import ServerProcess

WATCHERS = 200
CHANGES = 50
GAP_S = 0.1
LATE_S = 20
MAPS = "api/v1/namespaces/default/configmaps"


class Watch:
    """An open watch. `order` lists each change with its arrival time."""

    def __init__(self, port: int, run: str, version: str) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=30)
        path = f"/k8s/{run}/{MAPS}?watch=1&resourceVersion={version}"
        self.socket.sendall(f"GET {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode())
        self.rest = b""
        self.order: list[tuple[str, float]] = []

    def read(self) -> None:
        *lines, self.rest = (self.rest + self.socket.recv(65_536)).split(b"\n")
        at = time.perf_counter()
        for line in lines:
            if line.startswith(b'{"type"'):
                self.order.append((json.loads(line)["object"]["data"]["n"], at))


def run() -> list[Row]:
    """Measure watch fan-out, which sends one line of JSON per change and watch."""
    with tempfile.TemporaryDirectory() as folder:
        server = ServerProcess(Path(folder), {"SYNOD_SCENARIO": "datacenter"})
        server.start()
        try:
            return measure(server)
        finally:
            server.stop()


def measure(server: ServerProcess) -> list[Row]:
    """Make `CHANGES` changes, `GAP_S` apart, with `WATCHERS` open watches."""
    run = server.request("GET", "/api/v1/runs")["default"]
    created = server.request(
        "POST", f"/k8s/{run}/{MAPS}", {"metadata": {"name": "bench"}, "data": {"n": "start"}}
    )
    lines = [Watch(server.port, run, created["metadata"]["resourceVersion"]) for _ in range(WATCHERS)]
    sent_at: dict[str, float] = {}
    with (
        selectors.DefaultSelector() as selector,
        socket.create_connection(("127.0.0.1", server.port)) as writer,
    ):
        for line in lines:
            selector.register(line.socket, selectors.EVENT_READ, line)
        next_write = time.perf_counter() + 1
        until = next_write + CHANGES * GAP_S + LATE_S
        while time.perf_counter() < until and any(len(line.order) < CHANGES for line in lines):
            if len(sent_at) < CHANGES and time.perf_counter() >= next_write:
                next_write += GAP_S
                number = str(len(sent_at))
                body = json.dumps({"metadata": {"name": "bench"}, "data": {"n": number}})
                head = f"PUT /k8s/{run}/{MAPS}/bench HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
                sent_at[number] = time.perf_counter()
                writer.sendall(f"{head}Content-Length: {len(body)}\r\n\r\n{body}".encode())
            for key, _ in selector.select(0.005):
                key.data.read()
    expected = list(sent_at)
    complete = sum([name for name, _ in line.order] == expected for line in lines)
    latencies = [at - sent_at[name] for line in lines for name, at in line.order]
    return [
        Row("watchers", f"change delivered to {WATCHERS}, p50", 1_000 * percentile(latencies, 0.5), "ms"),
        Row("watchers", f"change delivered to {WATCHERS}, p95", 1_000 * percentile(latencies, 0.95), "ms"),
        Row("watchers", "each change once, in order", 100 * complete / WATCHERS, "% of watches"),
    ]
