"""A viewer's WebSocket, written to directly whenever the socket can accept data."""

from __future__ import annotations

from contextlib import suppress
from typing import Any, Protocol

from engineio.packet import MESSAGE, Packet
from wsproto.events import CloseConnection, Ping
from wsproto.frame_protocol import CloseReason

from app.server.streaming.websocket import (
    CONNECTION,
    Message,
    Receiver,
    close_frame,
    message_frame,
    pong_frame,
)

READ_BYTES = 65_536


class Connection(Protocol):
    """A gevent socket. `send` with a timeout of 0 raises BlockingIOError instead of blocking."""

    def send(self, data: bytes, flags: int = 0, timeout: float = 0) -> int: ...

    def sendall(self, data: bytes) -> None: ...

    def recv(self, max_bytes: int) -> bytes: ...

    def shutdown(self, how: int) -> None: ...

    def fileno(self) -> int: ...


class FramedBytes(bytes):
    """Bytes that are already framed, such as the unsent remainder of a frame. They are written unchanged."""


class FrameEncoder:
    """Encodes messages as frames. Caches the last one, because a broadcast sends it to many connections in a row."""

    def __init__(self) -> None:
        self._message: Message = b""
        self._cache: dict[bool, bytes] = {}

    def encode(self, data: Message, compressed: bool) -> bytes:
        """Return the frame for a connection with or without compression."""
        if data is not self._message:
            self._message, self._cache = data, {}
        frame = self._cache.get(compressed)
        if frame is None:
            frame = self._cache[compressed] = message_frame(data, compressed)
        return frame


class WebSocket:
    """Implements Engine.IO's WebSocket interface: its reader blocks in `wait`, and its writer drains a queue into
    `send`.

    engine: the Engine.IO socket, which holds that queue.
    socket: the connection. Engine.IO accesses this attribute by name to set the timeout.
    """

    __slots__ = ("_compressed", "_engine", "_frames", "_receiver", "_waiting", "_writing", "socket")

    def __init__(self, environ: dict[str, Any], engine: Any, frames: FrameEncoder, max_bytes: int) -> None:
        self.socket: Connection = environ[CONNECTION]
        self._receiver = Receiver(environ, max_bytes)
        self._compressed = self._receiver.compressed
        self._engine, self._frames = engine, frames
        self._waiting: list[Message] = []
        self._writing = False
        self.socket.sendall(self._receiver.response)
        if not self._receiver.accepted:
            self.socket.shutdown(2)

    def push(self, data: Message) -> bool:
        """Send a message without blocking if nothing is queued. Return False if the caller must queue it instead."""
        if self._writing or self._engine.queue.qsize() or not self._engine.upgraded:
            return False
        frame = self._frames.encode(data, self._compressed)
        try:
            sent = self.socket.send(frame, 0, 0.0)
        except OSError:
            return False
        if sent < len(frame):
            self._engine.queue.put(Packet(MESSAGE, FramedBytes(frame[sent:])))
        return True

    def send(self, data: Message) -> None:
        """Send a message, blocking until the socket has accepted it. Raises OSError."""
        frame = data if isinstance(data, FramedBytes) else self._frames.encode(data, self._compressed)
        self._write(frame)

    def wait(self) -> Message | None:
        """Return the next message, or None when the connection has closed."""
        if not self._receiver.accepted:
            return None
        while not self._waiting:
            try:
                received = self.socket.recv(READ_BYTES)
                if not received or not self._handle_input(received):
                    return None
            except OSError:
                return None
        return self._waiting.pop(0)

    def close(self) -> None:
        """Close the connection. A pending `wait` returns None."""
        self._end(CloseReason.NORMAL_CLOSURE)

    def release(self) -> None:
        """Release resources after the reader has finished."""

    def _handle_input(self, received: bytes) -> bool:
        """Buffer incoming messages and respond to control frames. Return False if the peer closed the connection."""
        for event in self._receiver.receive(received):
            if isinstance(event, str | bytes):
                self._waiting.append(event)
            elif isinstance(event, Ping):
                self._engine.queue.put(Packet(MESSAGE, FramedBytes(pong_frame(event.payload))))
            elif isinstance(event, CloseConnection):
                self._end(event.code)
                return False
        return True

    def _write(self, frame: bytes) -> None:
        self._writing = True
        try:
            self.socket.sendall(frame)
        finally:
            self._writing = False

    def _end(self, code: int) -> None:
        with suppress(OSError):
            if not self._writing:
                self.socket.send(close_frame(code), 0, 0.0)
            self.socket.shutdown(2)
