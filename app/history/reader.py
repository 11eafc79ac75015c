"""Read the entries, keyframes, key events and verdicts of recorded runs."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import repeat, takewhile
from typing import Any

import msgspec
from sqlalchemy import BigInteger, Executable, bindparam, func, select

from app.formats.chunks import KEYFRAME_ENTRIES, EventDecoder, filter_entries, unpack_view
from app.history.batching import QueryBudget, QueryThrottle
from app.history.database import Database
from app.history.lineage import MAX_SEQ, first_seq_of, segment_of, segments
from app.history.models import Chunk, Keyframe, Landmark, Run, Verdict
from app.vocabulary.cursor import StateCursor

_WIRE = msgspec.msgpack.Decoder(list[Any])
_EVENTS = EventDecoder(list[Any])
CHUNKS_PER_QUERY = 4
ROWS_PER_QUERY = 500
"""The number of chunks, and of other rows, fetched per query."""
SCANNED_ENTRIES_MAX = 4 * KEYFRAME_ENTRIES
"""A search for leader changes reads so many entries instead of the keyframes between them."""
VERDICT_COLUMNS = ("check", "seq", "verdict", "budget", "code", "fields", "proof", "assumption")


class StoredKeyframe(msgspec.Struct, frozen=True):
    """The cluster state after entry `seq` (-1: before the first), as MessagePack."""

    seq: int
    at_us: int
    digest: str
    view: bytes


EMPTY = StoredKeyframe(-1, 0, "", msgspec.msgpack.encode({}))


class _Tallies(msgspec.Struct):
    """The part of a keyframe's view that counts what has happened so far."""

    tally: dict[str, Any] = {}


class EntryFilter(msgspec.Struct, frozen=True):
    """A filter for entries, which must match all fields. None means unbounded.

    tags: event tags; () for all.
    node: a node that a field of the event must name.
    text: what the event must contain as a JSON array, ignoring case.
    """

    from_seq: int = 0
    to_seq: int | None = None
    from_us: int | None = None
    to_us: int | None = None
    tags: tuple[str, ...] = ()
    node: str = ""
    text: str = ""


class StoredChunk(msgspec.Struct, frozen=True):
    """About 1,000 consecutive entries; see `models.Chunk`."""

    first_seq: int
    last_seq: int
    first_us: int
    last_us: int
    data: bytes


@cache
def _chunks_query() -> Executable:
    """Build the query for the first chunks under the run `id` that end between `from_seq` and `to_seq`."""
    from_seq = bindparam("from_seq", type_=BigInteger)
    in_segment = (Chunk.run == bindparam("id")) & (Chunk.last_seq <= bindparam("to_seq", type_=BigInteger))
    # Use the primary key, since last_seq has no index.
    start = select(func.max(Chunk.first_seq)).where(in_segment, Chunk.first_seq <= from_seq)
    query = select(*(getattr(Chunk, name) for name in StoredChunk.__struct_fields__)).where(
        in_segment, Chunk.first_seq >= func.coalesce(start.scalar_subquery(), 0), Chunk.last_seq >= from_seq
    )
    return query.order_by(Chunk.first_seq).limit(CHUNKS_PER_QUERY)


class Reader:
    """Reads recorded runs. Entries that a recorder has not flushed are not visible.

    In the server process, pass a budget from `throttle` to long reads so that they yield to other greenlets.
    """

    def __init__(self, database: Database) -> None:
        self.database, self._engine = database, database.relaxed
        self.throttle = QueryThrottle()

    def wire_entries(self, run: str, from_seq: int = 0, budget: QueryBudget | None = None) -> Iterator[bytes]:
        """Yield all recorded wire entries from `from_seq` on.

        Args:
            budget: Yields between batches; its time limit is ignored.
        """
        from_seq = self._start_seq(run, EntryFilter(from_seq))
        for chunk in self.chunks(run, from_seq):
            for seq, wire in enumerate(filter_entries(chunk.data), chunk.first_seq):
                if seq >= from_seq:
                    yield wire
                if budget is not None:
                    budget.checkpoint()
            from_seq = chunk.last_seq + 1

    def events_between(
        self, run: str, from_us: int = 0, to_us: int | None = None, budget: QueryBudget | None = None
    ) -> Iterator[tuple[Any, ...]]:
        """Yield the decoded entries of an inclusive range of virtual time, without their changes.

        Args:
            budget: As for `wire_entries`.
        """
        from_seq = self._start_seq(run, EntryFilter(from_us=from_us))
        for chunk in self.chunks(run, from_seq):
            for entry in zip(*_EVENTS.columns(chunk.data, lambda tag: [tag]), repeat(())):
                if to_us is not None and entry[1] > to_us:
                    return
                if entry[0] >= from_seq and entry[1] >= from_us:
                    yield entry
                if budget is not None:
                    budget.checkpoint()
            from_seq = chunk.last_seq + 1

    def seq_at(self, run: str, at_us: int) -> int:
        """Return the last entry up to a time, or -1 if there is none or retention has removed it."""
        with self._engine.connect() as connection:
            query = select(Run.first_seq, Run.head_seq, Run.head_us).where(Run.run == run)
            first_seq, seq, head_us = connection.execute(query).first() or (0, -1, 0)
        if at_us < head_us:
            seq = next(self.events_between(run, at_us + 1), [0])[0] - 1
        return int(seq) if seq >= first_seq else -1

    def of_types(
        self,
        run: str,
        tags: tuple[str, ...],
        to_us: int | None = None,
        budget: QueryBudget | None = None,
        from_seq: int = 0,
    ) -> Iterator[list[Any]]:
        """Yield the wire entries with one of these tags, from `from_seq` to `to_us` inclusive, as far as they remain."""
        entry_filter = EntryFilter(self._start_seq(run, EntryFilter(from_seq)), to_us=to_us, tags=tags)
        for chunk in self.chunks(run, entry_filter.from_seq):
            for wire in filter_entries(chunk.data, tags):
                entry = _WIRE.decode(wire)
                if _matches(entry, entry_filter):
                    yield entry
                if budget is not None:
                    budget.checkpoint()
            if _is_last_chunk(chunk, entry_filter):
                return
            entry_filter = msgspec.structs.replace(entry_filter, from_seq=chunk.last_seq + 1)
            if budget is not None:
                budget.checkpoint()

    def entries(
        self, run: str, entry_filter: EntryFilter, limit: int, budget: QueryBudget | None = None
    ) -> tuple[list[list[Any]], int | None]:
        """Return up to `limit` entries, and the seq to continue from or None at the end.

        Args:
            budget: Yields between batches. At its time limit, the entries found so far are returned, even if there are
                none.
        """
        found: list[list[Any]] = []
        first_seq = self._start_seq(run, entry_filter)
        chunks = self._leadership_chunks if entry_filter.tags == ("leadership-tallied",) else self.chunks
        for chunk in chunks(run, first_seq):
            for wire in filter_entries(chunk.data, entry_filter.tags, entry_filter.node, entry_filter.text):
                entry = _WIRE.decode(wire)
                if entry[0] < first_seq:
                    continue
                if _matches(entry, entry_filter):
                    if len(found) == limit:
                        return found, entry[0]
                    found.append(entry)
                if budget is not None and not budget.checkpoint():
                    return found, entry[0] + 1
            if _is_last_chunk(chunk, entry_filter):
                break
            first_seq = chunk.last_seq + 1
            if budget is not None and not budget.checkpoint():
                return found, first_seq
        return found, None

    def wire_page(
        self, run: str, from_seq: int, to_seq: int | None, limit: int, budget: QueryBudget
    ) -> tuple[list[msgspec.Raw], int | None]:
        """Like `entries` for a range of seqs, but leave the entries encoded, which is several times as fast."""
        found: list[msgspec.Raw] = []
        from_seq = self._start_seq(run, EntryFilter(from_seq))
        for chunk in self.chunks(run, from_seq):
            for seq, wire in enumerate(filter_entries(chunk.data), chunk.first_seq):
                if to_seq is not None and seq > to_seq:
                    return found, None
                if seq >= from_seq:
                    if len(found) == limit:
                        return found, seq
                    found.append(msgspec.Raw(wire))
            from_seq = chunk.last_seq + 1
            if not budget.checkpoint():
                return found, from_seq
        return found, None

    def keyframe(self, run: str, seq: int | None = None, at_us: int | None = None) -> StoredKeyframe:
        """Return the nearest keyframe at or before a seq or time, or the empty state if there is none."""
        columns = (Keyframe.seq, Keyframe.at_us, Keyframe.digest, Keyframe.data)
        query = select(*columns).order_by(Keyframe.seq.desc()).limit(1)
        if seq is not None:
            query = query.where(Keyframe.seq <= seq)
        if at_us is not None:
            query = query.where(Keyframe.at_us <= at_us)
        with self._engine.connect() as connection:
            query = query.where(Keyframe.seq >= first_seq_of(connection, run) - 1)
            for segment in reversed(segments(connection, run)):
                row = connection.execute(query.where(segment.condition(Keyframe, Keyframe.seq))).one_or_none()
                if row is not None:
                    return StoredKeyframe(row[0], row[1], row[2], unpack_view(row[3]))
        return EMPTY

    def starting_keyframe(self, run: str, seq: int | None = None, at_us: int | None = None) -> StoredKeyframe:
        """Return `keyframe`, or the oldest remaining keyframe if retention has removed that moment."""
        found = self.keyframe(run, seq, at_us)
        with self._engine.connect() as connection:
            first_seq = first_seq_of(connection, run)
            if found.seq + 1 >= first_seq:
                return found
            query = select(func.min(Keyframe.seq)).where(Keyframe.seq >= first_seq - 1)
            oldest = [
                connection.execute(query.where(segment.condition(Keyframe, Keyframe.seq))).scalar_one()
                for segment in segments(connection, run)
            ]
        return next((self.keyframe(run, candidate) for candidate in oldest if candidate is not None), EMPTY)

    def cursor(
        self,
        run: str,
        seq: int | None = None,
        at_us: int | None = None,
        budget: QueryBudget | None = None,
        previous: StateCursor | None = None,
    ) -> StateCursor:
        """Return the state after an entry, or after all entries up to a time. By default, that is the latest state.

        If the run does not have that moment, the cursor is at the nearest one: compare its `seq` or `at_us`.
        previous: a cursor of the same run, which is advanced instead if that is quicker.
        """
        if previous and seq is not None and 0 <= seq - previous.seq < KEYFRAME_ENTRIES:
            return previous.advance(seq)
        start = self.starting_keyframe(run, seq, at_us)
        if previous and at_us is not None and start.seq <= previous.seq and previous.at_us <= at_us:
            return previous.advance(seq, at_us)
        wires = self.wire_entries(run, start.seq + 1, budget)
        return StateCursor(start.view, wires, start.seq, start.at_us).advance(seq, at_us)

    def landmarks(
        self,
        run: str,
        kind: str = "",
        node: str = "",
        after_seq: int = -1,
        limit: int = 100_000,
        budget: QueryBudget | None = None,
    ) -> tuple[list[list[Any]], int | None]:
        """Return key events in order as `[seq, at_us, tag, {fields}]`, and the next `after_seq` or None at the end.

        Args:
            budget: As for `entries`.
        """
        columns = (Landmark.seq, Landmark.at_us, Landmark.kind, Landmark.fields)
        query = select(*columns).order_by(Landmark.seq)
        if kind:
            query = query.where(Landmark.kind == kind)
        if node:
            query = query.where(Landmark.node == node)
        found: list[list[Any]] = []
        while True:
            batch_size = min(ROWS_PER_QUERY, limit - len(found))
            with self._engine.connect() as connection:
                after_seq = max(after_seq, first_seq_of(connection, run) - 1)
                segment = segment_of(connection, run, after_seq + 1)
                in_segment = query.where(segment.condition(Landmark, Landmark.seq), Landmark.seq > after_seq)
                rows = connection.execute(in_segment.limit(batch_size)).all()
            found += [[seq, at_us, tag, msgspec.json.decode(fields)] for seq, at_us, tag, fields in rows]
            if len(rows) < batch_size and segment.last_seq == MAX_SEQ:
                return found, None
            after_seq = segment.last_seq if len(rows) < batch_size else rows[-1].seq
            if len(found) == limit or (budget is not None and not budget.checkpoint()):
                return found, after_seq

    def verdicts(
        self, run: str, after: tuple[str, int] | None = None, limit: int = 100_000
    ) -> tuple[list[dict[str, Any]], tuple[str, int] | None]:
        """Return verdicts, the latest of each check first, and the (check, seq) to continue after or None at the end."""
        check, before_seq = after or (self._next_check(run, ""), None)
        found: list[dict[str, Any]] = []
        while check is not None:
            # Query one check at a time, so that each page is read along the primary key.
            query = select(*(getattr(Verdict, column) for column in VERDICT_COLUMNS)).where(
                Verdict.check == check
            )
            if before_seq is not None:
                query = query.where(Verdict.seq < before_seq)
            remaining = limit - len(found)
            rows: list[Any] = []
            with self._engine.connect() as connection:
                for segment in reversed(segments(connection, run)):
                    in_segment = query.where(segment.condition(Verdict, Verdict.seq)).order_by(
                        Verdict.seq.desc()
                    )
                    rows += connection.execute(in_segment.limit(remaining + 1 - len(rows))).all()
            found += [_verdict(row) for row in rows[:remaining]]
            if len(rows) > remaining:
                return found, (found[-1]["check"], found[-1]["seq"])
            check, before_seq = self._next_check(run, check), None
        return found, None

    def _next_check(self, run: str, check: str) -> str | None:
        """Return the name of the next check that has verdicts."""
        query = select(func.min(Verdict.check)).where(Verdict.check > check)
        with self._engine.connect() as connection:
            found = [
                connection.execute(query.where(segment.condition(Verdict, Verdict.seq))).scalar_one()
                for segment in segments(connection, run)
            ]
        return min((name for name in found if name is not None), default=None)

    def chunks(self, run: str, from_seq: int) -> Iterator[StoredChunk]:
        """Yield the chunks from the one that holds entry `from_seq`, or the first one after it.

        A live run's last chunk may be rewritten with more entries during iteration. It is then yielded again.
        """
        while True:
            with self._engine.connect() as connection:
                segment = segment_of(connection, run, from_seq)
                bounds = {"id": segment.run, "from_seq": from_seq, "to_seq": segment.last_seq}
                rows = connection.execute(_chunks_query(), bounds).all()
            yield from (StoredChunk(*row) for row in rows)
            if rows:
                from_seq = rows[-1].last_seq + 1
            elif segment.last_seq == MAX_SEQ:
                return
            else:
                from_seq = segment.last_seq + 1

    def _leadership_chunks(self, run: str, from_seq: int) -> Iterator[StoredChunk]:
        """Like `chunks`, but skip long periods without a leader change, which every page looks for when it opens.

        Each change advances the leadership tally, so none lies between two keyframes with the same one.
        """

        def tally_at(seq: int | None) -> tuple[int, object]:
            keyframe = self.keyframe(run, seq)
            return keyframe.seq, msgspec.msgpack.decode(keyframe.view, type=_Tallies).tally.get("leadership")

        seq, tally, ends = from_seq - 1, object(), [tally_at(None)]
        while ends and ends[-1][0] > seq:
            end_seq, end_tally = ends[-1]
            if end_tally != tally:
                if (
                    end_seq - seq > SCANNED_ENTRIES_MAX
                    and (middle := tally_at((seq + end_seq) // 2))[0] > seq
                ):
                    ends.append(middle)
                    continue
                yield from takewhile(lambda chunk: chunk.first_seq <= ends[-1][0], self.chunks(run, seq + 1))
            seq, tally = ends.pop()
        yield from self.chunks(run, seq + 1)

    def _start_seq(self, run: str, entry_filter: EntryFilter) -> int:
        """Return the seq at which to start reading, or `MAX_SEQ` if the log ends before the filter's time."""
        with self._engine.connect() as connection:
            from_seq = max(entry_filter.from_seq, first_seq_of(connection, run))
            if entry_filter.from_us is None:
                return from_seq
            query = select(Chunk.first_seq).where(Chunk.last_us >= entry_filter.from_us)
            query = query.order_by(Chunk.last_us, Chunk.first_seq).limit(1)
            for segment in segments(connection, run):
                first = connection.execute(
                    query.where(segment.condition(Chunk, Chunk.last_seq))
                ).scalar_one_or_none()
                if first is not None:
                    return max(first, from_seq)
        return MAX_SEQ


def _verdict(row: Any) -> dict[str, Any]:
    decode = msgspec.json.decode
    plain = dict(zip(VERDICT_COLUMNS, row, strict=True))
    return {**plain, "fields": decode(plain["fields"]), "proof": decode(plain["proof"])}


def _is_last_chunk(chunk: StoredChunk, entry_filter: EntryFilter) -> bool:
    """Check whether no later chunk can match the filter."""
    return (entry_filter.to_seq is not None and chunk.last_seq >= entry_filter.to_seq) or (
        entry_filter.to_us is not None and chunk.last_us > entry_filter.to_us
    )


def _matches(entry: list[Any], entry_filter: EntryFilter) -> bool:
    seq, at_us, _cause, (tag, *fields), _changes = entry
    return (
        entry_filter.from_seq <= seq
        and (entry_filter.to_seq is None or seq <= entry_filter.to_seq)
        and (entry_filter.from_us is None or entry_filter.from_us <= at_us)
        and (entry_filter.to_us is None or at_us <= entry_filter.to_us)
        and (not entry_filter.tags or tag in entry_filter.tags)
        and (not entry_filter.node or entry_filter.node in fields)
        and (
            not entry_filter.text
            or entry_filter.text.lower() in msgspec.json.encode(entry[3]).decode().lower()
        )
    )
