"""A reverse proxy on the loopback interface, with the habits of real ones."""

from __future__ import annotations

import re
import socket
import socketserver
import threading
from contextlib import suppress
from urllib.parse import urlsplit


class Proxy(socketserver.ThreadingTCPServer):
    """Serves `target` under `prefix`, and answers 404 elsewhere. It closes each connection after one request.

    strip: remove the prefix from the path. rewrite_host: replace `Host` with the target's. websockets: forward them.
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
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *error):
        self.shutdown()
        self.server_close()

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
            with socket.create_connection((self.server.target.hostname, self.server.target.port)) as upstream:
                upstream.sendall(head.encode("latin-1"))
                threading.Thread(target=self._upload, args=(upstream,), daemon=True).start()
                while data := upstream.recv(65536):
                    self.wfile.write(data)
            self.request.shutdown(socket.SHUT_RDWR)

    def _upload(self, upstream):
        with suppress(OSError, ValueError):
            while data := self.rfile.read1():
                upstream.sendall(data)
            upstream.shutdown(socket.SHUT_RDWR)
