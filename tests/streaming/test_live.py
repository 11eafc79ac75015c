"""Streaming from a real server: slow, reconnecting and stale viewers get every entry exactly once."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from http.client import HTTPConnection
from typing import Any

import pytest

from app.server.streaming.hub import ACK_EVERY, WINDOW
from app.server.streaming.transport import DIRECT_CONNECTIONS_MAX
from tests.patience import PATIENCE_S, eventually
from tests.streaming.viewers import NAMESPACE, ViewerClient
from tests.support.server import ServerProcess

VIEWERS = DIRECT_CONNECTIONS_MAX + 10
"""Enough viewers that the server writes to some directly and to others through the sender process."""


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    process = ServerProcess(tmp_path_factory.mktemp("live"))
    process.start()
    yield process
    process.stop()


@pytest.fixture
def run(server: ServerProcess) -> Iterator[str]:
    run = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 3})["run"]
    yield run
    server.request("POST", f"/api/v1/runs/{run}/pace", {"playing": False})


@pytest.fixture
def watch(server: ServerProcess, run: str) -> Iterator[Any]:
    """Return a function that connects another viewer to the run."""
    watchers: list[ViewerClient] = []

    def connected() -> ViewerClient:
        watchers.append(ViewerClient(server.url, run))
        return watchers[-1].connect()

    yield connected
    for watcher in watchers:
        watcher.close()


def is_at(watcher: ViewerClient, seq: int) -> bool:
    assert watcher.client.connected, "the viewer was disconnected"
    assert watcher.head_seq <= seq, "the run advanced after its pause"
    return watcher.head_seq == seq


def has_reset(watcher: ViewerClient) -> bool:
    return bool(watcher.log_resets)


def pause_and_catch_up(server: ServerProcess, run: str, watchers: list[ViewerClient]) -> int:
    """Pause the run, wait for all viewers to catch up and return the last seq."""
    head_seq: int = server.set_playback(run, playing=False)["head_seq"]
    for watcher in watchers:
        eventually(partial(is_at, watcher, head_seq), "every viewer is at the end")
    return head_seq


@pytest.mark.slow
def test_fifty_viewers_one_slow_one_reconnecting_one_stale(
    server: ServerProcess, run: str, watch: Any
) -> None:
    watchers: list[ViewerClient] = [watch() for _ in range(VIEWERS)]
    slow, reconnecting, stale, *steady = watchers
    for watcher in watchers:
        assert watcher.join()["ok"]
    for watcher in watchers:
        eventually(partial(has_reset, watcher), "the first keyframe arrives")
    start_seqs = {watcher: watcher.log_resets[0] for watcher in watchers}
    # Every viewer decodes every entry in this process, and must still answer pings on a busy machine.
    server.set_playback(run, speed=0.5)

    slow.acknowledging, silent_from = False, slow.frames
    eventually(lambda: reconnecting.frames > 10, "frames arrive")
    reconnecting.reconnect()
    stale.close()
    stale.client = stale._client()
    stale.connect()
    assert stale.join(stale.head_seq, "0" * 32)["ok"]
    eventually(lambda: len(stale.log_resets) == 2, "the stale viewer is reset")
    start_seqs[stale] = stale.log_resets[1]

    eventually(lambda: steady[0].frames > slow.frames + 30, "the slow viewer is left behind")
    slow_frames = slow.frames
    assert slow_frames - silent_from <= WINDOW + ACK_EVERY, "frames in flight plus the window"
    slow.acknowledging = True
    slow.acknowledge()
    eventually(lambda: slow.gaps, "the slow viewer resumes with a gap")
    eventually(lambda: slow.frames > slow_frames, "the slow viewer gets frames")
    eventually(lambda: reconnecting.frames > 30, "the reconnected viewer gets frames")
    head_seq = pause_and_catch_up(server, run, watchers)

    log = server.entries(run, head_seq)
    for number, watcher in enumerate(watchers):
        # On a busy machine, other viewers may fall behind too.
        for first, last in watcher.gaps:
            watcher.entries.update({entry[0]: entry for entry in log[first : last + 1]})
        assert (watcher.duplicates, watcher.holes) == ([], []), f"viewer {number}"
        expected = {entry[0]: entry for entry in log[start_seqs[watcher] + 1 :]}
        assert watcher.entries == expected, f"viewer {number}"
    assert len(reconnecting.log_resets) == 1, "a viewer with a matching digest keeps its log"
    assert all(len(watcher.log_resets) == 1 for watcher in steady)


@pytest.mark.slow
def test_viewers_resume_after_a_server_restart(server: ServerProcess, run: str, watch: Any) -> None:
    watcher: ViewerClient = watch()
    watcher.join()
    server.set_playback(run, speed=5)
    eventually(lambda: watcher.frames > 10, "frames arrive")
    first = watcher.resets[0]["seq"]
    server.kill()
    server.start()
    server.request("POST", f"/api/v1/runs/{run}/open", {})
    eventually(lambda: server.request("GET", f"/api/v1/runs/{run}")["rebuilding"] is None, "it is rebuilt")
    frames = watcher.frames
    watcher.reconnect()
    eventually(lambda: watcher.frames > frames + 5, "frames arrive again")
    head_seq = pause_and_catch_up(server, run, [watcher])
    assert (watcher.duplicates, watcher.holes, len(watcher.log_resets)) == ([], [], 1)
    log = server.entries(run, head_seq)
    for gap_from, gap_to in watcher.gaps:
        watcher.entries.update({entry[0]: entry for entry in log[gap_from : gap_to + 1]})
    assert watcher.entries == {entry[0]: entry for entry in log[first + 1 :]}


def test_run_condition_is_sent_as_ordered_events(server: ServerProcess, run: str, watch: Any) -> None:
    """The reply to a join can arrive after the run is rebuilt and would then be out of date."""
    watcher: ViewerClient = watch()
    watcher.join()
    eventually(lambda: watcher.conditions, "the condition arrives")
    watcher.run = server.request("POST", f"/api/v1/runs/{run}/branch", {"at_seq": 10})["run"]
    watcher.join()
    eventually(lambda: watcher.conditions[-1]["run"] == watcher.run, "the branch's condition arrives")
    eventually(lambda: watcher.conditions[-1]["rebuilding"] is None, "the branch is rebuilt")


@pytest.mark.sweep
@pytest.mark.parametrize("transports", [("polling",), ("polling", "websocket")])
def test_viewer_can_connect_by_polling(server: ServerProcess, run: str, transports: tuple[str, ...]) -> None:
    watcher = ViewerClient(server.url, run).connect(*transports)
    watcher.join()
    eventually(lambda: watcher.frames >= 20, "frames arrive")
    assert watcher.client.transport() == transports[-1]
    assert not watcher.holes
    assert not watcher.duplicates
    watcher.close()


def test_socket_command_is_idempotent(run: str, watch: Any) -> None:
    watcher: ViewerClient = watch()
    watcher.join()
    params = {"run": run, "id": "once", "command": {"type": "kill-node", "node": "s2"}}
    first = watcher.call("command", params)
    assert first["ok"] is True
    assert watcher.call("command", params) == first
    other = watcher.call("command", {**params, "id": "twice"})
    assert (other["ok"], other["refused"]["code"]) == (False, "already-down")
    eventually(lambda: first["seq"] in watcher.entries, "the command is in the log")
    assert watcher.entries[first["seq"]][3][0] == "command-taken"


def test_step_advances_by_one_instant(server: ServerProcess, run: str, watch: Any) -> None:
    watcher: ViewerClient = watch()
    watcher.join()
    pause_and_catch_up(server, run, [watcher])
    before = watcher.head_seq
    assert watcher.call("pace", {"run": run, "step": "entry"})["ok"]
    eventually(lambda: watcher.head_seq > before, "something happened")
    new = [watcher.entries[seq] for seq in range(before + 1, watcher.head_seq + 1)]
    assert len({entry[1] for entry in new}) == 1, "all of one instant"


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("event", "data", "code"),
    [
        pytest.param("join", 17, "event-malformed", id="join with a number"),
        pytest.param("join", {}, "event-malformed", id="join without run"),
        pytest.param("join", {"run": "none"}, "run-unknown", id="join unknown run"),
        pytest.param("join", {"run": "{run}", "after_seq": "5"}, "event-malformed", id="seq as text"),
        pytest.param("join", {"run": "{run}", "token": "wrong"}, "", id="token when none is required"),
        pytest.param("join", {"run": "{run}", "after_seq": -(2**60), "digest": "x"}, "", id="negative seq"),
        pytest.param("join", {"run": "{run}", "after_seq": 2**60, "digest": "x"}, "", id="future seq"),
        pytest.param("command", None, "event-malformed", id="command with nothing"),
        pytest.param("command", {"run": "{run}", "id": "", "command": {}}, "id-length", id="empty id"),
        pytest.param(
            "command", {"run": "{run}", "id": "a\0b", "command": {}}, "id-length", id="NUL in the id"
        ),
        pytest.param(
            "command", {"run": "{run}", "id": "x", "command": {}}, "command-malformed", id="no type"
        ),
        pytest.param(
            "command", {"run": "{run}", "id": "x", "command": []}, "event-malformed", id="command is a list"
        ),
        pytest.param(
            "command",
            {"run": "none", "id": "x", "command": {"type": "heal-network"}},
            "run-unknown",
            id="no such run",
        ),
        pytest.param("say", {"run": "{run}", "text": "x" * 501}, "caption-length", id="long caption"),
        pytest.param("say", {"run": "{run}", "text": "x"}, "not-joined", id="caption before joining"),
        pytest.param("move", {"run": "{run}", "to": "none"}, "run-unknown", id="move to unknown run"),
        pytest.param("pace", {"run": "{run}", "speed": 1e9}, "speed-range", id="too fast"),
        pytest.param("pace", {"run": "{run}", "speed": float("nan")}, "speed-range", id="NaN speed"),
        pytest.param("slow_motion", {"run": "{run}", "speed": 2}, "slow-motion-range", id="fast motion"),
        pytest.param("pace", {"run": "{run}", "step": "giant"}, "event-malformed", id="unknown step"),
        pytest.param("unicorn", {"run": "{run}"}, "event-unknown", id="unknown event"),
        pytest.param("garbage", b"\x00", "packet-malformed", id="garbage"),
    ],
)
def test_malformed_event_is_rejected_with_a_message(
    run: str, watch: Any, event: str, data: Any, code: str
) -> None:
    watcher: ViewerClient = watch()
    if isinstance(data, dict):
        data = {name: value.format(run=run) if value == "{run}" else value for name, value in data.items()}
    response = watcher.call(event, data)
    assert response.get("refused", {}).get("code", "") == code
    assert response["ok"] is (code == "")
    assert code == "" or response["refused"]["sentence"]
    assert watcher.join()["ok"], "the connection still works"


def test_malformed_packets_do_not_break_the_connection(server: ServerProcess, run: str, watch: Any) -> None:
    watcher: ViewerClient = watch()
    watcher.join()
    from engineio.packet import MESSAGE, Packet

    for garbage in (b"", b"\xc1\xff", b"\x91" * 3_000, b"\x85" + b"\x00" * 50):
        watcher.client.eio._send_packet(Packet(MESSAGE, garbage))
    watcher.client.emit("ack", {"run": run, "head_seq": "soon"}, namespace="/live")
    watcher.client.emit("ack", [[[]]], namespace="/live")
    rejections = eventually(lambda: len(watcher.events) >= 4 and watcher.events, "four rejections")
    assert {event for event, _ in rejections} == {"refused"}
    assert watcher.call("leave", {})["ok"]
    assert "Traceback" not in server.log_tail(400)


def test_events_are_rate_limited(run: str, watch: Any) -> None:
    watcher: ViewerClient = watch()
    codes: list[str] = []
    for _ in range(400):
        watcher.client.emit(
            "pace",
            {"run": "none"},
            namespace=NAMESPACE,
            callback=lambda response: codes.append(response["refused"]["code"]),
        )
    eventually(lambda: len(codes) == 400, "every event is answered")
    assert set(codes) == {"run-unknown", "too-fast"}


def test_invalid_websocket_handshake_is_rejected(server: ServerProcess) -> None:
    headers = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "8"}
    connection = HTTPConnection(server.url.removeprefix("http://"), timeout=PATIENCE_S)
    connection.request("GET", "/socket.io/?EIO=4&transport=websocket", headers=headers)
    assert connection.getresponse().status == 426
    connection.close()
