"""`kill -9` of a real server at random times: the run resumes with the same digests and all acknowledged commands."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from random import Random
from typing import Any

import msgspec
import pytest

from app.world.wire import Digest
from tests.patience import eventually
from tests.support.server import ServerProcess

PAUSE = {"playing": False}


@pytest.fixture
def server(tmp_path: Path) -> Iterator[ServerProcess]:
    process = ServerProcess(tmp_path)
    process.start()
    yield process
    if process.process is not None:
        process.kill()


def digest_of(entries: list[Any]) -> str:
    digest = Digest()
    for entry in entries:
        digest.add(msgspec.msgpack.encode(entry))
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
    for is_playing in (True, False):
        server.request("POST", pace, {"playing": True})
        for _ in range(rng.randint(1, 40)):
            number += 1
            accepted = send_random_command(server, run, rng, number)
            if accepted is not None:
                acknowledged.append(accepted)
        seen = (
            server.request("GET", f"/api/v1/runs/{run}")
            if is_playing
            else server.request("POST", pace, PAUSE)
        )
        server.kill()
        server.start()
        after = wait_until_rebuilt(server, run)
        assert server.request("GET", "/api/v1/runs")["default"] == run
        assert (after["playing"], after["speed"]) == (is_playing, 5)
        assert is_playing or all(after[name] == seen[name] for name in ("head_seq", "now_us", "digest"))
        # Pause while checking, because further progress would have to be replayed after each later kill.
        server.request("POST", pace, PAUSE)
        assert after["head_seq"] >= seen["head_seq"]
        assert after["now_us"] >= seen["now_us"]
        assert digest_of(server.entries(run, seen["head_seq"])) == seen["digest"]
        for id, command, response in acknowledged:
            body = {"id": id, "command": command}
            assert server.request("POST", f"/api/v1/runs/{run}/commands", body) == response
    verdict = server.request("POST", f"/api/v1/runs/{run}/verify", {})
    assert verdict["identical"], verdict["sentence"]
    assert acknowledged
