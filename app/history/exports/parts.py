"""Cut the run of an offline page into parts. Each is MessagePack of a keyframe and then the entries after it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from copy import deepcopy
from typing import Any

import msgspec

from app.formats.chunks import KEYFRAME_ENTRIES
from app.history.exports.base import RunSegment
from app.vocabulary.background import is_routine_step
from app.vocabulary.state import fold
from app.world.registry import EVENTS
from app.world.wire import entry_as_dict

KEYFRAME_WEIGHT = 4
"""A part is at least this many times as large as its keyframe, so that a large cluster's state does not fill the file."""
_OTHER_MARKS = ("leadership-tallied", "command-taken")
_encode = msgspec.msgpack.Encoder().encode


class Index(msgspec.Struct):
    """What the page needs to know about the earlier parts without decoding them.

    leadership: the leadership tally at the start.
    starts: the seq and time of each part's keyframe.
    marks: the key events, leadership changes and commands, as entries without their changes.
    """

    leadership: dict[str, Any] | None
    starts: list[tuple[int, int]] = []
    marks: list[Sequence[Any]] = []


class Parts:
    """Reads a segment once. After `earlier`, `current` is the last part, and `index` describes the others."""

    def __init__(self, segment: RunSegment) -> None:
        self._entries, self._state = segment.entries, segment.state
        self._marked_tags = {*_OTHER_MARKS, *(tag for tag, kind in EVENTS.items() if kind.LANDMARK)}
        self.index = Index(deepcopy(self._state.get("tally", {}).get("leadership")))
        self._begin(segment.seq, segment.from_us)

    def earlier(self) -> Iterator[bytearray]:
        """Yield each part but the last."""
        previous: Sequence[Any] = ()
        for entry in self._entries:
            if entry[0] > self._full_seq and len(self.current) >= self._full_bytes:
                self.index.starts.append(self._start)
                self.index.marks += self._marks
                yield self.current
                self._begin(previous[0], previous[1])
            self.current += _encode(entry)
            fold(self._state, entry[4])
            if entry[3][0] == "run-started":
                self._mark_declared_events()
            if entry[3][0] in self._marked_tags:
                self._mark(entry, previous)
            previous = entry

    def _begin(self, seq: int, at_us: int) -> None:
        self.current = bytearray(_encode({"seq": seq, "at_us": at_us, "digest": "", "view": self._state}))
        self._start, self._marks = (seq, at_us), list[Sequence[Any]]()
        self._full_seq, self._full_bytes = seq + KEYFRAME_ENTRIES, KEYFRAME_WEIGHT * len(self.current)
        self._mark_declared_events()

    def _mark_declared_events(self) -> None:
        """Include the key events of the run's plugin, which may not be installed."""
        declared = self._state.get("run", {}).get("run", {}).get("events") or {}
        self._marked_tags.update(tag for tag, kind in declared.items() if kind["key"])

    def _mark(self, entry: Sequence[Any], previous: Sequence[Any]) -> None:
        tag = entry[3][0]
        if is_routine_step(tag, entry_as_dict(entry).get):
            return
        # The page tells a crash on a forged message from a kill by the entry before it.
        if tag == "node-killed" and previous and previous[3][0] == "message-delivered":
            self._marks.append([*previous[:4], ()])
        self._marks.append([*entry[:4], ()])
