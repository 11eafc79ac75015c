"""A process that loads a module once and forks for each node, because starting Python takes longer than a test.

A request is one number. With three file descriptors it is the seed of a new node, and the response is its PID,
or a negative error number. Without any it is a PID, and the response is that process's exit status. A response repeats
its request first.
"""

from __future__ import annotations

import atexit
import errno
import gc
import mmap
import os
import socket
import struct
import subprocess
import sys
from collections.abc import Sequence
from contextlib import suppress
from functools import cache
from typing import IO

from app.environment.release import ROOT
from app.i18n import translate

assert sys.platform != "win32"

NUMBER, RESPONSE = struct.Struct("q"), struct.Struct("qq")


class ForkServer:
    """The handle on the server, which exits when this process does."""

    def __init__(self, module: str, arguments: Sequence[str]) -> None:
        self._socket, remote = socket.socketpair()
        with remote:
            self._process = subprocess.Popen(
                [sys.executable, "-m", __name__, module, *arguments],
                stdin=remote.fileno(),
                stdout=subprocess.DEVNULL,
                cwd=ROOT,
                start_new_session=True,
            )
        atexit.register(self._close)

    def request(self, number: int, fds: Sequence[int] = ()) -> int:
        """Send a request and return its response. Raises OSError if the server has exited or cannot start a node."""
        with suppress(ConnectionError):
            socket.send_fds(self._socket, [NUMBER.pack(number)], fds)
            while response := self._socket.recv(RESPONSE.size):
                requested, result = RESPONSE.unpack(response)
                if requested != number:
                    continue  # Ctrl-C may have left an earlier response unread.
                if fds and result < 0:
                    raise OSError(-result, translate("error-program-runtime", problem=os.strerror(-result)))
                return int(result)
        raise OSError(errno.EIO, translate("error-program-runtime-exited"))

    def _close(self) -> None:
        self._socket.close()
        self._process.wait()


_server = cache(ForkServer)


class ForkedProcess:
    """A node in its own process group, with the part of `subprocess.Popen` that `NodeProcess` uses.

    Args:
        image: The node's files, from `crash`. Empty for a new node.
    """

    stdin: IO[bytes] | None
    stdout: IO[bytes] | None
    stderr: IO[bytes] | None

    def __init__(self, module: str, arguments: tuple[str, ...], seed: int, image: bytes) -> None:
        self._server = _server(module, arguments)
        self._status: int | None = None
        stdin, stdout, stderr = os.pipe(), os.pipe(), os.pipe()
        self.stdin = os.fdopen(stdin[1], "wb", 0)
        self.stdout, self.stderr = os.fdopen(stdout[0], "rb", 0), os.fdopen(stderr[0], "rb", 0)
        remote = stdin[0], stdout[1], stderr[1]
        try:
            self.pid = self._server.request(seed, remote)
        except OSError:
            for pipe in (self.stdin, self.stdout, self.stderr):
                pipe.close()
            raise
        finally:
            for fd in remote:
                os.close(fd)
        self._stdin_fd, self._stdout_fd = stdin[1], stdout[0]
        with suppress(BrokenPipeError), open(self._stdin_fd, "wb", closefd=False) as writer:
            writer.write(b"%d\n%b" % (len(image), image))

    def crash(self) -> bytes:
        """End a node that waits for input, and return the image of its durable files. Raises OSError."""
        os.set_blocking(self._stdout_fd, True)
        with suppress(BrokenPipeError), open(self._stdout_fd, "rb", closefd=False) as pipe:
            os.write(self._stdin_fd, b"\n")
            image = pipe.read()
            if self.wait() == 0:
                return image
        raise OSError(errno.EIO, translate("error-program-runtime-exited"))

    def wait(self, timeout: float | None = None) -> int:
        """Return the exit status. No timeout is needed, because a module cannot close its stdout without exiting."""
        if self._status is None:
            self._status = self._server.request(self.pid)
        return self._status


def _fork() -> int:
    """Fork, or return a negative error number if a node could not reserve its own memory and the clock's."""
    from app.nodes.harness.wasm.runtime import GUARD_BYTES, MEMORY_BYTES_MAX

    try:
        mmap.mmap(-1, 2 * (MEMORY_BYTES_MAX + 2 * GUARD_BYTES), mmap.MAP_PRIVATE, prot=0).close()
        return os.fork()
    except OSError:
        return -errno.ENOMEM


def _serve(module: str, arguments: Sequence[str]) -> None:
    from app.nodes.harness.wasm.runtime import Runtime

    runtime, connection = Runtime(module), socket.socket(fileno=0)
    connection.setblocking(True)
    gc.freeze()
    while True:
        request, fds, _, _ = socket.recv_fds(connection, NUMBER.size, 3)
        if not request:
            return
        (number,) = NUMBER.unpack(request)
        if not fds:
            response = os.waitstatus_to_exitcode(os.waitpid(number, 0)[1])
        elif (response := _fork()) > 0:
            os.setpgid(response, response)
        elif response == 0:
            try:
                connection.close()
                streams = os.fdopen(fds[0], "rb"), os.fdopen(fds[1], "wb"), os.fdopen(fds[2], "wb")
                runtime.run(arguments, number, streams)
            finally:
                os._exit(1)
        for fd in fds:
            os.close(fd)
        connection.sendall(RESPONSE.pack(number, response))


if __name__ == "__main__":
    with suppress(ConnectionError):
        _serve(sys.argv[1], sys.argv[2:])
