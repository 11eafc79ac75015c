"""Simulated benchmark clients: most read immediately, some read slowly and some never read."""

from __future__ import annotations

import selectors
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Protocol

SLOW, SILENT = 3, 7
"""In every ten clients, one is slow and one keeps its connection open without reading."""


class Reader(Protocol):
    """A client connection."""

    def fileno(self) -> int: ...

    def read(self) -> object:
        """Read the available data."""
        ...

    def read_slowly(self) -> None:
        """Read as much as a slow client does at a time."""
        ...


def watch(watchers: Sequence[Reader], stop: threading.Event, slow_s: float) -> None:
    """Read from all clients in one thread until `stop` is set. Slow clients read every `slow_s` seconds."""
    with selectors.DefaultSelector() as quick, selectors.DefaultSelector() as slow:
        for index, watcher in enumerate(watchers):
            if index % 10 != SILENT:
                selector = slow if index % 10 == SLOW else quick
                selector.register(watcher.fileno(), selectors.EVENT_READ, watcher)
        slow_at = time.perf_counter()
        while not stop.is_set():
            for key, _ in quick.select(0.05):
                with _until_disconnected(quick, key):
                    key.data.read()
            if time.perf_counter() >= slow_at:
                slow_at += slow_s
                for key, _ in slow.select(0):
                    with _until_disconnected(slow, key):
                        key.data.read_slowly()


@contextmanager
def _until_disconnected(selector: selectors.BaseSelector, key: selectors.SelectorKey) -> Iterator[None]:
    """Stop reading from a client that the server has dropped, and keep the others going."""
    try:
        yield
    except ConnectionError:
        selector.unregister(key.fd)


def watch_all(watchers: Sequence[Reader], stop: threading.Event) -> None:
    """Read from all clients at once until `stop` is set."""
    with selectors.DefaultSelector() as selector:
        for watcher in watchers:
            selector.register(watcher.fileno(), selectors.EVENT_READ, watcher)
        while not stop.is_set():
            for key, _ in selector.select(1):
                key.data.read()
