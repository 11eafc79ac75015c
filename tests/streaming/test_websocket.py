"""WebSocket handshakes and frames, checked against an independent client implementation."""

from __future__ import annotations

import zlib

import pytest
from hypothesis import given
from hypothesis import strategies as st
from websocket import ABNF
from wsproto.events import CloseConnection, Ping

from app.server.streaming.websocket import COMPRESS_MIN_BYTES, Receiver, message_frame
from tests.support.websocket import UPGRADE

MAX_BYTES = 100_000
TEXT, BINARY, CLOSE, PING = 1, 2, 8, 9
PROTOCOL_ERROR, INVALID_UTF8, TOO_BIG = 1002, 1007, 1009


def connect(extensions: str = "permessage-deflate") -> Receiver:
    return Receiver({**UPGRADE, "HTTP_SEC_WEBSOCKET_EXTENSIONS": extensions}, MAX_BYTES)


def client_frame(data: bytes | str, opcode: int = BINARY, final: int = 1, compressed: int = 0) -> bytes:
    """Encode a client's frame."""
    frame = ABNF(final, compressed, 0, 0, opcode, 1, data.encode() if isinstance(data, str) else data)
    encoded = frame.format()
    assert isinstance(encoded, bytes)
    return encoded


def compress(data: bytes) -> bytes:
    """Compress a payload as RFC 7692 specifies."""
    deflate = zlib.compressobj(wbits=-15)
    return (deflate.compress(data) + deflate.flush(zlib.Z_SYNC_FLUSH))[:-4]


MESSAGES = st.lists(st.binary(max_size=300) | st.text(max_size=90) | st.just(b"long" * 20_000), max_size=4)


@pytest.mark.slow
@given(messages=MESSAGES, cuts=st.lists(st.integers(0, 2_000), max_size=12), compressed=st.booleans())
def test_messages_are_reassembled_from_any_chunks(
    messages: list[bytes | str], cuts: list[int], compressed: bool
) -> None:
    stream = b""
    for message in messages:
        plain = message.encode() if isinstance(message, str) else message
        data = compress(plain) if compressed else plain
        kind, half = TEXT if isinstance(message, str) else BINARY, len(data) // 2
        stream += (
            client_frame(data[:half], kind, 0, int(compressed))
            + client_frame(b"?", PING)
            + client_frame(data[half:], 0)
        )
    reader, events = connect("permessage-deflate" if compressed else ""), []
    for cut in [*cuts, len(stream)]:
        events += reader.receive(stream[:cut])
        stream = stream[cut:]
    assert [event for event in events if not isinstance(event, Ping)] == messages
    assert [event for event in events if isinstance(event, Ping)] == [Ping(b"?")] * len(messages)


@pytest.mark.parametrize(
    ("stream", "code"),
    [
        (message_frame(b"not masked", compressed=False), PROTOCOL_ERROR),
        (client_frame(b"goes on with nothing", 0), PROTOCOL_ERROR),
        (client_frame(b"one", final=0) + client_frame(b"and another"), PROTOCOL_ERROR),
        (b"\x83" + client_frame(b"no such kind")[1:], PROTOCOL_ERROR),
        (client_frame(b"x" * 126, PING), PROTOCOL_ERROR),
        (client_frame(b"in parts", CLOSE, final=0), PROTOCOL_ERROR),
        (client_frame(b"no deflate at all", compressed=1), PROTOCOL_ERROR),
        (client_frame(b"\xff", TEXT), INVALID_UTF8),
        (client_frame(b"x" * (MAX_BYTES + 1))[:20], TOO_BIG),
        (client_frame(b"x" * MAX_BYTES, final=0) + client_frame(b"x", 0), TOO_BIG),
        (client_frame(compress(b"x" * (MAX_BYTES + 1)), compressed=1), TOO_BIG),
    ],
    # Masks are random, so the streams cannot serve as test IDs.
    ids=[
        "not masked", "unexpected continuation", "interleaved message", "unknown opcode", "long ping", "fragmented close",
        "not deflated", "invalid UTF-8", "too big", "too big in fragments", "too big when decompressed",
    ],
)  # fmt: skip
def test_invalid_frame_closes_the_connection_with_its_code(stream: bytes, code: int) -> None:
    (event,) = connect().receive(stream)
    assert isinstance(event, CloseConnection)
    assert event.code == code


def test_compressed_frame_is_rejected_unless_negotiated() -> None:
    (event,) = connect("").receive(client_frame(compress(b"x"), compressed=1))
    assert event == CloseConnection(PROTOCOL_ERROR, "Reserved bit set unexpectedly")


def test_size_limit_applies_to_each_message_separately() -> None:
    largest = b"x" * MAX_BYTES
    assert (
        list(connect().receive((client_frame(largest) + client_frame(compress(largest), compressed=1)) * 2))
        == [largest] * 4
    )


@pytest.mark.parametrize("size", [0, 125, 126, 65_535, 65_536])
@pytest.mark.parametrize("compressed", [False, True])
def test_outgoing_frames_follow_the_rfc(size: int, compressed: bool) -> None:
    data = (b"abcdefg" * size)[:size]
    encoded = message_frame(data, compressed)
    head, length = encoded[0], encoded[1]
    offset = {126: 4, 127: 10}.get(length, 2)
    assert int.from_bytes(encoded[2:offset], "big") == len(encoded) - offset if offset > 2 else length == size
    is_compressed = bool(head & 0x40)
    assert is_compressed == (compressed and size >= COMPRESS_MIN_BYTES)
    payload = encoded[offset:]
    assert (
        zlib.decompress(payload + b"\x00\x00\xff\xff\x03\x00", wbits=-15) if is_compressed else payload
    ) == data


def test_handshake_matches_the_example_in_the_rfc() -> None:
    assert b"Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n" in connect().response


@pytest.mark.parametrize(
    ("header", "value", "status"),
    [
        ("HTTP_SEC_WEBSOCKET_KEY", "", 400),
        ("HTTP_SEC_WEBSOCKET_VERSION", "8", 426),
        ("HTTP_UPGRADE", "h2c", 400),
        ("HTTP_SEC_WEBSOCKET_KEY", "a\nb", 400),
        ("HTTP_SEC_WEBSOCKET_EXTENSIONS", "\xff", 400),
    ],
)
def test_invalid_handshake_is_rejected(header: str, value: str, status: int) -> None:
    receiver = Receiver({**UPGRADE, header: value}, MAX_BYTES)
    assert not receiver.accepted
    assert receiver.response.startswith(b"HTTP/1.1 %d " % status)


@pytest.mark.parametrize(
    ("offer", "accepted"),
    [
        ("", False),
        ("permessage-deflate", True),
        ("permessage-deflate; client_max_window_bits", True),
        ("permessage-deflate; server_max_window_bits=10", False),
        ("permessage-deflate; server_max_window_bits=10, permessage-deflate", True),
        ("x-webkit-deflate-frame", False),
    ],
)
def test_compression_is_negotiated(offer: str, accepted: bool) -> None:
    receiver = connect(offer)
    assert receiver.compressed == (b"permessage-deflate" in receiver.response) == accepted


@pytest.mark.parametrize(
    ("offer", "bits"), [("permessage-deflate", 15), ("permessage-deflate; client_max_window_bits", 10)]
)
def test_client_may_refer_to_its_earlier_messages(offer: str, bits: int) -> None:
    receiver, deflate = connect(offer), zlib.compressobj(wbits=-bits)
    assert (b"client_max_window_bits=10" in receiver.response) == (bits == 10)
    for number in range(200):
        message = f"the same words in message {number}".encode()
        payload = (deflate.compress(message) + deflate.flush(zlib.Z_SYNC_FLUSH))[:-4]
        assert list(receiver.receive(client_frame(payload, compressed=1))) == [message]
