"""`kill -9` of a real server at random times: the run resumes with the same digests and all acknowledged commands."""

from __future__ import annotations

import urllib.request
from collections.abc import Iterator
from pathlib import Path
from random import Random
from typing import Any

import msgspec
import pytest

from app.world.wire import Digest
from tests.patience import PATIENCE_S, eventually
from tests.support.server import ServerProcess

ROUNDS = 2


@pytest.fixture
def server(tmp_path: Path) -> Iterator[ServerProcess]:
    process = ServerProcess(tmp_path)
    process.start()
    yield process
    if process.process is not None:
        process.kill()


def wires(server: ServerProcess, run: str, to_seq: int) -> list[bytes]:
    """Fetch the encoded entries 0 to `to_seq`."""
    encoded: list[bytes] = []
    while len(encoded) <= to_seq:
        url = f"{server.url}/api/v1/runs/{run}/entries?from_seq={len(encoded)}&to_seq={to_seq}&limit=5000"
        request = urllib.request.Request(url, headers={"Accept": "application/msgpack"})
        with urllib.request.urlopen(request, timeout=PATIENCE_S) as response:
            entries = msgspec.msgpack.decode(response.read())
        assert entries, f"the record ends at {len(encoded)}, before {to_seq}"
        encoded += [msgspec.msgpack.encode(entry) for entry in entries]
    return encoded


def digest_of(entries: list[bytes]) -> str:
    digest = Digest()
    for wire in entries:
        digest.add(wire)
    return digest.hex


def wait_until_rebuilt(server: ServerProcess, run: str) -> dict[str, Any]:
    def rebuilt_meta() -> Any:
        meta = server.request("GET", f"/api/v1/runs/{run}")
        assert meta["state"] == "live", meta["error"]
        return meta if meta["rebuilding"] is None else None

    result: dict[str, Any] = eventually(rebuilt_meta, "the run is rebuilt")
    return result


def send_random_command(
    server: ServerProcess, run: str, rng: Random, number: int
) -> tuple[str, dict[str, Any], Any] | None:
    """Send a random command. Return (id, command, response) if it was accepted."""
    node = rng.choice(["s1", "s2", "c1", "c2"])
    command: dict[str, Any] = rng.choice(
        [
            {"type": "kill-node", "node": node},
            {"type": "restart-node", "node": node},
            {"type": "put-key", "client": "w1", "key": "k1", "value": str(number)},
            {"type": "submit-tasks", "count": 2, "duration_ms": 1000},
        ]
    )
    id = f"kill-{number}"
    try:
        response = server.request("POST", f"/api/v1/runs/{run}/commands", {"id": id, "command": command})
    except AssertionError as error:
        if ": 409 " not in str(error):
            raise
        return None
    return id, command, response


@pytest.mark.slow
def test_nothing_acknowledged_is_lost(server: ServerProcess) -> None:
    rng = Random("kill")
    run = server.request("GET", "/api/v1/runs")["default"]
    pace = f"/api/v1/runs/{run}/pace"
    server.request("POST", pace, {"speed": 5})
    acknowledged: list[tuple[str, dict[str, Any], Any]] = []
    number = 0
    for _ in range(ROUNDS):
        server.request("POST", pace, {"playing": True})
        for _ in range(rng.randint(1, 40)):
            number += 1
            accepted = send_random_command(server, run, rng, number)
            if accepted is not None:
                acknowledged.append(accepted)
        seen = server.request("GET", f"/api/v1/runs/{run}")
        server.kill()
        server.start()
        after = wait_until_rebuilt(server, run)
        assert server.request("GET", "/api/v1/runs")["default"] == run
        assert (after["playing"], after["speed"]) == (True, 5)
        # Pause while checking, because further progress would have to be replayed after each later kill.
        server.request("POST", pace, {"playing": False})
        assert after["head_seq"] >= seen["head_seq"]
        assert after["now_us"] >= seen["now_us"]
        assert digest_of(wires(server, run, seen["head_seq"])) == seen["digest"]
        for id, command, response in acknowledged:
            body = {"id": id, "command": command}
            assert server.request("POST", f"/api/v1/runs/{run}/commands", body) == response
    verdict = server.request("POST", f"/api/v1/runs/{run}/verify", {})
    assert verdict["identical"], verdict["sentence"]
    assert acknowledged


@pytest.mark.slow
def test_ctrl_c_loses_nothing(server: ServerProcess) -> None:
    run = server.request("GET", "/api/v1/runs")["default"]
    server.request("POST", f"/api/v1/runs/{run}/pace", {"speed": 20})
    seen = server.request("GET", f"/api/v1/runs/{run}")
    server.stop()
    assert "All runs are saved" in server.log_tail()
    assert "Traceback" not in server.log_tail()
    server.start()
    after = wait_until_rebuilt(server, run)
    assert after["head_seq"] >= seen["head_seq"]
    assert digest_of(wires(server, run, seen["head_seq"])) == seen["digest"]


@pytest.mark.slow
def test_paused_run_is_restored_exactly(server: ServerProcess) -> None:
    run = server.request("GET", "/api/v1/runs")["default"]
    before = server.request("POST", f"/api/v1/runs/{run}/pace", {"playing": False})
    server.kill()
    server.start()
    after = wait_until_rebuilt(server, run)
    fields = ("head_seq", "now_us", "digest", "playing", "speed")
    assert {name: after[name] for name in fields} == {name: before[name] for name in fields}
