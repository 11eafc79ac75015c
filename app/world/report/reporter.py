"""Compute a report from log entries. The result depends on the entries alone, not on how they are batched."""

from __future__ import annotations

import traceback
import warnings
from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from copy import deepcopy
from functools import reduce
from operator import attrgetter, or_
from typing import Any

import msgspec
from msgspec.structs import replace

from app.checking.health.responses import Responses
from app.checking.verdict import INVALID, Verdict
from app.vocabulary.base import AnnotatedEntry, Changes, ClusterState, Entry
from app.vocabulary.events import MessageSent
from app.world.report.causes import Causes
from app.world.report.context import NEVER, Context
from app.world.report.detector import Detector, subscriptions
from app.world.report.detectors import DETECTORS
from app.world.report.figures import figures_of
from app.world.report.incidents import incidents_of
from app.world.report.inventory import Inventory
from app.world.report.lines import Line
from app.world.report.model import VERSION, Cost, Episode, Report
from app.world.report.publisher import Publisher
from app.world.report.repairs import with_repair
from app.world.report.series.points import Minute, Point, decode_points, encode_points
from app.world.report.series.recorder import Recorder

_ANY_DETECTOR: Any = reduce(or_, DETECTORS)


class _Stored(msgspec.Struct, array_like=True):
    """minute: the recorder's, compressed, because it would otherwise double the size of a small state."""

    context: Context
    detectors: list[_ANY_DETECTOR]
    recorder: Recorder | None = None
    minute: bytes = b""


class Reporter:
    """Reads a log in order. Between entries, it can be pickled or stored as JSON, and continued later.

    timeout_us: the clients' timeout, which is the only setting that the log lacks.
    lines, episodes: by number, those that were added, changed or withdrawn (None). A caller that stores them may clear
        these. They stay empty without `keeps_history`, and the memory then does not grow with the length of the run.
    publisher: if there is one, `read` attaches the changes of the report to the entries.
    recorder: if there is one, it adds each minute that ends to `minutes`. A caller that stores them may clear these.
    """

    recorder: Recorder | None = None

    def __init__(self, timeout_us: int, detectors: Sequence[type[Detector]] = DETECTORS) -> None:
        self.context = Context(Responses(timeout_us))
        self.detectors = [detector() for detector in detectors]
        self.keeps_history = True
        self.publisher: Publisher | None = None
        self.lines: dict[int, Line | None] = {}
        self.episodes: dict[int, Episode | None] = {}
        self.minutes: list[Minute] = []
        self._handlers: dict[type, list[Callable[[Context, Any], None]]] = {}
        self._subscribe()

    def __getstate__(self) -> dict[str, Any]:
        return vars(self) | {"_handlers": {}}

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state)
        self._subscribe()

    def to_json(self) -> str:
        """Return the state, without `lines`, `episodes` and `minutes`."""
        stored = _Stored(self.context, self.detectors)
        if self.recorder:
            stored.recorder, stored.minute = (
                replace(self.recorder, minute=[]),
                encode_points(self.recorder.minute),
            )
        return msgspec.json.encode(stored).decode()

    @classmethod
    def from_json(cls, text: str) -> Reporter:
        """Continue from a state of the current `VERSION`."""
        reporter, stored = cls(0, ()), msgspec.json.decode(text, type=_Stored)
        reporter.context, reporter.detectors, reporter.recorder = (
            stored.context,
            stored.detectors,
            stored.recorder,
        )
        if reporter.recorder:
            reporter.recorder.minute = decode_points(stored.minute)
        reporter._subscribe()
        return reporter

    def record_series(self, recorder: Recorder | None = None) -> None:
        """Record the points of the following entries, by default one for each second."""
        self.recorder, self.minutes = recorder or Recorder(), []
        self._subscribe()

    def stop_series(self) -> None:
        """Record no further points."""
        self.recorder = None
        self._subscribe()

    def open_points(self, now_us: int) -> list[Point]:
        """Return the points after those in `minutes`."""
        known_us = self.context.now_us if self.context.error else now_us
        return self.recorder.open_points(self.context, known_us) if self.recorder else []

    def mark_unsettled(self) -> None:
        """Add to `lines` and `episodes` all that later entries can still change or withdraw. The others are final."""
        lines, episodes = self.context.lines, self.context.episodes
        for line in filter(None, [*lines.totals.values(), *self.context.downtime.recent, lines.provisional]):
            self.lines[line.number] = line
        for episode in [*episodes.open.values(), *(episode for _, episode in episodes.recent.values())]:
            self.episodes[episode.number] = episode

    def read(self, entries: list[Entry]) -> None:
        """Read the next entries."""
        if self.publisher and self.publisher.replacement and entries:
            entries[0], self.publisher.replacement = _annotated(entries[0], self.publisher.replacement), []
        if (recorder := self.recorder) is None:
            self._detect(entries, entries)
            return
        start = 0
        while start < len(entries):
            if entries[start].at_us >= recorder.current.to_us:
                self.minutes += recorder.advance(self.context, entries[start].seq, entries[start].at_us)
            end = bisect_left(entries, recorder.current.to_us, start, key=attrgetter("at_us"))
            recorder.count_messages(part := entries[start:end])
            self._detect(part, entries)
            start = end

    def _detect(self, part: list[Entry], entries: list[Entry]) -> None:
        """Pass a part of the entries to the detectors."""
        context, handlers, messages = self.context, self._handlers, 0
        due_us = context.due_us
        for entry in part:
            kind = type(entry.event)
            if kind is MessageSent:
                messages += 1
            if kind not in handlers and entry.at_us < due_us:
                continue
            context.seq, context.now_us, context.cause = entry.seq, entry.at_us, entry.cause
            if is_due := entry.at_us >= due_us:
                self._wake()
            for handler in handlers.get(kind, ()):
                handler(context, entry.event)
            has_news = context.signals or context.shown or context.lines.changed or context.episodes.changed
            if (is_due or has_news or context.resubscribe or kind.LANDMARK) and (changes := self._settle()):
                entries[bisect_left(entries, entry.seq, key=attrgetter("seq"))] = _annotated(entry, changes)
            due_us = context.due_us
        if messages:
            context.count("messages", messages)

    def read_or_stop(self, entries: list[Entry]) -> None:
        """Like `read`, but after an internal error, warn and report the rest of the log as unknown."""
        context = self.context
        if context.error:
            return
        try:
            self.read(entries)
        except Exception as error:
            warnings.warn(f"The report has stopped:\n{traceback.format_exc()}", RuntimeWarning, stacklevel=2)
            context.partial, context.error = True, f"{type(error).__name__}: {error}"
            self._end_episodes(context.now_us)
            self._abandon_outcomes()
            context.lines.add(context.seq, context.now_us, "unknown", "stopped", {"error": context.error})
            self._collect()
            if self.publisher:
                index = max(0, context.seq - entries[0].seq)
                entries[index], self.publisher = _annotated(entries[index], self.publisher.withdraw()), None

    def add_verdict(self, verdict: Verdict, at_us: int) -> None:
        """Report the first violation of each check. The checkers are independent of the report."""
        context = self.context
        if verdict.status == INVALID and verdict.check not in context.violated and at_us >= context.from_us:
            context.violated.append(verdict.check)
            fields = {"check": verdict.check, "assumption": verdict.assumption, "details": verdict.fields}
            line = context.lines.add(verdict.seq, at_us, "violation", verdict.code, fields)
            self.lines[line.number] = context.lines.changed.pop(line.number)

    def add_verdicts(self, verdicts: Iterable[Verdict], entries: Sequence[Entry]) -> None:
        """Report the verdicts about these consecutive entries."""
        for verdict in verdicts:
            self.add_verdict(verdict, entries[max(0, verdict.seq - entries[0].seq)].at_us)

    def begin_range(self, from_us: int) -> None:
        """Report only on the time from `from_us` on. Call this after the last earlier entry."""
        context, episodes = self.context, self.context.episodes
        context.from_us, context.led_before_us = from_us, context.responses.led_us(from_us)
        context.counts, context.latencies, context.violated, context.lines.totals = {}, {}, [], {}
        context.partial, context.manual_us = bool(context.error), 0
        context.count("nodes_used", len(context.running))
        for totals in context.services.values():
            totals.update(sent=0, ok=0, failed=0, retried=0, reasons={})
        for episode in [*episodes.open.values(), *(episode for _, episode in episodes.recent.values())]:
            episode.cost = Cost()
        episodes.counts = dict(Counter(episode.kind for episode in episodes.open.values()))
        self.lines, self.episodes = {}, {episode.number: episode for episode in episodes.open.values()}
        context.downtime.begin_range(context.lines, from_us)
        for episode in episodes.open.values():
            if episode.down_since_us is not None:
                context.begin_outage(episode, context.outage_codes[episode.kind])
        self._settle()

    def skip_to(self, seq: int, at_us: int, state: ClusterState, known_us: int) -> None:
        """Continue from a keyframe, because retention has removed the entries since `known_us`."""
        context = self.context
        if self.recorder:
            self.minutes += self.recorder.end_at(context, seq, context.now_us if context.error else known_us)
        self._end_episodes(known_us)
        context.seq, context.now_us, context.cause = seq, at_us, None
        context.partial, context.error = True, ""
        context.lines.add(seq, at_us, "unknown", "trimmed", {"length_us": at_us - known_us})
        self._abandon_outcomes()
        context.responses = Responses(context.responses.timeout_us)
        context.causes, context.inventory, context.resubscribe = Causes(), Inventory(), True
        self.detectors = [type(detector)() for detector in self.detectors]
        self._subscribe()
        for detector in self.detectors:
            detector.restore(context, state)
        if self.recorder:
            self.recorder.begin_at(context, at_us, state)
        self._settle()

    def report(
        self,
        now_us: int,
        episodes: Iterable[Episode] | None = None,
        lines: Iterable[Line] | None = None,
        omitted_lines: int = 0,
    ) -> Report:
        """Return the report up to `now_us`. episodes, lines: those to list, instead of all that it has kept."""
        context, listed = self.context, []
        for episode in map(deepcopy, filter(None, self.episodes.values()) if episodes is None else episodes):
            if episode.down_since_us is not None:
                episode.cost.downtime_us += max(0, now_us - max(episode.down_since_us, context.from_us))
            if episode.to_us is None or episode.to_us >= context.from_us or episode.cost != Cost():
                listed.append(episode)
        listed.sort(key=lambda episode: (episode.from_us, episode.number))
        kept = filter(None, self.lines.values()) if lines is None else lines
        outcomes = context.outcomes.values()
        return Report(
            VERSION,
            context.from_us,
            now_us,
            context.partial,
            figures_of(context, now_us),
            listed,
            sorted((replace(line, fields=dict(line.fields)) for line in kept), key=lambda line: line.order),
            omitted_lines,
            max(0, sum(context.episodes.counts.values()) - len(listed)),
            {key: deepcopy(context.doubts.get(key, {})) for key in context.services},
            [with_repair(context, incident) for incident in incidents_of(listed, now_us)],
            [replace(one) for one in outcomes if not one.settled or one.changed_us >= context.from_us],
        )

    def _end_episodes(self, at_us: int) -> None:
        for key in list(self.context.episodes.open):
            kind, _, subject = key.partition(" ")
            self.context.end(kind, subject, at_us)

    def _abandon_outcomes(self) -> None:
        for outcome in self.context.outcomes.values():
            if not outcome.settled:
                response = "gap" if outcome.told == "waiting" else outcome.response
                self.context.revise(outcome, verdict="unknown", reason="gap", response=response)

    def _subscribe(self) -> None:
        self._handlers.clear()
        for detector in filter(None, [*self.detectors, self.recorder]):
            for event, method in subscriptions(type(detector)):
                if detector.listens_to(self.context, event):
                    self._handlers.setdefault(event, []).append(getattr(detector, method))

    def _wake(self) -> None:
        context = self.context
        for detector in self.detectors:
            if detector.due_us <= context.now_us:
                detector.due_us = NEVER
                detector.on_due(context)
        context.due_us = min([detector.due_us for detector in self.detectors])

    def _settle(self) -> Changes:
        """Deliver the signals, collect what has changed, and return it as changes of the cluster state."""
        context = self.context
        changes: Changes = []
        for signal in context.signals:  # Handlers may add more.
            for handler in self._handlers.get(type(signal), ()):
                handler(context, signal)
        if context.resubscribe:
            context.resubscribe = False
            self._subscribe()
        if self.publisher:
            changes = self.publisher.changes(context)
            context.due_us = min(context.due_us, self.publisher.due_us)
        self._collect()
        return changes

    def _collect(self) -> None:
        context = self.context
        if self.keeps_history:
            self.lines |= context.lines.changed
            self.episodes |= context.episodes.changed
        context.signals, context.shown, context.lines.changed, context.episodes.changed = [], [], {}, {}


def _annotated(entry: Entry, changes: Changes) -> Entry:
    annotations = (*getattr(entry, "annotations", ()), *changes)
    return AnnotatedEntry(entry.seq, entry.at_us, entry.cause, entry.event, annotations)
