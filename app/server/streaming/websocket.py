"""WebSocket handshakes and frames (RFC 6455) with permessage-deflate (RFC 7692), on top of wsproto. No I/O.

Messages are compressed independently of each other, so a broadcast is encoded once for all connections, and no
connection keeps a compression window.
"""

from __future__ import annotations

import zlib
from collections.abc import Iterator
from typing import Any

import h11
from wsproto import ConnectionType, WSConnection, events
from wsproto.extensions import Extension
from wsproto.frame_protocol import CloseReason, FrameProtocol, Opcode, RsvBits
from wsproto.utilities import RemoteProtocolError

CONNECTION = "synod.connection"
"""The WSGI environ key under which the built-in server passes the request's socket."""

COMPRESS_MIN_BYTES = 200
COMPRESSION_LEVEL = 1
"""Twice as fast as zlib's default of 6, for a tenth more output."""
CLIENT_WINDOW_BITS = 10
"""Keeps the memory per connection small. Clients send little."""
SYNC_MARKER = b"\x00\x00\xff\xff"
HANDSHAKE_HEADERS = (
    "connection",
    "upgrade",
    "sec-websocket-key",
    "sec-websocket-version",
    "sec-websocket-extensions",
)

Message = str | bytes


class _Deflate(Extension):
    """permessage-deflate without context takeover. Also limits the size of incoming messages, compressed or not.

    wsproto's own implementation inflates without a limit and has a fixed compression level.
    Tornado, the client in Jupyter's proxy, refers to earlier messages although the handshake forbids it,
    so their end is kept.
    """

    name = "permessage-deflate"

    def __init__(self, max_bytes: int = 0) -> None:
        self.negotiated = False
        self._max_bytes = max_bytes
        self._received = self._inflated = 0
        self._in_control_frame = False
        self._inflater: Any = None
        self._window, self._window_bytes = b"", 1 << zlib.MAX_WBITS

    def enabled(self) -> bool:
        return True

    def offer(self) -> bool:
        return False

    def accept(self, offer: str) -> str | None:
        # A smaller window would need a separate encoding for this client.
        if "server_max_window_bits" in offer:
            return None
        self.negotiated = True
        accepted = "server_no_context_takeover; client_no_context_takeover"
        if "client_max_window_bits" not in offer or "client_max_window_bits=" in offer:
            return accepted
        self._window_bytes = 1 << CLIENT_WINDOW_BITS
        return f"{accepted}; client_max_window_bits={CLIENT_WINDOW_BITS}"

    def frame_inbound_header(
        self, proto: Any, opcode: Opcode, rsv: RsvBits, payload_length: int
    ) -> CloseReason | RsvBits:
        self._in_control_frame = opcode.iscontrol()
        if not self._in_control_frame and self._received + payload_length > self._max_bytes:
            return CloseReason.MESSAGE_TOO_BIG
        compressed = rsv.rsv1 and self.negotiated and opcode in (Opcode.TEXT, Opcode.BINARY)
        if compressed:
            self._inflater = zlib.decompressobj(-zlib.MAX_WBITS, self._window)
        return RsvBits(compressed, False, False)

    def frame_inbound_payload_data(self, proto: Any, data: bytes) -> bytes | CloseReason:
        if self._in_control_frame:
            return data
        self._received += len(data)
        return self._inflate(data) if self._inflater else data

    def frame_inbound_complete(self, proto: Any, fin: bool) -> bytes | CloseReason | None:
        if self._in_control_frame or not fin:
            return None
        rest = self._inflate(SYNC_MARKER) if self._inflater else None
        self._received, self._inflated, self._inflater = 0, 0, None
        return rest

    def _inflate(self, data: bytes) -> bytes | CloseReason:
        try:
            plain: bytes = self._inflater.decompress(data, self._max_bytes - self._inflated + 1)
        except zlib.error:
            return CloseReason.PROTOCOL_ERROR
        self._inflated += len(plain)
        self._window = (self._window + plain[-self._window_bytes :])[-self._window_bytes :]
        return CloseReason.MESSAGE_TOO_BIG if self._inflated > self._max_bytes else plain

    def frame_outbound(
        self, proto: Any, opcode: Opcode, rsv: RsvBits, data: bytes, fin: bool
    ) -> tuple[RsvBits, bytes]:
        if len(data) < COMPRESS_MIN_BYTES:
            return rsv, data
        deflater = zlib.compressobj(COMPRESSION_LEVEL, zlib.DEFLATED, -zlib.MAX_WBITS)
        compressed = deflater.compress(data) + deflater.flush(zlib.Z_SYNC_FLUSH)
        return rsv._replace(rsv1=True), compressed.removesuffix(SYNC_MARKER)


# Unfragmented frames leave no state behind, so all connections can share these encoders.
_PLAIN = FrameProtocol(client=False, extensions=[])
_COMPRESSING = FrameProtocol(client=False, extensions=[_Deflate()])


def message_frame(data: Message, compressed: bool) -> bytes:
    """Encode a message as one frame. Short messages are never compressed."""
    return bytes((_COMPRESSING if compressed else _PLAIN).send_data(data))


def pong_frame(payload: bytes) -> bytes:
    """Encode the reply to a ping."""
    return bytes(_PLAIN.pong(payload))


def close_frame(code: int) -> bytes:
    """Encode a close frame."""
    return bytes(_PLAIN.close(code))


class Receiver:
    """The incoming half of a connection: validates the upgrade request, then reassembles the client's messages.

    response: the HTTP response to the upgrade request.
    accepted: whether that response accepts it.
    compressed: whether the client supports compressed messages.
    """

    __slots__ = ("_connection", "_parts", "accepted", "compressed", "response")

    def __init__(self, environ: dict[str, Any], max_bytes: int) -> None:
        handshake, deflate = WSConnection(ConnectionType.SERVER), _Deflate(max_bytes)
        # The WSGI server has already checked the host and the path.
        headers = [(b"host", b"synod")]
        for name in HANDSHAKE_HEADERS:
            if value := environ.get(f"HTTP_{name.upper().replace('-', '_')}"):
                headers.append((name.encode(), value.encode("latin-1")))
        try:
            handshake.initiate_upgrade_connection(headers, "/")
            self.response = handshake.send(events.AcceptConnection(extensions=[deflate]))
        except (RemoteProtocolError, h11.ProtocolError, UnicodeError) as error:
            rejection = getattr(error, "event_hint", None) or events.RejectConnection()
            self.response = WSConnection(ConnectionType.SERVER).send(rejection)
        self._connection = handshake.connection
        self.accepted, self.compressed = self._connection is not None, deflate.negotiated
        self._parts: list[Any] = []

    def receive(self, data: bytes) -> Iterator[Message | events.Event]:
        """Yield the messages and control events that `data` completes.

        Invalid or oversized input yields a `CloseConnection` with the code to send to the client.
        """
        assert self._connection is not None, "the handshake was rejected"
        self._connection.receive_data(data)
        for event in self._connection.events():
            if not isinstance(event, events.Message):
                yield event
                continue
            if event.data:
                self._parts.append(event.data)
            if event.message_finished:
                parts, self._parts = self._parts, []
                yield "".join(parts) if isinstance(event, events.TextMessage) else b"".join(parts)
