"""Calls into the run loop: other greenlets queue a function and wait for its result."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable
from contextvars import Context, copy_context
from typing import Any, Generic, TypeVar

from app.i18n import translate

T = TypeVar("T")


class CallTimeoutError(Exception):
    """The result did not arrive in time. The call may still be executed."""


class QueueFullError(Exception):
    """Too many calls are already queued."""


class PendingCall(Generic[T]):
    """The future result of a queued call."""

    def __init__(self) -> None:
        self._done = threading.Event()
        self._value: T | None = None
        self._error: BaseException | None = None

    def resolve(self, value: T) -> None:
        self._value = value
        self._done.set()

    def fail(self, error: BaseException) -> None:
        self._error = error
        self._done.set()

    def wait(self, timeout_s: float) -> T:
        """Return the result. Raises CallTimeoutError after `timeout_s`, or whatever the call raised."""
        if not self._done.wait(timeout_s):
            raise CallTimeoutError(translate("error-timeout", seconds=format(timeout_s, "g")))
        if self._error is not None:
            raise self._error
        return self._value  # type: ignore[return-value]


class Inbox:
    """A FIFO queue of at most `size` calls for the run loop."""

    def __init__(self, wake: Callable[[], None], size: int = 1_000) -> None:
        self._wake = wake
        self._size = size
        self._calls: deque[tuple[Context, Callable[[], Any], PendingCall[Any]]] = deque()

    def submit(self, function: Callable[[], T]) -> PendingCall[T]:
        """Queue `function` to be called in the loop, in the caller's context, such as its locale.

        Raises QueueFullError.
        """
        if len(self._calls) >= self._size:
            raise QueueFullError(translate("error-busy", count=self._size))
        pending: PendingCall[T] = PendingCall()
        self._calls.append((copy_context(), function, pending))
        self._wake()
        return pending

    def drain(self) -> bool:
        """Execute all queued calls, and return whether there were any."""
        calls, had_calls = self._calls, bool(self._calls)
        while calls:
            context, function, pending = calls.popleft()
            try:
                pending.resolve(context.run(function))
            except Exception as error:
                pending.fail(error)
        return had_calls
