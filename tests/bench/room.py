"""Latency from a command to every phone of a large audience, while another run plays at full speed."""

from __future__ import annotations

import select
import tempfile
import threading
import time
from pathlib import Path
from typing import Any, NamedTuple

import msgspec
import websocket

from tests.bench.frames import cpu_s, memory_b, virtual_s
from tests.bench.measure import Row, percentile
from tests.bench.readers import SILENT, SLOW, watch
from tests.support.server import ServerProcess

PHONES = 200
CLICKS = 20
GAP_S = 0.5
LATE_S = 20
"""An update that has not arrived this long after the last command counts as undelivered."""
SLOW_S = 3.0
"""The read interval of a slow phone."""


class Result(NamedTuple):
    """The results for one number of phones.

    latencies_s: from each command to each fast phone; None if it was never delivered.
    same: the number of phones, including slow ones, that end in the same state.
    cost_s: server CPU seconds per second.
    busy: speed of the background run, in virtual seconds per second.
    """

    latencies_s: list[float | None]
    converged: int
    memory_b: float
    cost_s: float
    busy: float


class Connection:
    """A raw WebSocket connection to `/room`. `latest_update` is the latest update, and `arrivals` has each key
    event's arrival
    time.
    """

    def __init__(self, port: int, cookie: str = "") -> None:
        self.latest_update: dict[str, Any] = {}
        self.arrivals: dict[int, float] = {}
        address = f"ws://127.0.0.1:{port}/socket.io/?EIO=4&transport=websocket"
        self.socket = websocket.create_connection(address, timeout=30, cookie=cookie)
        self.socket.recv()
        self.send_packet({"type": 0, "nsp": "/room"})
        self.socket.recv()

    def send_packet(self, packet: dict[str, Any]) -> None:
        self.socket.send_binary(msgspec.msgpack.encode(packet))

    def call(self, event: str, params: dict[str, Any]) -> dict[str, Any]:
        """Send an event and return its acknowledgement."""
        self.send_packet({"type": 2, "nsp": "/room", "data": [event, params], "id": 1})
        while (packet := self.read()).get("type") != 3:
            pass
        response: dict[str, Any] = packet["data"][0]
        assert response["ok"], response
        return response

    def fileno(self) -> int:
        return int(self.socket.fileno())

    def read_slowly(self) -> None:
        """Read all pending packets."""
        while select.select([self], [], [], 0)[0]:
            self.read()

    def read(self) -> dict[str, Any]:
        """Read the next packet. Store and acknowledge it if it is an update."""
        received = self.socket.recv()
        if isinstance(received, str):
            if received == "2":
                self.socket.send("3")
            return {}
        packet: dict[str, Any] = msgspec.msgpack.decode(received)
        if packet["type"] == 2 and packet["data"][0] == "show":
            self.latest_update = packet["data"][1]
            self.send_packet({"type": 2, "nsp": "/room", "data": ["seen", self.latest_update["number"]]})
            for mark in self.latest_update["marks"]:
                self.arrivals.setdefault(mark["seq"], time.perf_counter())
        return packet


def measure(server: ServerProcess, busy: str, count: int) -> Result:
    """Send commands to a new run that has `count` phones in its audience, and measure their delivery."""
    run = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 1})["run"]
    before_b = memory_b(server)
    console = Connection(server.port)
    code = console.call("host", {"run": run})["code"]
    phones = [Connection(server.port) for _ in range(count)]
    for index, phone in enumerate(phones):
        phone.call("enter", {"code": code, "name": f"Phone {index}", "key": f"the key of phone {index}"})
    stop = threading.Event()
    reader = threading.Thread(target=watch, args=(phones, stop, SLOW_S))
    reader.start()
    busy_from, cost_from, all_started = virtual_s(server, busy), cpu_s(server), time.perf_counter()
    clicks = [click(server, run, number) for number in range(CLICKS)]
    took_s = time.perf_counter() - all_started
    busy_speed = (virtual_s(server, busy) - busy_from) / took_s
    cost = (cpu_s(server) - cost_from) / took_s
    server.request("POST", f"/api/v1/runs/{run}/pace", {"playing": False})
    reading = [phone for index, phone in enumerate(phones) if index % 10 not in (SLOW, SILENT)]
    listening = [phone for index, phone in enumerate(phones) if index % 10 != SILENT]
    deadline = time.perf_counter() + LATE_S
    while time.perf_counter() < deadline and not have_converged(listening, clicks[-1][0]):
        time.sleep(GAP_S)
    grown_b = memory_b(server) - before_b
    stop.set()
    reader.join()
    same = sum(phone.latest_update == listening[0].latest_update for phone in listening)
    console.call("end", {})
    for line in (console, *phones):
        line.socket.close()
    latencies_s = [
        phone.arrivals[seq] - started if seq in phone.arrivals else None
        for seq, started in clicks
        for phone in reading
    ]
    return Result(latencies_s, same, grown_b / count, cost, busy_speed)


def click(server: ServerProcess, run: str, number: int) -> tuple[int, float]:
    """Pause or resume a node. Return the seq of the resulting entry and the time of the request."""
    kind = "pause-node" if number % 2 == 0 else "resume-node"
    started = time.perf_counter()
    body = {"id": f"bench-{number}", "command": {"type": kind, "node": "c1"}}
    seq = server.request("POST", f"/api/v1/runs/{run}/commands", body)["seq"]
    time.sleep(GAP_S)
    return seq + 1, started


def have_converged(phones: list[Connection], last: int) -> bool:
    """Return whether all phones have seen the last command and show the same state."""
    return all(last in phone.arrivals and phone.latest_update == phones[0].latest_update for phone in phones)


def run() -> list[Row]:
    """Compare a large audience with a single phone. The phones run on the same machine as the server."""
    with tempfile.TemporaryDirectory() as folder:
        server = ServerProcess(Path(folder))
        server.start()
        try:
            busy = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 2})["run"]
            server.request("POST", f"/api/v1/runs/{busy}/pace", {"playing": True, "speed": 100})
            single, audience = measure(server, busy, 1), measure(server, busy, PHONES)
            server.request("POST", f"/api/v1/runs/{busy}/pace", {"playing": False})
            quiet = [measure(server, busy, count).cost_s for count in (1, PHONES)]
        finally:
            server.stop()
    received = [one for one in audience.latencies_s if one is not None]
    listening = PHONES - PHONES // 10
    return [
        Row("room", f"{PHONES} phones: click to update, p99", 1_000 * percentile(received, 0.99), "ms"),
        Row("room", f"{PHONES} phones: delivered", 100 * len(received) / len(audience.latencies_s), "%"),
        Row("room", f"{PHONES} phones: converged", 100 * audience.converged / listening, "%"),
        Row("room", f"{PHONES} phones: memory per phone", audience.memory_b / 1e3, "kB"),
        Row(
            "room",
            f"{PHONES} phones: extra server CPU",
            100 * (quiet[1] - quiet[0]),
            "% of a core",
        ),
        Row(
            "room",
            f"{PHONES} phones: background run",
            audience.busy,
            "virtual s/s",
            audience.busy / single.busy,
            "one phone",
        ),
    ]
