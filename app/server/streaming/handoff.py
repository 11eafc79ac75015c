"""Hand socket writes off to another process, so that large audiences do not slow down the run loop."""

from __future__ import annotations

import select
import socket
import subprocess
import sys
import threading
from collections import deque
from contextlib import suppress
from pathlib import Path
from typing import Any

from app.server.streaming import sender
from app.server.streaming.connection import Connection, FrameEncoder, WebSocket
from app.server.streaming.sender import ADOPT, END, SEND, encode_message
from app.server.streaming.websocket import Message, close_frame

ROOT = Path(__file__).parents[3]
FD_PASSING_SUPPORTED = hasattr(socket, "send_fds") and hasattr(select, "poll")
"""Whether this platform can pass file descriptors between processes."""
CONTROL_BUFFER_BYTES = 4 << 20
"""Room for a burst, such as a keyframe for every viewer. The operating system may grant less."""


class SenderProcess:
    """The server's handle on the `app.server.streaming.sender` process. Sending it a message never blocks.

    lost: the process has exited. Its connections were closed because their stream position is unknown; clients
    reconnect.
    """

    def __init__(self) -> None:
        parent_end, child_end = socket.socketpair()
        with child_end:
            self._process = subprocess.Popen(
                [sys.executable, "-m", sender.__name__], cwd=ROOT, stdin=child_end.fileno(), process_group=0
            )
        parent_end.setblocking(False)
        with suppress(OSError):
            parent_end.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, CONTROL_BUFFER_BYTES)
        self._control = parent_end
        self._waiting: deque[tuple[bytes, int | None]] = deque()
        self._wake, self._writing = threading.Event(), threading.Lock()
        self._connections: dict[int, Connection] = {}
        self._last_number = 0
        self._data = b""
        self._recipients: list[int] = []
        self.lost = False
        threading.Thread(target=self._write, name="sender", daemon=True).start()

    def adopt(self, connection: Connection) -> int:
        """Route all further writes to this connection through the sender, and return the connection's number."""
        self._last_number += 1
        self._connections[self._last_number] = connection
        self._enqueue(encode_message(ADOPT, (self._last_number,)), connection.fileno())
        return self._last_number

    def send(self, number: int, data: bytes) -> None:
        """Buffer a write until `flush`, so that data shared by many connections is transferred once."""
        if data is not self._data:
            self.flush()
            self._data = data
        self._recipients.append(number)

    def flush(self) -> None:
        """Pass the buffered write and its recipients to the sender."""
        if self._recipients:
            self._enqueue(encode_message(SEND, tuple(self._recipients), self._data))
            self._data, self._recipients = b"", []

    def end(self, number: int, last: bytes = b"") -> None:
        """Send `last` and close the connection."""
        self.flush()
        if self._connections.pop(number, None) is not None:
            self._enqueue(encode_message(END, (number,), last))

    def close(self) -> None:
        """Stop the process and close all its connections."""
        if not self.lost:
            self._abort()

    def _enqueue(self, message: bytes, descriptor: int | None = None) -> None:
        if not self.lost:
            self._waiting.append((message, descriptor))
            self._drain()
            if self._waiting:
                self._wake.set()

    def _drain(self) -> None:
        """Write queued messages until the socket is full.

        Waiting between two messages would cost a whole round of the run loop each, so a backlog would take seconds.
        """
        try:
            with self._writing:
                while self._waiting:
                    message, descriptor = self._waiting[0]
                    sent = self._try_send(message, descriptor)
                    if sent < len(message):
                        self._waiting[0] = (message[sent:], None if sent else descriptor)
                        return
                    self._waiting.popleft()
        except OSError:
            self._abort()

    def _try_send(self, message: bytes, descriptor: int | None) -> int:
        """Write without blocking and return the bytes written. A descriptor travels with the first bytes of its
        message.
        """
        if sys.platform == "win32":
            raise NotImplementedError
        try:
            if descriptor is None:
                return self._control.send(message)
            return socket.send_fds(self._control, [message], [descriptor])
        except BlockingIOError:
            return 0

    def _write(self) -> None:
        """Write queued messages as the sender process accepts them."""
        if sys.platform == "win32":
            raise NotImplementedError
        poller = select.poll()
        poller.register(self._control, select.POLLOUT)
        while self._wake.wait() and not self.lost:
            self._wake.clear()
            while self._waiting:
                with suppress(OSError):  # The next write reports it.
                    poller.poll()
                self._drain()

    def _abort(self) -> None:
        self.lost = True
        self._wake.set()
        self._waiting.clear()
        self._control.close()
        for connection in self._connections.values():
            with suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)
        self._connections.clear()
        self._process.kill()
        self._process.wait()


class DelegatedWebSocket(WebSocket):
    """A viewer's WebSocket that is read in this process and written by the sender."""

    __slots__ = ("_number", "_sender")

    def __init__(
        self,
        environ: dict[str, Any],
        engine: Any,
        frames: FrameEncoder,
        max_bytes: int,
        sender: SenderProcess,
    ) -> None:
        super().__init__(environ, engine, frames, max_bytes)
        self._sender = sender
        self._number = sender.adopt(self.socket)

    def push(self, data: Message) -> bool:
        """Buffer a message until the sender is flushed. Return False if the caller must queue it instead."""
        if self._engine.queue.qsize() or not self._engine.upgraded:
            return False
        self._sender.send(self._number, self._frames.encode(data, self._compressed))
        return True

    def release(self) -> None:
        """Release the sender's copy of the connection."""
        self._sender.end(self._number)

    def _write(self, frame: bytes) -> None:
        self._sender.send(self._number, frame)
        self._sender.flush()

    def _end(self, code: int) -> None:
        self._sender.end(self._number, close_frame(code))
