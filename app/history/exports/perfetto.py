"""Export a trace for Perfetto (ui.perfetto.dev) and chrome://tracing, with machines as tracks and messages as arrows.

The output is JSON in the Trace Event Format. Client operations, running pods and faults are asynchronous spans,
because they can overlap. A message is a short slice at each end and a flow between them.

Viewers bind each end of a flow to the slice that encloses its timestamp. Entries of the same virtual microsecond
are therefore spread a few nanoseconds apart, in log order, so that no two message slices overlap.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator
from typing import Any

from app.history.exports.base import EntryDict, spaced_json
from app.history.exports.sentences import Sentences
from app.world.registry import EVENTS

Event = dict[str, Any]
CLUSTER = "cluster"
"""The track for events that belong to no machine."""
_SPACING_NS = 10
"""Between the entries of one microsecond. A message slice lasts half as long."""


def trace(entries: Iterable[EntryDict]) -> Iterator[str]:
    """Yield the text of the trace file."""
    tracks = Tracks()
    yield '{"displayTimeUnit": "ms", "traceEvents": ['
    separator = "\n"
    for entry in entries:
        for event in tracks.events(entry):
            yield separator + spaced_json(event)
            separator = ",\n"
    yield "\n]}\n"


class Tracks:
    """Converts entries to trace events, tracking the open spans and each machine's numeric ID."""

    def __init__(self) -> None:
        self._sentences = Sentences()
        self._now_ns = self._free_ns = 0
        self._in_flight: set[int] = set()
        self._numbers: dict[str, int] = {}
        self._open: dict[str, dict[tuple[str, str], str]] = {}
        """The names of the open spans, by machine and (category, id)."""

    def events(self, entry: EntryDict) -> list[Event]:
        """Return the trace events for one entry."""
        if entry["type"] == "run-started":
            self._sentences.start_run(entry)
        known = len(self._numbers)
        self._now_ns = max(entry["at_us"] * 1_000, self._free_ns)
        trace_events = self._convert(entry)
        if trace_events:
            # Timestamps are doubles, whose resolution drops below the spacing after weeks of virtual time.
            self._free_ns = self._now_ns + max(_SPACING_NS, int(8 * math.ulp(self._now_ns)))
        if len(self._numbers) == known:
            return trace_events
        new = list(self._numbers.items())[known:]
        return [*(_name(machine, number) for machine, number in new), *trace_events]

    def _convert(self, entry: EntryDict) -> list[Event]:
        kind = entry["type"]
        if kind in ("message-sent", "message-delivered"):
            return self._message(entry, sent=kind == "message-sent")
        if kind in ("message-dropped", "message-refused"):
            self._in_flight.discard(entry["id"])
        trace_events = []
        if kind in ("operation-invoked", "operation-ended"):
            name = f"{entry['session']}/{entry['number']}"
            trace_events = self._span(entry, entry["client"], "operation", name, kind == "operation-invoked")
        elif kind in ("fault-began", "fault-ended"):
            for node in entry["nodes"] or (CLUSTER,):
                trace_events += self._span(entry, node, "fault", entry["id"], kind == "fault-began")
        elif "running" in entry or kind == "node-killed":
            trace_events = self._pods(entry, [row[0] for row in entry.get("running", ())])
        if kind in EVENTS and EVENTS[kind].LANDMARK:
            machine = entry["node"] if isinstance(entry.get("node"), str) else CLUSTER
            trace_events.append(
                self._event(machine, "landmark", self._sentences.describe(kind, entry), ph="i", s="p")
            )
        return trace_events

    def _message(self, entry: EntryDict, sent: bool) -> list[Event]:
        event = self._event(entry["src" if sent else "dst"], "message", entry["kind"])
        number = entry["id"]
        args = {"to": entry["dst"], "id": number} if sent else {"from": entry["src"], "id": number}
        slice_ = {**event, "ph": "X", "dur": _SPACING_NS / 2_000, "args": args}
        if sent:
            self._in_flight.add(number)
            return [slice_, {**event, "id": number, "ph": "s"}]
        if number not in self._in_flight:
            return [slice_]  # It was sent before the time range, so there is no arrow.
        self._in_flight.remove(number)
        return [slice_, {**event, "id": number, "ph": "f", "bp": "e"}]

    def _span(self, entry: EntryDict, machine: str, category: str, name: str, begins: bool) -> list[Event]:
        spans = self._open.setdefault(machine, {})
        if begins == ((category, name) in spans):
            return []  # It began before the first entry, or is reported twice.
        if begins:
            spans[category, name] = " ".join(map(str, entry["op"])) if "op" in entry else name
        shown = spans[category, name] if begins else spans.pop((category, name))
        return [self._event(machine, category, shown, ph="b" if begins else "e", id=name)]

    def _pods(self, entry: EntryDict, running: list[str]) -> list[Event]:
        """End and begin pod spans to match the pods now running on a machine."""
        machine = entry["node"]
        ran = [name for category, name in self._open.get(machine, ()) if category == "pod"]
        trace_events = [self._span(entry, machine, "pod", pod, False) for pod in sorted({*ran} - {*running})]
        trace_events += [self._span(entry, machine, "pod", pod, True) for pod in running if pod not in ran]
        return [event for span_events in trace_events for event in span_events]

    def _event(self, machine: str, category: str, name: str, **extra: Any) -> Event:
        number = self._numbers.setdefault(machine, len(self._numbers) + 1)
        ts = self._now_ns / 1_000 if self._now_ns % 1_000 else self._now_ns // 1_000
        return {"name": name, "cat": category, "ts": ts, "pid": number, "tid": number, **extra}


def _name(machine: str, number: int) -> Event:
    return {"name": "process_name", "ph": "M", "pid": number, "tid": number, "args": {"name": machine}}
