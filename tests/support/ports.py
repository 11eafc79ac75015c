"""Ports for the servers that tests start."""

from __future__ import annotations

import atexit
import socket
import sys


def reserve_port() -> int:
    """Bind port 0 and return the port, which stays bound until this process exits.

    The system assigns a bound port to no other socket, not even while its server restarts. A server can still listen
    on it, because both sockets set SO_REUSEADDR and this one never listens. On Windows, the server does not set
    that option, so the port is released.
    """
    reservation = socket.socket()
    atexit.register(reservation.close)
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind(("127.0.0.1", 0))
    port = int(reservation.getsockname()[1])
    if sys.platform == "win32":
        reservation.close()
    return port
