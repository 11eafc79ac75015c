"""Viewers who poll can share a run with viewers on WebSockets."""

from unittest.mock import Mock

from app.server.streaming.packets import RawPacket
from app.server.streaming.transport import SocketTransport


def test_each_viewer_gets_the_encoding_of_its_transport() -> None:
    server, sent = Mock(packet_class=RawPacket), []
    server.manager.get_participants.return_value = [("a", "websocket"), ("b", "polling")]
    server.eio.send_packet = lambda sid, packet: sent.append(packet.encode(b64=sid == "polling"))
    SocketTransport(server).send("frame", {}, "run")
    assert list(map(type, sent)) == [bytes, str]
