"""Pass a stored log to a reporter, one chunk at a time."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator
from functools import lru_cache, reduce
from itertools import islice
from operator import attrgetter, or_
from typing import Any

import msgspec
from msgspec import Struct
from sqlalchemy import bindparam, select

from app.checking.verdict import INVALID, Verdict
from app.consensus.session import SessionSettings
from app.formats.chunks import EventDecoder, filter_entries
from app.history import models
from app.history.archive import StoredRun
from app.history.batching import QueryBudget
from app.history.lineage import segments
from app.history.log_rows import LogRows
from app.history.reader import Reader, StoredKeyframe
from app.history.report_states import State, state_before
from app.vocabulary.base import Entry, Event
from app.world.registry import EVENTS
from app.world.report.reporter import Reporter

BATCH_ENTRIES = 250
"""Other greenlets may run after this many entries."""
_ANY_VERDICT = select(models.Verdict.seq).where(models.Verdict.run == bindparam("id")).limit(1)


class _Machine(Struct):
    role: str
    spare: bool = False


class StoredScenario(Struct):
    """What a report needs of any release's scenario, even if the protocol's plugin is missing.

    A stored scenario may omit a setting that has the value of the first release.
    """

    protocol: str = "multipaxos"
    machines: list[_Machine] = []
    clients: dict[str, Any] = {}

    @property
    def timeout_us(self) -> int:
        return int(self.clients.get("session", {}).get("timeout_us", SessionSettings().timeout_us))

    def count(self, role: str) -> int:
        return sum(machine.role == role and not machine.spare for machine in self.machines)


@lru_cache(maxsize=1)
def _decoder(events: tuple[type[Event], ...]) -> EventDecoder:
    """Return a decoder for the registered events, which plugins change."""
    return EventDecoder(reduce(or_, events))


def decode_entries(data: bytes, unknown_event: Callable[[str], Event]) -> list[Entry]:
    """Decode a chunk. unknown_event: returns a placeholder for an event with this tag that cannot be decoded."""
    return list(map(Entry, *_decoder(tuple(EVENTS.values())).columns(data, unknown_event), strict=False))


class Progress:
    """A reporter that has read a run's log up to the entry `last_seq`.

    kept_seq: see `models.Summary`. tables: they receive the same entries.
    """

    def __init__(self, reader: Reader, run: StoredRun) -> None:
        self._reader, self.run = reader, run.run
        self.scenario = msgspec.json.decode(run.scenario_text, type=StoredScenario)
        self.reporter = Reporter(self.scenario.timeout_us)
        self.last_seq, self.last_us, self.kept_seq = -1, 0, -1
        self.tables: list[LogRows] = []
        self._begins_late = run.first_seq > 0 and run.missing_reason == "talk"

    def start_from(self, state: State) -> None:
        self.reporter, self.last_seq, self.last_us = state.reporter, state.seq, state.at_us

    def read(self, budget: QueryBudget, before_us: int | None = None) -> Iterator[None]:
        """Read to the end of the log, or to a time. Yield after each chunk, where the caller may stop."""
        if self._begins_late and self.last_seq < 0:  # Earlier chunks may remain until they are cleaned up.
            self.skip_to(self._reader.starting_keyframe(self.run, 0))
        for chunk in self._reader.chunks(self.run, self.last_seq + 1):
            if chunk.first_seq > self.last_seq + 1:
                self.skip_to(self._reader.starting_keyframe(self.run, chunk.first_seq))
            if chunk.first_seq > self.last_seq + 1:
                return
            entries = decode_entries(chunk.data, self._unknown_event)
            end = (
                len(entries)
                if before_us is None
                else bisect_left(entries, before_us, key=attrgetter("at_us"))
            )
            for start in range(self.last_seq + 1 - chunk.first_seq, end, BATCH_ENTRIES):
                budget.checkpoint()
                self._add(entries[start : min(end, start + BATCH_ENTRIES)])
            if end < len(entries):
                return
            yield

    def _add(self, entries: list[Entry]) -> None:
        self.reporter.read_or_stop(entries[max(0, self.kept_seq - self.last_seq) :])
        for table in self.tables:
            table.read(entries)
        self.last_seq, self.last_us = entries[-1].seq, max(self.last_us, entries[-1].at_us)

    def _unknown_event(self, tag: str) -> Event:
        """Return a placeholder. No detector reads the events of a missing plugin, but one may need a known event."""
        self.reporter.context.partial |= tag in EVENTS
        return Event()

    def skip_to(self, keyframe: StoredKeyframe) -> None:
        """Continue after a keyframe, because the run does not have the earlier entries."""
        if keyframe.seq <= self.last_seq:
            return
        if self._begins_late and self.last_seq < 0:
            self._begin_at(keyframe)
        elif keyframe.seq > self.kept_seq:
            self.reporter.skip_to(
                keyframe.seq, keyframe.at_us, msgspec.msgpack.decode(keyframe.view), self.last_us
            )
        for table in self.tables:
            table.reset()
        self.last_seq, self.last_us = keyframe.seq, max(self.last_us, keyframe.at_us)

    def _begin_at(self, keyframe: StoredKeyframe) -> None:
        """Report on the time from a talk's start on, of which nothing is missing."""
        self.reporter.context.from_us = keyframe.at_us
        self.reporter.skip_to(keyframe.seq, keyframe.at_us, msgspec.msgpack.decode(keyframe.view), 0)
        self.reporter.context.partial = False
        for line in filter(None, self.reporter.lines.values()):
            line.at_us = max(line.at_us, keyframe.at_us)
            line.code = "late-start" if line.code == "trimmed" else line.code

    def add_violations(self, from_seq: int = 0) -> None:
        """Report the first violation of each check, from an entry up to the last one read."""
        table, database = models.Verdict, self._reader.database
        with database.reading() as connection:
            parts = [
                part
                for part in segments(connection, self.run)
                if connection.execute(_ANY_VERDICT, {"id": part.run}).first()
            ]
        if not parts:
            return
        query = select(table).where(table.verdict == INVALID, table.seq.between(from_seq, self.last_seq))
        seen = list(self.reporter.context.violated)
        while parts:
            new = query.where(parts[0].condition(table, table.seq), table.check.not_in(seen))
            with database.reading() as connection:
                row = connection.execute(new.order_by(table.seq).limit(1)).first()
            if row is None:
                del parts[0]
                continue
            seen.append(row.check)
            verdict = Verdict(
                row.check, INVALID, row.seq, (), row.code, msgspec.json.decode(row.fields), row.assumption
            )
            self.reporter.add_verdict(verdict, self._time_of(row.seq))

    def _time_of(self, seq: int) -> int:
        """Return the time of an entry, or of the next one. Like `read`, this uses trimmed chunks until they are deleted."""
        if (chunk := next(self._reader.chunks(self.run, seq), None)) is None:
            return self.last_us
        wire = next(islice(filter_entries(chunk.data), max(0, seq - chunk.first_seq), None))
        return int(msgspec.msgpack.decode(wire)[1])


class RangeProgress(Progress):
    """Reports on `from_us <= time < to_us`. If retention has removed the start, the range begins later.

    It is partial unless every earlier entry was read, because a gap may hide the start or the cause of an episode.
    """

    def __init__(self, reader: Reader, run: StoredRun, from_us: int, to_us: int | None) -> None:
        super().__init__(reader, run)
        self._from_us, self._to_us = from_us, to_us
        self._from_seq: int | None = None
        with reader.database.reading() as connection:
            start = state_before(connection, run.run, from_us) if from_us else None
        if start:
            self.start_from(start)
        self.reporter.keeps_history = False
        self.reporter.stop_series()
        if run.first_seq and not start:
            self.skip_to(reader.starting_keyframe(run.run, 0))

    def advance(self, budget: QueryBudget) -> bool:
        """Read for as long as the budget lasts, and return whether the range is complete."""
        if self._from_seq is None:
            if not all(budget.checkpoint() for _ in self.read(budget, self._from_us)):
                return False
            self._from_seq, self.reporter.keeps_history = self.last_seq + 1, True
            has_gap = self.reporter.context.partial
            self.reporter.begin_range(max(self._from_us, self.last_us))
            self.reporter.context.partial |= has_gap
        if not all(budget.checkpoint() for _ in self.read(budget, self._to_us)):
            return False
        self.add_violations(self._from_seq)
        return True
