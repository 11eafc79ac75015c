"""Implement `hub.Line` over Socket.IO, bypassing its queues when a socket can accept data immediately."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any
from weakref import WeakValueDictionary

from engineio.packet import MESSAGE, NOOP, Packet
from socketio import Server
from socketio.packet import EVENT

from app.server.streaming.connection import FrameEncoder, WebSocket
from app.server.streaming.handoff import FD_PASSING_SUPPORTED, DelegatedWebSocket, SenderProcess
from app.server.streaming.live import NAMESPACE
from app.server.streaming.websocket import CONNECTION, Message

DIRECT_CONNECTIONS_MAX = 50
"""Connections beyond this number are written by the sender process."""
KEEPALIVE_S = 3
"""The interval between Engine.IO noops. A page reconnects after 10 s without a packet (static/src/wire/network.ts).

Unlike pings, they need no reply, so the server does not drop a busy or slow client any sooner.
"""
ANNOUNCED_BYTES_MIN = 64_000
"""A noop states the size of a packet this large, so that a page on a slow link waits for it."""


class SocketTransport:
    """`hub.Line` over Socket.IO. Sending to a viewer that has just left is not an error; `disconnect` follows."""

    def __init__(self, server: Server, namespace: str = NAMESPACE) -> None:
        self._server, self._namespace = server, namespace
        self._frames = FrameEncoder()
        self._direct: dict[str, WebSocket] = {}
        self._sender: SenderProcess | None = None
        self._sockets: WeakValueDictionary[str, Any] = WeakValueDictionary()
        self._primary = self
        self._is_keeping_alive = False

    def for_namespace(self, namespace: str) -> SocketTransport:
        """Return a transport for another namespace that shares these connections."""
        transport = SocketTransport(self._server, namespace)
        transport._primary, transport._direct = self, self._direct
        return transport

    def install(self) -> None:
        """Make Engine.IO use our WebSocket for requests from the built-in server, and its own for all others.

        Also send keepalives while there are connections.
        """
        engine = self._server.eio
        default, on_connect = engine._async["websocket"], engine.handlers["connect"]

        def connect(eio_sid: str, environ: dict[str, Any]) -> Any:
            if not self._is_keeping_alive:
                self._is_keeping_alive = True
                engine.start_background_task(self._keep_alive)
            return on_connect(eio_sid, environ)

        def websocket(handler: Callable[[Any], Any], server: Any) -> Callable[..., Any]:
            # The handler is a bound method of this connection's Engine.IO socket.
            socket = handler.__self__  # type: ignore[attr-defined]

            def serve(environ: dict[str, Any], start_response: Any) -> Any:
                if CONNECTION not in environ:
                    return default(handler, server)(environ, start_response)
                direct = self._connect(environ, socket, server.max_http_buffer_size)
                self._direct[socket.sid] = direct
                try:
                    return handler(direct)
                finally:
                    del self._direct[socket.sid]
                    direct.release()

            return serve

        engine._async = {**engine._async, "websocket": websocket}
        engine.on("connect", connect)

    def _keep_alive(self) -> None:
        engine = self._server.eio
        try:
            while engine.sockets:
                engine.sleep(KEEPALIVE_S)
                sockets = [one for one in list(engine.sockets.values()) if one.connected and not one.closed]
                self._send_packet([one.sid for one in sockets if one.queue.empty()], NOOP, None)
        finally:
            self._is_keeping_alive = False

    def _connect(self, environ: dict[str, Any], socket: Any, max_bytes: int) -> WebSocket:
        if len(self._direct) < DIRECT_CONNECTIONS_MAX or not FD_PASSING_SUPPORTED:
            return WebSocket(environ, socket, self._frames, max_bytes)
        if self._sender is None or self._sender.lost:
            self._sender = SenderProcess()
        return DelegatedWebSocket(environ, socket, self._frames, max_bytes, self._sender)

    def send(self, event: str, data: dict[str, Any], to: str) -> None:
        encoded = self._server.packet_class(EVENT, namespace=self._namespace, data=[event, data]).encode()
        eio_sids = [eio_sid for _, eio_sid in self._server.manager.get_participants(self._namespace, to)]
        if len(encoded) >= ANNOUNCED_BYTES_MIN:
            self._send_packet(eio_sids, NOOP, str(len(encoded)))
        self._send_packet(eio_sids, MESSAGE, encoded)

    def _send_packet(self, eio_sids: list[str], packet_type: int, data: Message | None) -> None:
        encoded = Packet(packet_type, data).encode()
        for eio_sid in eio_sids:
            direct = self._direct.get(eio_sid)
            if direct is None or not direct.push(encoded):
                # A packet caches its encoding, which differs between polling and WebSockets.
                self._server.eio.send_packet(eio_sid, Packet(packet_type, data))
        if self._primary._sender is not None:
            self._primary._sender.flush()

    def enter(self, sid: str, room: str) -> None:
        if self._server.manager.is_connected(sid, self._namespace):
            self._server.enter_room(sid, room, namespace=self._namespace)

    def leave(self, sid: str, room: str) -> None:
        self._server.leave_room(sid, room, namespace=self._namespace)

    def disconnect(self, sid: str) -> None:
        self._server.disconnect(sid, namespace=self._namespace)

    def backlog(self, sid: str) -> int:
        socket = self._sockets.get(sid) or self._socket(sid)
        return 0 if socket is None else int(socket.queue.qsize())

    def _socket(self, sid: str) -> Any:
        """Look up and weakly cache the Engine.IO socket, which is needed for every viewer on every frame."""
        if not self._server.manager.is_connected(sid, self._namespace):
            return None
        eio_sid = self._server.manager.eio_sid_from_sid(sid, self._namespace)
        socket = self._server.eio.sockets.get(eio_sid)
        if socket is not None:
            self._sockets[sid] = socket
        return socket
