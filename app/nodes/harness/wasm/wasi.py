"""WASI preview 1 with a virtual clock, seeded randomness and only the three standard streams.

The module sees Maelstrom's plain protocol. Whenever it waits, this host ends a turn of the deterministic protocol.
"""

from __future__ import annotations

import json
import os
import random
import struct
from collections.abc import Callable, Iterator, Sequence
from typing import BinaryIO, NoReturn

SUCCESS, EAGAIN, EBADF, EINVAL, ENOSYS = 0, 6, 8, 28, 52
STDIN, STDOUT, STDERR = 0, 1, 2
CLOCK, FD_READ = 0, 1
NONBLOCK, ABSOLUTE_TIME = 4, 1
SUBSCRIPTION = struct.Struct("<QB7xI4xQ8xH6x")
"""User data, event type, descriptor or clock, timeout, clock flags."""
EVENT = struct.Struct("<Q2xB5xQ8x")
"""User data, event type, available bytes."""
IOVEC, FDSTAT = struct.Struct("<II"), struct.Struct("<2xH20x")

EPOCH_NS = 1_704_067_200 * 10**9
"""2024-01-01 UTC."""
SKEW_NS_MAX = 1_000_000
"""Clocks differ a little, because programs seed their random numbers with the time."""
READING_NS = 1_000
"""Reading the clock advances it, so that timestamps differ and a loop that watches the clock ends."""
WAKE_US_MAX = (1 << 53) - 1
BUFFER_BYTES_MAX = 8_000_000

CALLS = (
    "args_get", "args_sizes_get", "clock_res_get", "clock_time_get", "environ_get", "environ_sizes_get",
    "fd_fdstat_get", "fd_fdstat_set_flags", "fd_prestat_get", "fd_read", "fd_write", "poll_oneoff", "proc_exit",
    "random_get", "sched_yield",
)  # fmt: skip
"""The methods of `Wasi` that a module can import. All other calls fail with ENOSYS."""


class Wasi:
    """The system interface of one node.

    Args:
        memory: Returns the module's bytes at an address and of a length. Raises IndexError.
    """

    def __init__(
        self,
        arguments: Sequence[str],
        seed: int,
        memory: Callable[[int, int], memoryview],
        streams: Sequence[BinaryIO],
    ) -> None:
        self._arguments = [os.fsencode(argument) + b"\0" for argument in arguments]
        self._memory, self._random = memory, random.Random(seed)
        self._stdin, self._stdout, self._stderr = streams
        self._now_ns = self._origin_ns = EPOCH_NS + self._random.randrange(SKEW_NS_MAX)
        self._input, self._partial_line = bytearray(), bytearray()
        self._nonblocking = False
        self._exchange(b'{"type":"deterministic"}')

    def _exchange(self, control: bytes) -> None:
        """Send a control message, and wait for the next input."""
        self._stdout.write(b'{"src":"","dest":"synod","body":%b}\n' % control)
        self._stdout.flush()
        line = self._stdin.readline()
        if not line:
            self.proc_exit(0)
        # The body comes last, and can be large.
        head, separator, body = line.partition(b',"body":')
        envelope = json.loads(head + b"}")
        self._now_ns = max(self._now_ns, self._origin_ns + envelope.get("time_us", 0) * 1_000)
        if envelope["src"] != "synod":
            self._input += head.partition(b',"time_us":')[0] + separator + body

    def _idle(self, until_ns: int | None) -> None:
        wake_us = (
            b"null"
            if until_ns is None
            else b"%d" % min(WAKE_US_MAX, -((self._origin_ns - until_ns) // 1_000))
        )
        self._exchange(b'{"type":"idle","wake_us":%b}' % wake_us)

    def _store(self, address: int, value: int, size: int = 4) -> int:
        self._memory(address, size)[:] = value.to_bytes(size, "little")
        return SUCCESS

    def _buffers(self, vectors: int, count: int) -> Iterator[memoryview]:
        return (
            self._memory(*vector) for vector in IOVEC.iter_unpack(self._memory(vectors, count * IOVEC.size))
        )

    def args_sizes_get(self, count: int, size: int) -> int:
        self._store(count, len(self._arguments))
        return self._store(size, sum(map(len, self._arguments)))

    def args_get(self, pointers: int, address: int) -> int:
        for number, argument in enumerate(self._arguments):
            self._store(pointers + 4 * number, address)
            self._memory(address, len(argument))[:] = argument
            address += len(argument)
        return SUCCESS

    def environ_sizes_get(self, count: int, size: int) -> int:
        self._store(count, 0)
        return self._store(size, 0)

    def environ_get(self, pointers: int, address: int) -> int:
        return SUCCESS

    def clock_res_get(self, clock: int, result: int) -> int:
        return self._store(result, READING_NS, 8)

    def clock_time_get(self, clock: int, precision: int, result: int) -> int:
        self._now_ns += READING_NS
        return self._store(result, self._now_ns, 8)

    def random_get(self, address: int, size: int) -> int:
        target = self._memory(address, size)
        target[:] = self._random.randbytes(size)
        return SUCCESS

    def sched_yield(self) -> int:
        return SUCCESS

    def proc_exit(self, status: int) -> NoReturn:
        self._stdout.flush()
        os._exit(status & 0xFF)

    def abort(self, error: Exception) -> NoReturn:
        """Exit after a trap or an invalid call."""
        try:
            self._stderr.write(f"{error}\n".encode())
            self._stderr.flush()
        finally:
            os._exit(1)

    def fd_prestat_get(self, fd: int, result: int) -> int:
        """Report that no directory is open."""
        return EBADF

    def fd_fdstat_get(self, fd: int, result: int) -> int:
        """Make stdin non-blocking for a module that asks. Go then runs other goroutines while one reads."""
        if fd not in (STDIN, STDOUT, STDERR):
            return EBADF
        self._nonblocking |= fd == STDIN
        self._memory(result, FDSTAT.size)[:] = FDSTAT.pack(NONBLOCK if fd == STDIN else 0)
        return SUCCESS

    def fd_fdstat_set_flags(self, fd: int, flags: int) -> int:
        if fd == STDIN:
            self._nonblocking = bool(flags & NONBLOCK)
        return SUCCESS

    def fd_read(self, fd: int, vectors: int, count: int, result: int) -> int:
        if fd != STDIN:
            return EBADF
        while not self._input:
            if self._nonblocking:
                return EAGAIN
            self._idle(None)
        available = len(self._input)
        for buffer in self._buffers(vectors, count):
            size = min(len(buffer), len(self._input))
            buffer[:size] = self._input[:size]
            del self._input[:size]
        return self._store(result, available - len(self._input))

    def fd_write(self, fd: int, vectors: int, count: int, result: int) -> int:
        if fd not in (STDOUT, STDERR):
            return EBADF
        written = 0
        for buffer in self._buffers(vectors, count):
            written += len(buffer)
            if fd == STDERR:
                self._stderr.write(buffer)
                self._stderr.flush()
            else:
                self._write_lines(buffer)
        return self._store(result, written)

    def _write_lines(self, data: memoryview) -> None:
        """Hold back an unfinished line, which a control message would corrupt. Synod rejects one that is too long."""
        pending = self._partial_line
        pending += data
        end = len(pending) if len(pending) > BUFFER_BYTES_MAX else pending.rfind(b"\n") + 1
        self._stdout.write(pending[:end])
        del pending[:end]

    def poll_oneoff(self, subscriptions: int, events: int, count: int, result: int) -> int:
        if not count:
            return EINVAL
        waits = [
            (data, kind, timeout_ns if flags & ABSOLUTE_TIME else self._now_ns + timeout_ns)
            for data, kind, _, timeout_ns, flags in SUBSCRIPTION.iter_unpack(
                self._memory(subscriptions, count * SUBSCRIPTION.size)
            )
        ]
        while not (ready := [(data, kind) for data, kind, due_ns in waits if self._is_ready(kind, due_ns)]):
            self._idle(min((due_ns for _, kind, due_ns in waits if kind == CLOCK), default=None))
        packed = b"".join(EVENT.pack(data, kind, len(self._input)) for data, kind in ready)
        self._memory(events, len(packed))[:] = packed
        return self._store(result, len(ready))

    def _is_ready(self, kind: int, due_ns: int) -> bool:
        return due_ns <= self._now_ns if kind == CLOCK else kind != FD_READ or bool(self._input)
