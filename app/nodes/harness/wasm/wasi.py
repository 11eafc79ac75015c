"""WASI preview 1 with a virtual clock, seeded randomness, the three standard streams and private files.

The module sees Maelstrom's plain protocol. Whenever it waits, this host ends a turn of the deterministic protocol.
"""

from __future__ import annotations

import os
import random
import struct
import zlib
from collections.abc import Callable, Sequence
from typing import BinaryIO, NoReturn

import msgspec

from app.nodes.harness.wasm.file_calls import FDSTAT, SUCCESS, FileCalls
from app.nodes.harness.wasm.filesystem import EINVAL, HOME, TMPDIR

EAGAIN, ENOSYS = 6, 52
STDIN, STDOUT, STDERR = 0, 1, 2
CLOCK, FD_READ = 0, 1
NONBLOCK, ABSOLUTE_TIME = 4, 1
SUBSCRIPTION = struct.Struct("<QB7xI4xQ8xH6x")
"""User data, event type, descriptor or clock, timeout, clock flags."""
EVENT = struct.Struct("<Q2xB5xQ8x")
"""User data, event type, available bytes."""

EPOCH_NS = 1_704_067_200 * 10**9
"""2024-01-01 UTC."""
SKEW_NS_MAX = 1_000_000
"""Clocks differ a little, because programs seed their random numbers with the time."""
READING_NS = 1_000
"""Reading the clock advances it, so that timestamps differ and a loop that watches the clock ends."""
WAKE_US_MAX = (1 << 53) - 1
BUFFER_BYTES_MAX = 8_000_000
SYNC_US = (500, 2_000)
DELAY_US_MAX = 900
CLIENT_DELAYED, OTHER_DELAYED = 2, 16
"""One input in this many is delayed. Those that arrive meanwhile are delivered with it, so their handlers overlap."""
ENVIRONMENT = (b"HOME=%b\0" % HOME, b"PWD=%b\0" % HOME, b"TMPDIR=%b\0" % TMPDIR)


class Envelope(msgspec.Struct):
    """The part of an input that concerns the host."""

    src: str
    time_us: int = 0


decode_envelope = msgspec.json.Decoder(Envelope).decode


class Wasi(FileCalls):
    """The system interface of one node. A call without a method of its name fails with ENOSYS.

    Stdin begins with a line that has the size of the file system's image, and the image. An empty line is a crash:
    the process prints the new image and exits.

    Attributes:
        _has_sent: The module has printed a message in this turn.
        _inputs: The number of inputs so far, including wake-ups.
        _cause: The number of the input that the module acts on. The end of a delay is not a cause.
    """

    def __init__(
        self,
        arguments: Sequence[str],
        seed: int,
        memory: Callable[[int, int], memoryview],
        clock: memoryview,
        streams: Sequence[BinaryIO],
    ) -> None:
        self._arguments = [os.fsencode(argument) + b"\0" for argument in arguments]
        self._seed, self._random = seed, random.Random(seed)
        self._stdin, self._stdout, self._stderr = streams
        self._origin_ns = clock[0] = EPOCH_NS + self._random.randrange(SKEW_NS_MAX)
        super().__init__(memory, clock, self._stdin.read(int(self._stdin.readline())))
        self._input, self._partial_line = bytearray(), bytearray()
        self._nonblocking = self._has_sent = False
        self._inputs = self._cause = 0
        self._exchange(b'{"type":"deterministic"}')

    def _exchange(self, control: bytes) -> str:
        """Send a control message, wait for the next input, and return its sender."""
        self._stdout.write(b'{"src":"","dest":"synod","body":%b}\n' % control)
        self._stdout.flush()
        line = self._stdin.readline()
        if line == b"\n":
            self._stdout.write(self._files.crash(random.Random(f"crash {self._seed}")))
        if len(line) <= 1:
            self.proc_exit(0)
        self._has_sent = False
        # The body comes last, and can be large.
        head, separator, body = line.partition(b',"body":')
        envelope = decode_envelope(head + b"}")
        self._clock[0] = max(self._clock[0], self._origin_ns + envelope.time_us * 1_000)
        self._inputs += 1
        if envelope.src != "synod":
            self._input += head.partition(b',"time_us":')[0] + separator + body
            self._cause = self._inputs
        return envelope.src

    def _end_turn(self, until_ns: int | None, fields: bytes = b"") -> str:
        wake_us = (
            b"null"
            if until_ns is None
            else b"%d" % min(WAKE_US_MAX, -((self._origin_ns - until_ns) // 1_000))
        )
        return self._exchange(b'{"type":"idle","wake_us":%b,"input":%d%b}' % (wake_us, self._cause, fields))

    def _idle(self, until_ns: int | None) -> None:
        """Wait for a message or a time."""
        sender = self._end_turn(until_ns)
        self._cause = self._inputs
        # The choice depends on the time, not on earlier inputs, so that shrinking a schedule keeps it.
        choice = zlib.crc32(b"%d" % self._clock[0], self._seed) * 0x9E3779B1 >> 16
        choice, delayed = divmod(choice, CLIENT_DELAYED if sender.startswith("c") else OTHER_DELAYED)
        if not delayed and sender != "synod":
            self._block(1 + choice % DELAY_US_MAX)

    def _block(self, duration_us: int, fields: bytes = b"") -> None:
        """Stop the module for some virtual time. Its inputs wait."""
        until_ns = self._clock[0] + duration_us * 1_000
        while self._clock[0] < until_ns:
            self._end_turn(until_ns, fields)

    def _wait_for_disk(self, overwrites: bool = False) -> None:
        """Let a crash come before a sync that follows a message or an overwrite. Other syncs are not worth a turn."""
        if self._has_sent or overwrites:
            self._block(self._random.randint(*SYNC_US), b',"syncing":true')

    def _store_sizes(self, strings: Sequence[bytes], count: int, size: int) -> int:
        self._store(count, len(strings))
        return self._store(size, sum(map(len, strings)))

    def _store_strings(self, strings: Sequence[bytes], pointers: int, address: int) -> int:
        for number, string in enumerate(strings):
            self._store(pointers + 4 * number, address)
            self._store_bytes(address, string)
            address += len(string)
        return SUCCESS

    def args_sizes_get(self, count: int, size: int) -> int:
        return self._store_sizes(self._arguments, count, size)

    def args_get(self, pointers: int, address: int) -> int:
        return self._store_strings(self._arguments, pointers, address)

    def environ_sizes_get(self, count: int, size: int) -> int:
        return self._store_sizes(ENVIRONMENT, count, size)

    def environ_get(self, pointers: int, address: int) -> int:
        return self._store_strings(ENVIRONMENT, pointers, address)

    def clock_res_get(self, clock: int, result: int) -> int:
        return self._store(result, READING_NS, 8)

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

    def fd_fdstat_get(self, fd: int, result: int) -> int:
        """Make stdin non-blocking for a module that asks. Go then runs other goroutines while one reads."""
        if fd > STDERR:
            return super().fd_fdstat_get(fd, result)
        self._nonblocking |= fd == STDIN
        return self._store_bytes(result, FDSTAT.pack(0, NONBLOCK if fd == STDIN else 0, 0, 0))

    def fd_fdstat_set_flags(self, fd: int, flags: int) -> int:
        if fd > STDERR:
            return super().fd_fdstat_set_flags(fd, flags)
        if fd == STDIN:
            self._nonblocking = bool(flags & NONBLOCK)
        return SUCCESS

    def fd_read(self, fd: int, vectors: int, count: int, result: int) -> int:
        if fd != STDIN:
            return super().fd_read(fd, vectors, count, result)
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
            return super().fd_write(fd, vectors, count, result)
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
        self._has_sent |= end > 0

    def poll_oneoff(self, subscriptions: int, events: int, count: int, result: int) -> int:
        if not count:
            return EINVAL
        waits, started_ns = self._memory(subscriptions, count * SUBSCRIPTION.size), self._clock[0]
        while True:
            ready, wake_ns = [], None
            for data, kind, fd, timeout_ns, flags in SUBSCRIPTION.iter_unpack(waits):
                due_ns = timeout_ns if flags & ABSOLUTE_TIME else started_ns + timeout_ns
                if kind == CLOCK and due_ns > self._clock[0]:
                    wake_ns = min(due_ns, wake_ns or due_ns)
                elif self._input or kind != FD_READ or fd != STDIN:
                    ready.append(EVENT.pack(data, kind, len(self._input)))
            if ready:
                self._store_bytes(events, b"".join(ready))
                return self._store(result, len(ready))
            self._idle(wake_ns)
