"""What a test exercised: its requests, their overlap and its faults."""

from __future__ import annotations

from collections import Counter
from typing import Any

from msgspec import Struct

from app.consensus.client import OperationEnded, OperationInvoked
from app.faults.events import FaultBegan, FaultEnded
from app.nodes.cluster.messages import RecordShortfall, TestPhaseChanged
from app.nodes.harness.options import TestOptions
from app.vocabulary import events
from app.vocabulary.base import Entry

STARVED_SHARE, ENOUGH_OPERATIONS = 0.1, 100
"""A test is starved if it has less than this share of the requested operations, and fewer than this number."""
FAULT_EVENTS: dict[type, tuple[str, int]] = {
    events.NodeKilled: ("kill", 1),
    events.NodeRestarted: ("kill", -1),
    events.NodePaused: ("pause", 1),
    events.NodeResumed: ("pause", -1),
    events.NetworkPartitioned: ("partition", 1),
    events.PartitionHealed: ("partition", -1),
    events.LinkCut: ("one-way", 1),
    events.LinkHealed: ("one-way", -1),
    FaultBegan: ("", 1),
    FaultEnded: ("", -1),
}
"""Event -> the kind of fault, unless the event names it, and the change in the number of active faults."""
PARTITIONS = ("bridge", "ring")


class FaultPeriod(Struct):
    """A time with one or more active faults of one kind."""

    kind: str
    start_us: int
    end_us: int | None = None


class Coverage:
    """Follows a test's log. Final reads are not counted.

    Attributes:
        invoked: `f` -> the number of operations.
        overlapping: The number of operations that were in progress together with another.
        skipped: The number of requests that were due while all clients were busy.
        faults: Kind -> the number of injections. Faults of several links that start together are one.
        load_us: How long the load lasted.
    """

    def __init__(self) -> None:
        self.invoked: Counter[str] = Counter()
        self.overlapping = self.skipped = self.load_us = self._busy = 0
        self.faults: Counter[str] = Counter()
        self.periods: list[FaultPeriod] = []
        self._alone = False
        self._load_start_us: int | None = None
        self._active: Counter[str] = Counter()
        self._injected_us: dict[str, int] = {}
        self._paused: set[str] = set()

    def on_entry(self, entry: Entry) -> None:
        event: Any = entry.event
        kind = type(event)
        if kind is OperationInvoked:
            if event.op[0] == "request":
                self.invoked[event.op[2]] += 1
                self.overlapping += 1 + self._alone if self._busy else 0
            self._alone = not self._busy
            self._busy += 1
        elif kind is OperationEnded:
            self._busy -= 1
        elif kind in FAULT_EVENTS:
            self._on_fault(event, entry.at_us)
        elif kind is TestPhaseChanged:
            if self._load_start_us is not None:
                self.load_us = entry.at_us - self._load_start_us
            self._load_start_us = entry.at_us if event.phase == "running" else None

    def _on_fault(self, event: Any, at_us: int) -> None:
        kind, change = FAULT_EVENTS[type(event)]
        if kind == "pause":
            self._paused ^= {event.node}
        elif kind == "kill" and event.node in self._paused:  # A crash ends a pause.
            self._paused.remove(event.node)
            self._count("pause", -1, at_us)
        elif not kind:
            kind = "partition" if event.fault in PARTITIONS else event.fault.removeprefix("link-")
        self._count(kind, change, at_us)

    def _count(self, kind: str, change: int, at_us: int) -> None:
        before = self._active[kind]
        self._active[kind] = max(0, before + change)
        if change > 0:
            self.faults[kind] += self._injected_us.get(kind) != at_us
            self._injected_us[kind] = at_us
            if not before:
                self.periods.append(FaultPeriod(kind, at_us))
        elif before == 1:
            next(period for period in reversed(self.periods) if period.kind == kind).end_us = at_us

    def shortfall(self, options: TestOptions) -> RecordShortfall | None:
        """Return why the generated load and faults cannot support a positive verdict, or None."""
        count = self.invoked.total()
        if count < min(ENOUGH_OPERATIONS, STARVED_SHARE * (count + self.skipped)):
            return RecordShortfall("starved", f"{count:,}/{count + self.skipped:,}")
        # Final reads make up for the operations that only observe.
        observed = ("read", "poll") if options.workload.final_reads else ()
        if unused := [f for f in options.workload.functions if not self.invoked[f] and f not in observed]:
            return RecordShortfall("never-invoked", ", ".join(unused))
        if count == 1:
            return RecordShortfall("one-operation", "")
        if missing := [name for name in options.possible_nemeses if not self.faults[name]]:
            return RecordShortfall("never-injected", ", ".join(missing))
        return None
