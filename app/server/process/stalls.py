"""Log each stall of the serving loop with its cause.

A greenlet sends a heartbeat through the run loop. While one is overdue, an OS thread samples the stack of whatever is
running, because no greenlet can.
"""

from __future__ import annotations

import gc
import logging
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from contextvars import Context
from pathlib import Path
from types import FrameType
from typing import Any, NamedTuple

from app.runs.calls import CallTimeoutError, QueueFullError
from app.runs.live import LiveRun
from app.runs.registry import RunRegistry
from app.vocabulary.base import Command

STALL_S = 0.25
WARNING_S = 2.0
"""Shorter stalls are common on a busy machine, so they are only counted, and logged for debugging."""
HEARTBEAT_S = 0.05
HANG_S = 10.0
"""A stall is logged when it ends. One that lasts this long is also printed at once, since it may never end."""
STACK_FRAMES = 8
PACKAGE = Path(__file__).parents[2]

log = logging.getLogger(__name__)


class Cause(NamedTuple):
    """subject: the route, event, command and run that were being served. stack: Synod's frames, innermost first."""

    subject: str
    stack: str

    def __str__(self) -> str:
        chain = f"; at {self.stack or 'no code of Synod'}" if log.getEffectiveLevel() <= logging.DEBUG else ""
        return f"{self.subject or 'no request or run'}{chain}"


def cause_of(frame: FrameType | None) -> Cause:
    """Describe what a stack is working on."""
    subjects: list[str] = []
    stack: list[str] = []
    while frame is not None:
        path = Path(frame.f_code.co_filename)
        if path.is_relative_to(PACKAGE):
            stack.append(f"{path.relative_to(PACKAGE).as_posix()}:{frame.f_lineno} {frame.f_code.co_name}")
            subjects += _subjects(frame)
        frame = frame.f_back
    return Cause(", ".join(dict.fromkeys(reversed(subjects))), " < ".join(stack[:STACK_FRAMES]))


def _subjects(frame: FrameType) -> Iterator[str]:
    for name, value in list(frame.f_locals.items()):
        if isinstance(value, LiveRun):
            yield f"run {value.run}"
        elif isinstance(value, Command):
            yield f"command {value.__struct_config__.tag}"
        elif name == "event" and frame.f_code.co_name == "guarded":
            yield f"event {value}"
        elif name == "environ" and isinstance(value, dict):
            yield _route(value)
        elif isinstance(value, Context):
            # A call in the run loop has the context of the request that waits for it.
            requests = (getattr(item, "request", None) for item in value.values())
            yield from (_route(request.environ) for request in requests if request is not None)


def _route(environ: dict[str, Any]) -> str:
    """Name a request without its query, which may hold a token."""
    return f"{environ.get('REQUEST_METHOD')} {ascii(environ.get('PATH_INFO', ''))[1:-1][:200]}"


class StallMonitor:
    """Measures how late each heartbeat is.

    count: the number of stalls so far.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self.count = 0
        self._clock = clock
        self._due_s, self._cpu_s = clock() + HEARTBEAT_S, time.process_time()
        self._samples: list[Cause] = []
        self._collecting_s = self._collection_began_s = 0.0
        self._printed = False

    def beat(self) -> None:
        """Record that the loop responded, and log a stall if it was late."""
        now_s, cpu_s = self._clock(), time.process_time()
        late_s, self._due_s = now_s - self._due_s, now_s + HEARTBEAT_S
        samples, self._samples = self._samples, []
        if late_s > STALL_S:
            self.count += 1
            cause = Counter(samples).most_common(1)[0][0] if samples else None
            log.log(
                logging.WARNING if late_s > WARNING_S else logging.DEBUG,
                "The server stalled for %.0f ms (%.0f ms of CPU time, %.0f ms of garbage collection): %s",
                *(1_000 * seconds for seconds in (late_s, cpu_s - self._cpu_s, self._collecting_s)),
                cause or "cause unknown",
            )
        self._cpu_s, self._collecting_s, self._printed = cpu_s, 0.0, False

    def sample(self, stacks: Callable[[], list[FrameType | None]]) -> None:
        """If the heartbeat is overdue, note the first of the stacks that runs Synod's code."""
        late_s = self._clock() - self._due_s
        if late_s < HEARTBEAT_S or self._printed:
            return
        if cause := next((found for found in map(cause_of, stacks()) if found.stack), None):
            self._samples.append(cause)
        if late_s > HANG_S:
            self._printed = True
            # The stalled code may hold the logger's lock.
            print(f"The server has been stalled for {late_s:.0f} s: {cause}", file=sys.stderr, flush=True)

    def start(self, registry: RunRegistry) -> None:
        """Watch the run loop until it stops. Requires gevent's monkey patches."""
        from gevent.monkey import get_original

        start_thread = get_original("_thread", "start_new_thread")
        sleep, main = get_original("time", "sleep"), get_original("_thread", "get_ident")()
        loop_greenlet: list[Any] = []

        def stacks() -> list[FrameType | None]:
            # If no greenlet is running, the run loop is waiting, for example for the database.
            return [sys._current_frames().get(main), *(greenlet.gr_frame for greenlet in loop_greenlet)]

        def watch() -> None:
            while not registry.stopping:
                sleep(HEARTBEAT_S)
                self.sample(stacks)

        def send_heartbeats() -> None:
            from gevent import getcurrent

            registry.call_in_loop(lambda: loop_greenlet.append(getcurrent()))
            while not registry.stopping:
                with suppress(QueueFullError, CallTimeoutError):
                    registry.call_in_loop(self.beat).wait(HANG_S)
                time.sleep(HEARTBEAT_S)

        self._due_s = self._clock() + HEARTBEAT_S
        gc.callbacks.append(self._time_collection)
        threading.Thread(target=send_heartbeats, name="heartbeat", daemon=True).start()
        start_thread(watch, ())

    def _time_collection(self, phase: str, _details: dict[str, int]) -> None:
        if phase == "start":
            self._collection_began_s = self._clock()
        else:
            self._collecting_s += self._clock() - self._collection_began_s
