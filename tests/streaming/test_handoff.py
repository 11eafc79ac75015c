"""The sender process delivers complete frames in order, and no viewer blocks another."""

from __future__ import annotations

import select
import signal
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import gevent
import pytest
from engineio.packet import MESSAGE, Packet
from gevent import socket
from gevent.queue import JoinableQueue

from app.server.streaming.connection import FrameEncoder
from app.server.streaming.handoff import DelegatedWebSocket, SenderProcess
from app.server.streaming.websocket import CONNECTION, close_frame, message_frame
from tests.support.required import needs_unix
from tests.support.websocket import UPGRADE

pytestmark = needs_unix("only there can a socket be passed to the sender process")

Join = Callable[[], "HandedViewer"]


class HandedViewer:
    """A viewer handed to the sender process, with both ends of its connection."""

    def __init__(self, sender: SenderProcess, frames: FrameEncoder) -> None:
        self.connection, self.client_socket = socket.socketpair()
        self.connection.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4_096)
        self.engine: Any = SimpleNamespace(queue=JoinableQueue(), upgraded=True)
        self.websocket = DelegatedWebSocket(
            {**UPGRADE, CONNECTION: self.connection}, self.engine, frames, 1_000, sender
        )
        assert self.client_socket.recv(1_000).startswith(b"HTTP/1.1 101 ")

    def read(self, size: int) -> bytes:
        received = bytearray()
        while len(received) < size and (chunk := self.client_socket.recv(65_536)):
            received += chunk
        return bytes(received)


@pytest.fixture
def sender():
    process = SenderProcess()
    yield process
    process.close()


@pytest.fixture
def join(sender: SenderProcess):
    frames, joined = FrameEncoder(), []

    def add_viewer() -> HandedViewer:
        joined.append(HandedViewer(sender, frames))
        return joined[-1]

    yield add_viewer
    for viewer in joined:
        viewer.connection.close()
        viewer.client_socket.close()


def test_slow_reader_does_not_block_others(sender: SenderProcess, join: Join) -> None:
    fast, slow = join(), join()
    sent = [str(number).encode() * 3_000 for number in range(100)]
    expected = b"".join(message_frame(data, compressed=False) for data in sent)
    for data in sent:
        assert fast.websocket.push(data)
        assert slow.websocket.push(data)
        sender.flush()
    assert fast.read(len(expected)) == expected
    assert slow.read(len(expected)) == expected


def test_backlog_is_passed_on_without_a_wait_per_message(monkeypatch: pytest.MonkeyPatch) -> None:
    """In the server, each wait lasts a whole round of the run loop."""
    waits, poller = [], select.poll()
    counting = SimpleNamespace(register=poller.register, poll=lambda: waits.append(poller.poll()))
    monkeypatch.setattr(select, "poll", lambda: counting)
    sender, message, count = SenderProcess(), b"x" * 2_000, 5_000
    try:
        viewer = HandedViewer(sender, FrameEncoder())
        sender._process.send_signal(signal.SIGSTOP)
        for _ in range(count):
            viewer.websocket.send(message)
        sender._process.send_signal(signal.SIGCONT)
        expected = message_frame(message, compressed=False) * count
        with viewer.connection, viewer.client_socket:
            assert viewer.read(len(expected)) == expected
    finally:
        sender.close()
    assert 0 < len(waits) < count / 20


def test_queued_packets_are_not_overtaken(sender: SenderProcess, join: Join) -> None:
    viewer = join()
    viewer.engine.queue.put(Packet(MESSAGE, b"first"))
    assert not viewer.websocket.push(b"second")
    viewer.websocket.send(viewer.engine.queue.get().encode())
    assert viewer.websocket.push(b"second")
    sender.flush()
    expected = message_frame(b"first", compressed=False) + message_frame(b"second", compressed=False)
    assert viewer.read(len(expected)) == expected


def test_close_sends_a_close_frame_and_ends_the_wait(sender: SenderProcess, join: Join) -> None:
    viewer = join()
    waiter = gevent.spawn(viewer.websocket.wait)
    viewer.websocket.close()
    assert viewer.read(1_000) == close_frame(1_000)
    assert waiter.get() is None


def test_sender_exit_disconnects_its_viewers(sender: SenderProcess, join: Join) -> None:
    viewer = join()
    waiter = gevent.spawn(viewer.websocket.wait)
    sender.close()
    viewer.websocket.push(b"to nobody")
    sender.flush()
    assert waiter.get() is None
    assert viewer.read(1) == b""
    assert sender.lost
