"""A reverse proxy on the loopback interface, with the habits of real ones."""

from __future__ import annotations

import re
import socket
import socketserver
import threading
from contextlib import suppress
from dataclasses import dataclass
from urllib.parse import urlsplit


class Proxy(socketserver.ThreadingTCPServer):
    """Serves `target` under `prefix`, and answers 404 elsewhere. It closes each connection after one request.

    strip: remove the prefix from the path. rewrite_host: replace `Host` with the target's.
    websockets: True to forward them, False to refuse them, "hang" to ignore the upgrade, or "mute" to forward only its
    response.
    """

    daemon_threads = True
    request_queue_size = 64

    def __init__(self, target, prefix="", strip=True, rewrite_host=False, websockets=True):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.target, self.prefix, self.strip = urlsplit(target), prefix, strip
        self.rewrite_host, self.websockets = rewrite_host, websockets
        self.url = f"http://127.0.0.1:{self.server_address[1]}{prefix}"
        self.outside = []
        """The requested paths that lack the prefix."""
        self.links = []
        self.flowing = threading.Event()
        """Clear it to stall all connections, and set it to deliver what has been held."""
        self.flowing.set()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *error):
        self.flowing.set()
        self.shutdown()
        self.server_close()

    def drop(self, requests=True):
        """Discard what the open WebSockets receive, and with `requests` what they send, without closing them."""
        for link in self.links:
            link.loses_responses |= link.is_websocket
            link.loses_requests |= link.is_websocket and requests

    def rewrite(self, head):
        """Return the request head for the target, or None if it is not forwarded."""
        method, path, rest = head.split(" ", 2)
        if not path.startswith(f"{self.prefix}/"):
            self.outside.append(path)
            return None
        if "upgrade: websocket" not in rest.lower():
            rest = re.sub(r"(?im)^connection: .*\r\n", "", rest).replace(
                "\r\n", "\r\nConnection: close\r\n", 1
            )
        elif not self.websockets:
            return None
        if self.rewrite_host:
            rest = re.sub(r"(?im)^host: .*\r", f"Host: {self.target.netloc}\r", rest)
        return f"{method} {path.removeprefix(self.prefix) if self.strip else path} {rest}"


@dataclass
class _Link:
    is_websocket: bool
    loses_requests: bool = False
    loses_responses: bool = False


class _Handler(socketserver.StreamRequestHandler):
    def handle(self):
        lines = []
        with suppress(OSError):
            while (line := self.rfile.readline()).strip():
                lines.append(line)
            if not lines:
                return
            head = self.server.rewrite(b"".join([*lines, line]).decode("latin-1"))
            if head is None:
                self.wfile.write(b"HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
                return
            link = _Link("upgrade: websocket" in head.lower())
            self.server.links.append(link)
            if link.is_websocket and self.server.websockets == "hang":
                self.rfile.read()
                return
            with socket.create_connection((self.server.target.hostname, self.server.target.port)) as upstream:
                self.server.flowing.wait()
                upstream.sendall(head.encode("latin-1"))
                threading.Thread(target=self._upload, args=(upstream, link), daemon=True).start()
                self._download(upstream, link)
            if link.loses_responses:
                self.rfile.read()
            self.request.shutdown(socket.SHUT_RDWR)

    def _download(self, upstream, link):
        while data := upstream.recv(65536):
            self.server.flowing.wait()
            if link.loses_responses:
                continue
            if link.is_websocket and self.server.websockets == "mute":
                data = b"".join(data.partition(b"\r\n\r\n")[:2])
                link.loses_requests = link.loses_responses = True
            self.wfile.write(data)

    def _upload(self, upstream, link):
        with suppress(OSError, ValueError):
            while data := self.rfile.read1():
                self.server.flowing.wait()
                if not link.loses_requests:
                    upstream.sendall(data)
            upstream.shutdown(socket.SHUT_RDWR)
