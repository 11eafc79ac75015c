"""Find the account behind a loopback connection, and decide whether a server without tokens answers it."""

from __future__ import annotations

import functools
import os
import socket
import struct
import sys
from contextlib import suppress

ROOT, NOBODY = 0, 65534
CLOSED = -1
"""Stands for the owner of a closed socket. If that were unknown, any account could write by closing at once."""
LOGIN_UIDS = range(1000, 60001)
"""The IDs that `useradd` gives to people by default. Services have lower ones."""

# From linux/sock_diag.h and linux/inet_diag.h. Unlike /proc/net/tcp, a query does not visit the other connections.
_NETLINK_SOCK_DIAG, _SOCK_DIAG_BY_FAMILY, _NLM_F_REQUEST = 4, 20, 1
_ALL_STATES, _NO_COOKIE, _LOOPBACK_INTERFACE = 0xFFFFFFFF, b"\xff" * 8, 1
_ESTABLISHED, _LISTEN = 1, 10
_REQUEST = struct.Struct("=IHH8x BB2xI 4s16s16sI8s")
"""An nlmsghdr and an inet_diag_req_v2: family, protocol, states, ports, addresses, interface and cookie."""
_RESPONSE = struct.Struct("=4xH10x xB2x48x12xII")
"""An nlmsghdr and an inet_diag_msg, of which these are read: type, state, user ID and inode."""

if sys.platform == "linux":
    import pwd

    def is_other_account(connection: socket.socket) -> bool:
        """Return whether a loopback connection is known to come from an account that needs a token.

        Raises ConnectionError if the client has closed its socket, which then has no owner.
        """
        uid = peer_uid(connection)
        if uid == CLOSED:
            raise ConnectionError
        return uid is not None and not is_trusted(uid)

    def is_trusted(uid: int) -> bool:
        """Trust this process's account and root. Root also trusts people, so that `sudo synod` works."""
        own = os.geteuid()
        return uid in (own, ROOT) or (own == ROOT and _is_login_account(uid))

    @functools.cache
    def _is_login_account(uid: int) -> bool:
        try:
            shell = pwd.getpwuid(uid).pw_shell
        except KeyError:
            return uid in LOGIN_UIDS  # A container does not know the accounts of its host.
        return uid >= LOGIN_UIDS.start and uid != NOBODY and not shell.endswith(("/nologin", "/false"))

    def peer_uid(connection: socket.socket) -> int | None:
        """Return the owner of the client's socket, or None if the kernel does not know it, or `CLOSED`.

        It does not know a client on Windows that reaches a server in WSL, and some sandboxes answer no query.
        """
        with suppress(OSError, struct.error):
            kind, state, uid, inode = _RESPONSE.unpack(_query_peer(connection))
            if kind == _SOCK_DIAG_BY_FAMILY and state != _LISTEN:
                # A closed socket has no inode, and may be reported as root's.
                return int(uid) if inode else CLOSED
        is_open = connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1)[0] == _ESTABLISHED
        return None if is_open else CLOSED

    def _query_peer(connection: socket.socket) -> bytes:
        """Ask the kernel for the socket at the other end. Without one, it returns a listener on that port or an error."""
        ends = connection.getpeername(), connection.getsockname()
        ports = struct.pack("!HH", *(end[1] for end in ends))
        addresses = [socket.inet_pton(connection.family, end[0]) for end in ends]
        header = _REQUEST.size, _SOCK_DIAG_BY_FAMILY, _NLM_F_REQUEST
        selection = connection.family, socket.IPPROTO_TCP, _ALL_STATES
        with socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, _NETLINK_SOCK_DIAG) as kernel:
            kernel.send(
                _REQUEST.pack(*header, *selection, ports, *addresses, _LOOPBACK_INTERFACE, _NO_COOKIE)
            )
            return kernel.recv(_RESPONSE.size)

else:

    def is_other_account(connection: socket.socket) -> bool:
        """Return False, because this system does not say who owns a connection."""
        return False
