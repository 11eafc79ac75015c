"""`python -m app.experiments.workers.main`: reads jobs from stdin and writes results as length-prefixed MessagePack.

It exits when stdin closes, even during a job, because the parent is then gone (possibly by `kill -9`).
"""

from __future__ import annotations

import os
import select
import signal
import struct
import sys
import threading
import traceback
from typing import Any, BinaryIO

import msgspec

from app.environment.gc_threshold import pause_collection, resume_collection
from app.experiments.workers.jobs import JOBS, run_job

LENGTH = struct.Struct(">I")
NICE = 5
"""At this priority, a worker still gets a quarter of a CPU when competing with a busy process.

A low-priority worker adds as much again, and so gets a quarter when competing with another worker.
"""


def read(stream: BinaryIO) -> Any:
    """Read the next message, or return None at the end of the stream."""
    header = _read_exactly(stream, LENGTH.size)
    if header is None:
        return None
    payload = _read_exactly(stream, LENGTH.unpack(header)[0])
    return None if payload is None else msgspec.msgpack.decode(payload, strict=False)


def write(stream: BinaryIO, message: Any) -> None:
    """Send a message."""
    payload = msgspec.msgpack.encode(message)
    stream.write(LENGTH.pack(len(payload)) + payload)
    stream.flush()


def _read_exactly(stream: BinaryIO, count: int) -> bytes | None:
    """Read exactly `count` bytes, or return None if the stream ends first."""
    parts = b""
    while len(parts) < count:
        part = stream.read(count - len(parts))
        if not part:
            return None
        parts += part
    return parts


def exit_when_closed(descriptor: int) -> None:
    """Exit the process as soon as the write end of this pipe closes. The watcher thread is idle until then."""
    if not hasattr(select, "poll"):
        return  # Without poll (on Windows), the closed pipe is noticed after the current job.
    poll = select.poll()
    # Register no events: a hang-up is always reported, and pending data is not.
    poll.register(descriptor, 0)

    def watch() -> None:
        poll.poll()
        os._exit(0)

    threading.Thread(target=watch, name="asker", daemon=True).start()


def main() -> None:
    """Run jobs until stdin closes."""
    if hasattr(os, "nice"):  # On Windows, the parent sets the priority.
        os.nice(NICE)
    # Leave Ctrl-C to the parent, which stops this process by closing its stdin.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    exit_when_closed(sys.stdin.fileno())
    pause_collection()
    from app.scenarios.plugin_files import load_plugins_of

    source, target = sys.stdin.buffer, sys.stdout.buffer
    # Keep stray prints out of the message stream.
    sys.stdout = sys.stderr
    load_plugins_of(os.environ)
    is_first, is_lowered = True, False
    while (request := read(source)) is not None:
        if request["low_priority"] and not is_lowered and hasattr(os, "nice"):
            is_lowered = True
            os.nice(NICE)
        try:
            if is_first:
                is_first = False
                try:
                    JOBS[request["job"]]  # Import its modules, so that later collections skip them.
                finally:
                    resume_collection()
            result = run_job(
                request["job"], request["with"], lambda progress: write(target, {"reached": progress})
            )
            response = {"result": result}
        except Exception:
            response = {"error": traceback.format_exc()}
        write(target, response)


if __name__ == "__main__":
    main()
