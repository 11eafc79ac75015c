"""Rebuild the cluster state at a moment of a recorded log, from a keyframe and the entries after it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

import msgspec

from app.vocabulary.base import ClusterState
from app.vocabulary.state import fold


class WireEntry(NamedTuple):
    """An entry as it is stored by any simulation version. event: `[tag, field, ...]`."""

    seq: int
    at_us: int
    cause: int | None
    event: Any
    changes: Any


_decode = msgspec.msgpack.Decoder(WireEntry).decode


class StateCursor:
    """`state` is the cluster state after the entry `seq`, whose time is `at_us`. Advancing changes it in place.

    view: a keyframe as MessagePack, or None for the start of the log. wires: the encoded entries after it.
    """

    def __init__(self, view: bytes | None, wires: Iterable[bytes], seq: int = -1, at_us: int = 0) -> None:
        self.state: ClusterState = {} if view is None else msgspec.msgpack.decode(view)
        self.seq, self.at_us = seq, at_us
        self._entries = map(_decode, wires)
        self._next: WireEntry | None = None

    def advance(self, seq: int | None = None, at_us: int | None = None) -> StateCursor:
        """Apply the entries up to and including a seq or a time, by default all. Return this cursor."""
        while (seq is None or self.seq < seq) and (entry := self._next or next(self._entries, None)):
            if (seq is not None and entry.seq > seq) or (at_us is not None and entry.at_us > at_us):
                self._next = entry
                break
            fold(self.state, entry.changes)
            self.seq, self.at_us, self._next = entry.seq, entry.at_us, None
        return self

    def remaining(self) -> Iterator[WireEntry]:
        """Yield the later entries without applying them. The cursor cannot advance afterwards."""
        if self._next is not None:
            yield self._next
        yield from self._entries
