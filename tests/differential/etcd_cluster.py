"""Start an etcd cluster on loopback behind a delaying proxy, and time its elections and writes."""

from __future__ import annotations

import json
import math
import random
import shutil
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from datetime import datetime
from pathlib import Path
from typing import Any

import urllib3
from msgspec import Struct

from tests.differential.control_plane import LOOPBACK, free_ports, running, wait_until
from tests.differential.delaying_proxy import DelayingProxy

POLL_S = 0.2
SETTLE_S = 1
"""The time for a restarted member to connect to all others."""
WRITE_GAP_MS = 200
"""The interval between writes while elections are counted."""
PUT = {"key": "aw==", "value": "dg=="}
WAL = "data/member/wal/0000000000000000-0000000000000000.wal"


class Design(Struct, frozen=True):
    """A cluster that both etcd and Synod can run. The defaults are etcd's.

    regions: each member's region.
    round_trip_ms: "one/other" -> the round-trip time between two regions.
    sync_ms, slow_every: one sync of the write-ahead log in `slow_every` takes this much longer.
    failover_share: the share of `--failovers` that it runs. Slow clusters run fewer in the same time.
    watch_s: how long each run counts elections under load.
    """

    regions: tuple[str, ...]
    round_trip_ms: dict[str, int] = {}
    heartbeat_ms: int = 100
    election_ms: int = 1_000
    sync_ms: int = 0
    slow_every: int = 1
    failover_share: float = 1
    watch_s: int = 0

    def delay_s(self, sender: int, receiver: int) -> float:
        one, other = self.regions[sender], self.regions[receiver]
        times = self.round_trip_ms
        return 0 if one == other else (times.get(f"{one}/{other}") or times[f"{other}/{one}"]) / 2_000


class EtcdCluster:
    """The members of one cluster, numbered from 0. Clients connect directly, and peers through the proxy."""

    def __init__(self, design: Design, stack: ExitStack) -> None:
        self._design, self._members = design, range(len(design.regions))
        self._directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="synod-etcd-")))
        ports = free_ports(2 * len(self._members))
        self._client_ports, self._peer_ports = ports[::2], ports[1::2]
        self._proxy = DelayingProxy(self._peer_ports, design.delay_s)
        stack.enter_context(self._proxy.serving())
        self._processes = [stack.enter_context(ExitStack()) for _ in self._members]
        self._pools = [
            stack.enter_context(urllib3.HTTPConnectionPool(LOOPBACK, port, retries=False, timeout=10))
            for port in self._client_ports
        ]
        self._alive_checks: dict[int, Callable[[], None]] = {}
        for member in self._members:
            self._start(member)

    def version(self) -> str:
        return str(self._status(self.wait_for_leader())["version"])

    def wait_for_leader(self) -> int:
        """Wait until all members have the same leader and the same log, and return that leader."""
        statuses: list[dict[str, Any]] = []

        def agree() -> bool:
            for check_alive in self._alive_checks.values():
                check_alive()
            statuses[:] = map(self._status, self._members)
            views = {(status.get("leader"), status.get("raftIndex")) for status in statuses}
            return len(views) == 1 and "leader" in statuses[0]

        wait_until(agree, "etcd has a leader", POLL_S)
        return [status["header"]["member_id"] for status in statuses].index(statuses[0]["leader"])

    def failover_ms(self) -> float:
        """Kill the leader at a random moment, and return the time until another member logs its election."""
        self.wait_for_leader()
        time.sleep(SETTLE_S)
        leader = self.wait_for_leader()
        logs = self._log_sizes()
        time.sleep(random.uniform(0, 2 * self._design.heartbeat_ms / 1_000))
        killed_s = time.time()
        self._processes[leader].close()
        self._proxy.down.add(leader)
        wait_until(lambda: _elections_s(logs), "etcd elects a new leader", POLL_S)
        elected_s = min(_elections_s(logs))
        self._start(leader)
        return (elected_s - killed_s) * 1_000

    def elections_under_load(self) -> int:
        """Write to random members at a fixed rate, without waiting for late responses, and count the elections."""
        self.wait_for_leader()
        logs, gap_s = self._log_sizes(), WRITE_GAP_MS / 1_000
        for _ in range(self._design.watch_s * 1_000 // WRITE_GAP_MS):
            next_s = time.monotonic() + gap_s
            with suppress(urllib3.exceptions.HTTPError):
                random.choice(self._pools).request("POST", "/v3/kv/put", json=PUT, timeout=gap_s)
            time.sleep(max(0, next_s - time.monotonic()))
        return len(_elections_s(logs))

    def _log_sizes(self) -> dict[Path, int]:
        return {log: log.stat().st_size for log in self._directory.glob("*/*.log")}

    def move_leader(self, member: int) -> None:
        while (leader := self.wait_for_leader()) != member:
            target = self._status(member)["header"]["member_id"]
            self._post(leader, "/v3/maintenance/transfer-leadership", {"targetID": target})

    def write_ms(self, member: int) -> float:
        """Write a key through a member, and return the time until it responds, or infinity if the write fails."""
        started_s = time.perf_counter()
        response = self._post(member, "/v3/kv/put", PUT)
        return (time.perf_counter() - started_s) * 1_000 if response.status == 200 else math.inf

    def _start(self, member: int) -> None:
        directory, design = self._directory / f"m{member}", self._design
        directory.mkdir(exist_ok=True)
        client = f"http://{LOOPBACK}:{self._client_ports[member]}"
        peers = [f"http://{LOOPBACK}:{port}" for port in self._proxy.ports]
        command = (
            f"etcd --name m{member} --data-dir data --logger zap --pre-vote"
            f" --heartbeat-interval {design.heartbeat_ms} --election-timeout {design.election_ms}"
            f" --listen-client-urls {client} --advertise-client-urls {client}"
            f" --listen-peer-urls http://{LOOPBACK}:{self._peer_ports[member]}"
            f" --initial-advertise-peer-urls {peers[member]}"
            f" --initial-cluster {','.join(f'm{number}={url}' for number, url in enumerate(peers))}"
        )
        if design.sync_ms:
            # With -D, etcd remains the child process. strace counts the calls of each thread separately.
            slow = f"delay_enter={design.sync_ms * 1_000}:when={(design.slow_every + 1) // 2}+{design.slow_every}"
            command = (
                f"strace -D -f --seccomp-bpf -o syncs -P {directory.resolve() / WAL} -e trace=fdatasync"
                f" -e inject=fdatasync:{slow} {shutil.which('etcd')}{command.removeprefix('etcd')}"
            )
        self._alive_checks[member] = self._processes[member].enter_context(running(directory, command))
        self._proxy.down.discard(member)

    def _post(self, member: int, path: str, body: dict[str, str]) -> urllib3.BaseHTTPResponse:
        return self._pools[member].request("POST", path, json=body)

    def _status(self, member: int) -> dict[str, Any]:
        try:
            response = self._post(member, "/v3/maintenance/status", {})
        except urllib3.exceptions.HTTPError:
            return {}
        return dict(response.json()) if response.status == 200 else {}


@contextmanager
def etcd_cluster(design: Design) -> Iterator[EtcdCluster]:
    """Run a cluster in a private directory."""
    with ExitStack() as stack:
        yield EtcdCluster(design, stack)


def _elections_s(logs: dict[Path, int]) -> list[float]:
    """Return the times of the elections that these logs report after these offsets."""
    return [
        datetime.fromisoformat(json.loads(line)["ts"]).timestamp()
        for log, offset in logs.items()
        for line in log.read_bytes()[offset:].splitlines(keepends=True)
        if b"became leader at term" in line and line.endswith(b"\n")
    ]
