"""The socket transport tolerates viewers that disconnect or read slowly."""

from __future__ import annotations

from types import SimpleNamespace

import gevent
import pytest
from engineio.packet import MESSAGE, NOOP, Packet
from engineio.socket import Socket
from gevent import socket
from gevent.queue import JoinableQueue
from socketio import Server

from app.server.streaming.connection import FrameEncoder, WebSocket
from app.server.streaming.transport import ANNOUNCED_BYTES_MIN, NAMESPACE, SocketTransport
from app.server.streaming.websocket import CONNECTION, message_frame
from tests.support.websocket import UPGRADE


@pytest.mark.parametrize("others", [0, 1])
def test_disconnected_viewer_is_skipped(others: int) -> None:
    server = Server(async_mode="threading")
    line = SocketTransport(server)
    gone, *remaining = [
        server.manager.connect(f"connection-{number}", NAMESPACE) for number in range(1 + others)
    ]
    line.enter(gone, "a-run")
    server.manager.disconnect(gone, NAMESPACE)
    for operation in (line.enter, line.leave):
        operation(gone, "a-run")
    line.send("frame", {}, gone)
    assert line.backlog(gone) == 0
    for sid in remaining:
        line.enter(sid, "a-run")
    assert [sid for sid, _ in server.manager.get_participants(NAMESPACE, "a-run")] == remaining


def test_closing_viewer_is_skipped() -> None:
    server = Server(async_mode="threading")
    line = SocketTransport(server)
    sid = server.manager.connect("connection", NAMESPACE)
    line.enter(sid, "a-run")
    closed = server.eio.sockets["connection"] = Socket(server.eio, "connection")
    closed.closed = True
    line.send("frame", {}, "a-run")


def test_only_a_large_packet_is_announced() -> None:
    server = Server(async_mode="threading")
    line = SocketTransport(server)
    sid = server.manager.connect("connection", NAMESPACE)
    viewer = server.eio.sockets["connection"] = Socket(server.eio, "connection")
    for size in (1_000, ANNOUNCED_BYTES_MIN):
        line.send("reset", {"view": "x" * size}, sid)
    small, notice, large = viewer.poll()
    assert [one.packet_type for one in (small, notice, large)] == [MESSAGE, NOOP, MESSAGE]
    assert int(notice.data) == len(large.data)


def test_keepalives_do_not_pile_up_and_end_with_the_last_connection(monkeypatch: pytest.MonkeyPatch) -> None:
    server = Server(async_mode="threading")
    SocketTransport(server).install()
    viewer = server.eio.sockets["connection"] = Socket(server.eio, "connection")
    viewer.connected = True
    pauses = [server.eio.sockets.clear, lambda: None, lambda: None]
    monkeypatch.setattr(server.eio, "sleep", lambda seconds: pauses.pop()())
    monkeypatch.setattr(server.eio, "start_background_task", lambda task: task())
    server.eio.handlers["connect"]("connection", {})
    assert [packet.packet_type for packet in viewer.poll()] == [NOOP]


def test_slow_viewer_gets_complete_frames_in_order() -> None:
    """Data that the socket does not accept is queued for the writer, and later frames do not overtake it."""
    connection, peer = socket.socketpair()
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4_096)
    queue: JoinableQueue[Packet] = JoinableQueue()
    viewer = WebSocket(
        {**UPGRADE, CONNECTION: connection},
        SimpleNamespace(queue=queue, upgraded=True),
        FrameEncoder(),
        1_000,
    )
    handshake = peer.recv(1_000)
    frames = [str(number).encode() * (1 + number * 37 % 5_000) for number in range(400)]
    expected = b"".join(message_frame(frame, compressed=False) for frame in frames)

    def write() -> None:
        while True:
            viewer.send(queue.get().encode())

    def read() -> bytes:
        received = bytearray()
        while len(received) < len(expected):
            received += peer.recv(3_000)
        return bytes(received)

    writer, reader = gevent.spawn(write), gevent.spawn(read)
    pushed = 0
    for number, frame in enumerate(frames):
        if viewer.push(frame):
            pushed += 1
        else:
            queue.put(Packet(MESSAGE, frame))
        if number % 3 == 0:
            gevent.sleep(0)
    assert handshake.startswith(b"HTTP/1.1 101 ")
    assert reader.get() == expected
    assert 0 < pushed < len(frames)
    writer.kill()
    connection.close()
    peer.close()
