"""Any part of any recorded run: entries, keyframes, landmarks, verdicts."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import msgspec
from sqlalchemy import func, select

from app.history.breaks import Breaks, Stint
from app.history.chunks import sift, unpack_view
from app.history.database import Database
from app.history.lineage import LAST, first_seq_of, part_of, parts
from app.history.models import Chunk, Keyframe, Landmark, Verdict

_WIRE = msgspec.msgpack.Decoder(list[Any])
CHUNKS = 4
ROWS = 500
"""So many are fetched at a time."""
VERDICT = ("check", "seq", "verdict", "budget", "code", "fields", "proof", "assumption")


class StoredKeyframe(msgspec.Struct, frozen=True):
    """The picture after entry `seq` (-1: before the first), as MessagePack."""

    seq: int
    at_us: int
    digest: str
    view: bytes


EMPTY = StoredKeyframe(-1, 0, "", msgspec.msgpack.encode({}))


class Wanted(msgspec.Struct, frozen=True):
    """Which entries: everything that lies within all of these. None: no bound.

    tags: of the event; () for all.
    node: that a field of the event names.
    """

    from_seq: int = 0
    to_seq: int | None = None
    from_us: int | None = None
    to_us: int | None = None
    tags: tuple[str, ...] = ()
    node: str = ""


class StoredChunk(msgspec.Struct, frozen=True):
    """About 1,000 entries in a row; see `models.Chunk`."""

    first_seq: int
    last_seq: int
    first_us: int
    last_us: int
    data: bytes


class Reader:
    """Reads what recorders wrote; what they have not flushed yet is not seen.

    Whoever reads much in a process that serves others does so within a stint of `breaks`.
    """

    def __init__(self, database: Database) -> None:
        self._engine = database.relaxed
        self.breaks = Breaks()

    def wires(self, run: str, from_seq: int = 0, stint: Stint | None = None) -> Iterator[bytes]:
        """All recorded entries from `from_seq` on, chunk by chunk. stint: rests in between, without a limit of time."""
        from_seq = self._first(run, Wanted(from_seq))
        for chunk in self._chunks(run, from_seq):
            for seq, wire in enumerate(sift(chunk.data), chunk.first_seq):
                if seq >= from_seq:
                    yield wire
                if stint is not None:
                    stint.pause()
            from_seq = chunk.last_seq + 1

    def stretch(
        self, run: str, from_us: int = 0, to_us: int | None = None, stint: Stint | None = None
    ) -> Iterator[list[Any]]:
        """All wire entries of a span of virtual time, its ends included. stint: as for `wires`."""
        for wire in self.wires(run, self._first(run, Wanted(from_us=from_us)), stint):
            entry = _WIRE.decode(wire)
            if to_us is not None and entry[1] > to_us:
                return
            if entry[1] >= from_us:
                yield entry

    def entries(
        self, run: str, wanted: Wanted, limit: int, stint: Stint | None = None
    ) -> tuple[list[list[Any]], int | None]:
        """Up to `limit` wire entries, and the seq to go on from, or None when there are no more.

        stint: rests in between; when its time is up, the entries found so far are the answer, be there any or none.
        """
        found: list[list[Any]] = []
        first_seq = self._first(run, wanted)
        for chunk in self._chunks(run, first_seq):
            for wire in sift(chunk.data, wanted.tags, wanted.node):
                entry = _WIRE.decode(wire)
                if entry[0] < first_seq:
                    continue
                if _matches(entry, wanted):
                    if len(found) == limit:
                        return found, entry[0]
                    found.append(entry)
                if stint is not None and not stint.pause():
                    return found, entry[0] + 1
            if _ends(chunk, wanted):
                break
            first_seq = chunk.last_seq + 1
            if stint is not None and not stint.pause():
                return found, first_seq
        return found, None

    def keyframe(self, run: str, seq: int | None = None, at_us: int | None = None) -> StoredKeyframe:
        """The nearest keyframe at or before a seq or a time; the empty picture when there is none."""
        columns = (Keyframe.seq, Keyframe.at_us, Keyframe.digest, Keyframe.data)
        query = select(*columns).order_by(Keyframe.seq.desc()).limit(1)
        if seq is not None:
            query = query.where(Keyframe.seq <= seq)
        if at_us is not None:
            query = query.where(Keyframe.at_us <= at_us)
        with self._engine.connect() as connection:
            query = query.where(Keyframe.seq >= first_seq_of(connection, run) - 1)
            for part in reversed(parts(connection, run)):
                row = connection.execute(query.where(part.has(Keyframe, Keyframe.seq))).one_or_none()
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
                connection.execute(query.where(part.has(Keyframe, Keyframe.seq))).scalar_one()
                for part in parts(connection, run)
            ]
        return next((self.keyframe(run, one) for one in oldest if one is not None), EMPTY)

    def landmarks(
        self,
        run: str,
        kind: str = "",
        node: str = "",
        after_seq: int = -1,
        limit: int = 100_000,
        stint: Stint | None = None,
    ) -> tuple[list[list[Any]], int | None]:
        """`[seq, at_us, tag, {fields}]` each, in order, and the `after_seq` to go on from, or None when there are no more.

        stint: as for `entries`.
        """
        columns = (Landmark.seq, Landmark.at_us, Landmark.kind, Landmark.fields)
        query = select(*columns).order_by(Landmark.seq)
        if kind:
            query = query.where(Landmark.kind == kind)
        if node:
            query = query.where(Landmark.node == node)
        found: list[list[Any]] = []
        while True:
            few = min(ROWS, limit - len(found))
            with self._engine.connect() as connection:
                after_seq = max(after_seq, first_seq_of(connection, run) - 1)
                part = part_of(connection, run, after_seq + 1)
                here = query.where(part.has(Landmark, Landmark.seq), Landmark.seq > after_seq)
                rows = connection.execute(here.limit(few)).all()
            found += [[seq, at_us, tag, msgspec.json.decode(fields)] for seq, at_us, tag, fields in rows]
            if len(rows) < few and part.last_seq == LAST:
                return found, None
            after_seq = part.last_seq if len(rows) < few else rows[-1].seq
            if len(found) == limit or (stint is not None and not stint.pause()):
                return found, after_seq

    def verdicts(
        self, run: str, after: tuple[str, int] | None = None, limit: int = 100_000
    ) -> tuple[list[dict[str, Any]], tuple[str, int] | None]:
        """What the checkers say, the latest of each first, and the (check, seq) to go on after, or None."""
        check, before_seq = after or (self._next_check(run, ""), None)
        found: list[dict[str, Any]] = []
        while check is not None:
            # Check by check, so that each page is read along the primary key.
            query = select(*(getattr(Verdict, column) for column in VERDICT)).where(Verdict.check == check)
            if before_seq is not None:
                query = query.where(Verdict.seq < before_seq)
            room = limit - len(found)
            rows: list[Any] = []
            with self._engine.connect() as connection:
                for part in reversed(parts(connection, run)):
                    here = query.where(part.has(Verdict, Verdict.seq)).order_by(Verdict.seq.desc())
                    rows += connection.execute(here.limit(room + 1 - len(rows))).all()
            found += [_verdict(row) for row in rows[:room]]
            if len(rows) > room:
                return found, (found[-1]["check"], found[-1]["seq"])
            check, before_seq = self._next_check(run, check), None
        return found, None

    def _next_check(self, run: str, check: str) -> str | None:
        """The name of the next check that says anything."""
        query = select(func.min(Verdict.check)).where(Verdict.check > check)
        with self._engine.connect() as connection:
            found = [
                connection.execute(query.where(part.has(Verdict, Verdict.seq))).scalar_one()
                for part in parts(connection, run)
            ]
        return min((name for name in found if name is not None), default=None)

    def _chunks(self, run: str, from_seq: int) -> Iterator[StoredChunk]:
        """The chunk that holds entry `from_seq`, or the first one beyond, and those that follow.

        The last chunk of a live run may have been written again, fuller, when its successor is asked for: it comes again.
        """
        columns = [getattr(Chunk, name) for name in StoredChunk.__struct_fields__]
        while True:
            with self._engine.connect() as connection:
                part = part_of(connection, run, from_seq)
                here = part.has(Chunk, Chunk.last_seq)
                # By the primary key: there is no index on last_seq.
                begins = select(func.max(Chunk.first_seq)).where(here, Chunk.first_seq <= from_seq)
                query = select(*columns).where(
                    here,
                    Chunk.first_seq >= func.coalesce(begins.scalar_subquery(), 0),
                    Chunk.last_seq >= from_seq,
                )
                rows = connection.execute(query.order_by(Chunk.first_seq).limit(CHUNKS)).all()
            yield from (StoredChunk(*row) for row in rows)
            if rows:
                from_seq = rows[-1].last_seq + 1
            elif part.last_seq == LAST:
                return
            else:
                from_seq = part.last_seq + 1

    def _first(self, run: str, wanted: Wanted) -> int:
        """From where to read."""
        with self._engine.connect() as connection:
            from_seq = max(wanted.from_seq, first_seq_of(connection, run))
            if wanted.from_us is None:
                return from_seq
            query = select(Chunk.first_seq).where(Chunk.last_us >= wanted.from_us)
            query = query.order_by(Chunk.last_us, Chunk.first_seq).limit(1)
            for part in parts(connection, run):
                first = connection.execute(query.where(part.has(Chunk, Chunk.last_seq))).scalar_one_or_none()
                if first is not None:
                    return max(first, from_seq)
        return from_seq


def _verdict(row: Any) -> dict[str, Any]:
    decode = msgspec.json.decode
    plain = dict(zip(VERDICT, row, strict=True))
    return {**plain, "fields": decode(plain["fields"]), "proof": decode(plain["proof"])}


def _ends(chunk: StoredChunk, wanted: Wanted) -> bool:
    """Whether nothing that is wanted can follow this chunk."""
    return (wanted.to_seq is not None and chunk.last_seq >= wanted.to_seq) or (
        wanted.to_us is not None and chunk.last_us > wanted.to_us
    )


def _matches(entry: list[Any], wanted: Wanted) -> bool:
    seq, at_us, _cause, (tag, *fields), _changes = entry
    return (
        wanted.from_seq <= seq
        and (wanted.to_seq is None or seq <= wanted.to_seq)
        and (wanted.from_us is None or wanted.from_us <= at_us)
        and (wanted.to_us is None or at_us <= wanted.to_us)
        and (not wanted.tags or tag in wanted.tags)
        and (not wanted.node or wanted.node in fields)
    )
