"""What a challenge counts: one class each, fed with the log of the attempt. `MEASURES` has them by the name in its file."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Protocol

from app.checking.invariants import Checker
from app.vocabulary.base import Entry
from app.vocabulary.ids import SECOND

PERCENT = 100


class Measure(Protocol):
    """ends_early: the attempt is won as soon as the figure is reached; else it must be there when time is up."""

    ends_early: bool

    def on_entries(self, entries: Sequence[Entry]) -> None:
        """Take in what happened, from the first entry of the run on."""
        ...

    def figure(self, now_us: int) -> int:
        """What has been reached by now; more is better."""
        ...


class Silence:
    """The longest time in which nothing was decided, in seconds."""

    ends_early = True

    def __init__(self, begins_us: int) -> None:
        self._since_us = begins_us
        self._longest_us = 0

    def on_entries(self, entries: Sequence[Entry]) -> None:
        for entry in entries:
            if entry.event.__struct_config__.tag == "value-chosen" and entry.at_us > self._since_us:
                self._longest_us = max(self._longest_us, entry.at_us - self._since_us)
                self._since_us = entry.at_us

    def figure(self, now_us: int) -> int:
        return max(self._longest_us, now_us - self._since_us) // SECOND


class Broken:
    """How many rules of consensus were broken, where only the protocol can be blamed."""

    ends_early = True

    def __init__(self, begins_us: int) -> None:
        self._checker = Checker()

    def on_entries(self, entries: Sequence[Entry]) -> None:
        self._checker.on_entries(entries)

    def figure(self, now_us: int) -> int:
        return self._checker.violations


class Running:
    """How many pods are running."""

    ends_early = True

    def __init__(self, begins_us: int) -> None:
        self._running: dict[str, None] = {}

    def on_entries(self, entries: Sequence[Entry]) -> None:
        for entry in entries:
            event: Any = entry.event
            tag = event.__struct_config__.tag
            if tag == "object-stored" and event.kind == "Pod":
                if (event.object.get("status") or {}).get("phase") == "Running":
                    self._running[event.name] = None
                else:
                    self._running.pop(event.name, None)
            elif tag == "object-deleted" and event.kind == "Pod":
                self._running.pop(event.name, None)

    def figure(self, now_us: int) -> int:
        return len(self._running)


class Answered:
    """How many of 100 operations that clients began were answered."""

    ends_early = False
    LATE_US = 5 * SECOND
    """An operation that is younger may still be answered, and does not count yet."""

    def __init__(self, begins_us: int) -> None:
        self._begins_us = begins_us
        self._open: dict[tuple[str, int], int] = {}
        self._answered = self._lost = 0
        self._command_seqs: set[int] = set()

    def on_entries(self, entries: Sequence[Entry]) -> None:
        for entry in entries:
            event: Any = entry.event
            tag = event.__struct_config__.tag
            if tag == "command-taken":
                self._command_seqs.add(entry.seq)
            elif tag == "operation-invoked":
                # The player's own reads are free, so they must not count as answered requests.
                if entry.at_us >= self._begins_us and entry.cause not in self._command_seqs:
                    self._open[event.session, event.number] = entry.at_us
            elif tag == "operation-ended" and self._open.pop((event.session, event.number), None) is not None:
                if event.status == "unknown":
                    self._lost += 1
                else:
                    self._answered += 1

    def figure(self, now_us: int) -> int:
        late = sum(now_us - at_us > self.LATE_US for at_us in self._open.values())
        asked = self._answered + self._lost + late
        return PERCENT * self._answered // asked if asked else PERCENT


MEASURES: dict[str, type[Any]] = {
    "silence": Silence,
    "broken": Broken,
    "running": Running,
    "answered": Answered,
}
